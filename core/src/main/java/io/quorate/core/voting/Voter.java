package io.quorate.core.voting;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One node's vote on who may run a group. It repeats its word at any time. It gives its word for a higher epoch only when
 * nobody lives by the last one any more: when that has run out, when the same node asks, or when that node has said that it is
 * over.
 *
 * <p>All times are the node's own, since it booted.
 *
 * @param lockedUntil what was granted last may count up to then
 * @param highestEpoch epoch that anybody has asked a vote for lately: votes that are split between earlier ones become free for it
 * @param highestEpochUntil whoever asked for that one may still want it up to then
 */
public record Voter(PersistedVote vote, Duration lockedUntil, long highestEpoch, Duration highestEpochUntil) {

    /**
     * What a voter says to a question.
     *
     * @param next the voter from now on. Its word has to be on disk before the answer leaves
     * @param granted if not, {@code next} tells why: by its word, and by the time up to which it is bound
     */
    public record Response(Voter next, boolean granted) {}

    /** One that begins anew, and is the only one that speaks for its disk. What it granted last, it may have granted a moment ago. */
    public static Voter restore(PersistedVote word, Duration now) {
        return new Voter(word, now.plus(word.lockAfterRestart()), word.epoch(), now);
    }

    /**
     * Whether a node may run the group.
     *
     * @param settled epochs and their nodes, where nothing runs any more. Who had votes for good may not be there to say so
     */
    public Response respond(VoteRequest question, Duration now, Map<Long, String> settled) {
        var epoch = question.epoch();
        var same = vote.isGrantedTo(question.requester());
        var again = same && vote.epoch() == epoch;
        var gone = vote.isPermanent()
                && vote.holder().filter(h -> h.node().equals(settled.get(vote.epoch()))).isPresent();
        var higher = vote.epoch() < epoch && (same || gone || isFree(now));
        var known = now.compareTo(highestEpochUntil) < 0 ? highestEpoch : 0;
        var wants = question.wantsVote() && epoch >= known;
        var latest = wants ? now.plus(question.lock()) : highestEpochUntil;
        var asked = wants ? epoch : known;
        if (!question.wantsVote() || !again && !higher) {
            return new Response(new Voter(vote, lockedUntil, asked, latest), false);
        }
        // Questions may come out of order: while an epoch lasts a shorter time does not replace a longer one.
        var lock = again && vote.lock().compareTo(question.lock()) > 0 ? vote.lock() : question.lock();
        // Until it has the votes for a higher epoch the same node lives by those before; what it had for good ends.
        var before = gone ? now : Collections.min(List.of(lockedUntil, now.plus(LeaseTiming.MAX_LOCK)));
        var next = Collections.max(List.of(now.plus(lock), before));
        var left = again ? vote.inheritedLock() : next.minus(now);
        var longer = next.equals(now.plus(lock)) ? Duration.ZERO : left;
        return new Response(
                new Voter(new PersistedVote(epoch, Optional.of(question.requester()), lock, longer), next, asked, latest),
                true);
    }

    /** Whether nobody runs the group under an epoch, or ever will, as far as this vote goes. */
    public Response seal(long epoch, Duration now) {
        if (!isFree(now)) {
            return new Response(this, false);
        }
        return new Response(vote.epoch() > epoch
                ? this
                : new Voter(new PersistedVote(epoch, Optional.empty(), Duration.ZERO), lockedUntil, highestEpoch, highestEpochUntil), true);
    }

    /** A node says that it will never run the group under this epoch again, nor under an earlier one. */
    public Voter release(Member holder, long epoch) {
        return vote.isGrantedTo(holder) && vote.epoch() <= epoch ? new Voter(vote, Duration.ZERO, highestEpoch, highestEpochUntil) : this;
    }

    /** Whether somebody may live by its last grant, but has not asked again in time. */
    public boolean isRenewalOverdue(Duration now) {
        return !isFree(now) && now.compareTo(lockedUntil.minus(vote.lock()).plus(LeaseHolder.REACHABILITY_WINDOW)) > 0;
    }

    /** Whether nobody lives by its last grant any more. */
    public boolean isFree(Duration now) {
        return now.compareTo(lockedUntil) >= 0;
    }
}
