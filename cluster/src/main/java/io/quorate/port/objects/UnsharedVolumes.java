package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.Volume;
import java.util.Objects;
import java.util.stream.Stream;

/** Recognizes the volumes in a pod spec that two nodes never write: read-only ones, and those that belong to one pod or node. */
final class UnsharedVolumes {

    private UnsharedVolumes() {}

    static boolean isUnshared(Volume volume) {
        var csi = volume.getCsi();
        return csi != null && Boolean.TRUE.equals(csi.getReadOnly())
                || Stream.of(volume.getConfigMap(), volume.getSecret(), volume.getEmptyDir(), volume.getHostPath(),
                        volume.getDownwardAPI(), volume.getProjected(), volume.getEphemeral(), volume.getImage(),
                        volume.getGitRepo()).anyMatch(Objects::nonNull);
    }
}
