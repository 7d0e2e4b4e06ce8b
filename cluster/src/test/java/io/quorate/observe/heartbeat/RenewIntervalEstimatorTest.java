package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Lease declares an interval of 10 s in all cases. The first column lists the renewal times in seconds. */
class RenewIntervalEstimatorTest {

    private static final ZonedDateTime START = ZonedDateTime.of(2026, 1, 1, 0, 0, 0, 0, ZoneOffset.UTC);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 60 120         | 10 | there are too few samples
            0 60 120 180     | 60 | the node renews less often than its Lease declares
            0 60 120 180 185 | 60 | the kubelet restarted and renewed immediately
            0 60 70 80 90    | 10 | the node renews as declared
            0 10 20 30 55    | 10 | one renewal was late
            """)
    void the_interval_follows_the_recent_renewals(String renewals, int interval, String why) {
        assertThat(estimator(renewals).interval(Duration.ofSeconds(10))).as(why)
                .isEqualTo(Duration.ofSeconds(interval));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0            | 10 | there is no sample
            0 60         | 60 | the gap may be the regular one
            0 60 65      | 60 | the kubelet may have restarted at 65 s
            0 60 70 80   | 10 | enough samples refute the long gap
            0 60 120 180 | 60 | enough samples confirm the long gap
            """)
    void with_few_samples_any_gap_may_be_the_regular_one(String renewals, int interval, String why) {
        assertThat(estimator(renewals).maxPlausibleInterval(Duration.ofSeconds(10))).as(why)
                .isEqualTo(Duration.ofSeconds(interval));
    }

    private static RenewIntervalEstimator estimator(String renewals) {
        var estimator = RenewIntervalEstimator.UNKNOWN;
        for (var second : renewals.split(" ")) {
            estimator = estimator.withWatchEvent(Optional.of(START.plusSeconds(Long.parseLong(second))));
        }
        return estimator;
    }
}
