package io.quorate.e2e.cli;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.Nodes;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.kwok.KwokNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The cluster of {@code docs/cli.md}: six nodes in three zones, and five groups. The nodes w1 to w3 are nearly full, and w4 cannot be fenced.
 */
final class Shop implements AutoCloseable {

    private static final String FENCING = """
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: power-switch, namespace: quorate-system}
            template: {spec: {restartPolicy: Never, containers: [{name: agent, image: none}]}}
            ---
            apiVersion: quorate.io/v1alpha1
            kind: FencingMethod
            metadata: {name: power-switch}
            spec: {order: 10, type: Job, timeout: 1m, job: {podTemplate: power-switch}, nodeSelector: {matchLabels: {fence: "true"}}}
            """;
    private static final String FILLER = """
            apiVersion: v1
            kind: Pod
            metadata: {name: reports, namespace: default}
            spec: {nodeName: w3, containers: [{name: app, image: none, resources: {requests: {cpu: 6}}}]}
            """;

    final Map<String, KwokNode> nodes = new TreeMap<>();
    final Groups groups;
    final TestOperator operator;
    private final ControlPlane plane;

    Shop(ControlPlane plane) {
        this.plane = plane;
        groups = new Groups(plane.client(), "shop");
        IntStream.rangeClosed(1, 6).forEach(i -> nodes.put("w" + i, new KwokNode(plane, "w" + i, Duration.ofSeconds(2),
                Map.of("fence", Boolean.toString(i != 4), "topology.kubernetes.io/zone",
                        List.of("c", "a", "b").get(i % 3)))));
        KwokNode.bootAll(List.copyOf(nodes.values()));
        operator = prepare(plane, FILLER);
        start("broker", "w4", "nodes: [w4, w5, w6]", "1");
        start("scheduler", "w6", "nodes: [w6, w5, w3]", "1");
        start("orders-db", "w1", "nodes: [w1, w2, w3], priority: 10", "3");
        start("cache", "w1", "nodes: [w1, w2, w3]", "3");
        start("ledger", "w2", "nodes: [w2, w3, w1]", "4");
        until(() -> groups.reason("ledger", "ReadyToFailOver").equals("NoSuccessor")
                && Stream.of("orders-db", "cache")
                        .allMatch(name -> groups.reason(name, "ReadyToFailOver").equals("NotVerified")));
    }

    /** Creates the namespace shop and a fencing method, and returns an operator that has seen a heartbeat of every node. */
    static TestOperator prepare(ControlPlane plane, String... manifests) {
        plane.kubectl("create", "namespace", "shop");
        Stream.concat(Stream.of(FENCING), Stream.of(manifests)).forEach(manifest -> create(plane, manifest));
        var operator = new TestOperator(plane, TestOperator.installed("shop", Optional.of("quorate")),
                Clock.systemUTC(), Optional.empty());
        var nodes = new Nodes(plane.client());
        until(() -> !nodes.members(Cluster.INSTALLED).isEmpty());
        var renewals = nodes.renewals();
        until(() -> nodes.lacksRenewals(renewals).isEmpty());
        return operator;
    }

    private void start(String name, String node, String spec, String cpu) {
        declare(plane, name, spec, cpu);
        until(() -> groups.status(name, "Ready").equals("True") && groups.activeNode(name).equals(node));
    }

    static void declare(ControlPlane plane, String name, String spec, String cpu) {
        create(plane, """
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {name: %1$s, namespace: shop}
                spec: {%2$s, failover: {gracePeriod: 12s}}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %1$s, namespace: shop}
                spec:
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s, quorate.io/group: %1$s}}
                    spec: {terminationGracePeriodSeconds: 5, containers: [{name: app, image: none, resources: {requests: {cpu: %3$s}}}]}
                """.formatted(name, spec, cpu));
    }

    private static void create(ControlPlane plane, String manifest) {
        plane.client().load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    static void until(Callable<Boolean> condition) {
        Awaitility.await().atMost(Scene.PATIENCE).pollInterval(Duration.ofMillis(500)).ignoreExceptions()
                .until(condition);
    }

    /** Crashes w4, which nothing can fence. */
    void loseBroker() {
        nodes.get("w4").crash();
        until(() -> groups.reason("broker", "Stalled").equals("FenceNeeded"));
    }

    @Override
    public void close() {
        operator.close();
        nodes.values().forEach(KwokNode::close);
    }
}
