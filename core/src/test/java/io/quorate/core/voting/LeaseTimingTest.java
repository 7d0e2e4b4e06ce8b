package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTimingTest {

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 30})
    void vote_is_kept_longer_than_it_counts_by_clocks_that_differ_and_a_second_to_stop(int seconds) {
        var terms = LeaseTiming.of(Duration.ofSeconds(seconds));

        assertThat(terms.lock())
                .isGreaterThanOrEqualTo(terms.hold().plus(terms.hold().multipliedBy(3).dividedBy(100)).plusSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2999, 30_001})
    void what_is_too_short_or_too_long_is_refused_in_words(long millis) {
        assertThatThrownBy(() -> LeaseTiming.of(Duration.ofMillis(millis)))
                .hasMessage("agent.hold is " + millis + "ms; must be from 3s to 30s");
    }

    @Test
    void vote_that_counts_longer_than_it_is_kept_is_refused() {
        assertThatThrownBy(() -> new LeaseTiming(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .hasMessage("a vote that is kept for PT1S must not count for PT2S");
    }
}
