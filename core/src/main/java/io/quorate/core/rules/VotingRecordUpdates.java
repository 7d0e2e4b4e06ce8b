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
 * Writes down what is halted once a group has lost its votes. Before nodes are told to do without votes, that is written, too: then no
 * operator believes any more that they halt anything. Under the same epoch votes never count again.
 */
final class VotingRecordUpdates {

    private VotingRecordUpdates() {}

    static GroupRecord next(Situation s, GroupRecord record) {
        var testimony = s.state().surroundings().testimony();
        if (testimony.equals(AgentObservations.NONE)) {
            return record;
        }
        var before = record.mandate().filter(m -> m.epoch() == record.epoch());
        var claimed = record.claim().filter(c -> c.epoch() == record.epoch()).isPresent();
        if (!claimed || before.filter(VotingRecord::isWithdrawn).isPresent()) {
            return record;
        }
        if (testimony.withdrawal().isPresent()
                || before.filter(m -> m.pods().stream().anyMatch(testimony.unguardedPods()::contains)).isPresent()) {
            return record.under(VotingRecord.withdrawn(record.epoch()));
        }
        return testimony.guarded().filter(g -> g.epoch() == record.epoch()).map(g -> guarded(record, before
                .filter(b -> b.config().equals(g.config())).map(VotingRecord::pods).orElse(Set.of()), g))
                .orElse(record);
    }

    static Step writeStep(Situation s, GroupRecord next) {
        return next.mandate().filter(VotingRecord::isWithdrawn).isPresent()
                ? new Step.WriteRecord(next, Change.WithoutVotes, "The group now runs without self-fencing because "
                        + s.state().surroundings().testimony().withdrawal().map(VotingRecordUpdates::words)
                                .orElse("the agent on its node no longer guards its pods."))
                : new Step.WriteRecord(next, Change.Votes,
                        "Self-fencing is active: the agent stops the group's pods if their node loses its votes.");
    }

    private static String words(AgentObservations.Withdrawal why) {
        return switch (why) {
            case LEAVING -> "the chart value agent.leaving is set.";
            case PEERS_UNREACHABLE ->
                "the agents on its nodes do not receive each other's votes. Open the"
                        + " UDP port agent.port between the nodes, and check that the agents"
                        + " can write to /var/lib/quorate and run the same version.";
        };
    }

    /** What has ended meanwhile is no reason to write. */
    private static GroupRecord guarded(GroupRecord record, Set<String> known, VotingRecord guards) {
        var here = record.unsettled().stream().map(Instance::podUid).collect(Collectors.toSet());
        var pods = new HashSet<>(known);
        pods.addAll(guards.pods());
        pods.retainAll(here);
        return known.containsAll(pods)
                ? record
                : record.under(new VotingRecord(guards.epoch(), guards.config(), pods));
    }
}
