package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.act.Actor;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.cache.ReadMode;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The fixture is a group with one owner that waits for its first pod. */
@EnableKubernetesMockClient(crud = true, https = false)
class GroupEvaluatorTest {

    private static final Duration DOWN_AFTER = Duration.ofSeconds(12);

    KubernetesClient client;
    KubernetesMockServer server;

    private final AtomicLong nanoTime = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nanoTime::get, DOWN_AFTER, Duration.ZERO);
    private final FakeInformerCache informers = new FakeInformerCache();
    private final Semaphore permits = new Semaphore(1);
    private boolean relocated;
    private GroupEvaluator evaluator;
    private Actor actor;
    private Reporter reporter;

    @BeforeEach
    void create_idle_group() {
        var clock = Clock.systemUTC();
        var api = new KubernetesApi(client, "quorate-system");
        var reads = new SharedReads(api, () -> informers, nanoTime::get);
        var groupRecords = new GroupRecords(api, clock);
        var nodeRecords = new NodeRecords(api, "quorate-system");
        var observer = new Observer(api, clock, heartbeats,
                groupRecords, nodeRecords, Set.of("kubelet"), DOWN_AFTER, g -> relocated,
                n -> Optional.empty(), Agents.NONE, SharedVolumes.DEFAULT);
        reporter = new Reporter(api, clock, new Events(api, clock));
        evaluator = new GroupEvaluator(reads, observer, reporter, nanoTime::get, heartbeats::sighted, permits);
        actor = new Actor(api, groupRecords, nodeRecords, "quorate-system", clock, Agents.NONE);
        client.resource(group()).create();
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: w1}
                spec: {}
                status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}}
                """).create();
        reconcileUntilIdle();
        informers.sync(client);
        reconcileUntilIdle();
    }

    private static ResourceGroup group() {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db, uid: group-uid, generation: 1}
                spec: {nodes: [w1]}
                """, ResourceGroup.class);
    }

    private Optional<GroupEvaluator.Decision> evaluate() {
        return evaluator.reconcile("shop", "db",
                () -> evaluator.evaluate("shop", "db", GroupEvaluator.Tolerance.none()));
    }

    /** Applies steps until none is left, and then writes the status. */
    private void reconcileUntilIdle() {
        for (var left = 10;; left--) {
            var decision = evaluate().orElseThrow();
            assertThat(left).as(() -> "remaining steps: " + decision.plan().steps()).isPositive();
            if (decision.plan().steps().isEmpty()) {
                reporter.using(decision.api()).tell(decision.plan().report(), decision.observation());
                return;
            }
            decision.plan().steps().forEach(
                    s -> assertThat(actor.using(decision.api()).take(s, decision.observation())).isTrue());
        }
    }

    private void advanceSeconds(int seconds) {
        for (var left = seconds; left > 0; left--) {
            nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
            heartbeats.contact();
        }
    }

    private boolean isCachedPass() { return evaluate().orElseThrow().mode().isCached(); }

    @Test
    void an_idle_group_needs_no_request() {
        var before = server.getRequestCount();
        assertThat(isCachedPass()).isTrue();
        assertThat(server.getRequestCount()).isEqualTo(before);
    }

    /** When a hundred groups lose their node, the first ones must finish their failover while the last ones still wait. */
    @Test
    void only_a_new_live_pass_waits_for_a_permit() throws InterruptedException {
        permits.acquire();
        assertThat(isCachedPass()).isTrue();
        pod("db-0");
        informers.sync(client);
        assertThat(isCachedPass()).as("the live pass is resumed without a permit").isFalse();

        advanceSeconds(3);

        var newPass = CompletableFuture.supplyAsync(this::isCachedPass);
        Awaitility.await().until(permits::hasQueuedThreads);
        permits.release();

        assertThat(newPass.join()).isFalse();
        assertThat(permits.availablePermits()).as("the permit is released").isEqualTo(1);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_pass_that_expires_between_two_steps_is_renewed_without_a_permit() throws InterruptedException {
        permits.acquire();
        pod("db-0");
        informers.sync(client);

        var renewed = evaluator.reconcile("shop", "db", () -> {
            evaluator.evaluate("shop", "db", GroupEvaluator.Tolerance.none());
            advanceSeconds(3);
            return evaluator.evaluate("shop", "db", GroupEvaluator.Tolerance.none());
        });

        assertThat(renewed.orElseThrow().mode()).isEqualTo(ReadMode.LIVE);
    }

    /** The event that triggers a retry may be newer than the reads of the attempt that failed. */
    @Test
    void a_retry_does_not_reuse_the_reads_of_an_unfinished_live_pass() {
        pod("db-0");
        informers.sync(client);
        assertThat(evaluate().orElseThrow().plan().steps()).isNotEmpty();
        client.nodes().withName("w1")
                .edit(n -> new NodeBuilder(n).editSpec().withUnschedulable(true).endSpec().build());
        nanoTime.addAndGet(Duration.ofMillis(500).toNanos());

        evaluator.discardUnfinishedPass("shop", "db");

        assertThat(evaluate().orElseThrow().observation().state().node("w1").cordoned()).isTrue();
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

        var decision = evaluate().orElseThrow();

        assertThat(decision.plan().steps()).isNotEmpty();
        assertThat(decision.mode().isCached()).isFalse();
    }

    private void pod(String name) {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: %s, labels: {quorate.io/group: db}}
                spec: {nodeName: w1, containers: [{name: db}]}
                status: {phase: Running}
                """.formatted(name)).create();
    }

    /** Lets the owner miss its heartbeats until the status reports the suspension. */
    private void suspend() {
        advanceSeconds(13);
        reconcileUntilIdle();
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

        assertThat(evaluate().orElseThrow()).returns(false, d -> d.mode().isCached())
                .satisfies(d -> assertThat(d.plan().report().condition(ConditionType.Suspended).answer())
                        .isEqualTo(Report.Answer.TRUE));
    }

    /** The first heartbeat of a node takes several seconds to arrive. */
    @Test
    void the_status_waits_for_the_first_heartbeat_after_a_restart() {
        assertThat(evaluator.statusDelay(evaluate().orElseThrow())).contains(Duration.ofSeconds(30));
        advanceSeconds(12);
        assertThat(evaluator.statusDelay(evaluate().orElseThrow())).isEmpty();
    }

    @Test
    void the_status_between_two_steps_is_postponed() {
        advanceSeconds(12);
        evaluator.onStepApplied(group());
        assertThat(evaluator.statusDelay(evaluate().orElseThrow())).contains(Duration.ofSeconds(1));
        advanceSeconds(1);
        assertThat(evaluator.statusDelay(evaluate().orElseThrow())).isEmpty();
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
        reconcileUntilIdle();

        assertThat(evaluate().orElseThrow()).returns(true, d -> d.plan().released())
                .returns(false, d -> d.mode().isCached());
    }

    @Test
    void an_expired_live_pass_reads_everything_again() {
        pod("db-0");
        informers.sync(client);
        assertThat(evaluate().orElseThrow().observation().state().pods()).hasSize(1);
        pod("db-1");
        assertThat(evaluate().orElseThrow().observation().state().pods()).as("the pass continues").hasSize(1);

        advanceSeconds(3);

        assertThat(evaluate().orElseThrow().observation().state().pods()).hasSize(2);
    }

    @Test
    void a_conflict_begins_a_new_live_pass() {
        pod("db-0");
        informers.sync(client);
        var step = evaluate().orElseThrow().plan().steps().getFirst();
        pod("db-1");

        evaluator.onConflict("shop", "db", step);

        assertThat(evaluate().orElseThrow()).returns(ReadMode.LIVE, GroupEvaluator.Decision::mode)
                .returns(2, d -> d.observation().state().pods().size());
    }

    @Test
    void a_deleted_group_has_no_decision() {
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        informers.sync(client);
        assertThat(evaluate()).isEmpty();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_waiting_group_makes_fewer_requests_while_other_groups_queue_for_a_live_pass() throws InterruptedException {
        suspend();
        permits.acquire();
        var queued = Thread.startVirtualThread(permits::acquireUninterruptibly);
        Awaitility.await().until(permits::hasQueuedThreads);
        advanceSeconds(40);
        evaluator.onStepApplied(group());

        var decision = evaluate().orElseThrow();

        assertThat(decision.mode().isCached()).isTrue();
        assertThat(evaluator.statusDelay(decision)).contains(Duration.ofSeconds(10));
        permits.release();
        queued.join();
    }
}
