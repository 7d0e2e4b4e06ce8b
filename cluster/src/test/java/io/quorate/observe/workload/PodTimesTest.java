package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.state.ObservedPod;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PodTimesTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicLong time = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ZERO);
    private final PodTimes times = new PodTimes(heartbeats);

    @Test
    void a_grace_period_ends_when_it_was_first_seen_to() {
        assertThat(end("db", "1", 30, 0)).isEqualTo(30);
        assertThat(end("db", "1", 30, 100)).isEqualTo(30);
        assertThat(end("db", "1", 30, 200)).isEqualTo(30);
    }

    @Test
    void a_forced_deletion_ends_it_earlier() {
        end("db", "1", 300, 0);

        assertThat(end("db", "1", 0, 10)).isEqualTo(10);
    }

    @Test
    void another_pod_and_another_group_have_their_own() {
        end("db", "1", 0, 0);

        assertThat(end("web", "1", 0, 10)).isEqualTo(10);
        assertThat(end("db", "2", 0, 10)).isEqualTo(10);
    }

    @Test
    void a_wall_clock_that_jumps_ends_nothing() {
        end("db", "1", 30, 0);

        var jumped = NOW.plusSeconds(3600);
        assertThat(
                times.withTimes("db", List.of(pod("1", 30, jumped)), jumped, time.get(), time.get()).getFirst()
                        .deletedAt())
                .contains(jumped.plusSeconds(30));
    }

    /** No kubelet could tell of a stop meanwhile. */
    @Test
    void after_a_time_without_an_answer_it_counts_anew() {
        end("db", "1", 30, 0);
        time.set(TimeUnit.SECONDS.toNanos(100));
        heartbeats.onProbe(heartbeats.now(), Long.MAX_VALUE);

        assertThat(times
                .withTimes("db", List.of(pod("1", 30, NOW.plusSeconds(100))), NOW.plusSeconds(100), time.get(),
                        time.get())
                .getFirst()
                .deletedAt()).contains(NOW.plusSeconds(130));
    }

    /** Its kubelet could not say that it had stopped; a healthy node would be switched off on its return. */
    @Test
    void after_a_silence_of_its_node_it_counts_anew() {
        renew("2026-01-01T00:00:00Z");
        assertThat(end("db", "1", 30, 1)).isEqualTo(31);

        assertThat(end("db", "1", 30, 100)).isEqualTo(31);
        renew("2026-01-01T00:01:40Z");
        assertThat(end("db", "1", 30, 101)).isEqualTo(131);
        renew("2026-01-01T00:01:41Z");
        assertThat(end("db", "1", 30, 102)).isEqualTo(131);
    }

    @Test
    void a_pod_has_not_been_ready_since_it_was_first_seen_so() {
        assertThat(notReadyFor(0)).isZero();
        assertThat(notReadyFor(40)).isEqualTo(40);

        times.withTimes("db", List.of(), NOW, time.get(), time.get());

        assertThat(notReadyFor(50)).isZero();
    }

    /** Whoever tells that its pods are not ready then is the control plane. */
    @Test
    void a_pod_whose_node_was_silent_is_given_its_time_anew() {
        renew("2026-01-01T00:00:00Z");
        notReadyFor(1);
        assertThat(notReadyFor(100)).isEqualTo(99);

        renew("2026-01-01T00:01:40Z");

        assertThat(notReadyFor(101)).isZero();
        assertThat(notReadyFor(105)).isEqualTo(4);
    }

    /** What it waits for there may last for days. */
    @Test
    void a_start_begins_behind_the_gate() {
        var gated = new PodBuilder().withNewMetadata().withName("db-0").withUid("1").endMetadata().withNewSpec()
                .addNewSchedulingGate(Names.GATE).endSpec().withNewStatus().endStatus().build();
        times.withTimes("db", List.of(read(gated, NOW)), NOW, time.get(), time.get());

        assertThat(notReadyFor(1000)).isZero();
        assertThat(notReadyFor(1040)).isEqualTo(40);
    }

    /** After an outage it refuses nodes that it has not heard of yet. */
    @Test
    void what_the_scheduler_refuses_counts_once_it_has_had_time_to_come_back() {
        var slow = new PodTimes(new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ofSeconds(60)));
        var unplaced = read(new PodBuilder().withNewMetadata().withName("db-0").withUid("1").endMetadata().withNewSpec()
                .endSpec().withNewStatus().endStatus().build(), NOW);
        slow.withTimes("db", List.of(unplaced), NOW, 0, 0);
        time.set(TimeUnit.SECONDS.toNanos(65));

        assertThat(slow.withTimes("db", List.of(unplaced), NOW, time.get(), time.get())).singleElement()
                .returns(Duration.ofSeconds(5), ObservedPod::notReadyFor);
    }

    private long notReadyFor(int seconds) {
        pass(seconds);
        return times.withTimes("db", List.of(pod("1", 0, NOW)), NOW, time.get(), time.get()).getFirst().notReadyFor()
                .toSeconds();
    }

    private void renew(String renewed) {
        heartbeats.onRead(new LeaseBuilder().withNewMetadata().withName("n1").endMetadata().withNewSpec()
                .withRenewTime(ZonedDateTime.parse(renewed)).endSpec().build(), time.get());
    }

    /** In seconds, when it is read after so many, and the API server has answered all the while. */
    private long end(String group, String uid, long grace, int seconds) {
        pass(seconds);
        var now = NOW.plusSeconds(seconds);
        return Duration.between(NOW,
                times.withTimes(group, List.of(pod(uid, grace, now)), now, time.get(), time.get()).getFirst()
                        .deletedAt()
                        .orElseThrow())
                .toSeconds();
    }

    private void pass(int seconds) {
        for (var passed = time.get(); passed <= TimeUnit.SECONDS.toNanos(seconds); passed += TimeUnit.SECONDS
                .toNanos(1)) {
            time.set(passed);
            heartbeats.onProbe(heartbeats.now(), Long.MAX_VALUE);
        }
    }

    private static ObservedPod pod(String uid, long grace, Instant now) {
        var pod = new PodBuilder().withNewMetadata().withName("db-0").withUid(uid).withDeletionTimestamp("deleted")
                .withDeletionGracePeriodSeconds(grace).endMetadata().withNewSpec().withNodeName("n1").endSpec()
                .withNewStatus().endStatus()
                .build();
        return read(pod, now);
    }

    private static ObservedPod read(Pod pod, Instant now) {
        return PodReading.of(pod, "main", "", Optional.empty(), Set.of(), false, now);
    }
}
