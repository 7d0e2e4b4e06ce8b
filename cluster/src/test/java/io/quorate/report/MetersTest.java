package io.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.owners.Quorum;
import io.quorate.core.record.Decision;
import io.quorate.core.report.Recovery;
import io.quorate.core.report.Report;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.fixture.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is counted when a status tells of it for the first time, by whichever operator. */
class MetersTest {

    private static final Instant LOST = Instant.parse("2026-12-01T03:00:00Z");
    private static final String ATTEMPT = "{method: %s, number: %d, startTime: '2026-12-01T03:00:00Z', result: %s%s}";
    private static final String ENDED = ", completionTime: '2026-12-01T03:00:10Z'";

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @BeforeEach
    void listen() { Metrics.addRegistry(registry); }

    @AfterEach
    void leave() {
        Metrics.removeRegistry(registry);
        registry.close();
    }

    /** A failover of 40 s, of which the fence took 15. */
    private static Decision failover(long epoch, boolean ready) {
        var times = new Decision.Times(Optional.of(LOST), Optional.of(LOST.plusSeconds(20)),
                Optional.of(LOST.plusSeconds(20)), Optional.empty());
        return new Decision(epoch, LOST.plusSeconds(35), Decision.Action.Failover, "w1", "w2", "NodeSilent",
                "NodeFenced", ready ? times.readyAt(LOST.plusSeconds(40)) : times);
    }

    private static Report report(List<Decision> history) {
        return new Report(Optional.of("w2"), 2,
                new Quorum(QuorumPolicy.Rule.MAJORITY, 2, 2, 2, Quorum.Verdict.YES, List.of(), ""), List.of(),
                List.of(), List.of(), List.of(), List.of(), history,
                Optional.of(new Recovery(Duration.ofSeconds(30), List.of())), List.of());
    }

    private static ResourceGroup told(String history) {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2, w3]}
                status: {history: [%s]}
                """.formatted(history), ResourceGroup.class);
    }

    private long counted() { return registry.find("quorate.failover").timers().stream().mapToLong(Timer::count).sum(); }

    private double seconds(String phase) {
        return registry.get("quorate.failover").tag("phase", phase).timer().totalTime(TimeUnit.SECONDS);
    }

    @Test
    void a_failover_counts_once_it_is_over_and_only_then() {
        FailoverMeter.count(report(List.of(failover(2, false))), told(""));

        assertThat(counted()).isZero();

        FailoverMeter.count(report(List.of(failover(2, true))), told("{epoch: 2, duration: {stop: 15s}}"));

        assertThat(seconds("detect")).isEqualTo(20);
        assertThat(seconds("fence")).isEqualTo(15);
        assertThat(seconds("start")).isEqualTo(5);
        assertThat(seconds("total")).isEqualTo(40);
        assertThat(registry.get("quorate.failovers.late").tag("group", "db").counter().count()).isEqualTo(1);
    }

    @Test
    void what_a_status_has_told_before_does_not_count_again() {
        FailoverMeter.count(report(List.of(failover(2, true))), told("{epoch: 2, duration: {total: 40s}}"));

        assertThat(counted()).isZero();
    }

    @Test
    void what_no_status_shows_any_more_does_not_count_again() {
        var old = failover(2, true);
        var since = LongStream.rangeClosed(3, 12).mapToObj(e -> failover(e, false)).toList();

        FailoverMeter.count(report(Stream.concat(since.stream(), Stream.of(old))
                .toList()), told(""));

        assertThat(counted()).isZero();
    }

    @Test
    void each_use_of_a_fencing_method_counts_once_by_how_it_ended() {
        var runs = fence(ATTEMPT.formatted("ipmi", 1, "Failed", ENDED), ATTEMPT.formatted("ipmi", 2, "Running", ""));
        var done = fence(ATTEMPT.formatted("ipmi", 1, "Failed", ENDED),
                ATTEMPT.formatted("ipmi", 2, "Succeeded", ENDED));

        FenceMeter.count(Optional.empty(), runs);
        FenceMeter.count(Optional.of(runs), runs);
        FenceMeter.count(Optional.of(runs), done);

        assertThat(registry.find("quorate.fence.attempts").tag("method", "ipmi").counters())
                .extracting(c -> c.getId().getTag("result") + " " + c.count())
                .containsExactlyInAnyOrder("Failed 1.0", "Succeeded 1.0");
    }

    private static NodeFenceStatus fence(String... attempts) {
        return Manifests.read("attempts: [" + String.join(", ", attempts) + "]", NodeFenceStatus.class);
    }
}
