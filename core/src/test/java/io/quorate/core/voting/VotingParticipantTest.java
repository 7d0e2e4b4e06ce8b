package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One of three nodes that list a group. */
class VotingParticipantTest {

    private static final Member SELF = VotingConfigTest.member(1);
    private static final Member A = VotingConfigTest.member(2);
    private static final Member B = VotingConfigTest.member(3);
    private static final LeaseTiming TERMS = LeaseTiming.of(Duration.ofSeconds(8));
    private static final VotingConfig LICENCE = new VotingConfig(5, List.of(SELF, A, B), TERMS);

    private final VotingParticipant fresh = VotingParticipant.started(VoterState.NONE, at(100));
    private final VotingParticipant runs = fresh.begins(5, at(100)).told(LICENCE);

    private static Duration at(int second) { return Duration.ofSeconds(second); }

    private static VoteRequest asks(Member node, long epoch) {
        return new VoteRequest(node, epoch, TERMS.lock(), true);
    }

    @Test
    void who_hears_of_a_group_for_the_first_time_may_have_voted_for_an_earlier_epoch_and_forgotten_it() {
        var told = fresh.begins(5, at(100));

        assertThat(told.answer(asks(A, 4), at(100), Map.of()).yes()).isFalse();
        assertThat(told.answer(asks(A, 5), at(100), Map.of()).yes()).isTrue();
    }

    @Test
    void who_knows_what_it_has_promised_keeps_to_that_and_no_more() {
        var promised = fresh.votes(fresh.answer(asks(A, 3), at(100), Map.of()).next());

        var again = VotingParticipant.started(promised.promises(), at(200)).begins(5, at(200));

        assertThat(again).isEqualTo(VotingParticipant.started(promised.promises(), at(200)));
    }

    @Test
    void an_epoch_is_sealed_once_nobody_has_the_vote_and_stays_so() {
        var voted = fresh.votes(fresh.answer(asks(A, 5), at(100), Map.of()).next());

        assertThat(voted.seal(5, at(109)).sealed()).isZero();
        var sealed = voted.seal(5, at(110));
        assertThat(sealed.sealed()).isEqualTo(5);
        assertThat(sealed.seal(4, at(110)).sealed()).isEqualTo(5);
        assertThat(sealed.answer(asks(A, 5), at(110), Map.of()).yes()).isFalse();
    }

    @Test
    void a_node_that_ends_asks_for_votes_that_never_run_out() {
        assertThat(runs.asks(7, at(100)).question(SELF, at(100))).get().returns(TERMS.lock(), VoteRequest::lock);
        assertThat(runs.ends(8).asks(8, at(100)).question(SELF, at(100))).get().returns(PersistedVote.ALWAYS,
                VoteRequest::lock);
    }

    @Test
    void what_runs_goes_on_for_good_once_most_have_promised_it() {
        var ends = runs.asks(7, at(100)).ends(8).asks(8, at(101));

        var one = ends.answered(8, A, true, 5);
        assertThat(one.forGood()).isFalse();
        assertThat(one.answered(8, A, true, 5).forGood()).as("the same again").isFalse();
        assertThat(one.answered(8, B, false, 5).forGood()).as("no promise").isFalse();
        assertThat(one.answered(7, B, true, 5).forGood()).as("for some seconds, as it was asked before").isFalse();
        assertThat(one.answered(8, B, true, 5).forGood()).isTrue();
    }

    @Test
    void what_was_promised_for_good_was_for_that_epoch() {
        var forGood = runs.ends(8).asks(8, at(101)).answered(8, A, true, 5).answered(8, B, true, 5);
        assertThat(forGood.told(LICENCE).forGood()).isTrue();
        assertThat(forGood.ended(5).forGood()).as("the others are told that it is over").isFalse();

        var next = forGood.told(new VotingConfig(6, List.of(SELF, A, B), TERMS));
        assertThat(next.forGood()).isFalse();
        assertThat(next.answered(8, A, true, 5).answered(8, B, true, 5).forGood()).as("answers come late").isFalse();
    }

    /** Another thread took its number, and was quicker. */
    @Test
    void what_was_asked_just_before_the_end_is_no_vote_for_good() {
        var ends = runs.asks(9, at(100)).ends(8);

        assertThat(ends.answered(9, A, true, 5).answered(9, B, true, 5).forGood()).isFalse();
    }

    @Test
    void who_ends_waits_while_another_may_still_want_its_vote_for_good() {
        var voted = fresh.votes(fresh.answer(asks(A, 5), at(100), Map.of()).next());
        assertThat(voted.owes(at(109))).isTrue();
        assertThat(voted.owes(at(110))).isFalse();

        var forGood = voted
                .votes(voted.answer(new VoteRequest(A, 5, PersistedVote.ALWAYS, true), at(101), Map.of()).next());

        assertThat(forGood.owes(at(102))).isFalse();
        assertThat(forGood.given(at(100_000))).contains(A);
    }

    @Test
    void who_will_not_run_the_group_again_asks_for_nothing() {
        assertThat(runs.ended(4).question(SELF, at(100))).isPresent();
        assertThat(runs.ended(5).question(SELF, at(100))).isEmpty();
        assertThat(VotingParticipant.started(runs.ended(5).promises(), at(100)).question(SELF, at(100))).isEmpty();
    }
}
