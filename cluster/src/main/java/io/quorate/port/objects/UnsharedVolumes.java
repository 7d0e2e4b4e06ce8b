package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.Volume;
import java.util.Objects;
import java.util.stream.Stream;

/** Volumes that begin anew with each pod, or belong to its node: no other node ever writes there. */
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
