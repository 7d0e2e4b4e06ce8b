package io.quorate.core.state;

import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the agents of a group's nodes say of its votes, as they were heard last.
 *
 * @param newerEpoch the last one that any of them knows of, if that is later than the record's; else 0
 * @param guarded by which licence the active node runs the group, and what it halts once the votes for that are gone
 * @param unguardedPods uids of pods that it does not halt any more
 * @param withdrawal why the group is to do without votes, if it is
 * @param votersOutdated whether other votes would count under a new epoch: the owners have changed, or one has lost its disk
 * @param isolatedNodes nodes that ran the group, have lost their votes, and were not heard to say so: they are cut off, or dead
 * @param unavailableAgents owners whose agents take no orders, and why; "" if nothing is heard of one
 * @param allAgentsAvailable whether there is an agent on each of its nodes, and they are to stay
 * @param podHasAgentVolume whether a pod of the group waits for its node's agent; one that was made before does not
 * @param sealableConfig of which licence enough nodes say that nobody has their votes now, so that it can be sealed
 * @param votesFreeFor for how long nobody has had these votes; zero if that is not known
 * @param sealRequested whether they are asked to
 * @param sealedConfig of which licence enough nodes have sealed the epoch: nobody will ever run by it again
 */
public record AgentObservations(long newerEpoch, Optional<VotingRecord> guarded, Set<String> unguardedPods,
        Optional<Withdrawal> withdrawal,
        boolean votersOutdated, Set<String> isolatedNodes, Map<String, String> unavailableAgents, boolean allAgentsAvailable, boolean podHasAgentVolume,
        Optional<VotingConfig> sealableConfig,
        Duration votesFreeFor, boolean sealRequested, Optional<VotingConfig> sealedConfig) {

    /** Why votes do not count. */
    public enum Withdrawal {
        /** Agents are to be taken away. */
        LEAVING,
        /** The nodes reach the operator, and do not get each other's votes. */
        PEERS_UNREACHABLE
    }

    /** There are no agents, or none was heard of yet. */
    public static final AgentObservations NONE = new AgentObservations(0, Optional.empty(), Set.of(), Optional.empty(),
            false, Set.of(),
            Map.of(), false, false, Optional.empty(), Duration.ZERO, false, Optional.empty());

    /** @param waits whether a pod of the group waits for its node's agent */
    public AgentObservations withAgentVolume(boolean waits) {
        return new AgentObservations(newerEpoch, guarded, unguardedPods, withdrawal, votersOutdated, isolatedNodes, unavailableAgents, allAgentsAvailable, waits, sealableConfig,
                votesFreeFor,
                sealRequested, sealedConfig);
    }

    /** What a group is looked at for. Once it runs, it waits for no agent; one that can't serve it is told of. */
    public AgentObservations reconcileTriggers(boolean runs) {
        var told = unavailableAgents.entrySet().stream().filter(a -> !runs || !a.getValue().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new AgentObservations(newerEpoch, guarded, unguardedPods, withdrawal, votersOutdated, isolatedNodes, told,
                !runs && allAgentsAvailable, podHasAgentVolume,
                sealableConfig, Duration.ZERO, sealRequested, sealedConfig);
    }

    public AgentObservations {
        unguardedPods = Set.copyOf(unguardedPods);
        isolatedNodes = Set.copyOf(isolatedNodes);
        unavailableAgents = Map.copyOf(unavailableAgents);
    }
}
