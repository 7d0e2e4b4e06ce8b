package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseHolderTest {

    private static final Member A = VotingConfigTest.member(1);
    private static final Member B = VotingConfigTest.member(2);
    private static final Member C = VotingConfigTest.member(3);

    private static final VotingConfig CONFIG = new VotingConfig(5, VotingConfigTest.voters(3),
            LeaseTiming.of(Duration.ofSeconds(8)));

    private final LeaseHolder fresh = LeaseHolder.of(CONFIG);

    @Test
    void one_vote_is_not_enough() {
        assertThat(granted(fresh, A, 100).expiresAt()).isEqualTo(Duration.ZERO);
    }

    @Test
    void lease_lasts_while_a_majority_of_votes_counts_from_the_request_time() {
        var holder = granted(granted(fresh, A, 103), B, 101);

        assertThat(holder.expiresAt()).isEqualTo(at(109));
        assertThat(granted(holder, C, 102).expiresAt()).isEqualTo(at(110));
    }

    @Test
    void late_response_does_not_replace_a_newer_one() {
        var holder = fresh.recordRequest(1, at(100)).recordRequest(2, at(103)).recordResponse(2, A, true, 5)
                .recordResponse(2, B, true, 5);

        assertThat(holder.recordResponse(1, B, true, 5)).isEqualTo(holder);
    }

    /** The request may be from before a restart, too old to count, or for a previous config. */
    @Test
    void response_to_an_unknown_request_is_ignored() {
        var holder = fresh.recordRequest(1, at(100));

        assertThat(holder.recordResponse(7, A, true, 5)).isEqualTo(holder);
        assertThat(holder.recordRequest(2, at(108)).recordResponse(1, A, true, 5).grants()).isEmpty();
        assertThat(holder.withConfig(config(6)).recordResponse(1, A, true, 5)).isEqualTo(LeaseHolder.of(config(6)));
    }

    @Test
    void refusals_and_votes_of_non_voters_do_not_count() {
        var holder = granted(fresh, A, 103).recordResponse(103, B, false, 5).recordResponse(103, new Member("n3", 9),
                true, 5);

        assertThat(holder.expiresAt()).isEqualTo(Duration.ZERO);
    }

    /** A node that can send but not receive would otherwise keep the voters locked indefinitely. */
    @Test
    void request_is_a_pre_vote_unless_a_majority_responds() {
        assertThat(fresh.nextRequest(A, at(100)).wantsVote()).isFalse();

        var holder = fresh.recordRequest(1, at(100)).recordResponse(1, A, true, 5).recordResponse(1, B, false, 4);

        assertThat(holder.nextRequest(A, at(103))).isEqualTo(new VoteRequest(A, 5, Duration.ofSeconds(10), true));
        assertThat(holder.nextRequest(A, at(104)).wantsVote()).isFalse();
    }

    /** The holder skips the pre-vote, because the voters have just responded. */
    @Test
    void reachability_carries_over_to_a_new_epoch() {
        var holder = LeaseHolder.of(CONFIG).recordRequest(1, at(100)).recordResponse(1, A, true, 5).recordResponse(1, B,
                true, 5);

        assertThat(holder.withConfig(config(6)).nextRequest(A, at(101)).wantsVote()).isTrue();
    }

    /** The holder of the higher epoch may need every vote. */
    @Test
    void holder_without_a_lease_stops_requesting_votes_when_a_voter_reports_a_higher_epoch() {
        var holder = granted(granted(fresh, A, 100), B, 100).recordRequest(107, at(107)).recordResponse(107, A, true, 5)
                .recordResponse(107, C, false, 6);

        assertThat(holder.nextRequest(A, at(107)).wantsVote()).isTrue();
        assertThat(holder.nextRequest(A, at(108)).wantsVote()).isFalse();

        var noSuccessor = holder.recordRequest(109, at(109)).recordResponse(109, C, false, 5).recordResponse(109, A,
                true, 5);
        assertThat(noSuccessor.nextRequest(A, at(109)).wantsVote()).isTrue();
    }

    @Test
    void released_epoch_cannot_be_resumed() {
        var released = granted(granted(fresh, A, 100), B, 100).release();

        assertThat(released.expiresAt()).isEqualTo(Duration.ZERO);
        assertThat(released.withConfig(config(4))).isEqualTo(released);
        assertThat(released.withConfig(new VotingConfig(5, VotingConfigTest.voters(5), CONFIG.timing())))
                .isEqualTo(released);
        assertThat(released.withConfig(config(6))).isEqualTo(LeaseHolder.of(config(6)));
    }

    @Test
    void holder_keeps_the_first_config_of_an_epoch() {
        var holder = granted(granted(fresh, A, 100), B, 100);
        var others = new VotingConfig(5, VotingConfigTest.voters(5), CONFIG.timing());

        assertThat(holder.withConfig(CONFIG)).isEqualTo(holder);
        assertThat(holder.withConfig(others)).isEqualTo(holder);
    }

    private static LeaseHolder granted(LeaseHolder holder, Member voter, long requestedAt) {
        return holder.recordRequest(requestedAt, at(requestedAt)).recordResponse(requestedAt, voter, true, 5);
    }

    private static VotingConfig config(long epoch) {
        return new VotingConfig(epoch, CONFIG.voters(), CONFIG.timing());
    }

    private static Duration at(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
