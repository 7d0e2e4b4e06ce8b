package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** By its Lease each node renews every 10 s. */
class RenewIntervalEstimatorTest {

    private static final ZonedDateTime START = ZonedDateTime.of(2026, 1, 1, 0, 0, 0, 0, ZoneOffset.UTC);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 60 120         | 10 | too few are known
            0 60 120 180     | 60 | it renews less often than its Lease says
            0 60 120 180 185 | 60 | its kubelet has started anew, and renewed at once
            0 60 70 80 90    | 10 | it renews as often as it says
            0 10 20 30 55    | 10 | one was late
            """)
    void a_node_renews_as_often_as_its_last_renewals_say(String renewals, int interval, String why) {
        assertThat(told(renewals).interval(Duration.ofSeconds(10))).as(why).isEqualTo(Duration.ofSeconds(interval));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0            | 10 | nothing else is known
            0 60         | 60 | it may be its usual time
            0 60 65      | 60 | its kubelet may have started anew just then
            0 60 70 80   | 10 | enough are known
            0 60 120 180 | 60 | enough are known, and it is
            """)
    void as_long_as_few_renewals_are_known_each_may_have_come_in_time(String renewals, int interval, String why) {
        assertThat(told(renewals).maxPlausibleInterval(Duration.ofSeconds(10))).as(why).isEqualTo(Duration.ofSeconds(interval));
    }

    private static RenewIntervalEstimator told(String renewals) {
        var pace = RenewIntervalEstimator.UNKNOWN;
        for (var second : renewals.split(" ")) {
            pace = pace.withWatchEvent(Optional.of(START.plusSeconds(Long.parseLong(second))));
        }
        return pace;
    }
}
