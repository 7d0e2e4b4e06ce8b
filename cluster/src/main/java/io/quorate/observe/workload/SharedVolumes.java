package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.LocalVolumeSource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.quorate.core.state.FreezeLimits.SharedVolume;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.port.objects.Attachments;
import io.quorate.port.objects.ClaimedVolumes;
import io.quorate.port.objects.CsiVolume;
import io.quorate.port.objects.UnsharedVolumes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pods with a volume that two nodes could write at the same time. A volume is exclusive only if it is local to a node, or
 * attached to a single node by one of the exclusive drivers. A volume whose claim or PersistentVolume is missing counts as shared.
 *
 * @param exclusiveDrivers the CSI drivers whose storage rejects a node's writes once the volume is detached from that node. The API
 *     does not show this: Ceph's drivers have VolumeAttachments too, but by default keep serving the old node
 */
public record SharedVolumes(Set<String> exclusiveDrivers) {

    /** Uses the default of the chart value {@code fencing.exclusiveDrivers}: block devices that a hypervisor attaches to a machine. */
    public static final SharedVolumes DEFAULT = new SharedVolumes(
            Set.of("ebs.csi.aws.com", "ebs.csi.eks.amazonaws.com", "pd.csi.storage.gke.io",
                    "disk.csi.azure.com", "cinder.csi.openstack.org", "csi.hetzner.cloud", "dobs.csi.digitalocean.com",
                    "csi.vsphere.vmware.com"));

    private static final String READ_WRITE_MANY = "ReadWriteMany";
    private static final String READ_ONLY_MANY = "ReadOnlyMany";

    public SharedVolumes {
        exclusiveDrivers = Set.copyOf(exclusiveDrivers);
    }

    /** Returns, by pod UID, the pod's first shared volume, preferably one that is certain. */
    public Map<String, SharedVolume> of(ApiReader api, List<Pod> pods) {
        var shared = new HashMap<String, SharedVolume>();
        for (var pod : pods) {
            pod.getSpec().getVolumes().stream()
                    .filter(v -> !AgentCsiDriver.isAgentVolume(v) && v.getHostPath() == null
                            && !UnsharedVolumes.isUnshared(v, pod.getSpec()))
                    .flatMap(v -> whyShared(api, pod, v)
                            .map(why -> new SharedVolume("volume " + v.getName() + " " + why.reason(), why.certain()))
                            .stream())
                    .min(Comparator.comparing(volume -> !volume.certain()))
                    .ifPresent(volume -> shared.put(pod.getMetadata().getUid(), volume));
        }
        return shared;
    }

    /** Returns, by pod UID, the paths of the pod's hostPath and local volumes. */
    public static Map<String, List<String>> hostPaths(ApiReader api, List<Pod> pods) {
        return pods.stream().collect(Collectors.toMap(pod -> pod.getMetadata().getUid(), pod -> Stream.concat(
                pod.getSpec().getVolumes().stream().map(Volume::getHostPath).filter(Objects::nonNull)
                        .map(HostPathVolumeSource::getPath),
                ClaimedVolumes.volumes(api, ClaimedVolumes.claims(api, pod)).flatMap(v -> hostPath(v).stream()))
                .toList()));
    }

    private static Optional<String> hostPath(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getHostPath()).map(HostPathVolumeSource::getPath)
                .or(() -> Optional.ofNullable(volume.getSpec().getLocal()).map(LocalVolumeSource::getPath));
    }

    private Optional<SharedVolume> whyShared(ApiReader api, Pod pod, Volume volume) {
        var claim = volume.getPersistentVolumeClaim();
        if (claim == null) {
            return certain("is a writable inline volume that other nodes can mount");
        }
        return api.persistentVolumeClaim(pod.getMetadata().getNamespace(), claim.getClaimName())
                .map(c -> c.getSpec().getVolumeName()).flatMap(api::persistentVolume)
                .map(v -> whyShared(api, pod, v))
                .orElse(Optional.of(new SharedVolume("has no bound PersistentVolume", false)));
    }

    private Optional<SharedVolume> whyShared(ApiReader api, Pod pod, PersistentVolume claimed) {
        var volume = claimed.getSpec();
        if (hostPath(claimed).isPresent()) {
            return Optional.empty();
        }
        if (volume.getAccessModes().contains(READ_WRITE_MANY)) {
            return certain("has the access mode " + READ_WRITE_MANY);
        }
        // Kubernetes attaches such a volume to the next node without waiting for the detach.
        if (volume.getAccessModes().contains(READ_ONLY_MANY) && volume.getAccessModes().size() > 1) {
            return certain("is writable and also has the access mode " + READ_ONLY_MANY);
        }
        var csi = CsiVolume.of(claimed);
        if (csi.isEmpty()) {
            return certain("is not a CSI volume, so Quorate cannot detach it");
        }
        if (!exclusiveDrivers.contains(csi.get().driver())) {
            return certain("uses the CSI driver " + csi.get().driver()
                    + ", which the chart value fencing.exclusiveDrivers does not list");
        }
        return Attachments.isDetachable(api, pod, csi.get())
                ? Optional.empty()
                : Optional.of(new SharedVolume("has no VolumeAttachment that its driver would detach", false));
    }

    private static Optional<SharedVolume> certain(String reason) { return Optional.of(new SharedVolume(reason, true)); }
}
