package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the {@link VotingRecord} in a group's record up to date with the pods that the active node's agent guards. A
 * withdrawal of votes is recorded before the agents receive it, so that no operator still relies on self-fencing when it
 * ends. A withdrawal is final for its epoch.
 */
final class VotingRecordUpdates {

    private VotingRecordUpdates() {}

    static GroupRecord next(Situation s, GroupRecord record) {
        var observations = s.state().surroundings().testimony();
        if (observations.equals(AgentObservations.NONE)) {
            return record;
        }
        var recorded = record.mandate().filter(voting -> voting.epoch() == record.epoch());
        var claimed = record.claim().filter(c -> c.epoch() == record.epoch()).isPresent();
        if (!claimed || recorded.filter(VotingRecord::isWithdrawn).isPresent()) {
            return record;
        }
        if (observations.withdrawal().isPresent()
                || recorded.filter(voting -> isGuardLost(record, voting, observations)).isPresent()) {
            return record.under(VotingRecord.withdrawn(record.epoch()));
        }
        return observations.guarded().filter(g -> g.epoch() == record.epoch()).map(g -> withGuardedPods(record, recorded
                .filter(b -> b.config().equals(g.config())).map(VotingRecord::pods).orElse(Set.of()), g))
                .orElse(record);
    }

    /** The agent also reports a pod that has stopped as unguarded, until the kubelet has unmounted its volume. */
    private static boolean isGuardLost(GroupRecord record, VotingRecord voting, AgentObservations observations) {
        return record.unsettled().stream().map(Instance::podUid)
                .anyMatch(pod -> voting.pods().contains(pod) && observations.unguardedPods().contains(pod));
    }

    static Step writeStep(Situation s, GroupRecord next) {
        return next.mandate().filter(VotingRecord::isWithdrawn).isPresent()
                ? new Step.WriteRecord(next, Change.WithoutVotes, "The group now runs without self-fencing because "
                        + s.state().surroundings().testimony().withdrawal().map(VotingRecordUpdates::describe)
                                .orElse("the agent on its node no longer guards its pods."))
                : new Step.WriteRecord(next, Change.Votes,
                        "Self-fencing is active: the agent stops the group's pods if their node loses its votes.");
    }

    private static String describe(AgentObservations.Withdrawal why) {
        return switch (why) {
            case LEAVING -> "the chart value agent.leaving is set.";
            case PEERS_UNREACHABLE ->
                "the agents on its nodes do not receive each other's votes. Open the"
                        + " UDP port agent.port between the nodes, and check that the agents"
                        + " can write to /var/lib/quorate and run the same version.";
        };
    }

    /** Adds newly guarded pods. Pods that have stopped are dropped too, but do not cause a write on their own. */
    private static GroupRecord withGuardedPods(GroupRecord record, Set<String> recordedPods, VotingRecord reported) {
        var unsettledPods = record.unsettled().stream().map(Instance::podUid).collect(Collectors.toSet());
        var pods = new HashSet<>(recordedPods);
        pods.addAll(reported.pods());
        pods.retainAll(unsettledPods);
        return recordedPods.containsAll(pods)
                ? record
                : record.under(new VotingRecord(reported.epoch(), reported.config(), pods));
    }
}
