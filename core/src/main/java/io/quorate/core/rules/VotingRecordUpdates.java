package io.quorate.core.rules;

import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.VolumeRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.step.Change;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import io.quorate.core.voting.VotingConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
        var observations = s.state().agents();
        if (observations.equals(AgentObservations.NONE)) {
            return record;
        }
        var recorded = record.mandate().filter(voting -> voting.epoch() == record.epoch());
        var claimed = record.claim().filter(c -> c.epoch() == record.epoch()).isPresent();
        if (!claimed || recorded.filter(VotingRecord::isWithdrawn).isPresent()) {
            return record;
        }
        if (observations.voters().withdrawal().isPresent()
                || recorded.filter(voting -> isGuardLost(record, voting, observations)).isPresent()) {
            return record.under(VotingRecord.withdrawn(record.epoch()));
        }
        return observations.pods().guarded().filter(g -> g.epoch() == record.epoch())
                .map(reported -> withGuardedPods(s, record, recorded, reported))
                // An agent that does not confirm this epoch's config may have disarmed the watchdog all the same.
                .or(() -> recorded.filter(_ -> observations.storage().isReported())
                        .map(voting -> withVolumes(s, record, voting, false)))
                .orElse(record);
    }

    /** @param changed whether {@code next} differs from the recorded one in more than its volumes */
    private static GroupRecord withVolumes(Situation s, GroupRecord record, VotingRecord next, boolean changed) {
        var volumes = VolumeRecordUpdates.next(s, next);
        return changed || !volumes.equals(next.volumes()) ? record.under(next.with(volumes)) : record;
    }

    /**
     * The agent also reports a pod as unguarded if it has stopped and its volume is still mounted, or if it still runs under a previous
     * config.
     */
    private static boolean isGuardLost(GroupRecord record, VotingRecord voting, AgentObservations observations) {
        return voting.previousConfigs().isEmpty() && record.unsettled().stream().map(Instance::podUid)
                .anyMatch(pod -> voting.pods().contains(pod) && observations.pods().unguarded().contains(pod));
    }

    static Step writeStep(Situation s, GroupRecord next) {
        return next.mandate().filter(VotingRecord::isWithdrawn).isPresent()
                ? new Step.WriteRecord(next, Change.WithoutVotes, "The group now runs without self-fencing because "
                        + s.state().agents().voters().withdrawal().map(VotingRecordUpdates::describe)
                                .orElse("the agent on its node no longer guards its pods."))
                : new Step.WriteRecord(next, Change.Votes,
                        "Self-fencing is active: the agent stops the group's pods if their node loses its votes."
                                + (next.mandate().filter(voting -> !voting.volumes().watched().isEmpty()).isPresent()
                                        ? " The node's watchdog is armed."
                                        : ""));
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

    /**
     * Adds the pods that the agent guards or will guard, and drops the previous configs once no pod runs under them. Pods that have
     * stopped are dropped too, but do not cause a write on their own.
     */
    private static GroupRecord withGuardedPods(Situation s, GroupRecord record, Optional<VotingRecord> recorded,
            VotingRecord reported) {
        var unsettledPods = record.unsettled().stream().map(Instance::podUid).collect(Collectors.toSet());
        var confirmed = recorded.filter(voting -> voting.config().equals(reported.config()));
        var recordedPods = new HashSet<>(confirmed.map(VotingRecord::pods).orElse(Set.of()));
        recordedPods.retainAll(unsettledPods);
        var pods = new HashSet<>(recordedPods);
        reported.pods().stream().filter(s.state().surroundings().freezeLimits()::stopsProcessesOf).forEach(pods::add);
        record.unsettled(i -> record.rightful(i) && needsAdmission(s, i)).forEach(i -> pods.add(i.podUid()));
        pods.retainAll(unsettledPods);
        var previousConfigs = confirmed.filter(_ -> !reported.pods().containsAll(recordedPods))
                .map(VotingRecord::previousConfigs)
                .orElse(List.of());
        var unchanged = pods.equals(recordedPods) && confirmed.equals(recorded)
                && previousConfigs.equals(recorded.map(VotingRecord::previousConfigs).orElse(List.of()));
        var volumes = recorded.map(VotingRecord::volumes).orElse(VolumeRecord.NONE).of(pods);
        return withVolumes(s, record,
                new VotingRecord(reported.epoch(), reported.config(), pods, previousConfigs, volumes), !unchanged);
    }

    /** Returns whether the pod has never been bound, can be frozen, and cannot start before the agent has admitted it. */
    private static boolean needsAdmission(Situation s, Instance instance) {
        var agents = s.state().agents();
        return s.pod(instance).filter(pod -> pod.gate() && !pod.deleted()).isPresent()
                && s.state().surroundings().podsWithAgentVolume().contains(instance.podUid())
                && s.state().surroundings().freezeLimits().stopsProcessesOf(instance.podUid())
                && !agents.pods().unguarded().contains(instance.podUid());
    }

    /**
     * Returns why a gated pod waits for its agent to confirm the voting config, and to arm the watchdog if the config has one. If its node is lost meanwhile, the closed gate proves
     * that it never ran. The wait lasts long enough to detect such a node, and the pod then starts without being recorded.
     */
    static Optional<Refusal> awaitedConfirmation(Situation s, Instance instance) {
        var record = s.record();
        var deadline = instance.since().plus(s.state().grace()).plus(s.state().downAfter());
        var waits = s.state().agents().voters().freshConfig().isPresent() && !record.withoutVotes()
                && needsAdmission(s, instance) && (!record.guards(instance) || awaitsWatchdog(s, instance));
        return waits && deadline.isAfter(s.state().now())
                ? Optional.of(Refusal.until("Start of " + instance.resource(), Reason.Waiting,
                        instance.pod() + " waits until the agent on " + instance.node()
                                + (record.guards(instance)
                                        ? " has armed the node's watchdog."
                                        : " has confirmed the group's voters."),
                        deadline))
                : Optional.empty();
    }

    /** The kubelet mounts the pod's other volumes without waiting for the agent. */
    private static boolean awaitsWatchdog(Situation s, Instance instance) {
        var storage = s.state().agents().storage();
        return LateWrites.usesWatchdog(s, instance) && !LateWrites.isWatched(s, instance)
                && (!storage.isReported() || storage.obstacle(instance.podUid()).isEmpty());
    }

    /**
     * Carries the guarded pods over to the epoch that {@code next} begins on the same node. This requires that the agent confirms the
     * recorded config, so that it cannot have another one for the new epoch.
     */
    static GroupRecord withNewVoters(Situation s, GroupRecord next) {
        var agents = s.state().agents();
        return s.record().mandate()
                .filter(voting -> agents.pods().guarded().filter(g -> g.config().equals(voting.config())).isPresent())
                .flatMap(voting -> agents.voters().freshConfig().map(fresh -> new VotingRecord(next.epoch(),
                        Optional.of(new VotingConfig(next.epoch(), fresh.voters(), fresh.timing())), voting.pods(),
                        voting.configs(), voting.volumes())))
                .map(next::under).orElse(next);
    }
}
