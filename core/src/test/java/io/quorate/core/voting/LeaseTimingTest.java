package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTimingTest {

    @Test
    void pods_are_frozen_a_second_before_the_lock_ends_for_every_hold_and_the_worst_clock_rates() {
        for (var millis = 3000; millis <= 30_000; millis += 100) {
            var timing = LeaseTiming.of(Duration.ofMillis(millis));

            assertThat(onSlowClock(timing.usableHold()) + 1000).isLessThanOrEqualTo(onFastClock(timing.lock()));
        }
        assertThat(onSlowClock(LeaseTiming.PERMANENT_LEASE_GRACE.plusSeconds(1)) + 1000)
                .isLessThanOrEqualTo(onFastClock(LeaseTiming.MAX_LOCK));
    }

    /** Returns the true milliseconds that pass while a clock that is slow by a twelfth measures the duration. */
    private static double onSlowClock(Duration measured) {
        return (double) measured.toMillis() * 12 / 11;
    }

    private static double onFastClock(Duration measured) { return (double) measured.toMillis() * 12 / 13; }

    @ParameterizedTest
    @CsvSource({"3, 3000", "5, 5000", "8, 7544", "30, 26160"})
    void only_long_holds_are_shortened(int holdSeconds, long usableMillis) {
        assertThat(LeaseTiming.of(Duration.ofSeconds(holdSeconds)).usableHold()).hasMillis(usableMillis);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2999, 30_001})
    void hold_out_of_range_is_rejected(long millis) {
        assertThatThrownBy(() -> LeaseTiming.of(Duration.ofMillis(millis)))
                .hasMessage("agent.hold is " + millis + "ms, which is out of range. Set it to a value from 3s to 30s");
    }

    @Test
    void lock_shorter_than_hold_is_rejected() {
        assertThatThrownBy(() -> new LeaseTiming(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .hasMessage(
                        "The lease timing is rejected because its lock time PT1S is shorter than its hold time PT2S");
    }
}
