package io.quorate.e2e.kwok;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;

/**
 * Many nodes that one KWOK process simulates. They are cheap, but cannot fail individually: use a {@link KwokNode} for
 * that.
 */
public final class KwokFleet implements AutoCloseable {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    private static final String LABEL = "kwok.quorate.io/fleet";

    private final ControlPlane plane;
    private final String name;
    private final ChildProcess process;
    private int size;

    /** @param name the prefix of the node names */
    public KwokFleet(ControlPlane plane, String name) {
        this.plane = plane;
        this.name = name;
        process = ChildProcess.start("kwok-" + name,
                List.of(plane.binaries().kwok().toString(), "--kubeconfig=" + plane.kubeconfig("kwok"),
                        "--config=" + plane.stages(), "--manage-nodes-with-label-selector=" + LABEL + "=" + name,
                        "--node-ip=127.0.0.1", "--cidr=10.64.0.0/12",
                        "--node-lease-duration-seconds=" + 4 * KwokNode.KUBELET_RENEWAL.toSeconds()),
                Map.of("HOME", plane.dir().toString()), plane.log("fleet-" + name));
    }

    /** Returns the name of the node with this zero-based index. */
    public String node(int number) {
        return "%s-%04d".formatted(name, number);
    }

    /** Adds nodes until there are this many, and waits until all are schedulable. */
    public void grow(int nodes) {
        Parallel.each(size, nodes,
                i -> new Registration(node(i), Map.of(LABEL, name, "kubernetes.io/hostname", node(i)),
                        UUID.randomUUID().toString(), UUID.randomUUID().toString()).register(plane.kubelets()));
        size = Math.max(size, nodes);
        Awaitility.await(size + " nodes are Ready").atMost(READY_TIMEOUT).pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(() -> plane.client().nodes().withLabel(LABEL, name).list().getItems().stream()
                        .filter(KwokNode::takesPods).count() == size);
    }

    @Override
    public void close() { process.kill(); }
}
