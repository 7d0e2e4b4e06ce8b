package io.quorate.core.voting;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The granting side of the quorum lease: one node's vote on which node may run a group.
 *
 * <p>The voter renews its current vote at any time. It votes for a higher epoch only if no other node can still rely on
 * the current vote: the lock has expired, the requester is the current holder, or the holder has released the vote.
 *
 * <p>All times are readings of this node's clock, counted from boot.
 *
 * @param vote the latest vote or seal; the only component that is persisted
 * @param lockedUntil the time until which the holder may rely on the latest grant
 * @param highestEpoch the highest epoch for which a vote was requested recently. Responses report it, so that holders
 *     of lower epochs that have split the votes stop requesting them
 * @param highestEpochUntil when {@code highestEpoch} is forgotten unless it is requested again
 */
public record Voter(PersistedVote vote, Duration lockedUntil, long highestEpoch, Duration highestEpochUntil) {

    /**
     * The outcome of a request.
     *
     * @param next the voter's new state. Its vote must be persisted before the response is sent
     * @param granted whether the vote or seal was granted
     */
    public record Response(Voter next, boolean granted) {}

    /**
     * Restores a voter after an agent restart. It may have granted the vote just before the restart, so it stays locked
     * for a full lock time. No other process may use the same persisted state.
     */
    public static Voter restore(PersistedVote vote, Duration now) {
        return new Voter(vote, now.plus(vote.lockAfterRestart()), vote.epoch(), now);
    }

    /**
     * Grants or refuses a vote.
     *
     * @param settledEpochs earlier epochs whose pods are proven stopped, each with its node. This ends a permanent
     *     vote, whose holder may have no agent left to release it
     */
    public Response respond(VoteRequest request, Duration now, Map<Long, String> settledEpochs) {
        var epoch = request.epoch();
        var sameHolder = vote.isGrantedTo(request.requester());
        var renewal = sameHolder && vote.epoch() == epoch;
        var holderStopped = vote.isPermanent() && isSettled(settledEpochs);
        var canAdvance = vote.epoch() < epoch && (sameHolder || holderStopped || isFree(now));
        var knownEpoch = now.compareTo(highestEpochUntil) < 0 ? highestEpoch : 0;
        var refreshesHighest = request.wantsVote() && epoch >= knownEpoch;
        var nextHighestUntil = refreshesHighest ? now.plus(request.lock()) : highestEpochUntil;
        var nextHighest = refreshesHighest ? epoch : knownEpoch;
        if (!request.wantsVote() || !renewal && !canAdvance) {
            return new Response(new Voter(vote, lockedUntil, nextHighest, nextHighestUntil), false);
        }
        // Requests can be reordered, so within an epoch a shorter lock never replaces a longer one.
        var lock = renewal && vote.lock().compareTo(request.lock()) > 0 ? vote.lock() : request.lock();
        // The holder relies on its earlier votes until a majority grants the higher epoch, so the earlier lock is kept.
        // A permanent lock is cut to MAX_LOCK.
        var earlierLockEnd = holderStopped
                ? now
                : Collections.min(List.of(lockedUntil, now.plus(LeaseTiming.MAX_LOCK)));
        var nextLockedUntil = Collections.max(List.of(now.plus(lock), earlierLockEnd));
        var remaining = renewal ? vote.inheritedLock() : nextLockedUntil.minus(now);
        var inheritedLock = nextLockedUntil.equals(now.plus(lock)) ? Duration.ZERO : remaining;
        return new Response(
                new Voter(new PersistedVote(epoch, Optional.of(request.requester()), lock, inheritedLock),
                        nextLockedUntil, nextHighest, nextHighestUntil),
                true);
    }

    /**
     * Returns whether the holder's node has settled the epoch of the vote or a later one. A later one suffices because
     * the operator settles an epoch only when no instance at all may run on its node. It is needed because the record
     * forgets old epochs when it is rebuilt, or when its history is full.
     */
    private boolean isSettled(Map<Long, String> settledEpochs) {
        return vote.holder().filter(h -> settledEpochs.entrySet().stream()
                .anyMatch(s -> s.getKey() >= vote.epoch() && s.getValue().equals(h.node()))).isPresent();
    }

    /**
     * Seals an epoch: the voter will never vote for it, or for a lower one, again. The seal is refused while the voter
     * is locked.
     */
    public Response seal(long epoch, Duration now) {
        if (!isFree(now)) {
            return new Response(this, false);
        }
        return new Response(vote.epoch() > epoch
                ? this
                : new Voter(new PersistedVote(epoch, Optional.empty(), Duration.ZERO), lockedUntil, highestEpoch,
                        highestEpochUntil),
                true);
    }

    /**
     * Unlocks the voter because the holder has reported that it will never run the group again under this or a lower
     * epoch.
     */
    public Voter release(Member holder, long epoch) {
        return vote.isGrantedTo(holder) && vote.epoch() <= epoch
                ? new Voter(vote, Duration.ZERO, highestEpoch, highestEpochUntil)
                : this;
    }

    /** Returns whether the voter is locked to a holder that has missed three rounds of renewals. */
    public boolean isRenewalOverdue(Duration now) {
        return !isFree(now) && now.compareTo(lockedUntil.minus(vote.lock()).plus(LeaseHolder.REACHABILITY_WINDOW)) > 0;
    }

    /** Returns whether the lock has ended, so that no node relies on this vote. */
    public boolean isFree(Duration now) {
        return now.compareTo(lockedUntil) >= 0;
    }
}
