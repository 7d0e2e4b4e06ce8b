package io.quorate.observe.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AttemptsTest {

    private final AtomicLong time = new AtomicLong();
    private final Attempts attempts = new Attempts(new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ZERO));

    @Test
    void an_attempt_lasts_from_when_it_was_first_seen_to_run_and_its_end_from_when_that_was() {
        seen("Running", 3);
        seen("Running", 2);
        assertThat(lasting("Running")).isEqualTo(Duration.ofSeconds(5));

        seen("Succeeded", 7);

        assertThat(lasting("Succeeded")).isEqualTo(Duration.ofSeconds(7));
        assertThat(begun("Succeeded")).contains(Duration.ofSeconds(12));
    }

    @Test
    void what_was_over_when_it_was_first_seen_began_long_ago() {
        seen("Succeeded", 5);

        assertThat(begun("Succeeded")).isEmpty();
    }

    @Test
    void a_success_after_the_time_was_over_is_new() {
        seen("Running", 60);
        seen("TimedOut", 60);
        seen("Succeeded", 3);

        assertThat(lasting("Succeeded")).isEqualTo(Duration.ofSeconds(3));
        assertThat(attempts.known(fence("Succeeded"))).isEqualTo(Duration.ofSeconds(123));
    }

    /** As long as it is refused it has its turn from when it was written; then it has only just begun. */
    @Test
    void a_refused_attempt_begins_when_it_is_let_through() {
        seen("Running", 1);
        seen("Running, message: no webhook", 50);
        seen("Running, message: no webhook", 5);
        assertThat(begun("Running, message: no webhook")).contains(Duration.ofSeconds(56));

        seen("Running", 7);

        assertThat(begun("Running")).contains(Duration.ofSeconds(12));
        assertThat(lasting("Running")).as("it has all its time").isEqualTo(Duration.ofSeconds(12));
    }

    @Test
    void a_fence_that_is_gone_is_forgotten() {
        seen("Running", 5);
        attempts.see(List.of());

        assertThat(begun("Running")).isEmpty();
    }

    /** So many seconds ago. */
    private void seen(String result, int seconds) {
        attempts.see(List.of(fence(result)));
        time.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    private Optional<Duration> begun(String result) { return attempts.begun(fence(result), Duration.ofMinutes(1)); }

    private Duration lasting(String result) { return attempts.of(fence(result)).getFirst().lasting(); }

    private static NodeFence fence(String result) {
        return Manifests.read("""
                metadata: {name: w1.a, uid: u}
                spec: {node: w1, bootID: b1, covers: [p]}
                status: {attempts: [{method: ipmi, number: 1, startTime: '2026-11-24T03:00:00Z', result: %s}]}
                """.formatted(result), NodeFence.class);
    }
}
