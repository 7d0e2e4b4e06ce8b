package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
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

    @ParameterizedTest
    @CsvSource({"6, 5, 19819", "6, 10, 31637", "3, 5, 16819", "18, 5, 31819"})
    void a_watchdog_lengthens_the_lock_by_two_timeouts_and_the_drift_but_not_the_hold(int hold, int timeout,
            long lockMillis) {
        var plain = LeaseTiming.of(Duration.ofSeconds(hold));

        var watched = plain.withWatchdog(Duration.ofSeconds(timeout));

        assertThat(watched.lock()).isEqualTo(Duration.ofMillis(lockMillis));
        assertThat(watched.usableHold()).isEqualTo(plain.usableHold());
        assertThat(watched.withoutWatchdog()).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource({"6, 4000, from 5s to 10s", "6, 11000, from 5s to 10s", "6, 5500, whole seconds",
            "7, 10000, agent.hold to at most 6s",
            "19, 5000, agent.hold to at most 18s"})
    void a_watchdog_timeout_that_does_not_fit_is_rejected(int hold, int timeoutMillis, String remedy) {
        assertThatThrownBy(
                () -> LeaseTiming.of(Duration.ofSeconds(hold)).withWatchdog(Duration.ofMillis(timeoutMillis)))
                .hasMessageContainingAll("agent.watchdog.timeout is " + timeoutMillis + "ms", remedy);
    }

    @Test
    void a_lock_without_time_for_the_reset_is_rejected() {
        assertThatThrownBy(
                () -> new LeaseTiming(Duration.ofSeconds(6), Duration.ofSeconds(8), Optional.of(Duration.ofSeconds(5))))
                .hasMessageContaining("the watchdog's reset");
    }
}
