package io.quorate.core.state;

import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The voting state of a group, summarized from the latest reports of the agents on its nodes. The planner reads it from
 * {@link Surroundings#testimony}.
 *
 * @param newerEpoch the highest epoch that an agent reports, if it is higher than the record's; otherwise 0
 * @param guarded the config under which the active node runs the group, and the pods whose cgroups it freezes when that
 *     lease expires
 * @param unguardedPods the UIDs of the pods on the active node that this lease does not guard
 * @param revokedPods the UIDs of the admitted pods that the active node's agent never lets run again
 * @param unrequestedPods the UIDs of the admitted pods for whose volume the active node's agent has waited since it started
 * @param exitedContainers the {@link ObservedContainer#id IDs} of the containers on the active node that have no processes left
 * @param withdrawal the reason why the group must run without votes, if there is one
 * @param votersOutdated whether a new epoch would have other voters, for example because the owners have changed or one
 *     has lost its disk
 * @param freshConfig the config that the group would get if its epoch began now; empty if it would run without votes
 * @param isolatedNodes the nodes that ran the group and lost the lease without reporting it. They are partitioned or
 *     down
 * @param unavailableAgents the error of each node whose agent cannot serve the group; empty text if the agent has not
 *     synced recently
 * @param allAgentsAvailable whether every node of the group has a working agent, and the agents are not being removed
 * @param podsWithAgentVolume the UIDs of the group's pods that mount the agent's CSI volume. A pod that was created before the
 *     agents were installed does not
 * @param sealableConfig the recorded config, if enough of its voters report a free vote to seal it
 * @param votesFreeFor how long those votes have not been renewed; zero if unknown
 * @param sealRequested whether the voters have been asked to seal the recorded config
 * @param sealedConfig the recorded config, if enough of its voters have sealed it. No node can get its lease again
 * @param lease the state of the quorum lease under the recorded config
 */
public record AgentObservations(long newerEpoch, Optional<VotingRecord> guarded, Set<String> unguardedPods,
        Set<String> revokedPods, Set<String> unrequestedPods, Set<String> exitedContainers,
        Optional<Withdrawal> withdrawal,
        boolean votersOutdated, Optional<VotingConfig> freshConfig, Set<String> isolatedNodes,
        Map<String, String> unavailableAgents,
        boolean allAgentsAvailable, Set<String> podsWithAgentVolume,
        Optional<VotingConfig> sealableConfig,
        Duration votesFreeFor, boolean sealRequested, Optional<VotingConfig> sealedConfig, Lease lease) {

    /**
     * @param held whether the active node's agent reports a valid lease
     * @param revocable whether enough of the other voters for a seal are connected, and stop voting on request
     * @param votersConnecting whether the operator has only just become the leader, and one of the other voters has not synced yet
     * @param sealedByHolder whether the active node's agent has sealed the epoch too. That agent therefore outlived its lease
     */
    public record Lease(boolean held, boolean revocable, boolean votersConnecting, boolean sealedByHolder) {
        public static final Lease UNKNOWN = new Lease(false, false, false, false);
    }

    /** The reasons for withdrawing a group's votes. */
    public enum Withdrawal {
        /** The agents are being removed: the chart value {@code agent.leaving} is set. */
        LEAVING,
        /** The agents reach the operator, but do not receive each other's votes. */
        PEERS_UNREACHABLE
    }

    /** The value when there are no agents, or none has synced yet. */
    public static final AgentObservations NONE = new AgentObservations(0, Optional.empty(), Set.of(), Set.of(),
            Set.of(), Set.of(), Optional.empty(),
            false, Optional.empty(), Set.of(), Map.of(), false, Set.of(), Optional.empty(), Duration.ZERO, false,
            Optional.empty(), Lease.UNKNOWN);

    public AgentObservations withAgentVolume(Set<String> pods) {
        return new AgentObservations(newerEpoch, guarded, unguardedPods, revokedPods, unrequestedPods, exitedContainers,
                withdrawal,
                votersOutdated,
                freshConfig, isolatedNodes,
                unavailableAgents, allAgentsAvailable, pods, sealableConfig,
                votesFreeFor,
                sealRequested, sealedConfig, lease);
    }

    public AgentObservations withUnavailableAgents(Map<String, String> next) {
        return new AgentObservations(newerEpoch, guarded, unguardedPods, revokedPods, unrequestedPods, exitedContainers,
                withdrawal, votersOutdated, freshConfig, isolatedNodes,
                next, allAgentsAvailable, podsWithAgentVolume, sealableConfig, votesFreeFor, sealRequested,
                sealedConfig, lease);
    }

    /** These observations without the duration that grows by itself. Any other change triggers a reconciliation. */
    public AgentObservations reconcileTriggers() {
        return new AgentObservations(newerEpoch, guarded, unguardedPods, revokedPods, unrequestedPods, exitedContainers,
                withdrawal,
                votersOutdated,
                freshConfig, isolatedNodes,
                unavailableAgents, allAgentsAvailable, podsWithAgentVolume, sealableConfig, Duration.ZERO,
                sealRequested,
                sealedConfig, lease);
    }

    public AgentObservations {
        unguardedPods = Set.copyOf(unguardedPods);
        revokedPods = Set.copyOf(revokedPods);
        unrequestedPods = Set.copyOf(unrequestedPods);
        exitedContainers = Set.copyOf(exitedContainers);
        isolatedNodes = Set.copyOf(isolatedNodes);
        podsWithAgentVolume = Set.copyOf(podsWithAgentVolume);
        unavailableAgents = Map.copyOf(unavailableAgents);
    }

    public boolean podHasAgentVolume() { return !podsWithAgentVolume.isEmpty(); }
}
