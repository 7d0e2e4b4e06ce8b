package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class AttachmentsTest {

    private static final String ATTACHMENT = "csi-946f65a7aa0610bfef786ad60b554921d71acb7d0a44fd44bf941d260ee3deda";

    KubernetesMockServer server;
    KubernetesClient client;

    /** The columns describe the volume and a second pod. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # mode,        group,  node, claim, phase,     stays attached
            ReadWriteOnce, backup, w1,   data,  Running,   true
            ReadWriteOnce, backup, w1,   data,  Succeeded, false
            ReadWriteOnce, backup, w2,   data,  Running,   false
            ReadWriteOnce, backup, w1,   other, Running,   false
            ReadWriteOnce, db,     w1,   data,  Running,   false
            ReadOnlyMany,  backup, w2,   other, Running,   true
            """)
    void a_volume_stays_attached_if_a_pod_that_is_not_frozen_may_use_it(String mode, String group, String node,
            String claim,
            String phase, boolean staysAttached) {
        createVolumeAttachedToW1(mode);
        createPod("second", group, node, claim, phase);

        Attachments.detachAll(new KubernetesApi(client, "quorate-system"),
                createPod("db-0", "db", "w1", "data", "Running"));

        assertThat(client.storage().v1().volumeAttachments().list().getItems()).hasSize(staysAttached ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"ReadWriteOnce, w2, true", "ReadWriteOnce, w1, false", "ReadWriteMany, w2, false"})
    void an_attachment_to_another_node_blocks_a_volume_for_one_node(String mode, String node, boolean blocks) {
        createVolumeAttachedToW1(mode);

        var reason = Attachments.blocking(new KubernetesApi(client, "quorate-system"),
                createPod("db-0", "db", node, "data", "Pending"), List.of("w1", "w2", "w3"));

        assertThat(reason.stream()).hasSize(blocks ? 1 : 0).allSatisfy(message -> assertThat(message)
                .contains("PersistentVolume disk is still attached to node w1", ATTACHMENT, "out-of-service"));
    }

    @Test
    void a_volume_stays_attached_for_a_pod_of_the_group_that_has_a_runtime_class() {
        createVolumeAttachedToW1("ReadWriteOnce");
        var sandboxed = createPod("second", "db", "w1", "data", "Running");
        sandboxed.getSpec().setRuntimeClassName("kata");
        client.resource(sandboxed).update();

        Attachments.detachAll(new KubernetesApi(client, "quorate-system"),
                createPod("db-0", "db", "w1", "data", "Running"));

        assertThat(client.storage().v1().volumeAttachments().list().getItems()).hasSize(1);
    }

    /** The mock rejects the patch, because it does not store this Node. */
    @Test
    void a_node_status_that_cannot_be_patched_does_not_prevent_the_detach() {
        createVolumeAttachedToW1("ReadWriteOnce");
        server.expect().get().withPath("/api/v1/nodes/w1").andReturn(200, new NodeBuilder().withNewStatus()
                .withVolumesInUse("kubernetes.io/csi/disk.example.com^vol-1").endStatus().build()).always();

        Attachments.detachAll(new KubernetesApi(client, "quorate-system"),
                createPod("db-0", "db", "w1", "data", "Running"));

        assertThat(client.storage().v1().volumeAttachments().list().getItems()).isEmpty();
    }

    @Test
    void a_failed_detach_from_a_node_that_is_off_is_only_logged() {
        createVolumeAttachedToW1("ReadWriteOnce");
        server.expect().delete().withPath("/apis/storage.k8s.io/v1/volumeattachments/" + ATTACHMENT)
                .andReturn(403, "forbidden").always();
        var api = new KubernetesApi(client, "quorate-system");
        var pod = createPod("db-0", "db", "w1", "data", "Running");

        assertThatThrownBy(() -> Attachments.detachAll(api, pod)).isInstanceOf(ApiException.class);
        assertThatCode(() -> Attachments.tryToDetachAll(api, pod)).doesNotThrowAnyException();
    }

    private void createVolumeAttachedToW1(String mode) {
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec: {accessModes: [%s], csi: {driver: disk.example.com, volumeHandle: vol-1}}
                """.formatted(mode), PersistentVolume.class)).create();
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {namespace: shop, name: data}
                spec: {volumeName: disk}
                """, PersistentVolumeClaim.class)).create();
        client.resource(Manifests.read("""
                apiVersion: storage.k8s.io/v1
                kind: VolumeAttachment
                metadata: {name: %s}
                spec: {nodeName: w1, source: {persistentVolumeName: disk}}
                """.formatted(ATTACHMENT), VolumeAttachment.class)).create();
    }

    private Pod createPod(String name, String group, String node, String claim, String phase) {
        return client.resource(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: %s, labels: {quorate.io/group: %s}}
                spec:
                  nodeName: %s
                  containers: [{name: app}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}, {name: votes, csi: {driver: quorate.io}}]
                status: {phase: %s}
                """.formatted(name, group, node, claim, phase), Pod.class)).create();
    }
}
