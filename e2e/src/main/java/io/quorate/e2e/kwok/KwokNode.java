package io.quorate.e2e.kwok;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.ChildProcess;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * A node: one KWOK process that does for it what a kubelet does. Killing the process is a crash of the node, halting it
 * by a signal a hang. A crash leaves everything in the API as it was; a boot changes the boot id.
 */
public final class KwokNode implements AutoCloseable {
    /** As a kubelet renews. */
    public static final Duration KUBELET_RENEWAL = Duration.ofSeconds(10);

    private static final Duration READY = Duration.ofSeconds(60);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    private final ControlPlane plane;
    private final String name;
    private final Duration leaseRenewal;
    private final Map<String, String> labels;
    private String systemUuid = UUID.randomUUID().toString();
    private String bootId = "";
    private volatile Set<String> ended = Set.of();
    private volatile boolean hanging;
    private ChildProcess process;

    /** A node that renews its Lease as a kubelet does: each 10 s, for 40 s. */
    public KwokNode(ControlPlane plane, String name) {
        this(plane, name, KUBELET_RENEWAL);
    }

    public KwokNode(ControlPlane plane, String name, Duration leaseRenewal) {
        this(plane, name, leaseRenewal, Map.of());
    }

    /**
     * A node that is not there yet: see {@link #boot}.
     *
     * @param leaseRenewal
     *            at least 1 s; the Lease is for four times as long
     * @param labels
     *            besides {@code kubernetes.io/hostname}
     */
    public KwokNode(ControlPlane plane, String name, Duration leaseRenewal, Map<String, String> labels) {
        if (leaseRenewal.toSeconds() < 1) {
            throw new IllegalArgumentException("lease renewal " + leaseRenewal + " of " + name + " is below 1 s");
        }
        this.plane = plane;
        this.name = name;
        this.leaseRenewal = leaseRenewal;
        this.labels = new TreeMap<>(labels);
        this.labels.put("kubernetes.io/hostname", name);
    }

    /** Boots all, one beside the other, and waits until all are Ready. */
    public static void bootAll(List<KwokNode> nodes) {
        nodes.forEach(KwokNode::boot);
        nodes.forEach(KwokNode::awaitReady);
    }

    public String name() {
        return name;
    }

    /** Of the last boot; "" before the first. */
    public String bootId() {
        return bootId;
    }

    public boolean running() {
        return process != null && process.alive();
    }

    /** Whether this pod was bound here at the last boot and not started again, whatever the API says of it. */
    public boolean ended(String podUid) {
        return ended.contains(podUid);
    }

    public OptionalLong pid() {
        return running() ? OptionalLong.of(process.pid()) : OptionalLong.empty();
    }

    /**
     * Starts the node under a new boot id, and makes its Node object when there is none. Pods that are bound to it and
     * not deleted start again; those deleted meanwhile are not started.
     */
    public synchronized void boot() {
        boot(UUID.randomUUID().toString());
    }

    /** Boots a different machine under this node's name. */
    public synchronized void bootReplacement() {
        systemUuid = UUID.randomUUID().toString();
        boot();
    }

    /** Starts a node that was on before as one that is a container: it has the boot id of its host, which was never off. */
    public synchronized void bootAsContainer() {
        boot(bootId);
    }

    private void boot(String id) {
        if (running()) {
            throw new IllegalStateException("node " + name + " is running: crash() it first");
        }
        bootId = id;
        var client = plane.kubelets();
        new Registration(name, labels, bootId, systemUuid).register(client);
        releaseLease(client);
        var bound = client.pods().inAnyNamespace().withField("spec.nodeName", name).list().getItems();
        ended = bound.stream().filter(pod -> !startsAgain(pod)).map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
        bound.stream().filter(KwokNode::startsAgain).forEach(pod -> restart(client, pod));
        var hash = Math.floorMod(name.hashCode(), 1 << 16);
        process = ChildProcess.start("kwok-" + name,
                List.of(plane.binaries().kwok().toString(), "--kubeconfig=" + plane.kubeconfig("kwok"),
                        "--config=" + plane.stages(), "--manage-single-node=" + name, "--node-ip=127.0.0.1",
                        "--cidr=10." + (hash >> 8) + "." + (hash & 0xff) + ".0/24",
                        "--node-lease-duration-seconds=" + 4 * leaseRenewal.toSeconds()),
                Map.of("HOME", plane.dir().toString()), plane.log("node-" + name));
    }

    /**
     * Waits until the node reports Ready under its boot id, and takes pods: the controller manager, which may have just
     * started itself, takes the taint of a node that was not Ready away a moment later.
     */
    public void awaitReady() {
        Awaitility.await("node " + name + " is Ready").atMost(READY).pollInterval(Duration.ofMillis(200))
                .ignoreExceptions().until(() -> {
                    var node = plane.client().nodes().withName(name).get();
                    return node.getStatus().getNodeInfo().getBootID().equals(bootId) && takesPods(node);
                });
    }

    /** Whether it is Ready, and the controller manager has seen that. */
    static boolean takesPods(Node node) {
        return node.getStatus().getConditions().stream()
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"))
                && node.getSpec().getTaints().stream()
                        .noneMatch(t -> t.getKey().equals("node.kubernetes.io/not-ready"));
    }

    /**
     * Makes KWOK look again at the pods that it has still to start or to end. It hears of a pod once, and forgets it where
     * it did not hold its Lease at that moment yet, or its answer was lost: a kubelet syncs all of its pods now and then.
     */
    public void sync() {
        plane.client().pods().inAnyNamespace().withField("spec.nodeName", name).list().getItems().stream()
                .filter(KwokNode::pending)
                .forEach(pod -> plane.client().pods().resource(pod).patch(MERGE,
                        "{\"metadata\":{\"annotations\":{\"kwok.quorate.io/synced\":\"" + Instant.now() + "\"}}}"));
    }

    private static boolean pending(Pod pod) {
        var phase = pod.getStatus().getPhase();
        return pod.getMetadata().getDeletionTimestamp() == null
                ? !runs(pod)
                : runs(pod) || !"Failed".equals(phase) && !"Succeeded".equals(phase);
    }

    /** Whether a container of it runs, as its node says. */
    public static boolean runs(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream().anyMatch(c -> c.getState().getRunning() != null);
    }

    /** The node is gone at once. */
    public synchronized void crash() {
        if (process != null) {
            process.kill();
        }
        hanging = false;
    }

    /** The node stands still, and goes on where it was at {@link #resume}. */
    public synchronized void hang() {
        process.signal("STOP");
        hanging = true;
    }

    public synchronized void resume() {
        process.signal("CONT");
        hanging = false;
    }

    /** Whether it stands still: what runs on it then, nobody has stopped. */
    public boolean hanging() {
        return hanging;
    }

    /** Ends the process. The Node object stays. */
    @Override
    public void close() {
        crash();
    }

    // Each KWOK process has a holder identity of its own, and would wait for the end of the last one's Lease; a kubelet
    // goes on with its Lease at once. The time of the renewal stays as it was.
    private void releaseLease(KubernetesClient client) {
        try {
            client.leases().inNamespace("kube-node-lease").withName(name).patch(MERGE,
                    "{\"spec\":{\"holderIdentity\":null}}");
        } catch (KubernetesClientException e) {
            // A new node has none; that of a deleted one is collected at some moment.
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private static boolean startsAgain(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && "Running".equals(pod.getStatus().getPhase());
    }

    // The reboot ended the containers; the process then starts them, as it does for a new pod. An address that stayed
    // would be one too many beside the one that the pod is given then, and its status refused for ever.
    private static void restart(KubernetesClient client, Pod pod) {
        var now = Instant.now().toString();
        var containers = pod.getStatus().getContainerStatuses().stream().map(KwokNode::waiting).toList();
        var notReady = List.of("Ready", "ContainersReady").stream().map(type -> Map.of("type", type, "status", "False",
                "reason", "ContainersNotReady", "lastTransitionTime", now)).toList();
        var patch = Map.of("metadata", Map.of("uid", pod.getMetadata().getUid()), "status",
                Map.of("containerStatuses", containers, "conditions", notReady, "podIP", "", "podIPs",
                        List.of(Map.of("$patch", "replace"))));
        client.pods().resource(pod).subresource("status").patch(STRATEGIC, Serialization.asJson(patch));
    }

    private static ContainerStatus waiting(ContainerStatus before) {
        var started = before.getState().getRunning() == null ? null : before.getState().getRunning().getStartedAt();
        return new ContainerStatusBuilder(before).withReady(false).withStarted(false)
                .withRestartCount(before.getRestartCount() + 1).withNewState().withNewWaiting()
                .withReason("ContainerCreating").endWaiting().endState().withNewLastState().withNewTerminated()
                .withExitCode(255).withReason("Unknown").withStartedAt(started)
                .withFinishedAt(Instant.now().toString()).withContainerID(before.getContainerID()).endTerminated()
                .endLastState().build();
    }
}
