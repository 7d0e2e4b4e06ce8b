package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Step;
import java.util.List;

/**
 * Starts a new epoch on the same node, without restarting the pods, when the group's voters must change. Voters are
 * fixed within an epoch. Without a new one, the group would self-fence once a majority of its original voters is gone.
 */
public final class NewVoters {

    private NewVoters() {}

    public static List<Step> steps(Situation s) {
        return s.record().held().map(Claim::node).filter(n -> isDue(s, n))
                .map(n -> Starting.claim(s, s.state().node(n),
                        new Starting.Why(Decision.Action.Adopt, Reason.VotersChanged.name()), List.of()))
                .orElse(List.of()).stream()
                .map(step -> step instanceof Step.WriteRecord(var next, var change, var message)
                        ? new Step.WriteRecord(VotingRecordUpdates.withNewVoters(s, next), change, message)
                        : step)
                .toList();
    }

    /**
     * The change waits while a pod stops or starts. In that case a new epoch follows soon anyway, or the agent has not
     * reported the pod yet.
     */
    private static boolean isDue(Situation s, String node) {
        return s.state().agents().voters().outdated() && s.online(node) && s.quorum().yes()
                && !OwnerChange.pending(s) && !Starting.replaced(s) && ClaimReview.underWay(s).isEmpty()
                && !hasGatedInstance(s);
    }

    /** A slower operator may be about to open such a pod's gate, and would do so under the old epoch. */
    private static boolean hasGatedInstance(Situation s) {
        return s.record().unsettled().stream().anyMatch(i -> s.pod(i).filter(ObservedPod::gate).isPresent());
    }
}
