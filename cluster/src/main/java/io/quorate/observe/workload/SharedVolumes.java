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
 * Finds pods with a volume that two nodes can write at the same time: each that is neither a node's own nor attached to one node
 * alone. One of which nothing is known may be such.
 */
public final class SharedVolumes {

    private static final String MANY = "ReadWriteMany";

    private SharedVolumes() {}

    /** Returns their uids. */
    public static Set<String> of(ApiReader api, List<Pod> pods) {
        return pods.stream().filter(p -> p.getSpec().getVolumes().stream().anyMatch(v -> shared(api, p, v)))
                .map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
    }

    private static boolean shared(ApiReader api, Pod pod, Volume volume) {
        var claim = volume.getPersistentVolumeClaim();
        return claim == null
                ? !AgentCsiDriver.isAgentVolume(volume)
                : api.persistentVolumeClaim(pod.getMetadata().getNamespace(), claim.getClaimName())
                        .map(c -> c.getSpec().getVolumeName()).flatMap(api::persistentVolume)
                        .filter(v -> alone(api, pod, v.getSpec())).isEmpty();
    }

    private static boolean alone(ApiReader api, Pod pod, PersistentVolumeSpec volume) {
        return volume.getHostPath() != null || volume.getLocal() != null
                || !volume.getAccessModes().contains(MANY) && volume.getCsi() != null
                        && Attachments.isDetachable(api, pod, volume.getCsi());
    }
}
