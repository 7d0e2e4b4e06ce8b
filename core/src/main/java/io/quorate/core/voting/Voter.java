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
 * @param until what was granted last may count up to then
 * @param highest epoch that anybody has asked a vote for lately: votes that are split between earlier ones become free for it
 * @param wanted whoever asked for that one may still want it up to then
 */
public record Voter(PersistedVote word, Duration until, long highest, Duration wanted) {

    /**
     * What a voter says to a question.
     *
     * @param next the voter from now on. Its word has to be on disk before the answer leaves
     * @param yes if not, {@code next} tells why: by its word, and by the time up to which it is bound
     */
    public record Answer(Voter next, boolean yes) {}

    /** One that begins anew, and is the only one that speaks for its disk. What it granted last, it may have granted a moment ago. */
    public static Voter started(PersistedVote word, Duration now) {
        return new Voter(word, now.plus(word.longest()), word.epoch(), now);
    }

    /**
     * Whether a node may run the group.
     *
     * @param settled epochs and their nodes, where nothing runs any more. Who had votes for good may not be there to say so
     */
    public Answer answer(VoteRequest question, Duration now, Map<Long, String> settled) {
        var epoch = question.epoch();
        var same = word.names(question.asks());
        var again = same && word.epoch() == epoch;
        var gone = word.forGood()
                && word.holder().filter(h -> h.node().equals(settled.get(word.epoch()))).isPresent();
        var higher = word.epoch() < epoch && (same || gone || free(now));
        var known = now.compareTo(wanted) < 0 ? highest : 0;
        var wants = question.votes() && epoch >= known;
        var latest = wants ? now.plus(question.lock()) : wanted;
        var asked = wants ? epoch : known;
        if (!question.votes() || !again && !higher) {
            return new Answer(new Voter(word, until, asked, latest), false);
        }
        // Questions may come out of order: while an epoch lasts a shorter time does not replace a longer one.
        var lock = again && word.lock().compareTo(question.lock()) > 0 ? word.lock() : question.lock();
        // Until it has the votes for a higher epoch the same node lives by those before; what it had for good ends.
        var before = gone ? now : Collections.min(List.of(until, now.plus(LeaseTiming.LONGEST_LOCK)));
        var next = Collections.max(List.of(now.plus(lock), before));
        var left = again ? word.longer() : next.minus(now);
        var longer = next.equals(now.plus(lock)) ? Duration.ZERO : left;
        return new Answer(
                new Voter(new PersistedVote(epoch, Optional.of(question.asks()), lock, longer), next, asked, latest),
                true);
    }

    /** Whether nobody runs the group under an epoch, or ever will, as far as this vote goes. */
    public Answer seal(long epoch, Duration now) {
        if (!free(now)) {
            return new Answer(this, false);
        }
        return new Answer(word.epoch() > epoch
                ? this
                : new Voter(new PersistedVote(epoch, Optional.empty(), Duration.ZERO), until, highest, wanted), true);
    }

    /** A node says that it will never run the group under this epoch again, nor under an earlier one. */
    public Voter over(Member holder, long epoch) {
        return word.names(holder) && word.epoch() <= epoch ? new Voter(word, Duration.ZERO, highest, wanted) : this;
    }

    /** Whether somebody may live by its last grant, but has not asked again in time. */
    public boolean unheard(Duration now) {
        return !free(now) && now.compareTo(until.minus(word.lock()).plus(LeaseHolder.LATELY)) > 0;
    }

    /** Whether nobody lives by its last grant any more. */
    public boolean free(Duration now) {
        return now.compareTo(until) >= 0;
    }
}
