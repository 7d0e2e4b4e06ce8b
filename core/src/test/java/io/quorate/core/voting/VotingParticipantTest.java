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

    private final VotingParticipant fresh = VotingParticipant.restore(VoterState.NONE, at(100));
    private final VotingParticipant runs = fresh.join(5, at(100)).withConfig(LICENCE);

    private static Duration at(int second) { return Duration.ofSeconds(second); }

    private static VoteRequest asks(Member node, long epoch) {
        return new VoteRequest(node, epoch, TERMS.lock(), true);
    }

    @Test
    void who_hears_of_a_group_for_the_first_time_may_have_voted_for_an_earlier_epoch_and_forgotten_it() {
        var told = fresh.join(5, at(100));

        assertThat(told.respond(asks(A, 4), at(100), Map.of()).granted()).isFalse();
        assertThat(told.respond(asks(A, 5), at(100), Map.of()).granted()).isTrue();
    }

    @Test
    void who_knows_what_it_has_promised_keeps_to_that_and_no_more() {
        var promised = fresh.withVoter(fresh.respond(asks(A, 3), at(100), Map.of()).next());

        var again = VotingParticipant.restore(promised.persistentState(), at(200)).join(5, at(200));

        assertThat(again).isEqualTo(VotingParticipant.restore(promised.persistentState(), at(200)));
    }

    @Test
    void an_epoch_is_sealed_once_nobody_has_the_vote_and_stays_so() {
        var voted = fresh.withVoter(fresh.respond(asks(A, 5), at(100), Map.of()).next());

        assertThat(voted.seal(5, at(109)).sealedEpoch()).isZero();
        var sealed = voted.seal(5, at(110));
        assertThat(sealed.sealedEpoch()).isEqualTo(5);
        assertThat(sealed.seal(4, at(110)).sealedEpoch()).isEqualTo(5);
        assertThat(sealed.respond(asks(A, 5), at(110), Map.of()).granted()).isFalse();
    }

    @Test
    void a_node_that_ends_asks_for_votes_that_never_run_out() {
        assertThat(runs.recordRequest(7, at(100)).nextRequest(SELF, at(100))).get().returns(TERMS.lock(), VoteRequest::lock);
        assertThat(runs.requestPermanentVotes(8).recordRequest(8, at(100)).nextRequest(SELF, at(100))).get().returns(PersistedVote.NO_EXPIRY,
                VoteRequest::lock);
    }

    @Test
    void what_runs_goes_on_for_good_once_most_have_promised_it() {
        var ends = runs.recordRequest(7, at(100)).requestPermanentVotes(8).recordRequest(8, at(101));

        var one = ends.recordResponse(8, A, true, 5);
        assertThat(one.hasPermanentLease()).isFalse();
        assertThat(one.recordResponse(8, A, true, 5).hasPermanentLease()).as("the same again").isFalse();
        assertThat(one.recordResponse(8, B, false, 5).hasPermanentLease()).as("no promise").isFalse();
        assertThat(one.recordResponse(7, B, true, 5).hasPermanentLease()).as("for some seconds, as it was asked before").isFalse();
        assertThat(one.recordResponse(8, B, true, 5).hasPermanentLease()).isTrue();
    }

    @Test
    void what_was_promised_for_good_was_for_that_epoch() {
        var forGood = runs.requestPermanentVotes(8).recordRequest(8, at(101)).recordResponse(8, A, true, 5).recordResponse(8, B, true, 5);
        assertThat(forGood.withConfig(LICENCE).hasPermanentLease()).isTrue();
        assertThat(forGood.release(5).hasPermanentLease()).as("the others are told that it is over").isFalse();

        var next = forGood.withConfig(new VotingConfig(6, List.of(SELF, A, B), TERMS));
        assertThat(next.hasPermanentLease()).isFalse();
        assertThat(next.recordResponse(8, A, true, 5).recordResponse(8, B, true, 5).hasPermanentLease()).as("answers come late").isFalse();
    }

    /** Another thread took its number, and was quicker. */
    @Test
    void what_was_asked_just_before_the_end_is_no_vote_for_good() {
        var ends = runs.recordRequest(9, at(100)).requestPermanentVotes(8);

        assertThat(ends.recordResponse(9, A, true, 5).recordResponse(9, B, true, 5).hasPermanentLease()).isFalse();
    }

    @Test
    void who_ends_waits_while_another_may_still_want_its_vote_for_good() {
        var voted = fresh.withVoter(fresh.respond(asks(A, 5), at(100), Map.of()).next());
        assertThat(voted.hasExpiringGrant(at(109))).isTrue();
        assertThat(voted.hasExpiringGrant(at(110))).isFalse();

        var forGood = voted
                .withVoter(voted.respond(new VoteRequest(A, 5, PersistedVote.NO_EXPIRY, true), at(101), Map.of()).next());

        assertThat(forGood.hasExpiringGrant(at(102))).isFalse();
        assertThat(forGood.currentGrantee(at(100_000))).contains(A);
    }

    @Test
    void who_will_not_run_the_group_again_asks_for_nothing() {
        assertThat(runs.release(4).nextRequest(SELF, at(100))).isPresent();
        assertThat(runs.release(5).nextRequest(SELF, at(100))).isEmpty();
        assertThat(VotingParticipant.restore(runs.release(5).persistentState(), at(100)).nextRequest(SELF, at(100))).isEmpty();
    }
}
