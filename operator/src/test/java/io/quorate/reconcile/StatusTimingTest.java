package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.reconcile.StatusTiming.Due;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTimingTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                         | urgent | heartbeat | step  | busy  | cached | due
            nothing to wait for            | false  |           |       | true  | false  | now
            a cached plan                  | false  |           |       | false | true   | throttled
            an urgent status               | true   | PT0S      | PT0S  | true  | true   | now
            before the first heartbeat     | false  | PT12S     | PT0S  | false | true   | PT18S
            the first heartbeat is overdue | false  | PT30S     |       | false | false  | now
            just after a step              | false  | PT30S     | PT0S  | false | false  | PT1S
            a second after a step          | false  |           | PT1S  | false | false  | now
            the same while groups queue    | false  |           | PT1S  | true  | false  | PT9S
            ten seconds after a step       | false  |           | PT10S | true  | false  | now
            """)
    void a_status_is_due(String name, boolean urgent, Duration heartbeat, Duration step, boolean busy, boolean cached,
            String due) {
        var timing = new StatusTiming(urgent, Optional.ofNullable(heartbeat), Optional.ofNullable(step), busy, cached);

        assertThat(timing.due()).isEqualTo(switch (due) {
            case "now" -> new Due.Now();
            case "throttled" -> new Due.Throttled();
            default -> new Due.After(Duration.parse(due));
        });
    }
}
