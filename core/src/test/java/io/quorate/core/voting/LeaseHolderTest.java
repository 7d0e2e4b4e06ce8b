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
        assertThat(granted(fresh, A, 100).until()).isEqualTo(Duration.ZERO);
    }

    @Test
    void group_may_run_as_long_as_a_majority_of_votes_counts_from_when_they_were_asked_for() {
        var holder = granted(granted(fresh, A, 103), B, 101);

        assertThat(holder.until()).isEqualTo(at(109));
        assertThat(granted(holder, C, 102).until()).isEqualTo(at(110));
    }

    @Test
    void answer_that_comes_late_takes_nothing_away() {
        var holder = fresh.asks(1, at(100)).asks(2, at(103)).answered(2, A, true, 5).answered(2, B, true, 5);

        assertThat(holder.answered(1, B, true, 5)).isEqualTo(holder);
    }

    /** Of an earlier start, or of a licence that it has no more; what counts no more is forgotten. */
    @Test
    void answer_to_what_it_has_not_asked_does_not_count() {
        var holder = fresh.asks(1, at(100));

        assertThat(holder.answered(7, A, true, 5)).isEqualTo(holder);
        assertThat(holder.asks(2, at(108)).answered(1, A, true, 5).granted()).isEmpty();
        assertThat(holder.told(licence(6)).answered(1, A, true, 5)).isEqualTo(LeaseHolder.of(licence(6)));
    }

    @Test
    void who_says_no_and_who_has_no_vote_are_not_counted() {
        var holder = granted(fresh, A, 103).answered(103, B, false, 5).answered(103, new Member("n3", 9), true, 5);

        assertThat(holder.until()).isEqualTo(Duration.ZERO);
    }

    /** It is heard, and hears nobody: if it went on asking, the others would wait for it for ever. */
    @Test
    void votes_are_asked_for_only_while_a_majority_answers() {
        assertThat(fresh.question(A, at(100)).votes()).isFalse();

        var heard = fresh.asks(1, at(100)).answered(1, A, true, 5).answered(1, B, false, 4);

        assertThat(heard.question(A, at(103))).isEqualTo(new VoteRequest(A, 5, Duration.ofSeconds(10), true));
        assertThat(heard.question(A, at(104)).votes()).isFalse();
    }

    /** It asks for votes at once: who answered a moment ago is there. */
    @Test
    void under_a_new_epoch_it_knows_who_is_there() {
        var holder = LeaseHolder.of(LICENCE).asks(1, at(100)).answered(1, A, true, 5).answered(1, B, true, 5);

        assertThat(holder.told(licence(6)).question(A, at(101)).votes()).isTrue();
    }

    /** Another one follows, and may need each vote. */
    @Test
    void who_has_lost_the_licence_and_hears_of_a_later_epoch_asks_for_no_votes() {
        var holder = granted(granted(fresh, A, 100), B, 100).asks(107, at(107)).answered(107, A, true, 5)
                .answered(107, C, false, 6);

        assertThat(holder.question(A, at(107)).votes()).isTrue();
        assertThat(holder.question(A, at(108)).votes()).isFalse();

        var nobodyFollows = holder.asks(109, at(109)).answered(109, C, false, 5).answered(109, A, true, 5);
        assertThat(nobodyFollows.question(A, at(109)).votes()).isTrue();
    }

    @Test
    void epoch_that_is_over_does_not_come_back() {
        var over = granted(granted(fresh, A, 100), B, 100).ended();

        assertThat(over.until()).isEqualTo(Duration.ZERO);
        assertThat(over.told(licence(4))).isEqualTo(over);
        assertThat(over.told(new VotingConfig(5, VotingConfigTest.voters(5), LICENCE.terms()))).isEqualTo(over);
        assertThat(over.told(licence(6))).isEqualTo(LeaseHolder.of(licence(6)));
    }

    @Test
    void while_an_epoch_lasts_it_stays_with_its_first_licence() {
        var holder = granted(granted(fresh, A, 100), B, 100);
        var others = new VotingConfig(5, VotingConfigTest.voters(5), LICENCE.terms());

        assertThat(holder.told(LICENCE)).isEqualTo(holder);
        assertThat(holder.told(others)).isEqualTo(holder);
    }

    private static LeaseHolder granted(LeaseHolder holder, Member voter, long asked) {
        return holder.asks(asked, at(asked)).answered(asked, voter, true, 5);
    }

    private static VotingConfig licence(long epoch) {
        return new VotingConfig(epoch, LICENCE.voters(), LICENCE.terms());
    }

    private static Duration at(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
