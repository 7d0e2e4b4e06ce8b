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
    void lock_exceeds_hold_by_the_clock_drift_plus_one_second(int seconds) {
        var timing = LeaseTiming.of(Duration.ofSeconds(seconds));

        assertThat(timing.lock())
                .isGreaterThanOrEqualTo(
                        timing.hold().plus(timing.hold().multipliedBy(3).dividedBy(100)).plusSeconds(1));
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
