package io.quorate.core.agents;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.AgentObservations.Voters;
import io.quorate.core.state.AgentObservations.Withdrawal;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a group uses votes, who its voters are, and when they must change. */
public final class VoterSelection {

    private VoterSelection() {}

    /** Returns the config that the group would get if its epoch began now; empty if it uses no votes or an owner has no known agent. */
    public static Optional<VotingConfig> freshConfig(Declaration declared, GroupRecord record,
            Map<String, AgentReport> agents, Optional<VotingConfig> previous, LeaseTiming timing) {
        // The agent of a lost node may never have synced with this operator. That node keeps its identity from earlier configs.
        var earlier = new HashMap<String, Member>();
        Stream.concat(record.mandate().flatMap(VotingRecord::config).stream(), previous.stream())
                .forEach(config -> config.voters().forEach(voter -> earlier.put(voter.node(), voter)));
        var voters = record.owners().stream().map(n -> agents.containsKey(n) ? agents.get(n).member() : earlier.get(n))
                .filter(Objects::nonNull).toList();
        return usesVotes(declared.quorum(), record) && voters.size() == record.owners().size()
                ? Optional.of(new VotingConfig(record.epoch(), voters, timing))
                : Optional.empty();
    }

    /** A group that may keep running without a majority of its nodes cannot use votes. */
    private static boolean usesVotes(QuorumPolicy quorum, GroupRecord record) {
        // With the control plane as witness, half of the nodes are a quorum, but the witness has no vote in the lease.
        var halfSuffices = quorum.witness() && record.owners().size() % 2 == 0;
        return record.owners().size() >= VotingConfig.MIN_VOTERS && !halfSuffices
                && quorum.rule() == QuorumPolicy.Rule.MAJORITY && quorum.onLoss() == QuorumPolicy.OnLoss.SUSPEND;
    }

    static Voters observe(Declaration declared, GroupReports group, PeerConnectivity peers,
            Optional<LeaseTiming> timing) {
        var record = group.record();
        var latest = group.latest();
        var current = group.reportedConfig().filter(_ -> group.isClaimCurrent());
        var fresh = timing
                .flatMap(t -> freshConfig(declared, record, latest.byNode(), current, group.timing(t, current)));
        var withdrawal = current.filter(config -> timing.isEmpty() || peers.isWithdrawn(config))
                .map(_ -> timing.isEmpty() ? Withdrawal.LEAVING : Withdrawal.PEERS_UNREACHABLE);
        var canUseVotes = record.withoutVotes()
                ? group.isClaimCurrent() && peers.canResume(group)
                : current.isPresent();
        // The active node would freeze its pods if it missed the new epoch, or if the new voters did not respond.
        var canChange = canUseVotes && group.activeAgent().filter(latest::isRecent).isPresent();
        var hasNewVoters = (record.withoutVotes() || !fresh.equals(current))
                && fresh.filter(c -> c.isMajority(Lists.filter(c.voters(), latest::isConnected))).isPresent();
        var mustEndVotes = current.isPresent() && !usesVotes(declared.quorum(), record);
        var epoch = latest.highestEpoch(group.uid(), group.ownersAndActiveNode());
        return new Voters(withdrawal, canChange && (hasNewVoters || mustEndVotes), fresh,
                epoch > record.epoch() ? epoch : 0);
    }
}
