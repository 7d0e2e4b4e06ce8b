package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LeaderLeaseMonitorTest {
    private final LeaderLeaseMonitor.Staleness staleness = new LeaderLeaseMonitor.Staleness(0);

    @Test
    void a_lease_is_stale_when_four_more_polls_have_found_it_unchanged() {
        assertThat(LongStream.of(10, 20, 30, 40, 50).mapToObj(sent -> staleness.record("7", sent, sent + 1)))
                .containsExactly(false, false, false, false, true);
        assertThat(staleness.record("8", 60, 61)).isFalse();
    }

    /** The leader could not renew its Lease during the stall either. */
    @Test
    void polls_that_waited_for_the_same_stall_count_once() {
        assertThat(LongStream.rangeClosed(1, 16).mapToObj(sent -> staleness.record("7", sent, 20))).containsOnly(false);
    }
}
