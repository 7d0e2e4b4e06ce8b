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
    private final Voter granted = fresh.respond(request(A, 5, LOCK), at(100), Map.of()).next();

    @Test
    void new_voter_grants_immediately() {
        assertThat(fresh.respond(request(A, 5, LOCK), at(100), Map.of()).granted()).isTrue();
    }

    @Test
    void locked_voter_refuses_other_nodes() {
        assertThat(granted.respond(request(B, 6, LOCK), at(109), Map.of()).granted()).isFalse();
        assertThat(granted.respond(request(B, 6, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void each_grant_restarts_the_lock() {
        var later = granted.respond(request(A, 5, LOCK), at(105), Map.of()).next();

        assertThat(later.respond(request(B, 6, LOCK), at(114), Map.of()).granted()).isFalse();
        assertThat(later.respond(request(B, 6, LOCK), at(115), Map.of()).granted()).isTrue();
    }

    @Test
    void shorter_grant_does_not_shorten_the_lock() {
        var shorter = granted.respond(request(A, 5, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(shorter.isFree(at(109))).isFalse();
    }

    @Test
    void renewal_is_overdue_after_three_rounds_until_the_lock_expires() {
        assertThat(granted.isRenewalOverdue(at(103))).isFalse();
        assertThat(granted.isRenewalOverdue(at(104))).isTrue();
        assertThat(granted.isRenewalOverdue(at(110))).isFalse();
    }

    @Test
    void epoch_is_granted_to_only_one_node() {
        assertThat(granted.respond(request(B, 5, LOCK), at(1000), Map.of()).granted()).isFalse();
        assertThat(granted.respond(request(A, 5, LOCK), at(1000), Map.of()).granted()).isTrue();
    }

    @Test
    void lower_epoch_is_refused() {
        assertThat(granted.respond(request(A, 4, LOCK), at(1000), Map.of()).granted()).isFalse();
    }

    @Test
    void current_holder_gets_a_higher_epoch_immediately() {
        assertThat(granted.respond(request(A, 6, LOCK), at(101), Map.of()).granted()).isTrue();
    }

    /** The holder relies on its earlier votes until a majority grants the higher epoch. */
    @Test
    void higher_epoch_does_not_shorten_the_lock() {
        var next = granted.respond(request(A, 6, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(next.isFree(at(109))).isFalse();
        assertThat(next.isFree(at(110))).isTrue();
    }

    @Test
    void inherited_lock_survives_a_restart() {
        var permanent = granted.respond(request(A, 5, Duration.ofDays(100_000)), at(101), Map.of()).next();
        var next = permanent.respond(request(A, 6, LOCK), at(200), Map.of()).next();

        assertThat(Voter.restore(next.vote(), at(210)).isFree(at(241))).isFalse();
        var renewed = next.respond(request(A, 6, LOCK), at(221), Map.of()).next();
        assertThat(Voter.restore(renewed.vote(), at(221)).isFree(at(252))).isFalse();
        var later = renewed.respond(request(A, 6, LOCK), at(222), Map.of()).next();
        assertThat(Voter.restore(later.vote(), at(222)).isFree(at(232))).as("the inherited lock has expired").isTrue();
    }

    @Test
    void permanent_vote_gets_an_expiry_when_its_holder_moves_to_a_higher_epoch() {
        var permanent = granted.respond(request(A, 5, Duration.ofDays(100_000)), at(101), Map.of()).next();
        assertThat(permanent.isFree(at(1_000_000))).isFalse();

        var next = permanent.respond(request(A, 6, LOCK), at(200), Map.of()).next();

        assertThat(next.isFree(at(231))).isFalse();
        assertThat(next.isFree(at(232))).isTrue();
    }

    /** The holder may have no agent left that could release the vote. */
    @Test
    void permanent_vote_ends_when_its_epoch_is_settled() {
        var permanent = granted.respond(request(A, 5, PersistedVote.NO_EXPIRY), at(101), Map.of()).next();
        assertThat(permanent.respond(request(B, 6, LOCK), at(200), Map.of(4L, A.node(), 5L, B.node())).granted())
                .isFalse();

        var next = permanent.respond(request(B, 6, LOCK), at(200), Map.of(5L, A.node()));

        assertThat(next.granted()).isTrue();
        assertThat(next.next().isFree(at(210))).isTrue();
        assertThat(granted.respond(request(B, 6, LOCK), at(109), Map.of(5L, A.node())).granted())
                .as("an expiring vote stays locked")
                .isFalse();
    }

    /** A rebuilt record knows only the latest epoch of the node that ran the group. */
    @Test
    void permanent_vote_ends_when_a_later_epoch_of_its_holder_is_settled() {
        var permanent = granted.respond(request(A, 5, PersistedVote.NO_EXPIRY), at(101), Map.of()).next();

        assertThat(permanent.respond(request(B, 7, LOCK), at(200), Map.of(6L, A.node())).granted()).isTrue();
        assertThat(permanent.respond(request(B, 7, LOCK), at(200), Map.of(6L, B.node())).granted())
                .as("an epoch of another node proves nothing about the holder")
                .isFalse();
    }

    @Test
    void restarted_voter_renews_immediately_but_refuses_others_for_a_full_lock_time() {
        var restarted = Voter.restore(granted.vote(), at(3));

        assertThat(restarted.respond(request(A, 5, LOCK), at(3), Map.of()).granted()).isTrue();
        assertThat(restarted.respond(request(B, 6, LOCK), at(12), Map.of()).granted()).isFalse();
        assertThat(restarted.seal(5, at(12)).granted()).isFalse();
        assertThat(restarted.respond(request(B, 6, LOCK), at(13), Map.of()).granted()).isTrue();
    }

    @Test
    void epoch_is_sealed_only_after_the_lock_expires() {
        assertThat(granted.seal(5, at(109)).granted()).isFalse();

        var sealed = granted.seal(5, at(110));

        assertThat(sealed.granted()).isTrue();
        assertThat(sealed.next().respond(request(A, 5, LOCK), at(110), Map.of()).granted()).isFalse();
        assertThat(sealed.next().respond(request(B, 6, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void seal_survives_a_restart() {
        var restarted = Voter.restore(granted.seal(5, at(110)).next().vote(), at(3));

        assertThat(restarted.respond(request(A, 5, LOCK), at(1000), Map.of()).granted()).isFalse();
        assertThat(restarted.respond(request(B, 6, LOCK), at(3), Map.of()).granted()).isTrue();
    }

    /** The voter has voted for a higher epoch, so it already refuses lower ones. */
    @Test
    void seal_of_an_earlier_epoch_changes_nothing() {
        var sealed = granted.seal(4, at(110));

        assertThat(sealed.granted()).isTrue();
        assertThat(sealed.next().respond(request(A, 5, LOCK), at(110), Map.of()).granted()).isTrue();
    }

    @Test
    void release_unlocks_the_voter_immediately() {
        assertThat(granted.release(A, 5).respond(request(B, 6, LOCK), at(101), Map.of()).granted()).isTrue();
    }

    @Test
    void release_of_a_lower_epoch_or_by_another_node_is_ignored() {
        assertThat(granted.release(A, 4).isFree(at(101))).isFalse();
        assertThat(granted.release(B, 5).isFree(at(101))).isFalse();
    }

    @Test
    void reordered_request_does_not_shorten_the_persisted_lock() {
        var late = granted.respond(request(A, 5, Duration.ofSeconds(5)), at(101), Map.of()).next();

        assertThat(Voter.restore(late.vote(), at(0)).isFree(at(9))).isFalse();
    }

    @Test
    void pre_vote_is_never_granted() {
        var response = fresh.respond(new VoteRequest(A, 5, LOCK, false), at(100), Map.of());

        assertThat(response.granted()).isFalse();
        assertThat(response.next().vote()).isEqualTo(PersistedVote.NONE);
    }

    /** Otherwise two nodes that have split the votes would block the holder of the higher epoch. */
    @Test
    void response_reports_the_highest_requested_epoch() {
        var voter = granted.respond(request(B, 7, LOCK), at(101), Map.of()).next();

        assertThat(voter.respond(request(A, 5, LOCK), at(102), Map.of()).next().highestEpoch()).isEqualTo(7);
    }

    /** Otherwise a holder that lost its lease briefly could never resume, although it has no successor. */
    @Test
    void highest_epoch_is_forgotten_when_it_is_no_longer_requested() {
        var voter = granted.respond(request(B, 7, LOCK), at(101), Map.of()).next()
                .respond(request(A, 5, LOCK), at(105), Map.of()).next();

        assertThat(voter.respond(request(A, 5, LOCK), at(110), Map.of()).next().highestEpoch()).isEqualTo(7);
        assertThat(voter.respond(request(A, 5, LOCK), at(111), Map.of()).next().highestEpoch()).isEqualTo(5);
        assertThat(
                voter.respond(request(B, 7, LOCK), at(106), Map.of()).next()
                        .respond(request(A, 5, LOCK), at(115), Map.of())
                        .next().highestEpoch())
                .isEqualTo(7);
    }

    @Test
    void pre_vote_does_not_raise_the_highest_epoch() {
        var afterPreVote = granted.respond(new VoteRequest(B, 7, LOCK, false), at(101), Map.of()).next();

        assertThat(afterPreVote.respond(request(A, 5, LOCK), at(102), Map.of()).next().highestEpoch()).isEqualTo(5);
    }

    private static VoteRequest request(Member node, long epoch, Duration lock) {
        return new VoteRequest(node, epoch, lock, true);
    }

    private static Duration at(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
