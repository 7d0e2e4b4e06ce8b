package io.quorate.core.voting;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * The requesting side of the quorum lease: the state of the node that is assigned to run a group. The node may run the
 * group until {@link #runsUntil}.
 *
 * <p>All times are readings of this node's clock, counted from boot.
 *
 * @param config the epoch, voters and timing of the lease; persisted
 * @param released whether the node has given up this epoch and will never run the group under it again; persisted
 * @param pendingRequests the send time of each request whose responses can still count, by request number
 * @param grants for each voter, the send time of the latest request that it granted
 * @param lastResponses the latest response of each voter, whether or not it granted the vote
 */
public record LeaseHolder(VotingConfig config, boolean released, Map<Long, Duration> pendingRequests,
        Map<Member, Duration> grants,
        Map<Member, LastResponse> lastResponses) {

    /**
     * A voter's latest response.
     *
     * @param requestedAt when the holder sent the request
     * @param highestEpoch the highest epoch for which the voter has recently been asked to vote
     */
    public record LastResponse(Duration requestedAt, long highestEpoch) {}

    /** A peer counts as reachable for this long after its last response: three rounds of one second. */
    static final Duration REACHABILITY_WINDOW = Duration.ofSeconds(3);

    /** One round, and time for its responses. */
    private static final Duration RENEWAL_DUE = Duration.ofMillis(1500);

    public LeaseHolder {
        pendingRequests = Map.copyOf(pendingRequests);
        grants = Map.copyOf(grants);
        lastResponses = Map.copyOf(lastResponses);
    }

    /** Creates a holder that has not sent a request yet. */
    public static LeaseHolder of(VotingConfig config) {
        return restore(config, false);
    }

    /**
     * Restores a holder from persisted state after an agent restart. It starts without votes; running pods keep the
     * permit that the guard process enforces.
     */
    public static LeaseHolder restore(VotingConfig config, boolean released) {
        return new LeaseHolder(config, released, Map.of(), Map.of(), Map.of());
    }

    /**
     * Switches to the config of a higher epoch, and discards all votes and pending requests. Any other config is
     * ignored: the operator infers from an epoch's first config when this node has self-fenced.
     */
    public LeaseHolder withConfig(VotingConfig other) {
        return other.epoch() > config.epoch() ? new LeaseHolder(other, false, Map.of(), Map.of(), lastResponses) : this;
    }

    /**
     * Gives up the epoch after the group's pods have terminated. The result must be persisted before the voters are
     * notified.
     */
    public LeaseHolder release() {
        return restore(config, true);
    }

    /**
     * Records that a request was sent to all voters, and drops requests that are too old to yield a valid vote.
     *
     * @param number unique among all requests of this node, also across restarts
     */
    public LeaseHolder recordRequest(long number, Duration now) {
        var pending = new HashMap<>(pendingRequests);
        pending.values().removeIf(t -> now.minus(t).compareTo(config.timing().hold()) >= 0);
        pending.put(number, now);
        return new LeaseHolder(config, released, pending, grants, lastResponses);
    }

    /**
     * Returns the request to send in this round. It is only a pre-vote in these cases:
     * <ul>
     * <li>The holder has released the epoch.
     * <li>No majority responds. A node that can send but not receive would otherwise keep the voters locked
     *     indefinitely.
     * <li>The lease has expired and a voter reports a higher epoch, whose holder may need every vote.
     * </ul>
     */
    public VoteRequest nextRequest(Member self, Duration now) {
        var recent = recentResponses(now);
        var highestEpoch = recent.values().stream().mapToLong(LastResponse::highestEpoch).max().orElse(0);
        return new VoteRequest(self, config.epoch(), config.timing().lock(),
                !released && config.isMajority(recent.keySet())
                        && (highestEpoch <= config.epoch() || now.compareTo(expiresAt()) < 0));
    }

    /** Returns whether the lease has expired, and another node has asked a voter for a higher epoch. */
    public boolean isSuperseded(Duration now) {
        return now.compareTo(expiresAt()) >= 0
                && recentResponses(now).values().stream().anyMatch(r -> r.highestEpoch() > config.epoch());
    }

    private Map<Member, LastResponse> recentResponses(Duration now) {
        var recent = new HashMap<>(lastResponses);
        recent.values().removeIf(r -> now.minus(r.requestedAt()).compareTo(REACHABILITY_WINDOW) > 0);
        return recent;
    }

    /** Returns whether a majority of the voters has responded recently, with or without a vote. */
    public boolean reachesMajority(Duration now) {
        return config.isMajority(recentResponses(now).keySet());
    }

    /**
     * Records a voter's response. A vote counts from when the request was sent, so network delay can only shorten the
     * lease. A response to an unknown request is ignored.
     *
     * @param highestEpoch the highest epoch for which the voter has recently been asked to vote
     */
    public LeaseHolder recordResponse(long number, Member voter, boolean granted, long highestEpoch) {
        var requestedAt = pendingRequests.get(number);
        return requestedAt == null
                ? this
                : new LeaseHolder(config, released, pendingRequests,
                        granted ? putLatest(grants, voter, requestedAt, Comparator.naturalOrder()) : grants,
                        putLatest(lastResponses, voter, new LastResponse(requestedAt, highestEpoch),
                                Comparator.comparing(LastResponse::requestedAt)));
    }

    /** Returns whether the holder has had no votes from a majority yet, or has missed their last renewal. */
    public boolean lacksVotes(Duration now) {
        var expiry = expiresAt();
        return !released
                && (expiry.isZero() || now.compareTo(expiry.minus(config.timing().hold()).plus(RENEWAL_DUE)) > 0);
    }

    /** Returns the time until which the votes of a majority count, or zero if no majority has voted. */
    public Duration expiresAt() {
        return config.voters().stream().filter(grants::containsKey)
                .map(v -> grants.get(v).plus(config.timing().hold()))
                .sorted(Comparator.reverseOrder()).skip(config.majority() - 1L).findFirst().orElse(Duration.ZERO);
    }

    /** Returns the time until which the group's pods may run, or zero if no majority has voted. It allows for clock drift. */
    public Duration runsUntil() {
        var expiry = expiresAt();
        return expiry.isZero() ? expiry : expiry.minus(config.timing().hold()).plus(config.timing().usableHold());
    }

    /** Keeps the later of two values, so that a reordered response never replaces a newer one. */
    private static <T> Map<Member, T> putLatest(Map<Member, T> byVoter, Member voter, T value, Comparator<T> order) {
        var next = new HashMap<>(byVoter);
        next.merge(voter, value, BinaryOperator.maxBy(order));
        return next;
    }
}
