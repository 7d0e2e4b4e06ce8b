package io.quorate.core.voting;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * A node that is to run a group: it may, up to the time at which too few votes are left.
 *
 * <p>All times are the node's own, since it booted.
 *
 * @param over whether it will never run the group under this epoch again; on its disk, like the licence
 * @param asked by number, when a question was sent to all voters that may still be answered
 * @param granted by voter, when it was asked for its last vote
 * @param heard by voter, what it answered last
 */
public record LeaseHolder(VotingConfig licence, boolean over, Map<Long, Duration> asked, Map<Member, Duration> granted,
        Map<Member, Heard> heard) {

    /**
     * What a voter answered last.
     *
     * @param asked when
     * @param highest epoch that it knew of
     */
    public record Heard(Duration asked, long highest) {}

    /** Three rounds. */
    static final Duration LATELY = Duration.ofSeconds(3);

    public LeaseHolder {
        asked = Map.copyOf(asked);
        granted = Map.copyOf(granted);
        heard = Map.copyOf(heard);
    }

    /** One that has asked nobody yet. */
    public static LeaseHolder of(VotingConfig licence) {
        return started(licence, false);
    }

    /** One that begins anew, with what is on its disk. What it was granted before, only its guard knows. */
    public static LeaseHolder started(VotingConfig licence, boolean over) {
        return new LeaseHolder(licence, over, Map.of(), Map.of(), Map.of());
    }

    /**
     * It is told of another licence. Answers to what it asked before count no more. While an epoch lasts it stays with the first one:
     * by that others know when it has stopped.
     */
    public LeaseHolder told(VotingConfig other) {
        return other.epoch() > licence.epoch() ? new LeaseHolder(other, false, Map.of(), Map.of(), heard) : this;
    }

    /** What ran is gone, and nothing follows under this epoch. It has to be on disk before anybody hears it. */
    public LeaseHolder ended() {
        return started(licence, true);
    }

    /**
     * Asks all voters.
     *
     * @param number that no other question of this node has, nor had before its last start
     */
    public LeaseHolder asks(long number, Duration now) {
        var open = new HashMap<>(asked);
        open.values().removeIf(t -> now.minus(t).compareTo(licence.terms().hold()) >= 0);
        open.put(number, now);
        return new LeaseHolder(licence, over, open, granted, heard);
    }

    /**
     * What it asks. It wants votes only while a majority answers: who is heard and hears nobody would keep the voters waiting for
     * ever. So would one that has lost its licence, and has heard of a later one.
     */
    public VoteRequest question(Member self, Duration now) {
        var there = there(now);
        var highest = there.values().stream().mapToLong(Heard::highest).max().orElse(0);
        return new VoteRequest(self, licence.epoch(), licence.terms().lock(), !over && licence.grants(there.keySet())
                && (highest <= licence.epoch() || now.compareTo(until()) < 0));
    }

    private Map<Member, Heard> there(Duration now) {
        var there = new HashMap<>(heard);
        there.values().removeIf(h -> now.minus(h.asked()).compareTo(LATELY) > 0);
        return there;
    }

    /** Whether a majority answers. */
    public boolean reaches(Duration now) {
        return licence.grants(there(now).keySet());
    }

    /**
     * A voter has answered. A vote counts from when it was asked for.
     *
     * @param known the highest epoch that it knows of
     */
    public LeaseHolder answered(long number, Member voter, boolean yes, long known) {
        var when = asked.get(number);
        return when == null
                ? this
                : new LeaseHolder(licence, over, asked,
                        yes ? with(granted, voter, when, Comparator.naturalOrder()) : granted,
                        with(heard, voter, new Heard(when, known), Comparator.comparing(Heard::asked)));
    }

    /** Up to when it may run the group: as long as a majority of its votes counts. */
    public Duration until() {
        return licence.voters().stream().filter(granted::containsKey)
                .map(v -> granted.get(v).plus(licence.terms().hold()))
                .sorted(Comparator.reverseOrder()).skip(licence.majority() - 1L).findFirst().orElse(Duration.ZERO);
    }

    /** An answer that comes late takes nothing away. */
    private static <T> Map<Member, T> with(Map<Member, T> known, Member voter, T answer, Comparator<T> order) {
        var next = new HashMap<>(known);
        next.merge(voter, answer, BinaryOperator.maxBy(order));
        return next;
    }
}
