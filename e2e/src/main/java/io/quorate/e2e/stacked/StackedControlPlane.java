package io.quorate.e2e.stacked;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs etcd, an API server, a controller manager and a scheduler on each of some real nodes, with leader election and default timings.
 * Each component, kubelet and kube-proxy uses the API server of its own node. Pods use the Service {@code kubernetes}.
 */
public final class StackedControlPlane implements AutoCloseable {
    static final int API_PORT = 443;
    static final int ETCD_PORT = 2379;
    private static final int PEER_PORT = 2380;
    /** Restarts a component as the kubelet does with a static pod. A controller exits when it loses its Lease. */
    private static final String SUPERVISOR = "export GOGC=400 GOMEMLIMIT=1GiB; while :; do [ -e /run/$0.down ] || \"$@\"; sleep 1; done";

    private final ControlPlane plane;
    private final List<RealNode> nodes;
    private final ApiForwarder forwarder;

    /** Throws {@link Unmet} if this machine lacks a prerequisite. */
    public static void check() {
        Map.of("openssl", "openssl", "ss", "iproute2", "mkfs.ext4", "e2fsprogs").forEach((program, debianPackage) -> {
            if (Command.onPath(program).isEmpty()) {
                throw new Unmet(
                        "the stacked layout needs " + program + ", which is not on the PATH: install " + debianPackage);
            }
        });
    }

    /** Returns a control plane that has credentials and clients, but runs no process yet. */
    public static ControlPlane prepare(Path dir, ControlPlane.Options options, NodeNetwork network) {
        var addresses = Stream.concat(Stream.of(network.address(), network.kubernetesService()),
                IntStream.rangeClosed(1, NodeNetwork.MOST).mapToObj(network::address));
        var _ = Command.run(
                List.of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj",
                        "/CN=kubernetes", "-addext",
                        addresses.collect(Collectors.joining(",IP:", "subjectAltName=IP:", "")), "-keyout",
                        dir.resolve("apiserver.key").toString(), "-out", dir.resolve("apiserver.crt").toString()),
                Map.of());
        return ControlPlane.withoutProcesses(dir, options);
    }

    /** @param nodes have not booted yet. Each starts its components whenever it boots */
    public StackedControlPlane(ControlPlane plane, NodeNetwork network, List<RealNode> nodes) {
        this.plane = plane;
        this.nodes = List.copyOf(nodes);
        forwarder = new ApiForwarder(network.address(), API_PORT, nodes.getFirst().address());
        nodes.forEach(node -> {
            node.useApiServer(node.address());
            node.onBoot(() -> startComponents(node));
            // The allocator keeps its position, as it does by default, so that pods get new addresses after a reboot.
            node.onBoot(() -> node
                    .shell("mkdir -p /var/lib/ipam && rm -f /var/lib/ipam/pods/198.* && ln -s /var/lib/ipam /run/cni"));
        });
    }

    private void startComponents(RealNode node) {
        var etcd = url(node, ETCD_PORT);
        var peer = url(node, PEER_PORT);
        start(node, "etcd", "--name=" + node.name(), "--data-dir=/var/lib/etcd", "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd, "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster="
                        + nodes.stream().map(n -> n.name() + "=" + url(n, PEER_PORT)).collect(Collectors.joining(",")));
        start(node, "kube-apiserver", "--etcd-servers=" + etcd, "--bind-address=" + node.address(),
                "--advertise-address=" + node.address(), "--audit-log-path=" + plane.log("audit-" + node.name()));
        for (var controller : Leaders.CONTROLLERS) {
            start(node, controller, "--leader-elect=true",
                    "--kubeconfig=" + plane.kubeconfig("system:" + controller, node.address()));
        }
    }

    /** @param flags replace those that the component has in an external control plane */
    private void start(RealNode node, String component, String... flags) {
        var kept = plane.commandOf(component).stream()
                .filter(word -> Stream.of(flags)
                        .noneMatch(flag -> word.startsWith(flag.substring(0, flag.indexOf('=') + 1))));
        node.start(component, Stream.of(Stream.of("/bin/sh", "-c", SUPERVISOR, component), kept, Stream.of(flags))
                .flatMap(words -> words).toArray(String[]::new));
    }

    static String url(RealNode node, int port) { return "http://" + node.address() + ":" + port; }

    public Leaders leaders() { return new Leaders(plane.client(), nodes); }

    /** Makes the harness, and the nodes without an API server, use another API server than that of this node. */
    public void observeWithout(RealNode failing) {
        if (forwarder.target().equals(failing.address())) {
            observeThrough(
                    nodes.stream().filter(node -> node.running() && !node.equals(failing)).findFirst().orElseThrow());
        }
    }

    /** Reconnects the harness to this node's API server, and waits until that is ready. */
    public void observeThrough(RealNode node) {
        forwarder.switchTo(node.address());
        ClusterWait.until("the API server of " + node.name() + " is ready",
                () -> plane.kubectl("get", "--raw", "/readyz").equals("ok"));
    }

    /** Waits until the Service {@code kubernetes} lists all API servers. */
    public void awaitApiServers() {
        ClusterWait.until("all API servers serve",
                () -> plane.client().discovery().v1().endpointSlices().inNamespace("default")
                        .withName("kubernetes").get().getEndpoints().size() == nodes.size());
    }

    public void stopApiServers() {
        nodes.forEach(node -> node.shell("touch /run/kube-apiserver.down; pkill -KILL -x kube-apiserver"));
    }

    public void startApiServers() {
        nodes.forEach(node -> node.shell("rm /run/kube-apiserver.down"));
        observeThrough(
                nodes.stream().filter(node -> node.address().equals(forwarder.target())).findFirst().orElseThrow());
    }

    @Override
    public void close() { forwarder.close(); }
}
