package io.quorate.observe.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentReadsTest {

    @Test
    void a_value_is_shared_with_passes_that_began_within_five_seconds_of_its_read() {
        var reads = new AtomicInteger();
        var recent = new RecentReads<String, Integer>(() -> 0, _ -> reads.incrementAndGet());

        assertThat(Stream.of(0, 4, 5).map(seconds -> recent.get("w1", Duration.ofSeconds(seconds).toNanos())))
                .containsExactly(1, 1, 2);
    }
}
