package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.OutOfService;
import io.quorate.observe.heartbeat.Heartbeats;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reads Nodes. */
public final class Nodes {

    /** Key of the taint that says that a node is off. */
    public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
    /** Value of the taint where Quorate set it itself: no evidence, but a consequence of it. */
    public static final String OWN = "quorate";

    /** The taints that Karpenter, the Cluster Autoscaler and GKE set on a node before they remove it. */
    private static final Set<String> LEAVING = Set.of("karpenter.sh/disrupted", "karpenter.sh/disruption",
            "ToBeDeletedByClusterAutoscaler",
            "cloud.google.com/impending-node-termination");

    private Nodes() {}

    /** Returns whether the Node is being deleted, or is about to be. */
    public static boolean isLeaving(Node node) {
        return node.getMetadata().getDeletionTimestamp() != null
                || node.getSpec().getTaints().stream().anyMatch(t -> LEAVING.contains(t.getKey()));
    }

    /** Returns whether the node is cordoned or leaving, as it is during a drain. */
    public static boolean isDraining(Node node) {
        return Boolean.TRUE.equals(node.getSpec().getUnschedulable()) || isLeaving(node);
    }

    public static ObservedNode of(String name, Optional<Node> found, Heartbeats heartbeats, long askedAt,
            List<NodeFence> fences, List<FencingMethod> methods, Optional<String> remediation,
            Optional<NodeRecord> record, ObservedNode.Room room) {
        var boot = found.map(n -> machine(n).bootId());
        var sights = fences.stream().map(f -> Fences.sight(f, boot, heartbeats, methods)).toList();
        var fencer = Fences.fencer(found, methods, fences);
        if (found.isEmpty()) {
            return new ObservedNode(name, false, new Machine("", "", "", "", ""), Heartbeat.UNKNOWN,
                    false, heartbeats.notReadyFor(name, true, askedAt), false, Optional.empty(), OutOfService.ABSENT,
                    room, sights, fencer, record);
        }
        var node = found.get();
        var ready = ready(node);
        return new ObservedNode(name, true, machine(node), heartbeats.of(name), ready,
                hasReadyStatus(node, "Unknown")
                        ? heartbeats.unknownFor(name, askedAt)
                        : heartbeats.notReadyFor(name, ready, askedAt),
                isDraining(node), remediation,
                outOfService(name, node, heartbeats, record), room, sights, fencer, record);
    }

    /** Whether the node says of itself that it is Ready. */
    public static boolean ready(Node node) {
        return hasReadyStatus(node, "True");
    }

    private static boolean hasReadyStatus(Node node, String status) {
        return node.getStatus() != null && node.getStatus().getConditions().stream()
                .anyMatch(c -> c.getType().equals("Ready") && status.equals(c.getStatus()));
    }

    /** Which machine it is, and in which boot. */
    public static Machine machine(Node node) {
        var info = node.getStatus() == null ? null : node.getStatus().getNodeInfo();
        return new Machine(node.getMetadata().getUid(), info == null ? "" : text(info.getSystemUUID()),
                info == null ? "" : text(info.getMachineID()), text(node.getSpec().getProviderID()),
                info == null ? "" : text(info.getBootID()));
    }

    /** Whether the node carries the out-of-service taint, Quorate's own or somebody else's. */
    static boolean outOfService(Node node, boolean own) {
        return node.getSpec().getTaints().stream()
                .anyMatch(t -> t.getKey().equals(OUT_OF_SERVICE) && own == OWN.equals(t.getValue()));
    }

    private static String text(String value) { return Objects.requireNonNullElse(value, ""); }

    private static OutOfService outOfService(String name, Node node, Heartbeats heartbeats,
            Optional<NodeRecord> record) {
        var tainted = outOfService(node, false);
        var renewed = heartbeats.renewedUnderTaint(name, tainted);
        if (!tainted) {
            return outOfService(node, true) ? OutOfService.OWN : OutOfService.ABSENT;
        }
        // Noted in the record so that it outlives this process.
        var noted = record.map(NodeRecord::contradictedBoot).filter(boot -> !boot.isEmpty()).isPresent();
        return renewed || noted ? OutOfService.CONTRADICTED : OutOfService.UNCONTRADICTED;
    }
}
