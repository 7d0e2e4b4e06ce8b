package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.core.state.FreezeLimits.SharedVolume;
import io.quorate.fixture.Manifests;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.ObjectTrimmer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class SharedVolumesTest {

    KubernetesClient client;

    /** Reads the pod as the operator does, which trims its unshared inline volumes. */
    private Map<String, SharedVolume> shared(SharedVolumes volumes, String volume) {
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: db-0, uid: u1, labels: {app: db}}
                spec: {nodeName: w1, containers: [{name: db}], volumes: [{name: data, %s}]}
                """.formatted(volume), Pod.class)).create();
        var api = new KubernetesApi(client, "quorate-system");
        return volumes.of(api, api.podsWithLabels("shop", Map.of("app", "db")));
    }

    private boolean isShared(String volume) {
        return !shared(new SharedVolumes(Set.of("disk.example.com", "files.example.com", "unknown.example.com")),
                volume).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            emptyDir: {}                                                     | false
            configMap: {name: db}                                            | false
            'hostPath: {path: /data}'                                        | false
            'csi: {driver: secrets.example.com, readOnly: true}'             | false
            'csi: {driver: files.example.com}'                               | true
            'nfs: {server: nas, path: /}'                                    | true
            'iscsi: {targetPortal: san, iqn: x, lun: 0}'                     | true
            """)
    void an_inline_volume_is_shared_if_other_nodes_can_write_it(String volume, boolean shared) {
        assertThat(isShared(volume)).isEqualTo(shared);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ReadWriteOnce    | 'csi: {driver: disk.example.com, volumeHandle: v}'  | false
            ReadOnlyMany     | 'csi: {driver: disk.example.com, volumeHandle: v}'  | false
            ReadWriteOnce, ReadOnlyMany | 'csi: {driver: disk.example.com, volumeHandle: v}' | true
            ReadWriteOncePod | 'csi: {driver: disk.example.com, volumeHandle: v}'  | false
            ReadWriteMany    | 'csi: {driver: disk.example.com, volumeHandle: v}'  | true
            ReadWriteOnce    | 'csi: {driver: files.example.com, volumeHandle: v}' | true
            ReadWriteOnce    | 'csi: {driver: unknown.example.com, volumeHandle: v}' | true
            ReadWriteOnce    | 'nfs: {server: nas, path: /}'                       | true
            ReadWriteOnce    | 'local: {path: /data}'                              | false
            """)
    void a_claimed_volume_is_shared_unless_it_is_local_or_attached_to_one_node(String mode, String source,
            boolean shared) {
        createClaim(mode, source);

        assertThat(isShared("persistentVolumeClaim: {claimName: data}")).isEqualTo(shared);
    }

    /** The volume has an attachment with the attacher's finalizer, as those of Ceph RBD have. */
    @Test
    void a_volume_of_a_driver_that_is_not_listed_is_shared_and_the_reason_names_the_driver() {
        createClaim("ReadWriteOnce", "csi: {driver: disk.example.com, volumeHandle: v}");

        assertThat(shared(SharedVolumes.DEFAULT, "persistentVolumeClaim: {claimName: data}").values())
                .containsExactly(new SharedVolume(
                        "volume data uses the CSI driver disk.example.com, which the chart value fencing.exclusiveDrivers does not list",
                        true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            awsElasticBlockStore: {volumeID: "aws://us-east-1a/vol-1"}    | csi-6d1564c850273081da178679b04a8a1306c64f345d3a4ba183557891477e8c7b
            csi: {driver: ebs.csi.eks.amazonaws.com, volumeHandle: vol-1} | csi-e2daafa4b2a45e68f111b75f444204d128d93708cafd62015f6590e040439030
            """)
    void the_disks_of_eks_are_exclusive_by_default(String source, String attachment) {
        createClaim("ReadWriteOnce", source);
        createAttachment(attachment, "external-attacher/ebs");

        assertThat(shared(SharedVolumes.DEFAULT, "persistentVolumeClaim: {claimName: data}")).isEmpty();
    }

    @Test
    void a_volume_that_is_certainly_shared_is_named_before_one_that_is_not_bound() {
        var shared = shared(SharedVolumes.DEFAULT,
                "persistentVolumeClaim: {claimName: new}}, {name: files, nfs: {server: nas, path: /}");

        assertThat(shared.values()).containsExactly(
                new SharedVolume("volume files is a writable inline volume that other nodes can mount", true));
    }

    @Test
    void a_claim_that_is_not_bound_may_still_turn_out_exclusive() {
        assertThat(shared(SharedVolumes.DEFAULT, "persistentVolumeClaim: {claimName: new}").values()).singleElement()
                .returns(false, SharedVolume::certain);
    }

    @Test
    void the_host_paths_are_those_that_a_container_can_write_and_those_of_local_volumes() {
        createClaim("ReadWriteOnce", "local: {path: /mnt/local}");
        var pod = ObjectTrimmer.trim(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: db-0, uid: u1}
                spec:
                  initContainers: [{name: init, volumeMounts: [{name: wal, mountPath: /wal}]}]
                  containers: [{name: db, volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]}]
                  volumes:
                  - {name: wal, hostPath: {path: /mnt/wal}}
                  - {name: logs, hostPath: {path: /var/log}}
                  - {name: data, persistentVolumeClaim: {claimName: data}}
                """, Pod.class));

        var paths = SharedVolumes.hostPaths(new KubernetesApi(client, "quorate-system"),
                List.of(ObjectTrimmer.trim(pod)));

        assertThat(paths).isEqualTo(Map.of("u1", List.of("/mnt/wal", "/mnt/local")));
    }

    private void createClaim(String mode, String source) {
        createAttachment("csi-964e509f1603063fd701b90fb34bdff3ceba797077c1304e588bb18f8dc5ac69",
                "external-attacher/disk-example-com");
        createAttachment("csi-90b94ce40b34a80e4d3f37046b0bce5c5a63e98250c27f6c728cf01e5bef886c");
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec: {accessModes: [%s], %s}
                """.formatted(mode, source), PersistentVolume.class)).create();
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {namespace: shop, name: data}
                spec: {volumeName: disk}
                """, PersistentVolumeClaim.class)).create();
    }

    @Test
    void a_missing_claim_counts_as_shared() {
        assertThat(isShared("persistentVolumeClaim: {claimName: gone}")).isTrue();
    }

    private void createAttachment(String attachment, String... finalizers) {
        client.resource(Manifests.read("""
                apiVersion: storage.k8s.io/v1
                kind: VolumeAttachment
                metadata: {name: %s, finalizers: [%s]}
                """.formatted(attachment, String.join(", ", finalizers)), VolumeAttachment.class)).create();
    }
}
