package io.quorate.core.proof;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Step;
import java.util.List;

/**
 * The rule that asks a group's voters to seal the epoch of an instance on a lost node. Once they have, that node can
 * never get the quorum lease for the epoch again, so the instance's cgroup stays frozen. This yields the evidence
 * {@code SelfFenced}.
 */
public final class Sealing {

    private Sealing() {}

    public static List<Step> steps(Situation s) {
        var unproven = Lists.filter(s.record().unsettled(), i -> needsSeal(s, i));
        return unproven.isEmpty() || s.state().agents().seal().requested()
                ? List.of()
                : List.of(new Step.AskSeal(s.state().agents().lease().sealableConfig().orElseThrow(),
                        Remedies.names(unproven) + " no longer had enough votes"));
    }

    /**
     * Returns whether the pod is deleted, its node is lost and cannot confirm the stop, and a seal is possible but not
     * yet complete.
     */
    private static boolean needsSeal(Situation s, Instance instance) {
        return s.lost(instance.node()) && s.pod(instance).map(ObservedPod::deleted).orElse(true)
                && s.sealable(instance) && !s.halted(instance);
    }
}
