package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests one of the three nodes of a group. */
class VotingParticipantTest {

    private static final Member SELF = VotingConfigTest.member(1);
    private static final Member A = VotingConfigTest.member(2);
    private static final Member B = VotingConfigTest.member(3);
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(8));
    private static final VotingConfig CONFIG = new VotingConfig(5, List.of(SELF, A, B), TIMING);

    private final VotingParticipant fresh = VotingParticipant.restore(VoterState.NONE, at(100));
    private final VotingParticipant assigned = fresh.join(5, at(100)).withConfig(CONFIG);

    private static Duration at(int second) { return Duration.ofSeconds(second); }

    private static VoteRequest request(Member node, long epoch) {
        return new VoteRequest(node, epoch, TIMING.lock(), true);
    }

    @Test
    void node_without_state_refuses_epochs_before_the_one_it_joins() {
        var joined = fresh.join(5, at(100));

        assertThat(joined.respond(request(A, 4), at(100), Map.of()).granted()).isFalse();
        assertThat(joined.respond(request(A, 5), at(100), Map.of()).granted()).isTrue();
    }

    @Test
    void node_with_persisted_state_is_unchanged_by_joining() {
        var voted = fresh.withVoter(fresh.respond(request(A, 3), at(100), Map.of()).next());

        var restarted = VotingParticipant.restore(voted.persistentState(), at(200)).join(5, at(200));

        assertThat(restarted).isEqualTo(VotingParticipant.restore(voted.persistentState(), at(200)));
    }

    @Test
    void epoch_is_sealed_after_the_lock_expires_and_stays_sealed() {
        var voted = fresh.withVoter(fresh.respond(request(A, 5), at(100), Map.of()).next());

        assertThat(voted.seal(5, at(109)).sealedEpoch()).isZero();
        var sealed = voted.seal(5, at(110));
        assertThat(sealed.sealedEpoch()).isEqualTo(5);
        assertThat(sealed.seal(4, at(110)).sealedEpoch()).isEqualTo(5);
        assertThat(sealed.respond(request(A, 5), at(110), Map.of()).granted()).isFalse();
    }

    @Test
    void agent_that_shuts_down_requests_permanent_votes() {
        assertThat(assigned.recordRequest(7, at(100)).nextRequest(SELF, at(100))).get().returns(TIMING.lock(),
                VoteRequest::lock);
        assertThat(assigned.requestPermanentVotes(8).recordRequest(8, at(100)).nextRequest(SELF, at(100))).get()
                .returns(PersistedVote.NO_EXPIRY,
                        VoteRequest::lock);
    }

    @Test
    void lease_is_permanent_once_a_majority_has_granted_permanent_votes() {
        var shuttingDown = assigned.recordRequest(7, at(100)).requestPermanentVotes(8).recordRequest(8, at(101));

        var oneVote = shuttingDown.recordResponse(8, A, true, 5);
        assertThat(oneVote.hasPermanentLease()).isFalse();
        assertThat(oneVote.recordResponse(8, A, true, 5).hasPermanentLease()).as("a duplicate response").isFalse();
        assertThat(oneVote.recordResponse(8, B, false, 5).hasPermanentLease()).as("a refusal").isFalse();
        assertThat(oneVote.recordResponse(7, B, true, 5).hasPermanentLease())
                .as("an earlier request for an expiring vote").isFalse();
        assertThat(oneVote.recordResponse(8, B, true, 5).hasPermanentLease()).isTrue();
    }

    @Test
    void permanent_lease_ends_with_its_epoch() {
        var permanent = assigned.requestPermanentVotes(8).recordRequest(8, at(101)).recordResponse(8, A, true, 5)
                .recordResponse(8, B, true, 5);
        assertThat(permanent.withConfig(CONFIG).hasPermanentLease()).isTrue();
        assertThat(permanent.release(5).hasPermanentLease()).as("the lease is released").isFalse();

        var next = permanent.withConfig(new VotingConfig(6, List.of(SELF, A, B), TIMING));
        assertThat(next.hasPermanentLease()).isFalse();
        assertThat(next.recordResponse(8, A, true, 5).recordResponse(8, B, true, 5).hasPermanentLease())
                .as("late responses").isFalse();
    }

    /** Another thread took a higher request number and sent its request first. */
    @Test
    void request_sent_just_before_the_shutdown_yields_no_permanent_vote() {
        var shuttingDown = assigned.recordRequest(9, at(100)).requestPermanentVotes(8);

        assertThat(shuttingDown.recordResponse(9, A, true, 5).recordResponse(9, B, true, 5).hasPermanentLease())
                .isFalse();
    }

    @Test
    void grant_is_expiring_until_it_expires_or_becomes_permanent() {
        var voted = fresh.withVoter(fresh.respond(request(A, 5), at(100), Map.of()).next());
        assertThat(voted.hasExpiringGrant(at(109))).isTrue();
        assertThat(voted.hasExpiringGrant(at(110))).isFalse();

        var permanent = voted
                .withVoter(
                        voted.respond(new VoteRequest(A, 5, PersistedVote.NO_EXPIRY, true), at(101), Map.of()).next());

        assertThat(permanent.hasExpiringGrant(at(102))).isFalse();
        assertThat(permanent.currentGrantee(at(100_000))).contains(A);
    }

    @Test
    void holder_sends_no_requests_after_a_release() {
        assertThat(assigned.release(4).nextRequest(SELF, at(100))).isPresent();
        assertThat(assigned.release(5).nextRequest(SELF, at(100))).isEmpty();
        assertThat(VotingParticipant.restore(assigned.release(5).persistentState(), at(100)).nextRequest(SELF, at(100)))
                .isEmpty();
    }
}
