package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.port.Api;
import io.quorate.port.ApiReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;

/** Volumes that a storage gives to one node at a time, and can take away from it. */
public final class Attachments {

    /** The attacher sets one where there is something to detach. */
    private static final String ATTACHER = "external-attacher/";

    private Attachments() {}

    /** Whether a pod's node loses the volume with its attachment: there are drivers that only pretend to attach. */
    public static boolean isDetachable(ApiReader api, Pod pod, CSIPersistentVolumeSource volume) {
        return api.volumeAttachment(name(volume, pod))
                .filter(a -> a.getMetadata().getFinalizers().stream().anyMatch(f -> f.startsWith(ATTACHER)))
                .isPresent();
    }

    /**
     * Takes the volumes of a pod away from its node: what is still on its way from there does not arrive any more, and the next node
     * need not wait for six minutes.
     */
    public static void detachAll(Api api, Pod pod) {
        ClaimedVolumes.volumes(api, ClaimedVolumes.claims(api, pod)).map(v -> v.getSpec().getCsi())
                .filter(Objects::nonNull)
                .map(v -> name(v, pod)).forEach(api::deleteVolumeAttachment);
    }

    /** As the controller manager names them. */
    private static String name(CSIPersistentVolumeSource volume, Pod pod) {
        try {
            var whole = volume.getVolumeHandle() + volume.getDriver() + pod.getSpec().getNodeName();
            return "csi-" + HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(whole.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
