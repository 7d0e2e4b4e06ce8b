package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.port.objects.Attachments;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the pods with a volume that two nodes could write at the same time. A volume is exclusive only if it is local to a
 * node, or attached to a single node. A volume whose claim or PersistentVolume is missing counts as shared.
 */
public final class SharedVolumes {

    private static final String READ_WRITE_MANY = "ReadWriteMany";

    private SharedVolumes() {}

    /** Returns the UIDs of those pods. {@code ObjectTrimmer} must already have removed their unshared inline volumes. */
    public static Set<String> of(ApiReader api, List<Pod> pods) {
        return pods.stream().filter(p -> p.getSpec().getVolumes().stream().anyMatch(v -> isShared(api, p, v)))
                .map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
    }

    private static boolean isShared(ApiReader api, Pod pod, Volume volume) {
        var claim = volume.getPersistentVolumeClaim();
        return claim == null
                ? !AgentCsiDriver.isAgentVolume(volume)
                : api.persistentVolumeClaim(pod.getMetadata().getNamespace(), claim.getClaimName())
                        .map(c -> c.getSpec().getVolumeName()).flatMap(api::persistentVolume)
                        .filter(v -> isExclusive(api, pod, v.getSpec())).isEmpty();
    }

    private static boolean isExclusive(ApiReader api, Pod pod, PersistentVolumeSpec volume) {
        return volume.getHostPath() != null || volume.getLocal() != null
                || !volume.getAccessModes().contains(READ_WRITE_MANY) && volume.getCsi() != null
                        && Attachments.isDetachable(api, pod, volume.getCsi());
    }
}
