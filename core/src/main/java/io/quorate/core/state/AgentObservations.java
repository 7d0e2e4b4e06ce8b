package io.quorate.core.state;

import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the latest reports of its agents mean for a group. It contains no running time, and any change triggers a reconciliation.
 *
 * @param storage of the active node
 */
public record AgentObservations(Availability availability, Pods pods, Voters voters, QuorumLease lease, Seal seal,
        NodeStorage storage) {

    /** The value in an installation without agents. */
    public static final AgentObservations NONE = new AgentObservations(new Availability(Map.of(), false, Set.of()),
            new Pods(Optional.empty(), Set.of(), Set.of(), Set.of(), Set.of()),
            new Voters(Optional.empty(), false, Optional.empty(), 0), new QuorumLease.Unknown(),
            new Seal(false, false, false, Map.of(), false, Optional.empty()), NodeStorage.NONE);

    /**
     * @param unavailable the error of each node whose agent cannot serve the group; empty text if it has not synced recently
     * @param complete whether every node of the group has a working agent, and the agents are not being removed
     * @param isolatedNodes the nodes that ran the group and lost the lease without reporting it. They are partitioned or down
     */
    public record Availability(Map<String, String> unavailable, boolean complete, Set<String> isolatedNodes) {}

    /**
     * What the active node's agent reports about the group's pods, which it names by UID.
     *
     * @param guarded the config under which the node runs the group, and the pods that it freezes when that lease expires
     * @param unguarded the started pods that this lease does not guard
     * @param revoked the admitted pods that the agent never lets run again
     * @param unrequested the admitted pods whose volume the kubelet has not requested since the agent started
     * @param exitedContainers the {@link ObservedContainer#id IDs} of the containers that have no processes left
     */
    public record Pods(Optional<VotingRecord> guarded, Set<String> unguarded, Set<String> revoked,
            Set<String> unrequested, Set<String> exitedContainers) {}

    /**
     * @param withdrawal why the group must run without votes, if it must
     * @param outdated whether a new epoch would change the voters, turn votes on, or turn them off
     * @param freshConfig the config that the group would get if its epoch began now; empty if it would run without votes
     * @param newerEpoch the highest epoch that an agent reports, if it is higher than the record's; otherwise 0
     */
    public record Voters(Optional<Withdrawal> withdrawal, boolean outdated, Optional<VotingConfig> freshConfig,
            long newerEpoch) {}

    /**
     * The request for a seal. It is no state of the lease, because a revocation makes it while the lease is held.
     *
     * @param requested whether the voters have been asked to seal the recorded config
     * @param revocable whether enough of the other voters for a seal are connected, and stop voting on request
     * @param votersConnecting whether the operator has only just become the leader, and one of the other voters has not synced yet
     * @param obstacles why each voter cannot seal, by node; empty unless too few are left that can
     * @param permanentVotes whether one of the other voters has given a vote without expiry
     * @param lastVoteAt when the free votes were last granted, on the clock of {@link Agents#now}, if their voters know that
     */
    public record Seal(boolean requested, boolean revocable, boolean votersConnecting, Map<String, String> obstacles,
            boolean permanentVotes, Optional<Duration> lastVoteAt) {
        public boolean isObstructed() { return !obstacles.isEmpty(); }
    }

    public enum Withdrawal {
        /** The agents are being removed: the chart value {@code agent.leaving} is set. */
        LEAVING,
        /** The agents reach the operator, but do not receive each other's votes. */
        PEERS_UNREACHABLE
    }

    public AgentObservations withUnavailableAgents(Map<String, String> next) {
        return new AgentObservations(
                new Availability(Map.copyOf(next), availability.complete(), availability.isolatedNodes()), pods, voters,
                lease, seal, storage);
    }
}
