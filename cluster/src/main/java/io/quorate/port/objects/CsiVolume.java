package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The identity under which Kubernetes attaches a PersistentVolume. */
public record CsiVolume(String driver, String handle) {

    private static final String UNSPECIFIED = "UNSPECIFIED";

    /**
     * Returns empty if no CSI driver attaches the volume. An in-tree cloud disk is stored without {@code spec.csi}, and gets the handle that
     * csi-translation-lib gives it. A wrong handle would find no attachment, so that the volume would count as shared.
     */
    public static Optional<CsiVolume> of(PersistentVolume volume) {
        var spec = volume.getSpec();
        return Optional.ofNullable(spec.getCsi()).map(csi -> new CsiVolume(csi.getDriver(), csi.getVolumeHandle()))
                .or(() -> migrated("ebs.csi.aws.com", spec.getAwsElasticBlockStore(),
                        disk -> disk.getVolumeID().replaceFirst("^aws://[^/]*/+([^/]+)/*$", "$1")))
                .or(() -> migrated("pd.csi.storage.gke.io", spec.getGcePersistentDisk(),
                        disk -> "projects/" + UNSPECIFIED + "/" + gceLocation(volume) + "/disks/" + disk.getPdName()))
                .or(() -> migrated("disk.csi.azure.com", spec.getAzureDisk(), disk -> disk.getDiskURI()))
                .or(() -> migrated("cinder.csi.openstack.org", spec.getCinder(), disk -> disk.getVolumeID()))
                .or(() -> migrated("csi.vsphere.vmware.com", spec.getVsphereVolume(), disk -> disk.getVolumePath()));
    }

    private static <T> Optional<CsiVolume> migrated(String driver, T source, Function<T, String> handle) {
        return Optional.ofNullable(source).map(handle).map(id -> new CsiVolume(driver, id));
    }

    /** The label of a regional disk lists its zones, as in {@code us-east1-b__us-east1-c}. */
    private static String gceLocation(PersistentVolume volume) {
        var zones = Stream.of("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone")
                .map(label -> volume.getMetadata().getLabels().getOrDefault(label, ""))
                .filter(value -> !value.isEmpty()).findFirst().orElse(UNSPECIFIED);
        return zones.contains("__") ? "regions/" + zones.replaceFirst("-[^-]*__.*", "") : "zones/" + zones;
    }

    /** Returns the volume's entry in a Node's {@code status.volumesInUse}. */
    String uniqueName() {
        return "kubernetes.io/csi/" + driver + "^" + handle;
    }

    /** Computes the VolumeAttachment's name in the same way as kube-controller-manager. */
    String attachmentName(String node) {
        try {
            return "csi-" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest((handle + driver + node).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
