package io.quorate.observe.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FenceState;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.client.KubernetesApi;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the other requests for a node have to do with one. */
@EnableKubernetesMockClient(crud = true, https = false)
class FenceReadingTest {

    KubernetesClient client;
    private final AtomicLong time = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ZERO);
    private KubernetesApi api;
    private FenceReading reading;

    @BeforeEach
    void one_operator() {
        api = new KubernetesApi(client, "quorate-system");
        reading = new FenceReading(api, Clock.systemUTC(), heartbeats, Duration.ofSeconds(20),
                new BrakeReading(30, () -> client.nodes().list().getItems()));
    }

    @Test
    void an_attempt_that_knew_of_the_request_before_it_began_has_served_it() {
        var own = fence("own", "b1", "");
        fence("other", "b1", "{method: ipmi, number: 1, startTime: '2026-11-24T03:00:00Z', result: Succeeded, serves: ["
                + own.getMetadata().getUid() + "]}");

        assertThat(read(own).served()).isPresent();
    }

    @Test
    void what_was_refuted_stays_so_and_serves_nobody() {
        var own = fence("own", "b1", "");
        var other = fence("other", "b1",
                "{method: ipmi, number: 1, startTime: '2026-11-24T03:00:00Z', result: Succeeded,"
                        + " serves: [" + own.getMetadata().getUid()
                        + "]}], conditions: [{type: Succeeded, status: 'False',"
                        + " reason: Contradicted, message: it was heard of}");

        assertThat(read(other).refuted()).contains("it was heard of");
        assertThat(read(own)).returns(Optional.empty(), FenceState::served).returns(Optional.empty(),
                FenceState::refuted);
    }

    @Test
    void an_attempt_that_knew_nothing_of_it_proves_nothing() {
        var own = fence("own", "b1", "");
        fence("other", "b1", "{method: ipmi, number: 1, startTime: '2026-11-24T03:00:00Z', result: Succeeded}");

        assertThat(read(own).served()).isEmpty();
    }

    @Test
    void an_attempt_on_another_boot_proves_nothing() {
        var own = fence("own", "b2", "");
        fence("other", "b1", "{method: ipmi, number: 1, startTime: '2026-11-24T03:00:00Z', result: Succeeded, serves: ["
                + own.getMetadata().getUid() + "]}");

        assertThat(read(own).served()).isEmpty();
    }

    @Test
    void requests_that_are_not_decided_are_served_by_the_next_attempt() {
        var own = fence("own", "b1", "");
        var open = fence("open", "b1", "");
        fence("earlier", "b0", "");

        assertThat(read(own).beside()).containsExactly(open.getMetadata().getUid());
    }

    /** Found in a run of all tests at once: four requests began four Jobs for one node at the same time. */
    @Test
    void of_requests_for_the_same_boot_the_first_begins_and_the_others_wait() {
        var first = fence("a", "b1", "");
        var second = fence("b", "b1", "");
        fence("0", "b0", "");

        assertThat(read(first).other()).isEmpty();
        assertThat(read(second).other()).contains("w1.a");
    }

    @Test
    void who_is_carried_out_is_waited_for_before_who_was_there_first() {
        fence("a", "b1", "");
        fence("c", "b1", attempt());

        assertThat(read(fence("b", "b1", "")).other()).contains("w1.c");
    }

    @Test
    void the_request_of_another_operator_is_not_waited_for_before_it_begins() {
        var foreign = fence("a", "b1", "");
        foreign.getMetadata().setLabels(Map.of(Names.OPERATOR_LABEL, "elsewhere"));
        client.resource(foreign).update();

        assertThat(read(fence("b", "b1", "")).other()).isEmpty();
    }

    @Test
    void nodes_of_the_same_zone_are_fenced_one_after_the_other() {
        for (var node : List.of("w1", "w2", "w3")) {
            node(node, "a");
        }
        node("w9", "b");
        var own = fence("own", "b1", "");
        fence("w2", "two", "b1", attempt());
        fence("w9", "nine", "b1", attempt());
        assertThat(read(own).brake()).isEmpty();

        fence("w3", "three", "b1", attempt());

        assertThat(read(own).brake()).hasValueSatisfying(w -> assertThat(w).contains("2 of the 3 nodes of zone a"));
    }

    @Test
    void a_node_whose_fence_has_begun_is_not_held_back() {
        for (var node : List.of("w1", "w2", "w3")) {
            node(node, "a");
            fence(node, "other", "b1", attempt());
        }

        assertThat(read(fence("own", "b1", "")).brake()).isEmpty();
    }

    @Test
    void a_person_who_is_waited_for_holds_up_nobody_else() {
        for (var node : List.of("w1", "w2", "w3", "w4")) {
            node(node, "a");
        }
        for (var node : List.of("w2", "w3", "w4")) {
            fence(node, "person", "b1",
                    "{method: person, number: 1, startTime: '2026-11-24T03:00:00Z', result: Running}");
        }
        var own = fence("own", "b1", "");
        read(own);

        time.addAndGet(TimeUnit.MINUTES.toNanos(1));

        assertThat(read(own).brake()).isEmpty();
    }

    /** As after a start of the operator: the evidence of a whole week is there. */
    @Test
    void what_was_over_when_it_was_first_seen_holds_up_nobody() {
        for (var node : List.of("w1", "w2", "w3", "w4")) {
            node(node, "a");
            fence(node, "done", "b1", attempt().replace("Running", "Failed"));
        }

        assertThat(read(fence("own", "b2", "")).brake()).isEmpty();
    }

    /** Asked for one after the other, or at the same time: by name. */
    @Test
    void requests_for_which_nothing_has_begun_wait_in_line() {
        for (var node : List.of("v1", "v2", "w1", "x1", "x2")) {
            node(node, "a");
            fence(node, "own", "b1", "");
        }

        assertThat(read(client.resources(NodeFence.class).withName("w1.own").get()).brake()).isPresent();
        client.resources(NodeFence.class).withName("v1.own").delete();
        assertThat(read(client.resources(NodeFence.class).withName("w1.own").get()).brake()).isEmpty();
    }

    /** Self Node Remediation needs more than five minutes in a cluster of 50 nodes. */
    @Test
    void an_attempt_takes_two_minutes_and_one_of_another_operator_seven_unless_the_method_says_so() {
        var methods = Stream.of("type: Job", "type: RemediationTemplate", "type: RemediationTemplate, timeout: 90s")
                .map(spec -> Manifests.read("""
                        apiVersion: quorate.io/v1alpha1
                        kind: FencingMethod
                        metadata: {name: one}
                        spec: {%s}
                        """.formatted(spec), FencingMethod.class))
                .toList();

        assertThat(reading.of(List.of(), fence("own", "b1", ""), Optional.empty(), methods, true).methods())
                .extracting(FenceState.Method::timeout)
                .containsExactly(Duration.ofMinutes(2), Duration.ofMinutes(7), Duration.ofSeconds(90));
    }

    /** It is heard of for longer after it was switched off, and the method has told no lie. */
    @Test
    void a_kubelet_that_renews_seldom_is_given_as_many_renewals() {
        node("w1", "a");
        var own = fence("own", "b1", "");
        for (var renewal = 0; renewal < 3; renewal++) {
            time.addAndGet(TimeUnit.SECONDS.toNanos(25));
            heartbeats.onProbe(heartbeats.now(), 0);
            client.resource(Manifests.read("""
                    metadata: {name: w1, namespace: kube-node-lease}
                    spec: {leaseDurationSeconds: 100, renewTime: '2026-11-24T03:00:0%d.000000Z'}
                    """.formatted(renewal), Lease.class)).createOr(NonDeletingOperation::update);
            read(own);
        }

        assertThat(read(own).downAfter()).isEqualTo(Duration.ofSeconds(50));
    }

    private static String attempt() {
        return "{method: ipmi, number: 1, startTime: '" + Instant.now() + "', result: Running}";
    }

    private void node(String name, String zone) {
        client.resource(new NodeBuilder().withNewMetadata().withName(name)
                .addToLabels("topology.kubernetes.io/zone", zone).endMetadata().withNewSpec().endSpec().build())
                .create();
    }

    private FenceState read(NodeFence fence) {
        return reading.of(api.nodeFences(), fence, Optional.ofNullable(client.nodes().withName("w1").get()), List.of(),
                true);
    }

    private NodeFence fence(String name, String boot, String attempt) { return fence("w1", name, boot, attempt); }

    private NodeFence fence(String node, String name, String boot, String attempt) {
        return client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                metadata: {name: %1$s.%2$s, creationTimestamp: '2026-11-24T03:00:00Z'}
                spec: {node: %1$s, bootID: %3$s, covers: [u]}
                status: {attempts: [%4$s]}
                """.formatted(node, name, boot, attempt), NodeFence.class)).create();
    }
}
