package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseHolderTest {

    private static final Member A = VotingConfigTest.member(1);
    private static final Member B = VotingConfigTest.member(2);
    private static final Member C = VotingConfigTest.member(3);

    private static final VotingConfig LICENCE = new VotingConfig(5, VotingConfigTest.voters(3),
            LeaseTiming.of(Duration.ofSeconds(8)));

    private final LeaseHolder fresh = LeaseHolder.of(LICENCE);

    @Test
    void one_vote_is_not_enough() {
        assertThat(granted(fresh, A, 100).expiresAt()).isEqualTo(Duration.ZERO);
    }

    @Test
    void group_may_run_as_long_as_a_majority_of_votes_counts_from_when_they_were_asked_for() {
        var holder = granted(granted(fresh, A, 103), B, 101);

        assertThat(holder.expiresAt()).isEqualTo(at(109));
        assertThat(granted(holder, C, 102).expiresAt()).isEqualTo(at(110));
    }

    @Test
    void answer_that_comes_late_takes_nothing_away() {
        var holder = fresh.recordRequest(1, at(100)).recordRequest(2, at(103)).recordResponse(2, A, true, 5).recordResponse(2, B, true, 5);

        assertThat(holder.recordResponse(1, B, true, 5)).isEqualTo(holder);
    }

    /** Of an earlier start, or of a licence that it has no more; what counts no more is forgotten. */
    @Test
    void answer_to_what_it_has_not_asked_does_not_count() {
        var holder = fresh.recordRequest(1, at(100));

        assertThat(holder.recordResponse(7, A, true, 5)).isEqualTo(holder);
        assertThat(holder.recordRequest(2, at(108)).recordResponse(1, A, true, 5).grants()).isEmpty();
        assertThat(holder.withConfig(licence(6)).recordResponse(1, A, true, 5)).isEqualTo(LeaseHolder.of(licence(6)));
    }

    @Test
    void who_says_no_and_who_has_no_vote_are_not_counted() {
        var holder = granted(fresh, A, 103).recordResponse(103, B, false, 5).recordResponse(103, new Member("n3", 9), true, 5);

        assertThat(holder.expiresAt()).isEqualTo(Duration.ZERO);
    }

    /** It is heard, and hears nobody: if it went on asking, the others would wait for it for ever. */
    @Test
    void votes_are_asked_for_only_while_a_majority_answers() {
        assertThat(fresh.nextRequest(A, at(100)).wantsVote()).isFalse();

        var heard = fresh.recordRequest(1, at(100)).recordResponse(1, A, true, 5).recordResponse(1, B, false, 4);

        assertThat(heard.nextRequest(A, at(103))).isEqualTo(new VoteRequest(A, 5, Duration.ofSeconds(10), true));
        assertThat(heard.nextRequest(A, at(104)).wantsVote()).isFalse();
    }

    /** It asks for votes at once: who answered a moment ago is there. */
    @Test
    void under_a_new_epoch_it_knows_who_is_there() {
        var holder = LeaseHolder.of(LICENCE).recordRequest(1, at(100)).recordResponse(1, A, true, 5).recordResponse(1, B, true, 5);

        assertThat(holder.withConfig(licence(6)).nextRequest(A, at(101)).wantsVote()).isTrue();
    }

    /** Another one follows, and may need each vote. */
    @Test
    void who_has_lost_the_licence_and_hears_of_a_later_epoch_asks_for_no_votes() {
        var holder = granted(granted(fresh, A, 100), B, 100).recordRequest(107, at(107)).recordResponse(107, A, true, 5)
                .recordResponse(107, C, false, 6);

        assertThat(holder.nextRequest(A, at(107)).wantsVote()).isTrue();
        assertThat(holder.nextRequest(A, at(108)).wantsVote()).isFalse();

        var nobodyFollows = holder.recordRequest(109, at(109)).recordResponse(109, C, false, 5).recordResponse(109, A, true, 5);
        assertThat(nobodyFollows.nextRequest(A, at(109)).wantsVote()).isTrue();
    }

    @Test
    void epoch_that_is_over_does_not_come_back() {
        var over = granted(granted(fresh, A, 100), B, 100).release();

        assertThat(over.expiresAt()).isEqualTo(Duration.ZERO);
        assertThat(over.withConfig(licence(4))).isEqualTo(over);
        assertThat(over.withConfig(new VotingConfig(5, VotingConfigTest.voters(5), LICENCE.timing()))).isEqualTo(over);
        assertThat(over.withConfig(licence(6))).isEqualTo(LeaseHolder.of(licence(6)));
    }

    @Test
    void while_an_epoch_lasts_it_stays_with_its_first_licence() {
        var holder = granted(granted(fresh, A, 100), B, 100);
        var others = new VotingConfig(5, VotingConfigTest.voters(5), LICENCE.timing());

        assertThat(holder.withConfig(LICENCE)).isEqualTo(holder);
        assertThat(holder.withConfig(others)).isEqualTo(holder);
    }

    private static LeaseHolder granted(LeaseHolder holder, Member voter, long asked) {
        return holder.recordRequest(asked, at(asked)).recordResponse(asked, voter, true, 5);
    }

    private static VotingConfig licence(long epoch) {
        return new VotingConfig(epoch, LICENCE.voters(), LICENCE.timing());
    }

    private static Duration at(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
