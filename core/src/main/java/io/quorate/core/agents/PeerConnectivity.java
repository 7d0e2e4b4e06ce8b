package io.quorate.core.agents;

import io.quorate.core.record.Lists;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Detects that a group's agents reach the operator but not each other, as behind a firewall. A healthy group must not freeze for that
 * reason, so its votes are withdrawn for the epoch, and tried again in a new one after an exponential backoff.
 *
 * @param partition suspected since the active node had a lease, and then lost it or stopped reaching a majority
 * @param leaselessSince since when the active node has had no lease although a majority could vote for it
 * @param backoff from the latest withdrawal
 */
public record PeerConnectivity(Optional<Partition> partition, Optional<Duration> leaselessSince,
        Optional<Backoff> backoff) {

    /** The interval of the agents' vote requests. */
    public static final Duration VOTE_ROUND = Duration.ofSeconds(1);
    static final PeerConnectivity NONE = new PeerConnectivity(Optional.empty(), Optional.empty(), Optional.empty());
    private static final Duration PARTITION_BACKOFF = Duration.ofMinutes(1);
    private static final Duration LEASELESS_BACKOFF = Duration.ofMinutes(10);
    private static final Duration MAX_BACKOFF = Duration.ofHours(10);

    /** @param majoritySyncedAt when a majority of the voters had synced with the operator since the partition began */
    record Partition(VotingConfig config, Duration since, Optional<Duration> majoritySyncedAt) {}

    record Backoff(long epoch, Duration since, Duration length) {}

    /**
     * Handles a report of the active node. Votes are withdrawn if a majority has synced during a partition, and the node still cannot reach
     * them one round later. That is usually before its lease expires. They are also withdrawn if the node never gets a lease.
     *
     * @param heldBefore whether the node's previous report had a valid lease under this config
     */
    PeerConnectivity next(GroupReports group, VotingConfig config, boolean heldBefore) {
        var latest = group.latest();
        var report = group.activeReport().orElseThrow();
        var unreachable = !report.reachesMajority().orElse(true);
        if (isWithdrawn(config) || report.leaseHeld() && !unreachable) {
            return withoutSuspicion();
        }
        var begins = report.reachesMajority().isPresent() && (report.leaseHeld() || heldBefore);
        var suspected = unexpiredPartition(latest).filter(p -> p.config().equals(config))
                .or(() -> Optional.of(new Partition(config, latest.now(), Optional.empty())).filter(_ -> begins))
                .map(p -> withSyncs(p, latest));
        if (unreachable && suspected.flatMap(Partition::majoritySyncedAt)
                .filter(at -> latest.hasElapsed(VOTE_ROUND, at)).isPresent()) {
            return withdraw(config, PARTITION_BACKOFF, latest);
        }
        var available = Lists.filter(config.voters(),
                voter -> group.recentlyReports(voter, r -> r.hasFreeVote() || group.isActive(r.votedFor())));
        var since = Optional.of(leaselessSince.orElse(latest.now()))
                .filter(_ -> !report.leaseHeld() && config.isMajority(available));
        // The timeout allows for restarted voters, which refuse a new holder for a full lock.
        return since.filter(at -> latest.hasElapsed(config.timing().lock().multipliedBy(2).plusSeconds(20), at))
                .isPresent()
                        ? withdraw(config, LEASELESS_BACKOFF, latest)
                        : new PeerConnectivity(suspected, since, backoff);
    }

    private static Partition withSyncs(Partition partition, LatestReports latest) {
        var synced = Lists.filter(partition.config().voters(),
                voter -> latest.of(voter).filter(r -> r.receivedAt().compareTo(partition.since()) >= 0).isPresent());
        return partition.majoritySyncedAt().isEmpty() && partition.config().isMajority(synced)
                ? new Partition(partition.config(), partition.since(), Optional.of(latest.now()))
                : partition;
    }

    /** The backoff doubles if the previous withdrawal was recent. */
    private PeerConnectivity withdraw(VotingConfig config, Duration initial, LatestReports latest) {
        var length = backoff.filter(last -> !latest.hasElapsed(last.length().multipliedBy(2), last.since()))
                .map(last -> Collections.min(List.of(last.length().multipliedBy(2), MAX_BACKOFF))).orElse(initial);
        return new PeerConnectivity(Optional.empty(), Optional.empty(),
                Optional.of(new Backoff(config.epoch(), latest.now(), length)));
    }

    private Optional<Partition> unexpiredPartition(LatestReports latest) {
        return partition.filter(p -> !latest.hasElapsed(LatestReports.SYNC_TIMEOUT, p.since()));
    }

    /** Returns the voters of a suspected partition. They should sync at once, and then in every round. */
    public List<Member> suspectedVoters(LatestReports latest) {
        return unexpiredPartition(latest).map(p -> p.config().voters()).orElse(List.of());
    }

    PeerConnectivity withoutSuspicion() { return new PeerConnectivity(Optional.empty(), Optional.empty(), backoff); }

    boolean isWithdrawn(VotingConfig config) { return backoff.filter(b -> b.epoch() == config.epoch()).isPresent(); }

    boolean canResume(GroupReports group) {
        return group.activeReport().flatMap(AgentReport.Group::reachesMajority).orElse(false)
                && backoff.filter(b -> !group.latest().hasElapsed(b.length(), b.since())).isEmpty();
    }
}
