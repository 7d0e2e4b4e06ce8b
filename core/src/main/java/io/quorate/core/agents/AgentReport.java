package io.quorate.core.agents;

import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The content of an agent's sync request. The protocol's {@code SyncRequest} describes the fields.
 *
 * @param error empty text if the agent can serve groups
 * @param withoutPairKeys empty for an agent of 0.1.0
 * @param groups by UID
 */
public record AgentReport(Member member, InetSocketAddress address, Duration receivedAt, String error,
        Optional<Set<String>> withoutPairKeys, Map<String, Group> groups, VoteHealth health, NodeStorage storage) {

    public record Group(long epoch, boolean leaseHeld, Optional<Boolean> reachesMajority, String votedFor,
            long sealedEpoch, int thaws, AgentObservations.Pods pods) {

        /** Returns the config under which the node runs the group. */
        public Optional<VotingConfig> config() {
            return pods.guarded().flatMap(VotingRecord::config);
        }

        public boolean hasFreeVote() { return votedFor.isEmpty(); }
    }

    public Optional<Group> group(String uid) { return Optional.ofNullable(groups.get(uid)); }

    /** An agent of 0.1.0 renews its vote for as long as the holder asks. */
    boolean canRevokeVotes() {
        return withoutPairKeys.isPresent() && error.isEmpty();
    }
}
