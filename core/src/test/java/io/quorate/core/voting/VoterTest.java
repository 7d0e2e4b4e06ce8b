package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VoterTest {

    private static final Member A = VotingConfigTest.member(1);
    private static final Member B = VotingConfigTest.member(2);
    private static final Duration LOCK = Duration.ofSeconds(10);

    private final Voter fresh = Voter.restore(PersistedVote.NONE, at(100));
    private final Voter granted = fresh.respond(asks(A, 5, LOCK), at(100), Map.of()).next();

    @Test
    void who_was_never_asked_votes_at_once() {
        assertThat(fresh.respond(asks(A, 5, LOCK), at(100), Map.of()).granted()).isTrue();
    }

    @Test
    void nobody_else_gets_a_vote_that_may_count_still() {
        assertThat(granted.respond(asks(B, 6, LOCK), at(109), Map.of()).granted()).isFalse();
        assertThat(granted.respond(asks(B, 6, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void each_grant_counts_anew() {
        var later = granted.respond(asks(A, 5, LOCK), at(105), Map.of()).next();

        assertThat(later.respond(asks(B, 6, LOCK), at(114), Map.of()).granted()).isFalse();
        assertThat(later.respond(asks(B, 6, LOCK), at(115), Map.of()).granted()).isTrue();
    }

    @Test
    void grant_that_counts_for_less_does_not_shorten_the_one_before() {
        var shorter = granted.respond(asks(A, 5, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(shorter.isFree(at(109))).isFalse();
    }

    @Test
    void who_does_not_ask_again_is_unheard_until_its_vote_is_free() {
        assertThat(granted.isRenewalOverdue(at(103))).isFalse();
        assertThat(granted.isRenewalOverdue(at(104))).isTrue();
        assertThat(granted.isRenewalOverdue(at(110))).isFalse();
    }

    @Test
    void one_epoch_is_for_one_node() {
        assertThat(granted.respond(asks(B, 5, LOCK), at(1000), Map.of()).granted()).isFalse();
        assertThat(granted.respond(asks(A, 5, LOCK), at(1000), Map.of()).granted()).isTrue();
    }

    @Test
    void earlier_epoch_gets_no_vote_any_more() {
        assertThat(granted.respond(asks(A, 4, LOCK), at(1000), Map.of()).granted()).isFalse();
    }

    @Test
    void the_same_node_goes_on_under_a_higher_epoch_at_once() {
        assertThat(granted.respond(asks(A, 6, LOCK), at(101), Map.of()).granted()).isTrue();
    }

    /** Until it has most votes for that, the node lives by those for the one before. */
    @Test
    void a_higher_epoch_shortens_no_vote() {
        var next = granted.respond(asks(A, 6, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(next.isFree(at(109))).isFalse();
        assertThat(next.isFree(at(110))).isTrue();
    }

    @Test
    void who_starts_anew_knows_that_the_node_may_live_by_earlier_votes() {
        var forGood = granted.respond(asks(A, 5, Duration.ofDays(100_000)), at(101), Map.of()).next();
        var next = forGood.respond(asks(A, 6, LOCK), at(200), Map.of()).next();

        assertThat(Voter.restore(next.vote(), at(210)).isFree(at(241))).isFalse();
        var again = next.respond(asks(A, 6, LOCK), at(221), Map.of()).next();
        assertThat(Voter.restore(again.vote(), at(221)).isFree(at(252))).isFalse();
        var later = again.respond(asks(A, 6, LOCK), at(222), Map.of()).next();
        assertThat(Voter.restore(later.vote(), at(222)).isFree(at(232))).as("those have run out").isTrue();
    }

    @Test
    void what_was_promised_for_good_ends_with_its_epoch() {
        var forGood = granted.respond(asks(A, 5, Duration.ofDays(100_000)), at(101), Map.of()).next();
        assertThat(forGood.isFree(at(1_000_000))).isFalse();

        var next = forGood.respond(asks(A, 6, LOCK), at(200), Map.of()).next();

        assertThat(next.isFree(at(231))).isFalse();
        assertThat(next.isFree(at(232))).isTrue();
    }

    /** The agent that would give it back may be gone, too. */
    @Test
    void what_was_promised_for_good_ends_once_nothing_runs_there_any_more() {
        var forGood = granted.respond(asks(A, 5, PersistedVote.NO_EXPIRY), at(101), Map.of()).next();
        assertThat(forGood.respond(asks(B, 6, LOCK), at(200), Map.of(4L, A.node(), 5L, B.node())).granted()).isFalse();

        var next = forGood.respond(asks(B, 6, LOCK), at(200), Map.of(5L, A.node()));

        assertThat(next.granted()).isTrue();
        assertThat(next.next().isFree(at(210))).isTrue();
        assertThat(granted.respond(asks(B, 6, LOCK), at(109), Map.of(5L, A.node())).granted()).as("it may ask again")
                .isFalse();
    }

    @Test
    void after_a_start_it_repeats_its_word_at_once_and_gives_no_other_before_the_last_has_run_out() {
        var started = Voter.restore(granted.vote(), at(3));

        assertThat(started.respond(asks(A, 5, LOCK), at(3), Map.of()).granted()).isTrue();
        assertThat(started.respond(asks(B, 6, LOCK), at(12), Map.of()).granted()).isFalse();
        assertThat(started.seal(5, at(12)).granted()).isFalse();
        assertThat(started.respond(asks(B, 6, LOCK), at(13), Map.of()).granted()).isTrue();
    }

    @Test
    void epoch_is_sealed_once_nobody_lives_by_the_last_grant() {
        assertThat(granted.seal(5, at(109)).granted()).isFalse();

        var sealed = granted.seal(5, at(110));

        assertThat(sealed.granted()).isTrue();
        assertThat(sealed.next().respond(asks(A, 5, LOCK), at(110), Map.of()).granted()).isFalse();
        assertThat(sealed.next().respond(asks(B, 6, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void seal_outlives_a_start() {
        var started = Voter.restore(granted.seal(5, at(110)).next().vote(), at(3));

        assertThat(started.respond(asks(A, 5, LOCK), at(1000), Map.of()).granted()).isFalse();
        assertThat(started.respond(asks(B, 6, LOCK), at(3), Map.of()).granted()).isTrue();
    }

    /** It has given its word for a higher epoch, and nobody gets it for a lower one. */
    @Test
    void seal_of_an_earlier_epoch_changes_nothing() {
        var sealed = granted.seal(4, at(110));

        assertThat(sealed.granted()).isTrue();
        assertThat(sealed.next().respond(asks(A, 5, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void nobody_waits_for_a_node_that_has_ended_it() {
        assertThat(granted.release(A, 5).respond(asks(B, 6, LOCK), at(101), Map.of()).granted()).isTrue();
    }

    @Test
    void end_of_an_earlier_epoch_or_of_another_node_frees_nobody() {
        assertThat(granted.release(A, 4).isFree(at(101))).isFalse();
        assertThat(granted.release(B, 5).isFree(at(101))).isFalse();
    }

    @Test
    void question_that_comes_late_does_not_shorten_what_is_kept_after_a_start() {
        var late = granted.respond(asks(A, 5, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(Voter.restore(late.vote(), at(0)).isFree(at(9))).isFalse();
    }

    @Test
    void who_only_looks_whether_somebody_is_there_gets_no_vote() {
        var answer = fresh.respond(new VoteRequest(A, 5, LOCK, false), at(100), Map.of());

        assertThat(answer.granted()).isFalse();
        assertThat(answer.next().vote()).isEqualTo(PersistedVote.NONE);
    }

    /** Else two nodes with some votes each would keep out the one that follows. */
    @Test
    void everybody_hears_of_the_highest_epoch_that_was_asked_for() {
        var asked = granted.respond(asks(B, 7, LOCK), at(101), Map.of()).next();

        assertThat(asked.respond(asks(A, 5, LOCK), at(102), Map.of()).next().highestEpoch()).isEqualTo(7);
    }

    /** Who lost the licence for a moment could not go on else, though nobody follows. */
    @Test
    void later_epoch_that_nobody_asks_for_any_more_is_forgotten() {
        var asked = granted.respond(asks(B, 7, LOCK), at(101), Map.of()).next()
                .respond(asks(A, 5, LOCK), at(105), Map.of()).next();

        assertThat(asked.respond(asks(A, 5, LOCK), at(110), Map.of()).next().highestEpoch()).isEqualTo(7);
        assertThat(asked.respond(asks(A, 5, LOCK), at(111), Map.of()).next().highestEpoch()).isEqualTo(5);
        assertThat(
                asked.respond(asks(B, 7, LOCK), at(106), Map.of()).next().respond(asks(A, 5, LOCK), at(115), Map.of())
                        .next().highestEpoch())
                .isEqualTo(7);
    }

    @Test
    void who_only_looks_keeps_nobody_from_asking() {
        var seen = granted.respond(new VoteRequest(B, 7, LOCK, false), at(101), Map.of()).next();

        assertThat(seen.respond(asks(A, 5, LOCK), at(102), Map.of()).next().highestEpoch()).isEqualTo(5);
    }

    private static VoteRequest asks(Member node, long epoch, Duration lock) {
        return new VoteRequest(node, epoch, lock, true);
    }

    private static Duration at(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
