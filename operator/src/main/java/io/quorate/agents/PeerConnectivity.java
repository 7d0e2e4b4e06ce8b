package io.quorate.agents;

import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Detects groups whose agents all reach the operator but not each other, for example because a firewall blocks their
 * UDP port. A healthy group must not self-fence for that reason, so its votes are withdrawn for the current epoch. They
 * are tried again under a new epoch after an exponential backoff.
 *
 * <p>Not thread-safe: {@link AgentRegistry} guards it.
 */
final class PeerConnectivity {

    /** An agent counts as connected for this long after a sync. Its long poll lasts at most 20 s. */
    static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
    /** The time that agents get to find a new leader. They retry every second. */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(10);

    /**
     * The interval of the agents' vote requests. During a suspected partition, the group's agents also sync this often.
     */
    private static final Duration VOTE_ROUND = Duration.ofSeconds(1);

    /** The initial backoff for a group that could not obtain a lease. */
    private static final Duration LONG_BACKOFF = Duration.ofMinutes(10);
    /** The initial backoff for a group that had a lease and lost contact with its voters. */
    private static final Duration SHORT_BACKOFF = Duration.ofMinutes(1);
    private static final Duration MAX_BACKOFF = Duration.ofHours(10);

    private final Supplier<Duration> clock;
    private final Duration startedAt;
    /** Unlike {@link #startedAt}, this excludes the time as a standby. */
    private Optional<Duration> firstReconciliation = Optional.empty();
    private final Map<Member, Duration> lastSync = new HashMap<>();
    /** Since when the active node has had no lease although a majority could vote for it, by group UID. */
    private final Map<String, Duration> leaselessSince = new HashMap<>();
    /**
     * The suspected partitions, by group UID: the active node had a lease, and then lost it or stopped reaching a
     * majority.
     */
    private final Map<String, Partition> partitions = new HashMap<>();
    /** Since when enough votes have been free to seal the epoch, by group UID. */
    private final Map<String, Duration> freeSince = new HashMap<>();
    /** The latest withdrawal of votes, by group UID. */
    private final Map<String, Withdrawal> withdrawals = new HashMap<>();

    /** @param backoff how long to wait before votes are tried again */
    private record Withdrawal(long epoch, Duration since, Duration backoff) {}

    /** @param majoritySyncedAt when a majority of the voters had synced with the operator since the partition began */
    private record Partition(VotingConfig config, Duration since, Optional<Duration> majoritySyncedAt) {}

    PeerConnectivity(Supplier<Duration> clock) {
        this.clock = clock;
        startedAt = clock.get();
    }

    void recordSync(Member agent) {
        lastSync.keySet().removeIf(known -> known.node().equals(agent.node()));
        lastSync.put(agent, clock.get());
    }

    void recordReconciliation() {
        firstReconciliation = firstReconciliation.or(() -> Optional.of(clock.get()));
    }

    /** Returns whether the agent has not synced, and may still be looking for this operator after a change of leader. */
    boolean awaitsFirstSync(Member agent) {
        return lastSync.keySet().stream().noneMatch(known -> known.node().equals(agent.node())) && isNewLeader();
    }

    /** Returns whether some agents may not have found this operator yet. */
    boolean isNewLeader() {
        return firstReconciliation.filter(at -> clock.get().minus(at).compareTo(SYNC_TIMEOUT) >= 0).isEmpty();
    }

    /** Returns whether the first agent's latest sync is more recent than the second's. */
    boolean syncedAfter(Member one, Member other) {
        return lastSync.getOrDefault(one, Duration.ZERO).compareTo(lastSync.getOrDefault(other, Duration.ZERO)) > 0;
    }

    /** Returns whether every working agent has had time to find this operator. */
    boolean isStartupOver() {
        return startupRemaining().isZero();
    }

    Duration startupRemaining() {
        var remaining = startedAt.plus(STARTUP_GRACE).minus(clock.get());
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    boolean syncedRecently(Member agent) {
        return lastSync.containsKey(agent) && clock.get().minus(lastSync.get(agent)).compareTo(SYNC_TIMEOUT) < 0;
    }

    /**
     * Handles the active node's report on whether it reaches a majority. After it loses contact, its lease lasts a few
     * more seconds. If a majority of the voters syncs with the operator, and one round later the node still cannot
     * reach them, votes are withdrawn. That usually happens before the lease expires, so the cgroups are not frozen.
     *
     * @param leaseHeld whether the node has a valid lease
     * @param heldBefore whether it had one at its previous sync
     * @return whether a suspected partition has just begun, in which case all voters should sync at once
     */
    boolean trackPartition(String uid, VotingConfig config, boolean leaseHeld, boolean heldBefore,
            boolean reachesMajority) {
        var now = clock.get();
        var partition = Optional.ofNullable(partitions.get(uid)).filter(c -> c.config().equals(config))
                .filter(c -> now.minus(c.since()).compareTo(SYNC_TIMEOUT) < 0);
        var begins = partition.isEmpty() && (leaseHeld || heldBefore);
        if (leaseHeld && reachesMajority || partition.isEmpty() && !begins || !areVotesEnabled(uid, config.epoch())) {
            partitions.remove(uid);
            return false;
        }
        var since = partition.map(Partition::since).orElse(now);
        var majoritySyncedAt = partition.flatMap(Partition::majoritySyncedAt)
                .or(() -> Optional.of(now).filter(_ -> config.isMajority(config.voters()
                        .stream().filter(v -> lastSync.containsKey(v) && lastSync.get(v).compareTo(since) >= 0)
                        .toList())));
        partitions.put(uid, new Partition(config, since, majoritySyncedAt));
        if (!reachesMajority && majoritySyncedAt.filter(t -> now.minus(t).compareTo(VOTE_ROUND) >= 0).isPresent()) {
            partitions.remove(uid);
            withdraw(uid, config, SHORT_BACKOFF);
        }
        return begins;
    }

    /** Returns the long poll timeout for a node: one round while it votes in a group with a suspected partition. */
    Duration pollTimeout(String node, Duration defaultTimeout) {
        partitions.values().removeIf(c -> clock.get().minus(c.since()).compareTo(SYNC_TIMEOUT) >= 0);
        return partitions.values().stream().flatMap(c -> c.config().voters().stream())
                .anyMatch(v -> v.node().equals(node))
                && defaultTimeout.compareTo(VOTE_ROUND) > 0 ? VOTE_ROUND : defaultTimeout;
    }

    /**
     * Handles the active node's report on whether it has the lease. Votes are withdrawn if the node stays without a
     * lease although a majority of the voters is connected to the operator and could vote for it.
     *
     * @param isVoteAvailable whether a voter's vote is free or already granted to the active node
     */
    void trackMissingLease(String uid, VotingConfig config, boolean leaseHeld, Predicate<Member> isVoteAvailable) {
        var now = clock.get();
        var available = config.voters().stream().filter(this::syncedRecently).filter(isVoteAvailable).toList();
        if (leaseHeld || !config.isMajority(available) || !areVotesEnabled(uid, config.epoch())) {
            leaselessSince.remove(uid);
            return;
        }
        // The timeout allows for restarted voters, which refuse a new holder for a full lock time.
        var timeout = config.timing().lock().multipliedBy(2).plusSeconds(20);
        if (now.minus(leaselessSince.computeIfAbsent(uid, _ -> now)).compareTo(timeout) >= 0) {
            withdraw(uid, config, LONG_BACKOFF);
        }
    }

    /** Withdraws the votes. The backoff doubles if the previous withdrawal was recent, and is reset otherwise. */
    private void withdraw(String uid, VotingConfig config, Duration backoff) {
        var now = clock.get();
        withdrawals.merge(uid, new Withdrawal(config.epoch(), now, backoff), (before, next) -> {
            var doubled = before.backoff().multipliedBy(2);
            return now.minus(before.since()).compareTo(doubled) >= 0
                    ? next
                    : new Withdrawal(next.epoch(), now, doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF);
        });
    }

    Duration now() { return clock.get(); }

    Optional<Duration> freeSince(String uid, Optional<VotingConfig> sealable) {
        if (sealable.isEmpty()) {
            freeSince.remove(uid);
        }
        return sealable.map(_ -> freeSince.computeIfAbsent(uid, _ -> clock.get()));
    }

    /** Returns false if this operator has withdrawn the group's votes for the epoch. */
    boolean areVotesEnabled(String uid, long epoch) {
        return Optional.ofNullable(withdrawals.get(uid)).filter(w -> w.epoch() == epoch).isEmpty();
    }

    /** Returns whether votes may be tried again after a withdrawal. */
    boolean isBackoffOver(String uid) {
        return Optional.ofNullable(withdrawals.get(uid))
                .filter(w -> clock.get().minus(w.since()).compareTo(w.backoff()) < 0)
                .isEmpty();
    }

    /** Drops the suspicion that the group's agents cannot reach each other. */
    void stopTracking(String uid) {
        leaselessSince.remove(uid);
        partitions.remove(uid);
    }

    void forget(String uid) {
        stopTracking(uid);
        withdrawals.remove(uid);
        freeSince.remove(uid);
    }
}
