package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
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
import io.quorate.e2e.process.Parallel;
import io.quorate.e2e.process.Ports;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The benchmark's cluster: many simulated nodes, a few of which can be crashed, a fencing Job, and an operator with the
 * chart's defaults.
 */
final class BenchCluster implements AutoCloseable {

    static final String NAMESPACE = "bench";
    private static final String PLAIN_NAMESPACE = "plain";
    private static final String OPERATOR_NAMESPACE = "quorate-system";
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String SETUP = """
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
    private final Map<String, KwokNode> crashable = new TreeMap<>();
    private final StandInAgent agent;
    private final boolean withAgents;
    private final AgentFleet agents;
    private int agentPort;
    private OperatorProcess operator;
    private OperatorMetrics metrics;

    /**
     * @param crashable the names of the nodes that {@link #crash} accepts
     * @param withAgents whether the operator serves agents, which {@link #startAgents} then starts
     */
    BenchCluster(ControlPlane plane, Path chart, List<String> crashable, boolean withAgents) {
        this.plane = plane;
        this.withAgents = withAgents;
        agents = new AgentFleet(plane);
        Installation.install(plane, chart, OPERATOR_NAMESPACE,
                (withAgents ? AgentFleet.CHART_OPTIONS : List.<String>of()).toArray(String[]::new));
        create(SETUP);
        fleet = new KwokFleet(plane, "node");
        crashable.forEach(name -> this.crashable.put(name, new KwokNode(plane, name)));
        KwokNode.bootAll(List.copyOf(this.crashable.values()));
        agent = new StandInAgent(plane, OPERATOR_NAMESPACE, this.crashable);
        startOperator();
    }

    void startOperator() {
        var ports = Ports.choose();
        agentPort = ports.peer();
        var settings = new HashMap<>(withAgents ? AgentFleet.operatorSettings(agentPort) : Map.of());
        // Leader election is off, so that all counted requests are for groups.
        settings.putAll(Map.of("QUORATE_KUBELET_MANAGERS", "kubelet,kwok", "QUORATE_LEASE_NAME", "",
                "QUORATE_HTTP_PORT", Integer.toString(ports.api())));
        operator = OperatorProcess.start(plane, OPERATOR_NAMESPACE, settings);
        metrics = new OperatorMetrics(ports.api());
    }

    /** Starts a simulated agent for each of this many nodes, including the crashable ones. */
    AgentFleet startAgents(int nodes, Check check) {
        agents.start(
                Stream.concat(crashable.keySet().stream(),
                        IntStream.range(0, nodes - crashable.size()).mapToObj(this::node)).toList(),
                () -> agentPort, check);
        agents.awaitServedAt(agentPort, check);
        return agents;
    }

    OperatorProcess operator() { return operator; }

    OperatorMetrics metrics() { return metrics; }

    /** Adds nodes until the cluster has this many, including the crashable ones. */
    void grow(int nodes) {
        fleet.grow(nodes - crashable.size());
    }

    /** Returns the name of a node that never crashes, by its zero-based index. */
    String node(int number) {
        return fleet.node(number);
    }

    void crash(String node) { crashable.get(node).crash(); }

    void createGroup(String name, String... nodes) {
        plane.client().resource(Serialization.unmarshal(GROUP.formatted(name, String.join(", ", nodes)),
                ResourceGroup.class)).create();
        createWorkload(NAMESPACE, name, Names.GROUP_LABEL);
    }

    /** Creates a range of numbered groups at once. Each lists three consecutive ones of this many nodes. */
    void createGroups(int from, int to, int nodes) {
        Parallel.each(from, to,
                i -> createGroup(name(i), node(i % nodes), node((i + 1) % nodes), node((i + 2) % nodes)));
    }

    private static String name(int number) { return "g%05d".formatted(number); }

    /** Creates a StatefulSet that belongs to no group. */
    void createPlain(int number) {
        createWorkload(PLAIN_NAMESPACE, name(number), "plain");
    }

    void deletePlainPod(int number) {
        client().pods().inNamespace(PLAIN_NAMESPACE).withName(name(number) + "-0").delete();
    }

    /** @param label the key of the pod label whose value is the workload's name */
    private void createWorkload(String namespace, String name, String label) {
        client().resource(Serialization.unmarshal(WORKLOAD.formatted(name, label), StatefulSet.class))
                .inNamespace(namespace).create();
    }

    Arrivals<ResourceGroup> watchGroups(Predicate<ResourceGroup> condition) {
        return new Arrivals<>(client().resources(ResourceGroup.class).inNamespace(NAMESPACE), condition);
    }

    /** Watches for StatefulSets without a group that are ready. */
    Arrivals<StatefulSet> watchPlainSets() {
        return new Arrivals<>(client().apps().statefulSets().inNamespace(PLAIN_NAMESPACE),
                set -> Objects.equals(1, set.getStatus().getReadyReplicas()));
    }

    /** Watches for pods of these StatefulSets that are ready. */
    Arrivals<Pod> watchPlainPods() {
        return new Arrivals<>(client().pods().inNamespace(PLAIN_NAMESPACE), Readiness::isPodReady);
    }

    static String perGroup(Requests requests, int groups) {
        return "Each group took %.1f requests: %.1f reads, %.1f writes and %.1f events.%n  %s".formatted(
                (double) requests.all() / groups,
                (double) requests.reads() / groups, (double) requests.writes() / groups,
                (double) requests.events() / groups,
                requests.counts().entrySet().stream().filter(e -> 20 * e.getValue() >= groups)
                        .map(e -> "%s %.1f".formatted(e.getKey(), (double) e.getValue() / groups))
                        .collect(Collectors.joining(", ")));
    }

    /** Deletes all StatefulSets without a group, and waits until their namespace is gone. */
    void removePlain(Check check) {
        client().namespaces().withName(PLAIN_NAMESPACE).delete();
        check.becomes("The StatefulSets are deleted",
                () -> client().namespaces().withName(PLAIN_NAMESPACE).get() == null
                        ? ""
                        : "their namespace still exists; ");
    }

    void create(String manifest) {
        plane.client().load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    KubernetesClient client() { return plane.client(); }

    Groups groups() { return new Groups(plane.client(), NAMESPACE); }

    /**
     * Waits until every node has renewed its Lease. The operator takes longer to declare a node lost if it has never
     * seen a heartbeat from it.
     */
    void awaitRenewals(Check check) {
        var nodes = new Nodes(plane.client());
        var before = nodes.renewals();
        check.becomes("All nodes have renewed their Leases",
                () -> nodes.lacksRenewals(before));
    }

    /** Waits until the operator has sent no API request for a few seconds, and returns its request counts. */
    Requests awaitIdle() {
        var last = new AtomicReference<>(metrics.requests());
        Awaitility.await("the operator is idle").atMost(TIMEOUT).pollInterval(QUIET_PERIOD)
                .until(() -> last.getAndSet(metrics.requests()).equals(last.get()));
        return last.get();
    }

    @Override
    public void close() {
        agents.close();
        operator.close();
        agent.close();
        crashable.values().forEach(KwokNode::close);
        fleet.close();
    }
}
