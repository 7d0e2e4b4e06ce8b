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

/** Failovers and fencing attempts are recordedPhases when a status first shows them as completed, whichever replica writes it. */
class MetersTest {

    private static final Instant LOST = Instant.parse("2026-12-01T03:00:00Z");
    private static final String ATTEMPT = "{method: %s, number: %d, startTime: '2026-12-01T03:00:00Z', result: %s%s}";
    private static final String COMPLETED = ", completionTime: '2026-12-01T03:00:10Z'";

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @BeforeEach
    void add_registry() { Metrics.addRegistry(registry); }

    @AfterEach
    void remove_registry() {
        Metrics.removeRegistry(registry);
        registry.close();
    }

    /** Returns a failover that took 40 s, including 15 s for fencing. */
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
                Optional.of(new Recovery(Duration.ofSeconds(30), List.of())), List.of(), Optional.empty(), List.of(),
                List.of());
    }

    private static ResourceGroup groupWithHistory(String history) {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2, w3]}
                status: {history: [%s]}
                """.formatted(history), ResourceGroup.class);
    }

    private long recordedPhases() {
        return registry.find("quorate.failover").timers().stream().mapToLong(Timer::count).sum();
    }

    private double seconds(String phase) {
        return registry.get("quorate.failover").tag("phase", phase).timer().totalTime(TimeUnit.SECONDS);
    }

    @Test
    void a_failover_is_counted_only_when_it_is_completed() {
        FailoverMeter.count(report(List.of(failover(2, false))), groupWithHistory(""));

        assertThat(recordedPhases()).isZero();

        FailoverMeter.count(report(List.of(failover(2, true))), groupWithHistory("{epoch: 2, duration: {stop: 15s}}"));

        assertThat(seconds("detect")).isEqualTo(20);
        assertThat(seconds("fence")).isEqualTo(15);
        assertThat(seconds("start")).isEqualTo(5);
        assertThat(seconds("total")).isEqualTo(40);
        assertThat(registry.get("quorate.failovers.late").tag("group", "db").counter().count()).isEqualTo(1);
    }

    @Test
    void a_failover_that_the_previous_status_showed_as_completed_is_not_counted_again() {
        FailoverMeter.count(report(List.of(failover(2, true))), groupWithHistory("{epoch: 2, duration: {total: 40s}}"));

        assertThat(recordedPhases()).isZero();
    }

    @Test
    void a_failover_that_has_left_the_status_history_is_not_counted_again() {
        var old = failover(2, true);
        var newer = LongStream.rangeClosed(3, 12).mapToObj(e -> failover(e, false)).toList();

        FailoverMeter.count(report(Stream.concat(newer.stream(), Stream.of(old))
                .toList()), groupWithHistory(""));

        assertThat(recordedPhases()).isZero();
    }

    @Test
    void each_fencing_attempt_is_counted_once_by_its_result() {
        var running = fence(ATTEMPT.formatted("ipmi", 1, "Failed", COMPLETED),
                ATTEMPT.formatted("ipmi", 2, "Running", ""));
        var done = fence(ATTEMPT.formatted("ipmi", 1, "Failed", COMPLETED),
                ATTEMPT.formatted("ipmi", 2, "Succeeded", COMPLETED));

        FenceMeter.count(Optional.empty(), running);
        FenceMeter.count(Optional.of(running), running);
        FenceMeter.count(Optional.of(running), done);

        assertThat(registry.find("quorate.fence.attempts").tag("method", "ipmi").counters())
                .extracting(c -> c.getId().getTag("result") + " " + c.count())
                .containsExactlyInAnyOrder("Failed 1.0", "Succeeded 1.0");
    }

    private static NodeFenceStatus fence(String... attempts) {
        return Manifests.read("attempts: [" + String.join(", ", attempts) + "]", NodeFenceStatus.class);
    }

    @Test
    void a_failover_whose_beginning_is_unknown_gives_a_lower_bound() {
        var times = new Decision.Times(Optional.empty(), Optional.of(Instant.EPOCH), Optional.empty(),
                Optional.of(Instant.ofEpochSecond(6)));

        assertThat(CompletedMoves
                .summary(new Decision(2, Instant.EPOCH, Decision.Action.Failover, "w1", "w2", "NodeSilent", "", times),
                        List.of()))
                .startsWith("Failed over from w1 to w2 in at least 6s");
    }

    @Test
    void a_completed_failover_is_summarized_in_one_message() {
        assertThat(CompletedMoves.since(groupWithHistory(""), report(List.of(failover(2, true))))).singleElement()
                .returns("FailedOver", CompletedMoves::reason)
                .returns(
                        "Failed over from w1 to w2 in 40s because w1 stopped responding. A FencingMethod powered off w1. The epoch is now 2.",
                        move -> CompletedMoves.summary(move, List.of(move)));
    }

    @Test
    void the_summary_counts_from_the_first_of_several_attempts() {
        var times = new Decision.Times(Optional.empty(), Optional.of(LOST.plusSeconds(299)), Optional.empty(),
                Optional.of(LOST.plusSeconds(300)));
        var last = new Decision(4, LOST.plusSeconds(299), Decision.Action.Failover, "w2", "w3", "Unschedulable", "",
                times);

        assertThat(CompletedMoves.summary(last, List.of(last, failover(3, false), failover(2, true))))
                .contains(" in 1s", "the group was down for 300s in all");
    }
}
