package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.quorate.port.ApiReader;
import java.util.Objects;
import java.util.stream.Stream;

/** Resolves a pod's PersistentVolumeClaims and their PersistentVolumes. Missing and unbound ones are skipped. */
public final class ClaimedVolumes {

    /** The annotation by which the scheduler assigns an unbound claim to a node. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    private ClaimedVolumes() {}

    public static Stream<String> names(Pod pod) {
        return pod.getSpec().getVolumes().stream().map(Volume::getPersistentVolumeClaim).filter(Objects::nonNull)
                .map(PersistentVolumeClaimVolumeSource::getClaimName);
    }

    public static Stream<PersistentVolumeClaim> claims(ApiReader api, Pod pod) {
        return names(pod).flatMap(c -> api.persistentVolumeClaim(pod.getMetadata().getNamespace(), c).stream());
    }

    public static Stream<PersistentVolume> volumes(ApiReader api, Stream<PersistentVolumeClaim> claims) {
        return claims.map(c -> c.getSpec().getVolumeName()).filter(Objects::nonNull)
                .flatMap(v -> api.persistentVolume(v).stream());
    }
}
