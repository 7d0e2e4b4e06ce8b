package io.quorate.core.proof;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Step;
import java.util.List;

/** Has the nodes of a group promise that nobody runs it any more under an epoch: then what ran under it is halted for good. */
public final class Sealing {

    private Sealing() {}

    public static List<Step> steps(Situation s) {
        var doubtful = Lists.filter(s.record().unsettled(), i -> needed(s, i));
        return doubtful.isEmpty() || s.state().surroundings().testimony().sealRequested()
                ? List.of()
                : List.of(new Step.AskSeal(s.state().surroundings().testimony().sealableConfig().orElseThrow(),
                        Remedies.names(doubtful) + " no longer had enough votes"));
    }

    /** Once it is deleted, and its node can't say that it has stopped. */
    private static boolean needed(Situation s, Instance instance) {
        return s.lost(instance.node()) && s.pod(instance).map(ObservedPod::deleted).orElse(true)
                && s.sealable(instance) && !s.halted(instance);
    }
}
