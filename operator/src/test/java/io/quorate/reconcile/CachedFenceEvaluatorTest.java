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

/** The fixture is a node that has stopped sending heartbeats, and a FencingMethod whose Job powers it off. */
class CachedFenceEvaluatorTest {

    private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");
    private static final Duration DOWN_AFTER = Duration.ofSeconds(20);
    private static final String RUNNING = "[{method: power, number: 1, startTime: '2026-11-24T12:00:00Z', result: Running}]";

    private final AtomicLong seconds = new AtomicLong();
    private final Clock clock = ((InstantSource) () -> NOW.plusSeconds(seconds.get())).withZone(ZoneOffset.UTC);
    private final FencesInMemory api = new FencesInMemory();
    private final FakeInformerCache informers = new FakeInformerCache();
    private final FenceActor actor = new FenceActor(api, "quorate-system", Set::of);
    private final Heartbeats heartbeats = new Heartbeats(() -> Duration.ofSeconds(seconds.get()).toNanos(), DOWN_AFTER,
            Duration.ZERO);
    private final FenceReading reader = new FenceReading(api, clock, heartbeats, DOWN_AFTER,
            new BrakeReading(100, List::of));
    private final CachedFenceEvaluator evaluator = new CachedFenceEvaluator(actor, reader, clock, () -> informers);
    private final Node silentNode = node("b1");

    @BeforeEach
    void miss_the_heartbeats_of_the_node() {
        heartbeats.onNotFound("w1", heartbeats.now());
        while (seconds.get() < DOWN_AFTER.toSeconds()) {
            seconds.addAndGet(5);
            heartbeats.onNotFound("w1", heartbeats.now());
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

    /** @param attempts the value of status.attempts, in YAML */
    private static NodeFence fence(String name, String attempts) {
        return Manifests.read("""
                metadata: {name: %1$s, uid: %1$s, creationTimestamp: '2026-11-24T11:59:00Z', labels: {quorate.io/operator: quorate-system}}
                spec: {node: w1, bootID: b1, covers: [p]}
                status: {attempts: %2$s}
                """.formatted(name, attempts), NodeFence.class);
    }

    /** Creates the attempt's Job with the given number of ready pods. */
    private void createJob(NodeFence fence, int ready) {
        var state = reader.heard(List.of(fence), fence, Optional.of(silentNode), api.methods, true);
        actor.begin(fence, api.methods, state.open().orElseThrow(), Optional.of(silentNode), Duration.ofMinutes(1));
        api.jobs.replaceAll(
                (name, createJob) -> new JobBuilder(createJob).withNewStatus().withReady(ready).endStatus().build());
    }

    /** Simulates a live reconciliation that has nothing to do and writes the status. */
    private void reconcileLive(NodeFence fence, NodeFence... others) {
        var all = List.of(others).isEmpty() ? List.of(fence) : List.of(fence, others[0]);
        informers.sync(all, List.of(silentNode), api.methods);
        var state = reader.heard(all, fence, Optional.of(silentNode), api.methods, true);
        var answered = state.open().map(a -> state.with(actor.answer(fence, api.methods, a, Optional.of(silentNode))))
                .orElse(state);
        fence.setStatus(FenceView.of(FencePlanner.plan(answered), fence, Optional.empty(), clock.instant()));
        evaluator.onLiveRead(fence.getMetadata().getName());
    }

    private boolean isPlannedFromCache() { return isPlannedFromCache(true); }

    private boolean isPlannedFromCache(boolean awaited) {
        return evaluator.evaluate("a", Optional.of(awaited)).isPresent();
    }

    private NodeFence fenceInProgress(int ready) {
        var fence = fence("a", RUNNING);
        createJob(fence, ready);
        reconcileLive(fence);
        return fence;
    }

    /** Otherwise two fences that each recorded an attempt before the informer delivered the other's would both begin. */
    @Test
    void the_cached_context_is_used_only_until_an_attempt_is_recorded() {
        informers.sync(List.of(fence("a", "[]")), List.of(silentNode), api.methods);
        assertThat(evaluator.cachedContext(fence("a", "[]"))).isPresent();

        assertThat(evaluator.cachedContext(fence("a", RUNNING))).isEmpty();
        assertThat(evaluator.cachedContext(fence("uncached", "[]"))).isEmpty();
    }

    @Test
    void a_fence_in_progress_is_planned_from_the_cache_until_its_resync() {
        fenceInProgress(1);

        assertThat(isPlannedFromCache()).isTrue();
        seconds.addAndGet(14);
        assertThat(isPlannedFromCache()).isTrue();
        seconds.addAndGet(1);
        assertThat(isPlannedFromCache()).isFalse();
    }

    /** For example, the other fence was written for a later version of the operator. */
    @Test
    void another_fence_that_cannot_be_decoded_is_ignored() {
        var fence = fenceInProgress(1);
        informers.sync(List.of(fence, Manifests.read("metadata: {name: x, uid: x}", NodeFence.class)),
                List.of(silentNode),
                api.methods);

        assertThat(isPlannedFromCache()).isTrue();
    }

    @Test
    void a_finished_job_requires_a_live_read() {
        fenceInProgress(1);
        api.jobs.replaceAll(
                (name, createJob) -> new JobBuilder(createJob).withNewStatus().addNewCondition().withType("Complete")
                        .withStatus("True").endCondition().endStatus().build());

        assertThat(isPlannedFromCache()).isFalse();
    }

    @Test
    void a_deleted_job_requires_a_live_read() {
        fenceInProgress(1);
        api.jobs.clear();

        assertThat(isPlannedFromCache()).isFalse();
    }

    @Test
    void a_rebooted_node_requires_a_live_read() {
        var fence = fenceInProgress(1);
        informers.sync(List.of(fence), List.of(node("b2")), api.methods);

        assertThat(isPlannedFromCache()).isFalse();
    }

    @Test
    void a_pending_job_that_no_group_awaits_requires_a_live_read() {
        fenceInProgress(0);

        assertThat(isPlannedFromCache(true)).isTrue();
        assertThat(isPlannedFromCache(false)).isFalse();
    }

    /** This is the state after a restart of the operator. */
    @Test
    void a_live_read_is_required_until_it_is_known_whether_a_group_waits() {
        fenceInProgress(1);

        assertThat(evaluator.evaluate("a", Optional.empty())).isEmpty();
    }

    /** A cached plan may record the attempt. The attempt itself begins only after a live read. */
    @Test
    void a_fence_waits_while_another_fence_of_the_node_has_an_attempt_running() {
        var fence = fence("a", "[]");
        reconcileLive(fence, fence("b", RUNNING));
        assertThat(attempts()).isEmpty();

        informers.sync(List.of(fence, fence("b", "[]")), List.of(silentNode), api.methods);
        assertThat(attempts()).hasSize(1);
    }

    private List<Attempt> attempts() {
        return evaluator.evaluate("a", Optional.of(true)).orElseThrow().plan().attempts();
    }

    /** The other fence is evidence for this one too, and a verdict needs live reads. */
    @Test
    void the_success_of_another_fence_of_the_same_boot_requires_a_live_read() {
        var fence = fence("a", "[]");
        reconcileLive(fence, fence("b", RUNNING));

        informers.sync(List.of(fence, fence("b", RUNNING.replace("Running", "Succeeded, serves: [a]"))),
                List.of(silentNode),
                api.methods);
        assertThat(isPlannedFromCache()).isFalse();
    }

    @Test
    void an_attempt_that_the_api_server_rejected_requires_a_live_read() {
        reconcileLive(fence("a", RUNNING.replace("result: Running", "result: Running, message: no webhook")));

        assertThat(isPlannedFromCache()).isFalse();
    }

    @Test
    void a_missing_out_of_service_taint_requires_a_live_read() {
        api.methods.set(0, Manifests.read("""
                metadata: {name: power, uid: m}
                spec: {type: Job, timeout: 1m, job: {podTemplate: power}, outOfService: AfterFence}
                """, FencingMethod.class));
        reconcileLive(fence("a", RUNNING.replace("Running", "Succeeded")));

        assertThat(isPlannedFromCache()).isFalse();
    }

    /** The node is powered off, and may stay off for days. */
    @Test
    void a_succeeded_fence_is_read_live_every_five_minutes() {
        var fence = fence("a", RUNNING.replace("Running", "Succeeded"));
        reconcileLive(fence);

        seconds.addAndGet(299);
        assertThat(isPlannedFromCache(false)).isTrue();
        seconds.addAndGet(1);
        assertThat(isPlannedFromCache(false)).isFalse();
    }

    /** Only a live read of its Lease shows whether the node stops sending heartbeats. */
    @Test
    void a_node_that_still_sends_heartbeats_requires_a_live_read() {
        heartbeats.onRead(Manifests.read("""
                metadata: {name: w1, resourceVersion: '5'}
                spec: {renewTime: '2026-11-24T12:00:00.000000Z'}
                """, Lease.class), heartbeats.now());
        reconcileLive(fence("a", "[]"));

        assertThat(isPlannedFromCache()).isFalse();
    }
}
