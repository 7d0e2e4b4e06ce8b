package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.act.Actor;
import io.quorate.act.FenceActor;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.core.step.Step;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.cache.ReadMode;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.jupiter.api.Timeout;

/** The fixture is a group with one owner that waits for its first pod. */
@EnableKubernetesMockClient(crud = true, https = false)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReconciliationTest {

    private static final Duration DOWN_AFTER = Duration.ofSeconds(12);

    KubernetesClient client;
    KubernetesMockServer server;

    private final AtomicLong nanoTime = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nanoTime::get, DOWN_AFTER, Duration.ZERO);
    private final FakeInformerCache informers = new FakeInformerCache();
    private boolean relocated;
    private GroupLoop loop;
    /** The HTTP status with which each method of the API fails. */
    private final Map<String, Integer> errors = new HashMap<>();
    /** The reconciliation that {@link #plan} began. */
    private Reconciliation reconciliation;

    @BeforeEach
    void create_idle_group() {
        var clock = Clock.systemUTC();
        var real = new KubernetesApi(client, "quorate-system");
        var api = withErrors(real);
        var reads = new SharedReads(api, () -> informers, nanoTime::get);
        var groupRecords = new GroupRecords(api, clock);
        var nodeRecords = new NodeRecords(api, "quorate-system");
        var observer = new Observer(api, clock, heartbeats,
                groupRecords, nodeRecords, Set.of("kubelet"), DOWN_AFTER, g -> relocated,
                n -> Optional.empty(), Agents.NONE, SharedVolumes.DEFAULT);
        var events = new Events(api, clock, _ -> {});
        var fences = new NodeFenceReconciler(real,
                new FenceReading(real, clock, heartbeats, DOWN_AFTER, new BrakeReading(100, List::of)),
                new FenceActor(real, "quorate-system", heartbeats::silent), events, clock, "quorate-system",
                () -> informers);
        loop = new GroupLoop(reads, observer,
                new Actor(api, groupRecords, nodeRecords, "quorate-system", clock, Agents.NONE),
                new Reporter(api, clock, events), events, fences, Optional.empty(), heartbeats, 1);
        client.resource(group()).create();
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: w1}
                spec: {}
                status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}}
                """).create();
        reconcile();
        informers.sync(client);
        reconcile();
    }

    private static ResourceGroup group() {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db, uid: group-uid, generation: 1}
                spec: {nodes: [w1]}
                """, ResourceGroup.class);
    }

    private Api withErrors(Api real) {
        return (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (_, method, arguments) -> {
                    if (errors.containsKey(method.getName())) {
                        throw new ApiException(errors.get(method.getName()), false, "injected error", null);
                    }
                    if (method.getName().equals("createDryRun")) {
                        // The mock server has no admission.
                        return ((Pod) arguments[0]).edit().editSpec().addNewSchedulingGate(Names.GATE).endSpec()
                                .build();
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private ResourceGroup stored() { return client.resource(group()).get(); }

    private Progress.Done reconcile() { return loop.run(stored()); }

    private void failToReconcile() { assertThatExceptionOfType(ApiException.class).isThrownBy(this::reconcile); }

    /** Begins a reconciliation and returns its first plan. */
    private Evaluation plan() {
        reconciliation = loop.begin(group());
        return nextPlan();
    }

    private Evaluation nextPlan() { return advanceTo(Progress.Planned.class).evaluation(); }

    private <T extends Progress> T advanceTo(Class<T> kind) {
        return kind.cast(
                Stream.generate(reconciliation::advance).filter(p -> kind.isInstance(p) || p instanceof Progress.Done)
                        .findFirst().orElseThrow());
    }

    /** Returns the reasons of the conditions in the stored status. */
    private List<String> reasons() {
        return Stream.ofNullable(stored().getStatus()).flatMap(s -> Stream.ofNullable(s.conditions()))
                .flatMap(List::stream)
                .map(c -> c.getReason()).toList();
    }

    private void advanceSeconds(int seconds) {
        for (var left = seconds; left > 0; left--) {
            nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
            heartbeats.contact();
        }
    }

    private boolean isCachedPass() {
        var cached = plan().isCached();
        advanceTo(Progress.Done.class);
        return cached;
    }

    @Test
    void an_idle_group_needs_no_request() {
        var before = server.getRequestCount();
        assertThat(isCachedPass()).isTrue();
        assertThat(server.getRequestCount()).isEqualTo(before);
    }

    /** When a hundred groups lose their node, the first ones must finish their failover while the last ones still wait. */
    @Test
    void only_a_new_live_pass_waits_for_a_permit() {
        loop.permits.acquire(false);
        assertThat(isCachedPass()).isTrue();
        pod("db-0");
        informers.sync(client);
        assertThat(isCachedPass()).as("the live pass is resumed without a permit").isFalse();

        advanceSeconds(3);
        pod("db-1");
        informers.sync(client);

        var newPass = CompletableFuture.supplyAsync(this::isCachedPass);
        Awaitility.await().until(loop.permits::hasQueue);
        loop.permits.release();

        assertThat(newPass.join()).isFalse();
        assertThat(CompletableFuture.runAsync(() -> loop.permits.acquire(false))).as("the permit is released")
                .succeedsWithin(Duration.ofSeconds(30));
    }

    /** For example, the group has asked for a seal, and its live pass expired before the agents reported the seal. */
    @Test
    void a_group_that_is_under_way_does_not_queue_behind_all_idle_groups() throws InterruptedException {
        advanceSeconds(13);
        reconcile();

        assertThat(overtakesAnIdleGroup()).isTrue();
    }

    @Test
    void a_group_that_has_become_ready_queues_like_other_idle_groups() throws InterruptedException {
        heartbeats.contact(nanoTime.get(), 0);
        heartbeats.told(Manifests.read(
                "{metadata: {name: w1, resourceVersion: '1'}, spec: {renewTime: '2026-01-01T00:00:00.000000Z'}}",
                Lease.class));
        pod("db-0");
        informers.sync(client);
        reconcile();
        assertThat(stored().holds("Ready")).as(() -> plan().plan().report().conditions().toString()).isTrue();

        assertThat(overtakesAnIdleGroup()).isFalse();
    }

    /** Makes the group queue for a live pass after two idle groups, and hands out two permits. */
    private boolean overtakesAnIdleGroup() throws InterruptedException {
        advanceSeconds(3);
        pod("db-1");
        informers.sync(client);
        loop.permits.acquire(false);
        var idle = List.of(queueIdleGroup(), queueIdleGroup());
        var pass = queue(this::plan);
        loop.permits.release();
        loop.permits.release();
        Awaitility.await().forever().until(() -> !pass.isAlive() || !idle.getLast().isAlive());
        var overtook = idle.getLast().isAlive();
        loop.permits.release();
        pass.join();
        return overtook;
    }

    private Thread queueIdleGroup() { return queue(() -> loop.permits.acquire(false)); }

    /** Starts a thread, and returns once it is waiting for a permit. */
    private static Thread queue(Runnable work) {
        var thread = Thread.startVirtualThread(work);
        Awaitility.await().forever()
                .until(() -> LockSupport.getBlocker(thread) instanceof AbstractQueuedSynchronizer blocker
                        && Semaphore.class.equals(blocker.getClass().getEnclosingClass()));
        return thread;
    }

    @Test
    void a_pass_that_expires_between_two_steps_is_renewed_without_a_permit() {
        loop.permits.acquire(false);
        pod("db-0");
        informers.sync(client);

        plan();
        advanceSeconds(3);

        assertThat(nextPlan().api().mode()).isEqualTo(ReadMode.LIVE);
    }

    /** The event that triggers a retry may be newer than the reads of the attempt that failed. */
    @Test
    void a_retry_does_not_reuse_the_reads_of_an_unfinished_live_pass() {
        pod("db-0");
        informers.sync(client);
        assertThat(plan().plan().steps()).isNotEmpty();
        client.nodes().withName("w1")
                .edit(n -> new NodeBuilder(n).editSpec().withUnschedulable(true).endSpec().build());
        nanoTime.addAndGet(Duration.ofMillis(500).toNanos());

        assertThat(plan().observation().state().node("w1").cordoned()).isTrue();
    }

    /** A cached pass reuses earlier results only for kinds that have no informer. */
    @Test
    void relocations_are_listed_in_every_cached_pass() {
        relocated = true;
        for (var i = 0; i < 2; i++) {
            var before = server.getRequestCount();
            assertThat(isCachedPass()).isTrue();
            assertThat(server.getRequestCount() - before).isEqualTo(1);
        }
    }

    @Test
    void steps_are_planned_from_live_reads() {
        pod("db-0");
        informers.sync(client);

        var evaluation = plan();

        assertThat(evaluation.plan().steps()).isNotEmpty();
        assertThat(evaluation.isCached()).isFalse();
    }

    private void pod(String name) {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: %s, labels: {quorate.io/group: db}}
                spec: {nodeName: w1, containers: [{name: db}]}
                status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
                """.formatted(name)).create();
    }

    /** Lets the owner miss its heartbeats until the status reports the suspension. */
    private void suspend() {
        advanceSeconds(13);
        reconcile();
        advanceSeconds(15);
        reconcile();
        informers.sync(client);
        assertThat(isCachedPass()).isTrue();
    }

    @Test
    void events_do_not_postpone_the_live_pass_of_a_waiting_group() {
        suspend();
        advanceSeconds(14);
        assertThat(isCachedPass()).isTrue();
        advanceSeconds(1);
        assertThat(isCachedPass()).isFalse();
    }

    @Test
    void a_suspension_is_reported_only_from_live_reads() {
        suspend();
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").editStatus(g -> {
            g.setStatus(g.getStatus().withConditions(
                    g.getStatus().conditions().stream().filter(c -> !c.getType().equals("Suspended")).toList()));
            return g;
        });
        informers.sync(client);

        assertThat(plan()).returns(false, Evaluation::isCached)
                .satisfies(d -> assertThat(d.plan().report().condition(ConditionType.Suspended).answer())
                        .isEqualTo(Report.Answer.TRUE));
    }

    @Test
    void a_group_is_released_only_from_live_reads() {
        var group = client.resources(ResourceGroup.class).inNamespace("shop").withName("db");
        group.edit(g -> {
            g.addFinalizer("quorate.io/release");
            return g;
        });
        group.delete();
        informers.sync(client);
        reconcile();
        informers.sync(client);

        assertThat(plan()).returns(true, d -> d.plan().released())
                .returns(false, Evaluation::isCached);
    }

    @Test
    void an_expired_live_pass_reads_everything_again() {
        pod("db-0");
        informers.sync(client);
        assertThat(plan().observation().state().pods()).hasSize(1);
        pod("db-1");
        assertThat(nextPlan().observation().state().pods()).as("the pass continues").hasSize(1);

        advanceSeconds(3);

        assertThat(nextPlan().observation().state().pods()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_group_whose_record_is_missing_from_the_cache_is_read_live(int epochInStatus) {
        client.resource(group()).delete();
        client.resource(
                Manifests.read("{metadata: {namespace: shop, name: db}, spec: {owners: {count: 3, selector: {}}}}",
                        ResourceGroup.class))
                .create();
        setStatus("{epoch: " + epochInStatus + "}");
        pod("db-0");
        if (epochInStatus == 0) {
            var uid = client.resource(group()).get().getMetadata().getUid();
            client.pods().inNamespace("shop").withName("db-0").edit(pod -> pod.edit().editMetadata()
                    .addToAnnotations(Names.EPOCH, "1").addToAnnotations(Names.GROUP_UID, uid).endMetadata().build());
        }
        var record = client.configMaps().inNamespace("shop").withName(GroupRecords.name("db"));
        record.edit(map -> map.edit().editMetadata().withFinalizers(List.of()).endMetadata().build());
        record.delete();
        informers.sync(client);

        assertThat(plan().isCached()).isFalse();
    }

    @Test
    void a_deleted_group_is_not_planned() {
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        informers.sync(client);
        assertThat(loop.begin(group()).advance()).isInstanceOf(Progress.Done.class);
    }

    @Test
    void the_status_waits_for_the_first_heartbeat_after_a_restart() {
        advanceSeconds(5);
        reconcile();
        assertThat(reasons()).isEmpty();
    }

    @Test
    void the_status_after_a_step_is_postponed_and_the_group_is_requeued_for_it() {
        advanceSeconds(13);
        assertThat(reconcile().requeueAfter()).contains(Duration.ofSeconds(1));
        assertThat(reasons()).isEmpty();

        advanceSeconds(1);
        reconcile();
        assertThat(reasons()).isNotEmpty();
    }

    @Test
    void a_status_that_wrongly_says_ready_is_corrected_at_once() {
        showReady();
        reconcile();
        assertThat(stored().holds("Ready")).isFalse();
    }

    private void showReady() { setStatus("{conditions: [{type: Ready, status: 'True', reason: Active}]}"); }

    private void setStatus(String yaml) {
        client.resource(group()).editStatus(g -> {
            g.setStatus(Manifests.read("{status: " + yaml + "}", ResourceGroup.class).getStatus());
            return g;
        });
        informers.sync(client);
    }

    @Test
    void a_conflict_on_the_status_leaves_the_reconciliation_unfinished() {
        showReady();
        errors.put("updateStatus", 409);
        assertThat(reconcile().outcome()).isEqualTo(Progress.Outcome.UNFINISHED);
    }

    @Test
    void a_conflict_discards_the_remaining_steps_and_the_reads() {
        pod("db-0");
        pod("db-1");
        informers.sync(client);
        var evaluation = plan();
        while (!(evaluation.plan().steps().getFirst() instanceof Step.HoldPod)) {
            evaluation = nextPlan();
        }
        assertThat(evaluation.plan().steps()).hasSize(2);
        evaluation.api().patchPod("shop", "db-0", """
                [{"op": "add", "path": "/metadata/labels/changed", "value": "true"}]""");
        pod("db-2");

        assertThat(advanceTo(Progress.Stepped.class).applied()).isFalse();

        assertThat(reconciliation.advance()).isInstanceOfSatisfying(Progress.Planned.class,
                planned -> assertThat(planned.evaluation().observation().state().pods()).hasSize(3));
    }

    @Test
    void endless_conflicts_end_the_reconciliation() {
        advanceSeconds(13);
        errors.putAll(Map.of("create", 409, "update", 409));

        assertThat(Stream.generate(loop.begin(group())::advance).limit(100).anyMatch(Progress.Done.class::isInstance))
                .isTrue();
    }

    @Test
    void a_step_is_skipped_and_reported_only_after_three_failures() {
        advanceSeconds(13);
        errors.putAll(Map.of("create", 500, "update", 500));
        for (var i = 0; i < 3; i++) {
            failToReconcile();
        }
        assertThat(reasons()).isEmpty();

        plan();

        assertThat(advanceTo(Progress.Planned.class).skipped().targets()).hasSize(1);
        assertThatExceptionOfType(ApiException.class).isThrownBy(() -> advanceTo(Progress.Done.class));
        assertThat(reasons()).contains("WriteRefused");
    }

    @Test
    void a_rejected_step_is_reported_at_once_and_stays_in_the_status() {
        pod("db-0");
        informers.sync(client);
        errors.put("patchPod", 403);
        failToReconcile();
        assertThat(reasons()).contains("WriteRefused");

        advanceSeconds(20);
        failToReconcile();
        assertThat(reasons()).contains("WriteRefused").doesNotContain("ReconcileFailed");
    }

    @Test
    void an_optional_read_is_replaced_only_after_three_failures_and_is_still_retried() {
        relocated = true;
        errors.put("relocations", 500);
        for (var i = 0; i < 3; i++) {
            assertThatExceptionOfType(ApiException.class).isThrownBy(this::plan);
        }

        assertThat(plan().readError()).isPresent();
        assertThatExceptionOfType(ApiException.class).isThrownBy(reconciliation::advance);
        assertThat(reasons()).as("the status is not postponed").isNotEmpty();
    }

    @Test
    void a_group_that_cannot_be_read_is_overdue_after_20_seconds_until_it_recovers() {
        advanceSeconds(13);
        errors.put("group", 500);
        failToReconcile();
        assertThat(loop.isOverdue(group())).isFalse();

        advanceSeconds(20);
        failToReconcile();
        assertThat(loop.isOverdue(group())).isTrue();
        assertThat(reasons()).contains("ReconcileFailed");

        errors.clear();
        reconcile();
        assertThat(loop.isOverdue(group())).isFalse();
    }

    @Test
    void a_waiting_group_skips_its_live_pass_while_other_groups_queue_for_theirs() throws InterruptedException {
        suspend();
        loop.permits.acquire(false);
        var queued = queueIdleGroup();
        advanceSeconds(40);

        assertThat(isCachedPass()).isTrue();

        loop.permits.release();
        queued.join();
    }
}
