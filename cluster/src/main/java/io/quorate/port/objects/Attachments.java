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

/**
 * Finds and deletes VolumeAttachments. They represent CSI volumes that the storage system attaches to a node and can detach
 * from it.
 */
public final class Attachments {

    /** The CSI external-attacher adds this finalizer only if the driver really has something to detach. */
    private static final String ATTACHER_FINALIZER_PREFIX = "external-attacher/";

    private Attachments() {}

    /**
     * Returns whether deleting the VolumeAttachment cuts the pod's node off from the volume. Some drivers attach only
     * nominally.
     */
    public static boolean isDetachable(ApiReader api, Pod pod, CSIPersistentVolumeSource volume) {
        return api.volumeAttachment(name(volume, pod))
                .filter(a -> a.getMetadata().getFinalizers().stream()
                        .anyMatch(f -> f.startsWith(ATTACHER_FINALIZER_PREFIX)))
                .isPresent();
    }

    /**
     * Detaches the pod's volumes from its node. Writes that are still in flight from that node no longer reach the volumes, and
     * the next node need not wait six minutes for Kubernetes to force the detach.
     */
    public static void detachAll(Api api, Pod pod) {
        ClaimedVolumes.volumes(api, ClaimedVolumes.claims(api, pod)).map(v -> v.getSpec().getCsi())
                .filter(Objects::nonNull)
                .map(v -> name(v, pod)).forEach(api::deleteVolumeAttachment);
    }

    /** Computes the VolumeAttachment's name in the same way as kube-controller-manager. */
    private static String name(CSIPersistentVolumeSource volume, Pod pod) {
        try {
            var identity = volume.getVolumeHandle() + volume.getDriver() + pod.getSpec().getNodeName();
            return "csi-" + HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
