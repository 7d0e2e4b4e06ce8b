package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINodeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriver;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriverBuilder;
import io.quorate.fixture.Manifests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What pods need beyond a node, and the faults that take it away. Each group has a claim and a ConfigMap of its own name. Unless this is
 * enabled, pods need nothing.
 */
final class PodNeeds {

    static final String CONDITION = "KernelDeadlock";
    private static final String DRIVER = "ebs.csi.aws.com";

    /** What can be wrong with a node. The API shows only the first three beforehand. */
    enum NodeFault {
        NO_DRIVER, POD_LIMIT, UNHEALTHY, SCHEDULER_REJECTS, KUBELET_REJECTS, MOUNT_FAILS;

        boolean isHidden() { return compareTo(UNHEALTHY) > 0; }
    }

    /** What can be wrong for a group on all other nodes. */
    enum GroupFault {
        CLAIM_DELETED, CONFIG_MAP_DELETED, VOLUME_HELD
    }

    private final ApiServer server;
    private final Map<String, NodeFault> nodeFaults = new TreeMap<>();
    boolean enabled;

    PodNeeds(ApiServer server) { this.server = server; }

    List<Volume> volumes(String group) {
        if (!enabled) {
            return List.of();
        }
        return List.of(new VolumeBuilder().withName("claim").withNewPersistentVolumeClaim(group, null).build(),
                new VolumeBuilder().withName("settings").withNewConfigMap().withName(group).endConfigMap().build());
    }

    /** Creates whatever the group lacks, and stops the pod that holds its volume. */
    void restore(String group) {
        server.volumes.computeIfAbsent(group, _ -> Manifests.read(
                "{metadata: {name: %1$s}, spec: {accessModes: [ReadWriteOnce], csi: {driver: %2$s, volumeHandle: %1$s}}}"
                        .formatted(group, DRIVER),
                PersistentVolume.class));
        server.claims.compute(group, (_, claim) -> claim != null && !claim.isMarkedForDeletion()
                ? claim
                : new PersistentVolumeClaimBuilder().withMetadata(meta(group)).withNewSpec().withVolumeName(group)
                        .endSpec().build());
        server.settings.put(group, new ConfigMapBuilder().withMetadata(meta(group)).build());
        server.bystanders.remove(group);
    }

    private ObjectMeta meta(String name) {
        return new ObjectMetaBuilder().withNamespace(World.NAMESPACE).withName(name)
                .withResourceVersion(server.nextVersion()).build();
    }

    void inject(String group, GroupFault fault) {
        switch (fault) {
            case CLAIM_DELETED -> server.claims.computeIfPresent(group,
                    (_, claim) -> new PersistentVolumeClaimBuilder(claim).withMetadata(meta(group))
                            .editMetadata().withDeletionTimestamp(server.now()).endMetadata().build());
            case CONFIG_MAP_DELETED -> server.settings.remove(group);
            case VOLUME_HELD -> users(group).findFirst()
                    .ifPresent(pod -> server.bystanders.put(group,
                            new PodBuilder().withMetadata(meta("editor-" + group))
                                    .editMetadata().withUid("editor-" + group).endMetadata().withNewSpec()
                                    .withNodeName(pod.getSpec().getNodeName()).withVolumes(volumes(group)).endSpec()
                                    .withNewStatus().withPhase("Running").endStatus().build()));
        }
    }

    void inject(String node, NodeFault fault) { nodeFaults.put(node, fault); }

    void repair(String node) { nodeFaults.remove(node); }

    Optional<NodeFault> fault(String node) { return Optional.ofNullable(nodeFaults.get(node)); }

    private boolean has(String node, NodeFault fault) { return nodeFaults.get(node) == fault; }

    private Stream<Pod> users(String group) {
        return server.pods.values().stream().filter(pod -> group.equals(Controllers.group(pod))
                && pod.getSpec().getNodeName() != null && !Shapes.over(pod));
    }

    /** Publishes the faults of the nodes, and removes the deleted claims that no pod uses any more. */
    void pass() {
        if (enabled) {
            server.claims.entrySet().removeIf(
                    claim -> claim.getValue().isMarkedForDeletion() && users(claim.getKey()).findAny().isEmpty());
            List.copyOf(server.nodes.values()).forEach(this::publish);
        }
    }

    private void publish(Node node) {
        var name = node.getMetadata().getName();
        var drivers = has(name, NodeFault.NO_DRIVER)
                ? List.<CSINodeDriver>of()
                : List.of(new CSINodeDriverBuilder().withName(DRIVER).build());
        server.csiNodes.compute(name, (_, before) -> before != null && before.getSpec().getDrivers().equals(drivers)
                ? before
                : new CSINodeBuilder().withMetadata(meta(name)).withNewSpec().withDrivers(drivers).endSpec().build());
        var pods = new Quantity(has(name, NodeFault.POD_LIMIT) ? "0" : "110");
        var unhealthy = node.getStatus().getConditions().size() > 1;
        if (unhealthy != has(name, NodeFault.UNHEALTHY)
                || !pods.equals(node.getStatus().getAllocatable().get("pods"))) {
            var status = new NodeBuilder(node).editStatus().addToAllocatable("pods", pods)
                    .withConditions(node.getStatus().getConditions().getFirst());
            if (has(name, NodeFault.UNHEALTHY)) {
                status.addNewCondition().withType(CONDITION).withStatus("True").endCondition();
            }
            server.store(status.endStatus().build());
        }
    }

    /** Returns the scheduler's message if it would not bind the pod to the node. */
    Optional<String> schedulerMessage(Pod pod, String node) {
        var group = Controllers.group(pod);
        if (enabled && Optional.ofNullable(server.claims.get(group)).filter(claim -> !claim.isMarkedForDeletion())
                .isEmpty()) {
            return Optional.of("0/5 nodes are available: persistentvolumeclaim \"" + group + "\" not found.");
        }
        return Optional.of("0/5 nodes are available: 1 Too many pods.")
                .filter(_ -> has(node, NodeFault.POD_LIMIT) || has(node, NodeFault.SCHEDULER_REJECTS));
    }

    /** Returns whether the kubelet admits the pod, and emits its event if not. */
    boolean admits(String node, String uid) {
        var problem = Optional.of("no healthy devices").filter(_ -> has(node, NodeFault.KUBELET_REJECTS));
        problem.ifPresent(message -> warn(uid, "UnexpectedAdmissionError", message));
        return problem.isEmpty();
    }

    /** Returns whether the kubelet can set up the pod's volumes, and emits its event if not. */
    boolean mounts(String node, Machine.Container container) {
        var problem = enabled ? mountProblem(node, container.group) : Optional.<String>empty();
        problem.ifPresentOrElse(message -> warn(container.uid, "FailedMount", message),
                () -> server.podEvents.remove(container.uid));
        return problem.isEmpty();
    }

    private Optional<String> mountProblem(String node, String group) {
        if (!server.settings.containsKey(group)) {
            return Optional.of("configmap \"" + group + "\" not found");
        }
        var held = Optional.ofNullable(server.bystanders.get(group))
                .filter(pod -> !node.equals(pod.getSpec().getNodeName())).isPresent();
        return Optional.of("the volume is not available")
                .filter(_ -> held || has(node, NodeFault.NO_DRIVER) || has(node, NodeFault.MOUNT_FAILS));
    }

    private void warn(String uid, String reason, String message) {
        server.podEvents.put(uid, new EventBuilder().withType("Warning").withReason(reason).withMessage(message)
                .withNewSource("kubelet", "").withLastTimestamp(server.now()).build());
    }
}
