package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.Nodes;
import io.quorate.e2e.cluster.OperatorMetrics;
import io.quorate.e2e.cluster.OperatorMetrics.Requests;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.kwok.KwokFleet;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.e2e.kwok.StandInAgent;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.process.Ports;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;

/** Many nodes, of which a few can be lost, a Job that fences them, and an operator with the chart's defaults. */
final class BenchCluster implements AutoCloseable {

    static final String NAMESPACE = "bench";
    private static final String PLAIN = "plain";
    private static final String OPERATOR = "quorate-system";
    private static final Duration REST = Duration.ofSeconds(3);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String METHOD = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: bench}
            ---
            apiVersion: v1
            kind: Namespace
            metadata: {name: plain}
            ---
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: power-switch, namespace: quorate-system}
            template: {spec: {restartPolicy: Never, containers: [{name: agent, image: none}]}}
            ---
            apiVersion: quorate.io/v1alpha1
            kind: FencingMethod
            metadata: {name: power-switch}
            spec: {order: 10, type: Job, timeout: 1m, job: {podTemplate: power-switch}}
            """;
    private static final String GROUP = """
            apiVersion: quorate.io/v1alpha1
            kind: ResourceGroup
            metadata: {name: %1$s, namespace: bench}
            spec: {nodes: [%2$s]}
            """;
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s}
            spec:
              serviceName: %1$s
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s, %2$s: %1$s}}
                spec: {containers: [{name: app, image: none}]}
            """;

    private final ControlPlane plane;
    private final KwokFleet fleet;
    private final Map<String, KwokNode> mortal = new TreeMap<>();
    private final StandInAgent agent;
    private OperatorProcess operator;
    private OperatorMetrics metrics;

    /** @param mortal names of the nodes that can be lost */
    BenchCluster(ControlPlane plane, Path chart, List<String> mortal) {
        this.plane = plane;
        Installation.install(plane, chart, OPERATOR);
        create(METHOD);
        fleet = new KwokFleet(plane, "node");
        mortal.forEach(name -> this.mortal.put(name, new KwokNode(plane, name)));
        KwokNode.bootAll(List.copyOf(this.mortal.values()));
        agent = new StandInAgent(plane, OPERATOR, this.mortal);
        startOperator();
    }

    void startOperator() {
        var port = Ports.choose().api();
        // It leads without a Lease: what is counted is for groups. Its memory is that of the chart's container.
        operator = OperatorProcess.start(plane, OPERATOR, Map.of("QUORATE_KUBELET_MANAGERS", "kubelet,kwok",
                "JAVA_TOOL_OPTIONS", "-Xms8m -XX:+UseStringDeduplication",
                "QUORATE_LEASE_NAME", "", "QUORATE_HTTP_PORT", Integer.toString(port)));
        metrics = new OperatorMetrics(port);
    }

    void killOperator() { operator.kill(); }

    OperatorMetrics metrics() { return metrics; }

    String memory() { return operator.memory(); }

    /** Has nodes join until there are so many in all. */
    void grow(int nodes) { fleet.grow(nodes - mortal.size()); }

    /** One of those that stay; from 0. */
    String node(int number) { return fleet.node(number); }

    void crash(String node) { mortal.get(node).crash(); }

    void createGroup(String name, String... nodes) {
        plane.client().resource(Serialization.unmarshal(GROUP.formatted(name, String.join(", ", nodes)),
                ResourceGroup.class)).create();
        createWorkload(NAMESPACE, name, Names.GROUP_LABEL);
    }

    /** Somebody has a StatefulSet without a group. */
    void createPlain(String name) {
        createWorkload(PLAIN, name, "plain");
    }

    /** @param label of its pods, with its name as the value */
    private void createWorkload(String namespace, String name, String label) {
        client().resource(Serialization.unmarshal(WORKLOAD.formatted(name, label), StatefulSet.class))
                .inNamespace(namespace).create();
    }

    boolean plainIsReady(String name) {
        return Objects.equals(1,
                client().apps().statefulSets().inNamespace(PLAIN).withName(name).get().getStatus().getReadyReplicas());
    }

    /** Deletes them all, and waits until nothing is left. */
    void removePlain(Check check) {
        client().namespaces().withName(PLAIN).delete();
        check.becomes("nothing of them is left",
                () -> client().namespaces().withName(PLAIN).get() == null ? "" : "their namespace is there");
    }

    void create(String manifest) {
        plane.client().load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    KubernetesClient client() { return plane.client(); }

    Groups groups() { return new Groups(plane.client(), NAMESPACE); }

    /** A node that the operator has never heard of is missed later than others. */
    void awaitRenewals(Check check) {
        var nodes = new Nodes(plane.client());
        var before = nodes.renewals();
        check.becomes("all nodes have renewed their Leases",
                () -> nodes.lacksRenewals(before));
    }

    /** Waits until nothing is asked of the API server for a while, and tells what has been asked so far. */
    Requests atRest() {
        var last = new AtomicReference<>(metrics.requests());
        Awaitility.await("the operator rests").atMost(PATIENCE).pollInterval(REST)
                .until(() -> last.getAndSet(metrics.requests()).equals(last.get()));
        return last.get();
    }

    @Override
    public void close() {
        operator.close();
        agent.close();
        mortal.values().forEach(KwokNode::close);
        fleet.close();
    }
}
