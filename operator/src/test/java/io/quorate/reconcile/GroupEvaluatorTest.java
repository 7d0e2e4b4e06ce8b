package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.act.Actor;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group that has no pod yet, and waits for one. */
@EnableKubernetesMockClient(crud = true, https = false)
class GroupEvaluatorTest {

    private static final Duration DOWN_AFTER = Duration.ofSeconds(12);

    KubernetesClient client;
    KubernetesMockServer server;

    private final AtomicLong nanoTime = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nanoTime::get, DOWN_AFTER, Duration.ZERO);
    private final FakeInformerCache told = new FakeInformerCache();
    private final Semaphore turns = new Semaphore(1);
    private boolean relocated;
    private GroupEvaluator looks;
    private Actor actor;
    private Reporter reporter;

    @BeforeEach
    void at_rest() {
        var clock = Clock.systemUTC();
        var plain = new KubernetesApi(client, "quorate-system");
        var api = new CachingApi(plain, () -> told, nanoTime::get);
        var groupRecords = new GroupRecords(api, clock);
        var nodeRecords = new NodeRecords(api, "quorate-system");
        var observer = new Observer(api, clock, heartbeats,
                groupRecords, nodeRecords, Set.of("kubelet"), DOWN_AFTER, g -> relocated,
                n -> Optional.empty(), Agents.NONE);
        reporter = new Reporter(api, clock, new Events(plain, clock));
        looks = new GroupEvaluator(api, observer, reporter, nanoTime::get, heartbeats::sighted, turns);
        actor = new Actor(api, groupRecords, nodeRecords, "quorate-system", clock, Agents.NONE);
        client.resource(group()).create();
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: w1}
                spec: {}
                status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}}
                """).create();
        settle();
        told.hear(client);
        settle();
    }

    private static ResourceGroup group() {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db, uid: group-uid, generation: 1}
                spec: {nodes: [w1]}
                """, ResourceGroup.class);
    }

    private Optional<GroupEvaluator.Decision> next() {
        return looks.within("shop", "db", () -> looks.next("shop", "db"));
    }

    /** Does what is to be done, until nothing is. */
    private void settle() {
        for (var left = 10;; left--) {
            var decision = next().orElseThrow();
            assertThat(left).as(() -> "still to do: " + decision.plan().steps()).isPositive();
            if (decision.plan().steps().isEmpty()) {
                looks.within("shop", "db", () -> reporter.tell(decision.plan().report(), decision.seen()));
                return;
            }
            decision.plan().steps().forEach(
                    s -> assertThat(looks.within("shop", "db", () -> actor.take(s, decision.seen()))).isTrue());
        }
    }

    private void pass(int seconds) {
        for (var left = seconds; left > 0; left--) {
            nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
            heartbeats.contact();
        }
    }

    private boolean glanced() { return next().orElseThrow().glanced(); }

    @Test
    void a_group_that_rests_costs_no_request() {
        var before = server.getRequestCount();
        assertThat(glanced()).isTrue();
        assertThat(server.getRequestCount()).isEqualTo(before);
    }

    /** Of a hundred groups that lose their node the first are ready while the last still wait. */
    @Test
    void only_who_begins_with_a_look_waits_for_its_turn() throws InterruptedException {
        turns.acquire();
        assertThat(glanced()).isTrue();
        pod("db-0");
        told.hear(client);
        assertThat(glanced()).as("it goes on").isFalse();

        pass(3);
        var begins = CompletableFuture.supplyAsync(this::glanced);
        Awaitility.await().until(turns::hasQueuedThreads);
        turns.release();

        assertThat(begins.join()).isFalse();
        assertThat(turns.availablePermits()).as("the next may begin").isEqualTo(1);
    }

    /** What nobody watches is known from the last look; of the rest nothing is. */
    @Test
    void a_request_to_move_the_group_is_read_at_each_glance() {
        relocated = true;
        for (var glance = 0; glance < 2; glance++) {
            var before = server.getRequestCount();
            assertThat(glanced()).isTrue();
            assertThat(server.getRequestCount() - before).isEqualTo(1);
        }
    }

    @Test
    void something_is_done_only_after_a_look() {
        pod("db-0");
        told.hear(client);

        var decision = next().orElseThrow();

        assertThat(decision.plan().steps()).isNotEmpty();
        assertThat(decision.glanced()).isFalse();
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

    /** Its node is silent, and that is known. */
    private void suspended() {
        pass(13);
        settle();
        told.hear(client);
        assertThat(glanced()).isTrue();
    }

    @Test
    void who_waits_is_looked_at_in_time_whatever_is_heard_meanwhile() {
        suspended();
        pass(14);
        assertThat(glanced()).isTrue();
        pass(1);
        assertThat(glanced()).isFalse();
    }

    @Test
    void a_group_is_said_to_be_suspended_only_after_a_look() {
        suspended();
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").editStatus(g -> {
            g.setStatus(g.getStatus().withConditions(
                    g.getStatus().conditions().stream().filter(c -> !c.getType().equals("Suspended")).toList()));
            return g;
        });
        told.hear(client);

        assertThat(next().orElseThrow()).returns(false, GroupEvaluator.Decision::glanced)
                .satisfies(d -> assertThat(d.plan().report().condition("Suspended").answer())
                        .isEqualTo(Report.Answer.TRUE));
    }

    /** Its node renews its Lease only once in a while. */
    @Test
    void an_operator_that_has_just_started_does_not_call_itself_blind() {
        assertThat(looks.passing(next().orElseThrow())).contains(Duration.ofSeconds(30));
        pass(12);
        assertThat(looks.passing(next().orElseThrow())).isEmpty();
    }

    @Test
    void how_a_group_stands_between_two_steps_is_not_told() {
        pass(12);
        looks.stepped(group());
        assertThat(looks.passing(next().orElseThrow())).contains(Duration.ofSeconds(1));
        pass(1);
        assertThat(looks.passing(next().orElseThrow())).isEmpty();
    }

    @Test
    void a_group_is_released_only_after_a_look() {
        var group = client.resources(ResourceGroup.class).inNamespace("shop").withName("db");
        group.edit(g -> {
            g.addFinalizer("quorate.io/release");
            return g;
        });
        group.delete();
        told.hear(client);
        settle();

        assertThat(next().orElseThrow()).returns(true, d -> d.plan().released())
                .returns(false, GroupEvaluator.Decision::glanced);
    }

    @Test
    void a_group_that_is_gone_is_not_known_any_more() {
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        told.hear(client);
        assertThat(next()).isEmpty();
    }
}
