package io.quorate.e2e.bench;

import io.fabric8.kubernetes.client.readiness.Readiness;
import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.NodeProfile;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.stacked.OperatorConnections;
import io.quorate.e2e.stacked.StackedControlPlane;
import io.quorate.e2e.storage.TestDisk;
import io.quorate.e2e.storage.TestWatchdog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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
    /** Quorate distrusts owners that have been up for less than {@code operator.nodeDownAfter}. */
    public static final Duration CALM = Duration.ofSeconds(20);

    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private ControlPlane plane;
    private List<RealNode> owners;
    private RealNode clientNode;
    private Groups groups;
    private Postgres database;
    private PostgresClient postgres;
    private NodeNetwork network;
    private NodePrograms programs;
    private Optional<StackedControlPlane> stacked = Optional.empty();
    private Optional<PlainSystem> plainStatefulSet = Optional.empty();
    private Optional<TestDisk> disk = Optional.empty();
    private Optional<Watchdogs> watchdogs = Optional.empty();
    private final Path chart;

    /** Throws {@link Unmet} if this machine lacks a prerequisite. */
    public static void check(Layout layout) {
        NodePrograms.check();
        if (layout == Layout.STACKED) {
            StackedControlPlane.check();
        }
        layout.disk().ifPresent(TestDisk::prepare);
        if (layout.hasWatchdogs()) {
            TestWatchdog.prepare();
        }
        var _ = Postgres.programs();
        if (Command.onPath("nft").isEmpty()) {
            throw new Unmet("kube-proxy needs nft, which is not on the PATH: install nftables");
        }
    }

    public DatabaseCluster(Path dir, Binaries binaries, Path chart, Layout layout) {
        this.chart = chart;
        try {
            start(dir, binaries, layout);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(Path dir, Binaries binaries, Layout layout) {
        programs = NodePrograms.ready(System.out::println);
        var _ = NodePrograms.kubeProxy();
        network = NodeNetwork.make(programs);
        cleanup.push(network::close);
        var options = ControlPlane.Options.of(binaries).forRealNodes(network, NODES)
                .withApiServerArgs("--service-cluster-ip-range=" + network.proxiedServices(),
                        "--endpoint-reconciler-type=lease");
        plane = layout == Layout.STACKED
                ? StackedControlPlane.prepare(dir, options, network)
                : ControlPlane.start(dir, options);
        var nodes = IntStream.rangeClosed(1, NODES.size())
                .mapToObj(i -> new RealNode(plane, network, programs, i, layout.profile())).toList();
        nodes.forEach(node -> cleanup.push(node::close));
        owners = nodes.subList(0, nodes.size() - 1);
        if (layout == Layout.STACKED) {
            stacked = Optional.of(new StackedControlPlane(plane, network, owners));
            cleanup.push(stacked()::close);
            owners.forEach(AgentDisk::attachTo);
        }
        // It closes before the nodes, because it saves the events.
        cleanup.push(plane::close);
        var image = OperatorImage.build(programs, dir);
        nodes.parallelStream().forEach(node -> {
            node.boot();
            node.load(image);
        });
        nodes.forEach(RealNode::awaitReady);
        if (layout.hasWatchdogs()) {
            watchdogs = Optional.of(new Watchdogs(plane, nodes));
            cleanup.push(watchdogs.get()::close);
        }
        plane.kubectl("cordon", NODES.getLast());
        plane.helm("install", "quorate", chart.toString(), "--namespace", INSTALLED, "--create-namespace", "--wait",
                "--set",
                "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                "operator.image.tag=" + OperatorImage.TAG, "--set",
                "fencing.exclusiveDrivers={" + TestDisk.EXCLUSIVE_DRIVER + "}", "--set-string",
                "agent.watchdog.device=" + (layout.hasWatchdogs() ? TestWatchdog.DEVICE : ""));
        ClusterWait.until("new pods get the agent's volume",
                () -> plane.kubectl("get", "csidriver", "quorate.io", "-o", "yaml").contains("agents: heard"));
        groups = new Groups(plane.client(), Postgres.NAMESPACE);
        clientNode = nodes.getLast();
        Postgres.loadImage(plane, programs, owners);
        disk = layout.disk().map(mode -> new TestDisk(plane, owners, mode));
        disk.ifPresent(created -> cleanup.push(created::close));
        database = Postgres.inGroup(plane, disk);
        postgres = new PostgresClient(clientNode, database.data(), database.host());
    }

    StackedControlPlane stacked() { return stacked.orElseThrow(); }

    TestDisk disk() { return disk.orElseThrow(); }

    /** Returns whether the node has flushed or was reset after a time, or empty if the nodes have no watchdogs. */
    Optional<SelfFence> selfFenceSince(RealNode node, Instant time) {
        return watchdogs.map(all -> all.selfFenceSince(node, time));
    }

    OperatorConnections operatorConnections() {
        return new OperatorConnections(owners, network.kubernetesService(), plane.client().pods().inNamespace(INSTALLED)
                .withLabel("app.kubernetes.io/component", "operator").list().getItems().stream()
                .filter(Readiness::isPodReady).map(pod -> pod.getStatus().getPodIP()).toList());
    }

    /** Returns a second PostgreSQL without Quorate, which starts on the first call. */
    PlainSystem plainStatefulSet() {
        plainStatefulSet = plainStatefulSet.or(() -> Optional.of(new PlainSystem(this, "plain", "StatefulSet")));
        return plainStatefulSet.orElseThrow();
    }

    /** Returns the node of the leading operator. */
    RealNode leaderNode() {
        var client = plane.client();
        return Awaitility.await("an operator leads").atMost(ClusterWait.TIMEOUT).pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> {
                    var holder = client.leases().inNamespace(INSTALLED).withName("quorate").get().getSpec()
                            .getHolderIdentity();
                    return owner(client.pods().inNamespace(INSTALLED).withName(holder.substring(0, holder.indexOf('_')))
                            .get().getSpec()
                            .getNodeName());
                }, RealNode::running);
    }

    /** Moves the healthy group until it runs on a suitable node. */
    void moveGroupTo(Predicate<RealNode> suitable) {
        while (!suitable.test(activeNode())) {
            var target = owners.stream().filter(suitable).findFirst().orElseThrow();
            ownersExcept(target).forEach(node -> plane.kubectl("cordon", node.name()));
            plane.client().pods().inNamespace(Postgres.NAMESPACE).delete();
            var _ = awaitPodOn(List.of(target));
            ownersExcept(target).forEach(node -> plane.kubectl("uncordon", node.name()));
            awaitHealthy();
        }
    }

    List<RealNode> ownersExcept(RealNode node) { return owners.stream().filter(owner -> !owner.equals(node)).toList(); }

    /** Returns the node to which the group's pod is bound, as soon as that is one of the given ones. */
    RealNode awaitPodOn(List<RealNode> nodes) {
        return Awaitility.await("the pod is bound").atMost(ClusterWait.TIMEOUT).pollInterval(Duration.ofMillis(20))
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

    void drain(RealNode node) { plane.kubectl("drain", node.name(), "--ignore-daemonsets", "--delete-emptydir-data"); }

    void setChartValue(String assignment) {
        plane.helm("upgrade", "quorate", chart.toString(), "--namespace", INSTALLED, "--reuse-values", "--wait",
                "--set", assignment);
    }

    void setNodes(List<RealNode> hosts, List<RealNode> voters) {
        plane.kubectl("-n", Postgres.NAMESPACE, "patch", "resourcegroup", Postgres.GROUP, "--type=merge", "-p",
                "spec: {nodes: %s, quorum: {voters: %s}}".formatted(hosts.stream().map(RealNode::name).toList(),
                        voters.stream().map(RealNode::name).toList()));
    }

    void awaitHealthy() {
        stacked.ifPresent(StackedControlPlane::awaitApiServers);
        ClusterWait.until("the group can fail over",
                () -> groups.status(Postgres.GROUP, "Ready").equals("True")
                        && groups.votes(Postgres.GROUP).equals("3/3")
                        && groups.message(Postgres.GROUP, "ReadyToFailOver").contains("also stop voting"));
        plane.kubectl("-n", INSTALLED, "rollout", "status", "deployment/quorate",
                "--timeout=" + ClusterWait.TIMEOUT.toSeconds() + "s");
        postgres.awaitCommitAfter(Instant.now());
    }

    /** Returns what fsck finds on the disk, if there is one. The database restarts for that, and then reads its rows from the disk. */
    Optional<String> checkDisk() {
        return disk.flatMap(attached -> {
            attached.awaitMounts(1);
            var workload = plane.client().apps().statefulSets().inNamespace(Postgres.NAMESPACE)
                    .withName(Postgres.GROUP);
            workload.scale(0);
            var corruption = attached.corruption();
            workload.scale(1);
            awaitHealthy();
            return corruption;
        });
    }

    String instanceUid() { return groups.pods(Postgres.GROUP).getFirst().getMetadata().getUid(); }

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
