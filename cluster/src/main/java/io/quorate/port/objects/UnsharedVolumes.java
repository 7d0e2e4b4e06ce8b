package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Recognizes the volumes in a pod spec that two nodes never write: read-only ones, and those that belong to one pod. */
public final class UnsharedVolumes {

    private UnsharedVolumes() {}

    public static boolean isUnshared(Volume volume, PodSpec spec) {
        if (volume.getHostPath() != null) {
            return Stream.of(spec.getInitContainers(), spec.getContainers()).flatMap(List::stream)
                    .flatMap(container -> container.getVolumeMounts().stream())
                    .noneMatch(mount -> isWritable(mount, volume));
        }
        var csi = volume.getCsi();
        return csi != null && Boolean.TRUE.equals(csi.getReadOnly())
                || Stream.of(volume.getConfigMap(), volume.getSecret(), volume.getEmptyDir(),
                        volume.getDownwardAPI(), volume.getProjected(), volume.getEphemeral(), volume.getImage(),
                        volume.getGitRepo()).anyMatch(Objects::nonNull);
    }

    /** Returns whether the mount lets a container write to a host path. Such a mount must survive trimming, which can be repeated. */
    static boolean isWritable(VolumeMount mount, Volume volume) {
        return volume.getHostPath() != null && mount.getName().equals(volume.getName())
                && !Boolean.TRUE.equals(mount.getReadOnly());
    }
}
