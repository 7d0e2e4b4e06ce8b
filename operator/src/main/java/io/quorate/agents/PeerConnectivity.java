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
    static final Duration LATELY = Duration.ofSeconds(30);
    /** Agents look for another operator each second. */
    private static final Duration FIRST_WORDS = Duration.ofSeconds(10);

    /** What an agent asks its voters again after; while a group is in doubt, the operator hears them as often. */
    private static final Duration ROUND = Duration.ofSeconds(1);

    private static final Duration FIRST_REST = Duration.ofMinutes(10);
    private static final Duration SHORT_REST = Duration.ofMinutes(1);
    private static final Duration LONGEST_REST = Duration.ofHours(10);

    private final Supplier<Duration> clock;
    private final Duration began;
    private final Map<Member, Duration> asked = new HashMap<>();
    /** By the uids of groups whose node has no votes though enough others are there, since when that is so. */
    private final Map<String, Duration> voteless = new HashMap<>();
    /** By uid, groups that still had votes when their node did not reach the others any more. */
    private final Map<String, Cut> cut = new HashMap<>();
    /** By uid, since when enough votes are free. */
    private final Map<String, Duration> idle = new HashMap<>();
    /** By uid, since when votes do not count, and under which epoch. */
    private final Map<String, Without> without = new HashMap<>();

    /** @param rest before they are tried again */
    private record Without(long epoch, Duration since, Duration rest) {}

    /** @param there when enough of its voters had been heard since then */
    private record Cut(VotingConfig licence, Duration since, Optional<Duration> there) {}

    PeerConnectivity(Supplier<Duration> clock) {
        this.clock = clock;
        began = clock.get();
    }

    void asks(Member agent) { asked.put(agent, clock.get()); }

    /** Whether one has asked after another. */
    boolean later(Member one, Member other) {
        return asked.getOrDefault(one, Duration.ZERO).compareTo(asked.getOrDefault(other, Duration.ZERO)) > 0;
    }

    /** Whether all agents that can have found this operator by now. */
    boolean settled() {
        return unsettled().isZero();
    }

    /** For how long it is not. */
    Duration unsettled() {
        var left = began.plus(FIRST_WORDS).minus(clock.get());
        return left.isNegative() ? Duration.ZERO : left;
    }

    boolean lately(Member agent) {
        return asked.containsKey(agent) && clock.get().minus(asked.get(agent)).compareTo(LATELY) < 0;
    }

    /**
     * A group's node says whether it reaches most others. If it does not, its votes still count for some seconds. If the operator
     * hears enough of them in that time, and a round later this node still does not, it goes on without a halt.
     *
     * @param held whether it has votes
     * @param before whether it had some when it was heard last
     * @return whether all of them are to ask anew at once: it has just begun
     */
    boolean loses(String uid, VotingConfig licence, boolean held, boolean before, boolean reaches) {
        var now = clock.get();
        var known = Optional.ofNullable(cut.get(uid)).filter(c -> c.licence().equals(licence));
        var begins = known.isEmpty() && (held || before);
        if (held && reaches || known.isEmpty() && !begins || !counts(uid, licence.epoch())) {
            cut.remove(uid);
            return false;
        }
        var since = known.map(Cut::since).orElse(now);
        var there = known.flatMap(Cut::there).or(() -> Optional.of(now).filter(_ -> licence.isMajority(licence.voters()
                .stream().filter(v -> asked.getOrDefault(v, Duration.ZERO).compareTo(since) >= 0).toList())));
        cut.put(uid, new Cut(licence, since, there));
        if (!reaches && there.filter(t -> now.minus(t).compareTo(ROUND) >= 0).isPresent()) {
            cut.remove(uid);
            withdraw(uid, licence, SHORT_REST);
        }
        return begins;
    }

    /** How long an agent is to wait for news before it asks again. */
    Duration patience(String node, Duration usual) {
        cut.values().removeIf(c -> clock.get().minus(c.since()).compareTo(LATELY) >= 0);
        return cut.values().stream().flatMap(c -> c.licence().voters().stream()).anyMatch(v -> v.node().equals(node))
                && usual.compareTo(ROUND) > 0 ? ROUND : usual;
    }

    /**
     * A group's node says whether it has the votes that it is to run it by.
     *
     * @param willing whose votes are free, or its own already
     */
    void hears(String uid, VotingConfig licence, boolean held, Predicate<Member> willing) {
        var now = clock.get();
        var there = licence.voters().stream().filter(this::lately).filter(willing).toList();
        if (held || !licence.isMajority(there) || !counts(uid, licence.epoch())) {
            voteless.remove(uid);
            return;
        }
        // After a start voters say nothing for as long as what they granted before may count.
        var patience = licence.timing().lock().multipliedBy(2).plusSeconds(20);
        if (now.minus(voteless.computeIfAbsent(uid, _ -> now)).compareTo(patience) >= 0) {
            withdraw(uid, licence, FIRST_REST);
        }
    }

    /** The more often it happens, the longer it lasts, unless all was well for long. */
    private void withdraw(String uid, VotingConfig licence, Duration rest) {
        var now = clock.get();
        without.merge(uid, new Without(licence.epoch(), now, rest), (before, next) -> {
            var twice = before.rest().multipliedBy(2);
            return now.minus(before.since()).compareTo(twice) >= 0
                    ? next
                    : new Without(next.epoch(), now, twice.compareTo(LONGEST_REST) < 0 ? twice : LONGEST_REST);
        });
    }

    /** For how long nobody has had the votes for a licence that are free now: what was granted last has run out first. */
    Duration voteless(String uid, Optional<VotingConfig> free) {
        if (free.isEmpty()) {
            idle.remove(uid);
            return Duration.ZERO;
        }
        return clock.get().minus(idle.computeIfAbsent(uid, _ -> clock.get())).plus(free.get().timing().lock());
    }

    /** Whether the votes of a group's nodes are to count under an epoch. */
    boolean counts(String uid, long epoch) {
        return Optional.ofNullable(without.get(uid)).filter(w -> w.epoch() == epoch).isEmpty();
    }

    /** Whether votes may be tried again: what kept them away before may still do so. */
    boolean rested(String uid) {
        return Optional.ofNullable(without.get(uid)).filter(w -> clock.get().minus(w.since()).compareTo(w.rest()) < 0)
                .isEmpty();
    }

    void forget(String uid) {
        voteless.remove(uid);
        cut.remove(uid);
        without.remove(uid);
        idle.remove(uid);
    }
}
