package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and deletes VolumeAttachments. They represent CSI volumes that the storage system attaches to a node and can detach
 * from it.
 */
public final class Attachments {

    private static final Logger LOG = LoggerFactory.getLogger(Attachments.class);

    /** The CSI external-attacher adds this finalizer only if the driver really has something to detach. */
    private static final String ATTACHER_FINALIZER_PREFIX = "external-attacher/";
    private static final List<String> READ_ONLY = List.of("ReadOnlyMany");
    private static final List<String> MULTI_ATTACH = List.of("ReadOnlyMany", "ReadWriteMany");
    private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");

    private Attachments() {}

    /**
     * Returns whether deleting the VolumeAttachment makes the driver detach the volume from the pod's node. Whether the storage then
     * rejects that node's writes depends on the driver.
     */
    public static boolean isDetachable(ApiReader api, Pod pod, CsiVolume volume) {
        return api.volumeAttachment(volume.attachmentName(pod.getSpec().getNodeName()))
                .filter(a -> a.getMetadata().getFinalizers().stream()
                        .anyMatch(f -> f.startsWith(ATTACHER_FINALIZER_PREFIX)))
                .isPresent();
    }

    /**
     * Detaches the pod's volumes from its node. Writes that are still in flight from that node no longer reach the volumes, and
     * the next node need not wait six minutes for Kubernetes to force the detach.
     *
     * <p>An attachment belongs to a volume and a node, so it is left alone if a pod outside the group uses the same claim there. That pod
     * is not frozen. Volumes that no node may write are left alone too: other claims may refer to the same disk.
     */
    public static void detachAll(Api api, Pod pod) {
        var claims = new HashSet<>(ClaimedVolumes.names(pod).toList());
        if (claims.isEmpty()) {
            return;
        }
        claims.removeAll(claimsOfOtherPods(api, pod));
        var volumes = ClaimedVolumes
                .volumes(api, ClaimedVolumes.claims(api, pod).filter(c -> claims.contains(c.getMetadata().getName())))
                .filter(v -> !v.getSpec().getAccessModes().equals(READ_ONLY)).flatMap(v -> CsiVolume.of(v).stream())
                .toList();
        var node = pod.getSpec().getNodeName();
        volumes.forEach(volume -> api.deleteVolumeAttachment(volume.attachmentName(node)));
        VolumesInUse.release(api, node, volumes);
    }

    /** The same for a node that is off. A failure only delays the next node's attachment, so it does not hold up the failover. */
    public static void tryToDetachAll(Api api, Pod pod) {
        try {
            detachAll(api, pod);
        } catch (ApiException e) {
            LOG.warn("Cannot detach the volumes of pod {} from node {}, so they may need six minutes to move: {}",
                    pod.getMetadata().getName(),
                    pod.getSpec().getNodeName(), e.getMessage());
        }
    }

    /**
     * Explains why a pod's volume cannot be attached yet, if it is still attached to another node.
     *
     * @param nodes the nodes on which an earlier pod may have run
     */
    public static Optional<String> blocking(ApiReader api, Pod pod, Collection<String> nodes) {
        var others = nodes.stream().filter(node -> !node.equals(pod.getSpec().getNodeName())).toList();
        return ClaimedVolumes.volumes(api, ClaimedVolumes.claims(api, pod))
                .filter(v -> Collections.disjoint(v.getSpec().getAccessModes(), MULTI_ATTACH))
                .flatMap(v -> CsiVolume.of(v).stream())
                .flatMap(v -> others.stream().flatMap(node -> api.volumeAttachment(v.attachmentName(node)).stream()))
                .findFirst().map(Attachments::describe);
    }

    /** Returns whether the volume is attached to the node, and can be attached to only one node at a time. */
    public static boolean isAttachedExclusively(ApiReader api, PersistentVolume volume, String node) {
        return Collections.disjoint(volume.getSpec().getAccessModes(), MULTI_ATTACH)
                && CsiVolume.of(volume).flatMap(csi -> api.volumeAttachment(csi.attachmentName(node))).isPresent();
    }

    private static String describe(VolumeAttachment attachment) {
        var spec = attachment.getSpec();
        // The driver's message is left out: it may change with each retry, and every change would be a status write.
        return "PersistentVolume " + spec.getSource().getPersistentVolumeName() + " is still attached to node "
                + spec.getNodeName()
                + " (VolumeAttachment " + attachment.getMetadata().getName() + "); if that node is lost and this lasts,"
                + " power it off and give it the out-of-service taint";
    }

    /** Lists the pod's namespace and not its node, because RBAC may forbid listing pods in all namespaces. */
    private static List<String> claimsOfOtherPods(ApiReader api, Pod pod) {
        return api.podsWithLabels(pod.getMetadata().getNamespace(), Map.of()).stream()
                .filter(p -> Objects.equals(p.getSpec().getNodeName(), pod.getSpec().getNodeName()))
                .filter(p -> !p.getMetadata().getUid().equals(pod.getMetadata().getUid()) && !inSameGroup(p, pod)
                        && !hasTerminated(p))
                .flatMap(ClaimedVolumes::names).toList();
    }

    /** A pod of the group may not be frozen if it has a RuntimeClass or no agent volume, so it counts as another pod. */
    private static boolean inSameGroup(Pod other, Pod pod) {
        var group = pod.getMetadata().getLabels().get(Names.GROUP_LABEL);
        return group != null && group.equals(other.getMetadata().getLabels().get(Names.GROUP_LABEL))
                && AgentCsiDriver.hasAgentVolume(other) && other.getSpec().getRuntimeClassName() == null;
    }

    private static boolean hasTerminated(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).map(PodStatus::getPhase).filter(TERMINAL_PHASES::contains)
                .isPresent();
    }
}
