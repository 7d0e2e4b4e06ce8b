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
 * Finds groups whose nodes all answer the operator, but not each other: a firewall between them must not halt what is healthy. Such
 * a group goes on without votes until its next epoch.
 */
final class PeerConnectivity {

    /** An agent asks again after 20 s at the latest. */
    static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
    /** Agents look for another operator each second. */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(10);

    /** What an agent asks its voters again after; while a group is in doubt, the operator hears them as often. */
    private static final Duration VOTE_ROUND = Duration.ofSeconds(1);

    private static final Duration LONG_BACKOFF = Duration.ofMinutes(10);
    private static final Duration SHORT_BACKOFF = Duration.ofMinutes(1);
    private static final Duration MAX_BACKOFF = Duration.ofHours(10);

    private final Supplier<Duration> clock;
    private final Duration startedAt;
    private final Map<Member, Duration> lastSync = new HashMap<>();
    /** By the uids of groups whose node has no votes though enough others are there, since when that is so. */
    private final Map<String, Duration> leaselessSince = new HashMap<>();
    /** By uid, groups that still had votes when their node did not reach the others any more. */
    private final Map<String, Partition> partitions = new HashMap<>();
    /** By uid, since when enough votes are free. */
    private final Map<String, Duration> freeSince = new HashMap<>();
    /** By uid, since when votes do not count, and under which epoch. */
    private final Map<String, Withdrawal> withdrawals = new HashMap<>();

    /** @param backoff before they are tried again */
    private record Withdrawal(long epoch, Duration since, Duration backoff) {}

    /** @param majoritySyncedAt when enough of its voters had been heard since then */
    private record Partition(VotingConfig config, Duration since, Optional<Duration> majoritySyncedAt) {}

    PeerConnectivity(Supplier<Duration> clock) {
        this.clock = clock;
        startedAt = clock.get();
    }

    void recordSync(Member agent) { lastSync.put(agent, clock.get()); }

    /** Whether one has asked after another. */
    boolean syncedAfter(Member one, Member other) {
        return lastSync.getOrDefault(one, Duration.ZERO).compareTo(lastSync.getOrDefault(other, Duration.ZERO)) > 0;
    }

    /** Whether all agents that can have found this operator by now. */
    boolean isStartupOver() {
        return startupRemaining().isZero();
    }

    /** For how long it is not. */
    Duration startupRemaining() {
        var left = startedAt.plus(STARTUP_GRACE).minus(clock.get());
        return left.isNegative() ? Duration.ZERO : left;
    }

    boolean syncedRecently(Member agent) {
        return lastSync.containsKey(agent) && clock.get().minus(lastSync.get(agent)).compareTo(SYNC_TIMEOUT) < 0;
    }

    /**
     * A group's node says whether it reaches most others. If it does not, its votes still count for some seconds. If the operator
     * hears enough of them in that time, and a round later this node still does not, it goes on without a halt.
     *
     * @param held whether it has votes
     * @param before whether it had some when it was heard last
     * @return whether all of them are to ask anew at once: it has just begun
     */
    boolean trackPartition(String uid, VotingConfig licence, boolean held, boolean before, boolean reaches) {
        var now = clock.get();
        var known = Optional.ofNullable(partitions.get(uid)).filter(c -> c.config().equals(licence));
        var begins = known.isEmpty() && (held || before);
        if (held && reaches || known.isEmpty() && !begins || !areVotesEnabled(uid, licence.epoch())) {
            partitions.remove(uid);
            return false;
        }
        var since = known.map(Partition::since).orElse(now);
        var there = known.flatMap(Partition::majoritySyncedAt).or(() -> Optional.of(now).filter(_ -> licence.isMajority(licence.voters()
                .stream().filter(v -> lastSync.getOrDefault(v, Duration.ZERO).compareTo(since) >= 0).toList())));
        partitions.put(uid, new Partition(licence, since, there));
        if (!reaches && there.filter(t -> now.minus(t).compareTo(VOTE_ROUND) >= 0).isPresent()) {
            partitions.remove(uid);
            withdraw(uid, licence, SHORT_BACKOFF);
        }
        return begins;
    }

    /** How long an agent is to wait for news before it asks again. */
    Duration pollTimeout(String node, Duration usual) {
        partitions.values().removeIf(c -> clock.get().minus(c.since()).compareTo(SYNC_TIMEOUT) >= 0);
        return partitions.values().stream().flatMap(c -> c.config().voters().stream()).anyMatch(v -> v.node().equals(node))
                && usual.compareTo(VOTE_ROUND) > 0 ? VOTE_ROUND : usual;
    }

    /**
     * A group's node says whether it has the votes that it is to run it by.
     *
     * @param willing whose votes are free, or its own already
     */
    void trackMissingLease(String uid, VotingConfig licence, boolean held, Predicate<Member> willing) {
        var now = clock.get();
        var there = licence.voters().stream().filter(this::syncedRecently).filter(willing).toList();
        if (held || !licence.isMajority(there) || !areVotesEnabled(uid, licence.epoch())) {
            leaselessSince.remove(uid);
            return;
        }
        // After a start voters say nothing for as long as what they granted before may count.
        var patience = licence.timing().lock().multipliedBy(2).plusSeconds(20);
        if (now.minus(leaselessSince.computeIfAbsent(uid, _ -> now)).compareTo(patience) >= 0) {
            withdraw(uid, licence, LONG_BACKOFF);
        }
    }

    /** The more often it happens, the longer it lasts, unless all was well for long. */
    private void withdraw(String uid, VotingConfig licence, Duration rest) {
        var now = clock.get();
        withdrawals.merge(uid, new Withdrawal(licence.epoch(), now, rest), (before, next) -> {
            var twice = before.backoff().multipliedBy(2);
            return now.minus(before.since()).compareTo(twice) >= 0
                    ? next
                    : new Withdrawal(next.epoch(), now, twice.compareTo(MAX_BACKOFF) < 0 ? twice : MAX_BACKOFF);
        });
    }

    /** For how long nobody has had the votes for a licence that are free now: what was granted last has run out first. */
    Duration votesFreeFor(String uid, Optional<VotingConfig> free) {
        if (free.isEmpty()) {
            freeSince.remove(uid);
            return Duration.ZERO;
        }
        return clock.get().minus(freeSince.computeIfAbsent(uid, _ -> clock.get())).plus(free.get().timing().lock());
    }

    /** Whether the votes of a group's nodes are to count under an epoch. */
    boolean areVotesEnabled(String uid, long epoch) {
        return Optional.ofNullable(withdrawals.get(uid)).filter(w -> w.epoch() == epoch).isEmpty();
    }

    /** Whether votes may be tried again: what kept them away before may still do so. */
    boolean isBackoffOver(String uid) {
        return Optional.ofNullable(withdrawals.get(uid)).filter(w -> clock.get().minus(w.since()).compareTo(w.backoff()) < 0)
                .isEmpty();
    }

    void forget(String uid) {
        leaselessSince.remove(uid);
        partitions.remove(uid);
        withdrawals.remove(uid);
        freeSince.remove(uid);
    }
}
