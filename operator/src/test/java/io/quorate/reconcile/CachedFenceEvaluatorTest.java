package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.act.FenceActor;
import io.quorate.act.FencesInMemory;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FencePlanner;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.report.FenceView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node is silent, and a Job is to switch it off. */
class CachedFenceEvaluatorTest {

    private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");
    private static final Duration DOWN_AFTER = Duration.ofSeconds(20);
    private static final String RUNNING = "[{method: power, number: 1, startTime: '2026-11-24T12:00:00Z', result: Running}]";

    private final AtomicLong seconds = new AtomicLong();
    private final Clock clock = ((InstantSource) () -> NOW.plusSeconds(seconds.get())).withZone(ZoneOffset.UTC);
    private final FencesInMemory api = new FencesInMemory();
    private final FakeInformerCache told = new FakeInformerCache();
    private final FenceActor actor = new FenceActor(api, "quorate-system", Set::of);
    private final Heartbeats heartbeats = new Heartbeats(() -> Duration.ofSeconds(seconds.get()).toNanos(), DOWN_AFTER,
            Duration.ZERO);
    private final FenceReading reading = new FenceReading(api, clock, heartbeats, DOWN_AFTER,
            new BrakeReading(100, List::of));
    private final CachedFenceEvaluator fences = new CachedFenceEvaluator(actor, reading, clock, () -> told);
    private final Node silent = node("b1");

    @BeforeEach
    void the_node_is_silent() {
        heartbeats.missing("w1", heartbeats.asking());
        while (seconds.get() < DOWN_AFTER.toSeconds()) {
            seconds.addAndGet(5);
            heartbeats.missing("w1", heartbeats.asking());
        }
        api.methods.add(Manifests.read("""
                metadata: {name: power, uid: m}
                spec: {type: Job, timeout: 1m, job: {podTemplate: power}}
                """, FencingMethod.class));
    }

    private static Node node(String boot) {
        return Manifests.read("{metadata: {name: w1}, spec: {}, status: {nodeInfo: {bootID: " + boot + "}}}",
                Node.class);
    }

    /** @param attempts as they are written */
    private static NodeFence fence(String name, String attempts) {
        return Manifests.read("""
                metadata: {name: %1$s, uid: %1$s, creationTimestamp: '2026-11-24T11:59:00Z', labels: {quorate.io/operator: quorate-system}}
                spec: {node: w1, bootID: b1, covers: [p]}
                status: {attempts: %2$s}
                """.formatted(name, attempts), NodeFence.class);
    }

    /** The Job is there, and has its pod Ready or not. */
    private void job(NodeFence fence, int ready) {
        var seen = reading.heard(List.of(fence), fence, Optional.of(silent), api.methods, true);
        actor.begin(fence, api.methods, seen.open().orElseThrow(), Optional.of(silent), Duration.ofMinutes(1));
        api.jobs.replaceAll((name, job) -> new JobBuilder(job).withNewStatus().withReady(ready).endStatus().build());
    }

    /** A look has found that nothing is to be done now, and its status says how it stands. */
    private void looked(NodeFence fence, NodeFence... others) {
        var all = List.of(others).isEmpty() ? List.of(fence) : List.of(fence, others[0]);
        told.sync(all, List.of(silent), api.methods);
        var seen = reading.heard(all, fence, Optional.of(silent), api.methods, true);
        var answered = seen.open().map(a -> seen.with(actor.answer(fence, api.methods, a, Optional.of(silent))))
                .orElse(seen);
        fence.setStatus(FenceView.of(FencePlanner.plan(answered), fence, Optional.empty(), clock.instant()));
        fences.onLiveRead(fence.getMetadata().getName());
    }

    private boolean rests() { return rests(true); }

    private boolean rests(boolean waited) { return fences.evaluate("a", Optional.of(waited)).isPresent(); }

    private NodeFence underWay(int ready) {
        var fence = fence("a", RUNNING);
        job(fence, ready);
        looked(fence);
        return fence;
    }

    /** Of two that had each written an attempt, before they were told of each other, both would begin. */
    @Test
    void what_else_there_is_counts_as_told_only_until_an_attempt_is_written() {
        told.sync(List.of(fence("a", "[]")), List.of(silent), api.methods);
        assertThat(fences.cachedContext(fence("a", "[]"))).isPresent();

        assertThat(fences.cachedContext(fence("a", RUNNING))).isEmpty();
        assertThat(fences.cachedContext(fence("untold", "[]"))).isEmpty();
    }

    @Test
    void a_fence_that_is_carried_out_rests_until_everything_is_read_again() {
        underWay(1);

        assertThat(rests()).isTrue();
        seconds.addAndGet(14);
        assertThat(rests()).isTrue();
        seconds.addAndGet(1);
        assertThat(rests()).isFalse();
    }

    /** It was written for a later version, say. */
    @Test
    void another_fence_that_cannot_be_read_is_in_nobodys_way() {
        var fence = underWay(1);
        told.sync(List.of(fence, Manifests.read("metadata: {name: x, uid: x}", NodeFence.class)), List.of(silent),
                api.methods);

        assertThat(rests()).isTrue();
    }

    @Test
    void the_job_has_ended() {
        underWay(1);
        api.jobs.replaceAll((name, job) -> new JobBuilder(job).withNewStatus().addNewCondition().withType("Complete")
                .withStatus("True").endCondition().endStatus().build());

        assertThat(rests()).isFalse();
    }

    @Test
    void the_job_is_gone() {
        underWay(1);
        api.jobs.clear();

        assertThat(rests()).isFalse();
    }

    @Test
    void the_node_is_back() {
        var fence = underWay(1);
        told.sync(List.of(fence), List.of(node("b2")), api.methods);

        assertThat(rests()).isFalse();
    }

    @Test
    void no_group_waits_any_more_for_a_job_that_has_not_begun() {
        underWay(0);

        assertThat(rests(true)).isTrue();
        assertThat(rests(false)).isFalse();
    }

    /** After a start of the operator. */
    @Test
    void nobody_has_said_yet_whether_a_group_waits() {
        underWay(1);

        assertThat(fences.evaluate("a", Optional.empty())).isEmpty();
    }

    /** That its attempt begins is written at a glance; who begins it looks first. */
    @Test
    void another_fence_of_the_node_comes_first_until_it_is_decided() {
        var fence = fence("a", "[]");
        looked(fence, fence("b", RUNNING));
        assertThat(attempts()).isEmpty();

        told.sync(List.of(fence, fence("b", "[]")), List.of(silent), api.methods);
        assertThat(attempts()).hasSize(1);
    }

    private List<Attempt> attempts() { return fences.evaluate("a", Optional.of(true)).orElseThrow().plan().attempts(); }

    /** It proves something for this one, too: that is decided in a look. */
    @Test
    void another_fence_of_the_boot_has_succeeded() {
        var fence = fence("a", "[]");
        looked(fence, fence("b", RUNNING));

        told.sync(List.of(fence, fence("b", RUNNING.replace("Running", "Succeeded, serves: [a]"))), List.of(silent),
                api.methods);
        assertThat(rests()).isFalse();
    }

    @Test
    void what_the_api_server_did_not_let_begin_is_tried_again() {
        looked(fence("a", RUNNING.replace("result: Running", "result: Running, message: no webhook")));

        assertThat(rests()).isFalse();
    }

    @Test
    void the_node_is_still_to_be_declared_out_of_service() {
        api.methods.set(0, Manifests.read("""
                metadata: {name: power, uid: m}
                spec: {type: Job, timeout: 1m, job: {podTemplate: power}, outOfService: AfterFence}
                """, FencingMethod.class));
        looked(fence("a", RUNNING.replace("Running", "Succeeded")));

        assertThat(rests()).isFalse();
    }

    /** Its node is off, and may be for days. */
    @Test
    void a_fence_that_has_succeeded_is_seldom_looked_at() {
        var fence = fence("a", RUNNING.replace("Running", "Succeeded"));
        looked(fence);

        seconds.addAndGet(299);
        assertThat(rests(false)).isTrue();
        seconds.addAndGet(1);
        assertThat(rests(false)).isFalse();
    }

    /** Whether it falls silent only its Lease shows, and that is asked for in a look. */
    @Test
    void a_node_that_is_not_silent_yet_is_looked_at() {
        heartbeats.read(Manifests.read("""
                metadata: {name: w1, resourceVersion: '5'}
                spec: {renewTime: '2026-11-24T12:00:00.000000Z'}
                """, Lease.class), heartbeats.asking());
        looked(fence("a", "[]"));

        assertThat(rests()).isFalse();
    }
}
