package io.quorate.e2e.bench;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.NodeProfile;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.e2e.realnode.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * Runs PostgreSQL on three real nodes, and its client on a fourth. Kubernetes and the chart have their defaults, so the operator's pods
 * run on two of the three nodes, and no FencingMethod exists.
 */
public final class DatabaseCluster implements AutoCloseable {

    static final String INSTALLED = "quorate-system";
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    /** Quorate distrusts owners that have been up for less than {@code operator.nodeDownAfter}. */
    public static final Duration CALM = Duration.ofSeconds(20);
    /** Long enough for Kubernetes, too, to give up on a node. */
    private static final Duration KUBELET_OUTAGE = Duration.ofSeconds(60);
    /** How long a group may stay Ready after its instance has died. It is the default period of a readiness probe. */
    private static final Duration STATUS_DELAY = Duration.ofSeconds(10);

    /**
     * @param outage the longest time between two acknowledged commits, from the failure until after its repair
     * @param servedAfter the time from the failure until the end of that gap
     * @param problems lost rows, corruption, and anything else that must not happen
     */
    public record Result(Duration outage, Duration servedAfter, List<String> problems) {}

    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private ControlPlane plane;
    private List<RealNode> owners;
    private RealNode clientNode;
    private Groups groups;
    private Postgres database;
    private PostgresClient postgres;
    private NodeNetwork network;
    private NodePrograms programs;
    private final Path chart;

    /** Throws {@link Unmet} if this machine lacks a prerequisite. */
    public static void check() {
        NodePrograms.check();
        var _ = Postgres.programs();
        if (Command.onPath("nft").isEmpty()) {
            throw new Unmet("kube-proxy needs nft, which is not on the PATH: install nftables");
        }
    }

    public DatabaseCluster(Path dir, Binaries binaries, Path chart) {
        this.chart = chart;
        try {
            start(dir, binaries);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(Path dir, Binaries binaries) {
        programs = NodePrograms.ready(System.out::println);
        var _ = NodePrograms.kubeProxy();
        network = NodeNetwork.make(programs);
        cleanup.push(network::close);
        plane = ControlPlane.start(dir, ControlPlane.Options.of(binaries).forRealNodes(network, NODES)
                .withApiServerArgs("--service-cluster-ip-range=" + network.proxiedServices(),
                        "--endpoint-reconciler-type=lease"));
        cleanup.push(plane::close);
        var nodes = IntStream.rangeClosed(1, NODES.size())
                .mapToObj(i -> new RealNode(plane, network, programs, i, NodeProfile.PRODUCTION)).toList();
        nodes.forEach(node -> cleanup.push(node::close));
        var image = OperatorImage.build(programs, dir);
        nodes.parallelStream().forEach(node -> {
            node.boot();
            node.load(image);
        });
        nodes.forEach(RealNode::awaitReady);
        plane.kubectl("cordon", NODES.getLast());
        plane.helm("install", "quorate", chart.toString(), "--namespace", INSTALLED, "--create-namespace", "--wait",
                "--set",
                "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                "operator.image.tag=" + OperatorImage.TAG);
        await("new pods get the agent's volume",
                () -> plane.kubectl("get", "csidriver", "quorate.io", "-o", "yaml").contains("agents: heard"));
        owners = nodes.subList(0, nodes.size() - 1);
        groups = new Groups(plane.client(), Postgres.NAMESPACE);
        clientNode = nodes.getLast();
        Postgres.loadImage(plane, programs, owners);
        database = Postgres.inGroup(plane);
        postgres = new PostgresClient(clientNode, database.data(), database.host());
    }

    /**
     * Injects a failure into the healthy cluster, waits for its outcome, and repairs it.
     *
     * @param calm how long the cluster stays healthy before the failure
     * @param apiServerOutage how long {@link Failure#API_SERVER_DOWN} lasts
     */
    public Result play(Failure failure, Duration calm, Duration apiServerOutage) {
        awaitHealthy();
        var active = activeNode();
        var activeName = active.name();
        var others = owners.stream().filter(node -> !node.equals(active)).toList();
        var voters = failure == Failure.POWER_OFF_WITH_VOTER ? List.of(others.getFirst()) : List.<RealNode>of();
        setNodes(owners.stream().filter(node -> !voters.contains(node)).toList(), voters);
        awaitHealthy();
        awaitCommitsAfter(Instant.now().plus(calm));

        var pod = instanceUid();
        var firstRow = postgres.acknowledged().size() - 1;
        var failedAt = Instant.now();
        failure.inject(this, active, others);
        var problems = new LinkedHashSet<String>();
        switch (failure.outcome()) {
            case MOVES -> {
                if (failure == Failure.CONTAINERD_HANGS) {
                    awaitDeparture(activeName, failedAt, problems);
                }
                awaitService(node -> !node.equals(activeName), problems);
            }
            case RECOVERS -> awaitService(_ -> true, problems);
            case STAYS ->
                awaitCommitsAfter(failedAt.plus(failure == Failure.API_SERVER_DOWN ? apiServerOutage : KUBELET_OUTAGE));
        }
        if (failure == Failure.POWER_OFF_WITH_VOTER
                && !groups.activeNode(Postgres.GROUP).equals(others.getLast().name())) {
            problems.add("the voter runs the group");
        }
        failure.undo(this, active);
        owners.forEach(RealNode::repair);
        awaitHealthy();
        if (failure.outcome() == Failure.Outcome.STAYS && !instanceUid().equals(pod)) {
            problems.add("the instance was replaced");
        }
        postgres.lostRows().stream().findFirst()
                .ifPresent(row -> problems.add("acknowledged rows are lost, the first is " + row));
        postgres.corruption().lines().forEach(line -> problems.add("pg_amcheck: " + line));
        return result(firstRow, failedAt, problems);
    }

    /** Returns the node to which the group's pod is bound, as soon as that is one of the given ones. */
    RealNode awaitPodOn(List<RealNode> nodes) {
        return Awaitility.await("the pod is bound").atMost(TIMEOUT).pollInterval(Duration.ofMillis(20))
                .ignoreExceptions().until(() -> {
                    var bound = groups.pods(Postgres.GROUP).getFirst().getSpec().getNodeName();
                    return nodes.stream().filter(node -> node.name().equals(bound)).findFirst();
                }, Optional::isPresent).orElseThrow();
    }

    RealNode clientNode() { return clientNode; }

    List<RealNode> owners() { return owners; }

    RealNode owner(String name) {
        return owners.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
    }

    RealNode activeNode() { return owner(groups.activeNode(Postgres.GROUP)); }

    PostgresData data() { return database.data(); }

    PostgresClient client() { return postgres; }

    NodeNetwork network() { return network; }

    /** Returns a node without Kubernetes that is not booted yet. It is closed with this cluster. */
    RealNode addBareNode(int number) {
        var node = new RealNode(plane, network, programs, number, NodeProfile.BARE);
        cleanup.push(node::close);
        return node;
    }

    void setChartValue(String assignment) {
        plane.helm("upgrade", "quorate", chart.toString(), "--namespace", INSTALLED, "--reuse-values", "--wait",
                "--set", assignment);
    }

    void setNodes(List<RealNode> hosts, List<RealNode> voters) {
        plane.kubectl("-n", Postgres.NAMESPACE, "patch", "resourcegroup", Postgres.GROUP, "--type=merge", "-p",
                "spec: {nodes: %s, quorum: {voters: %s}}".formatted(hosts.stream().map(RealNode::name).toList(),
                        voters.stream().map(RealNode::name).toList()));
    }

    /** Waits until the group has left the node on which its instance has died, and checks that it does not claim to be ready there. */
    private void awaitDeparture(String node, Instant diedAt, Set<String> problems) {
        await("the group leaves " + node, () -> {
            var isOverdue = Instant.now().isAfter(diedAt.plus(STATUS_DELAY));
            var isReady = groups.status(Postgres.GROUP, "Ready").equals("True");
            var isStalled = groups.status(Postgres.GROUP, "Stalled").equals("True");
            var hasLeft = !node.equals(groups.activeNode(Postgres.GROUP));
            if (isOverdue && isReady && !hasLeft) {
                problems.add("the group was Ready although its instance had died");
            }
            return hasLeft || isStalled;
        });
    }

    private void awaitService(Predicate<String> isExpectedNode, Set<String> problems) {
        var since = Instant.now();
        await("the group serves again", () -> {
            if (groups.status(Postgres.GROUP, "Stalled").equals("True")) {
                problems.add("the group asked for a person: " + groups.message(Postgres.GROUP, "Stalled"));
            }
            return groups.status(Postgres.GROUP, "Ready").equals("True")
                    && isExpectedNode.test(groups.activeNode(Postgres.GROUP))
                    && PostgresClient.timeOf(postgres.acknowledged().getLast()).isAfter(since);
        });
        awaitCommitsAfter(Instant.now());
    }

    void awaitHealthy() {
        await("the group can fail over",
                () -> groups.status(Postgres.GROUP, "Ready").equals("True")
                        && groups.votes(Postgres.GROUP).equals("3/3")
                        && groups.message(Postgres.GROUP, "ReadyToFailOver").contains("also stop voting"));
        plane.kubectl("-n", INSTALLED, "rollout", "status", "deployment/quorate",
                "--timeout=" + TIMEOUT.toSeconds() + "s");
        awaitCommitsAfter(Instant.now());
    }

    private void awaitCommitsAfter(Instant time) {
        Awaitility.await("the client commits after " + time).atMost(Duration.between(Instant.now(), time).plus(TIMEOUT))
                .pollInterval(Duration.ofMillis(500)).ignoreExceptions()
                .until(() -> PostgresClient.timeOf(postgres.acknowledged().getLast()).isAfter(time));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(500))
                .ignoreExceptions().until(condition);
    }

    String instanceUid() { return groups.pods(Postgres.GROUP).getFirst().getMetadata().getUid(); }

    private Result result(int firstRow, Instant failedAt, Set<String> problems) {
        var times = postgres.acknowledged().stream().skip(firstRow).map(PostgresClient::timeOf).toList();
        return IntStream.range(1, times.size())
                .mapToObj(i -> new Result(Duration.between(times.get(i - 1), times.get(i)),
                        Duration.between(failedAt, times.get(i)), List.copyOf(problems)))
                .max(Comparator.comparing(Result::outage)).orElseThrow();
    }

    /** Returns the number of commits that the database has acknowledged so far. */
    public int commits() {
        return postgres.acknowledged().size();
    }

    public ControlPlane plane() { return plane; }

    @Override
    public void close() {
        while (!cleanup.isEmpty()) {
            cleanup.pop().run();
        }
    }
}
