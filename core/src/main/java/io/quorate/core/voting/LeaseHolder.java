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
 * @param released whether it will never run the group under this epoch again; on its disk, like the licence
 * @param pendingRequests by number, when a question was sent to all voters that may still be answered
 * @param grants by voter, when it was asked for its last vote
 * @param lastResponses by voter, what it answered last
 */
public record LeaseHolder(VotingConfig config, boolean released, Map<Long, Duration> pendingRequests, Map<Member, Duration> grants,
        Map<Member, LastResponse> lastResponses) {

    /**
     * What a voter answered last.
     *
     * @param requestedAt when
     * @param highestEpoch epoch that it knew of
     */
    public record LastResponse(Duration requestedAt, long highestEpoch) {}

    /** Three rounds. */
    static final Duration REACHABILITY_WINDOW = Duration.ofSeconds(3);

    public LeaseHolder {
        pendingRequests = Map.copyOf(pendingRequests);
        grants = Map.copyOf(grants);
        lastResponses = Map.copyOf(lastResponses);
    }

    /** One that has asked nobody yet. */
    public static LeaseHolder of(VotingConfig licence) {
        return restore(licence, false);
    }

    /** One that begins anew, with what is on its disk. What it was granted before, only its guard knows. */
    public static LeaseHolder restore(VotingConfig licence, boolean over) {
        return new LeaseHolder(licence, over, Map.of(), Map.of(), Map.of());
    }

    /**
     * It is told of another licence. Answers to what it asked before count no more. While an epoch lasts it stays with the first one:
     * by that others know when it has stopped.
     */
    public LeaseHolder withConfig(VotingConfig other) {
        return other.epoch() > config.epoch() ? new LeaseHolder(other, false, Map.of(), Map.of(), lastResponses) : this;
    }

    /** What ran is gone, and nothing follows under this epoch. It has to be on disk before anybody hears it. */
    public LeaseHolder release() {
        return restore(config, true);
    }

    /**
     * Asks all voters.
     *
     * @param number that no other question of this node has, nor had before its last start
     */
    public LeaseHolder recordRequest(long number, Duration now) {
        var open = new HashMap<>(pendingRequests);
        open.values().removeIf(t -> now.minus(t).compareTo(config.timing().hold()) >= 0);
        open.put(number, now);
        return new LeaseHolder(config, released, open, grants, lastResponses);
    }

    /**
     * What it asks. It wants votes only while a majority answers: who is heard and hears nobody would keep the voters waiting for
     * ever. So would one that has lost its licence, and has heard of a later one.
     */
    public VoteRequest nextRequest(Member self, Duration now) {
        var there = recentResponses(now);
        var highest = there.values().stream().mapToLong(LastResponse::highestEpoch).max().orElse(0);
        return new VoteRequest(self, config.epoch(), config.timing().lock(), !released && config.isMajority(there.keySet())
                && (highest <= config.epoch() || now.compareTo(expiresAt()) < 0));
    }

    private Map<Member, LastResponse> recentResponses(Duration now) {
        var there = new HashMap<>(lastResponses);
        there.values().removeIf(h -> now.minus(h.requestedAt()).compareTo(REACHABILITY_WINDOW) > 0);
        return there;
    }

    /** Whether a majority answers. */
    public boolean reachesMajority(Duration now) {
        return config.isMajority(recentResponses(now).keySet());
    }

    /**
     * A voter has answered. A vote counts from when it was asked for.
     *
     * @param known the highest epoch that it knows of
     */
    public LeaseHolder recordResponse(long number, Member voter, boolean yes, long known) {
        var when = pendingRequests.get(number);
        return when == null
                ? this
                : new LeaseHolder(config, released, pendingRequests,
                        yes ? putLatest(grants, voter, when, Comparator.naturalOrder()) : grants,
                        putLatest(lastResponses, voter, new LastResponse(when, known), Comparator.comparing(LastResponse::requestedAt)));
    }

    /** Up to when it may run the group: as long as a majority of its votes counts. */
    public Duration expiresAt() {
        return config.voters().stream().filter(grants::containsKey)
                .map(v -> grants.get(v).plus(config.timing().hold()))
                .sorted(Comparator.reverseOrder()).skip(config.majority() - 1L).findFirst().orElse(Duration.ZERO);
    }

    /** An answer that comes late takes nothing away. */
    private static <T> Map<Member, T> putLatest(Map<Member, T> known, Member voter, T answer, Comparator<T> order) {
        var next = new HashMap<>(known);
        next.merge(voter, answer, BinaryOperator.maxBy(order));
        return next;
    }
}
