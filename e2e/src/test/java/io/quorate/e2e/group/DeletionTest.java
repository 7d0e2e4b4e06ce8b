package io.quorate.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.port.client.KubernetesApi;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Checks that a delete has a UID precondition, so that it spares a later object with the same name. */
@OnCluster
class DeletionTest {

    @Test
    void a_recreated_fencing_job_is_not_deleted(Scene scene) {
        assertDeletesOnlyTheOriginal(scene, Job.class, KubernetesApi::delete, """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: one, namespace: $1}
                spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: none}]}}}
                """);
    }

    @Test
    void a_recreated_remediation_is_not_deleted(Scene scene) {
        assertDeletesOnlyTheOriginal(scene, GenericKubernetesResource.class, KubernetesApi::delete, """
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: one, namespace: $1}
                spec: {}
                """);
    }

    @Test
    void a_recreated_fence_is_not_deleted(Scene scene) {
        assertDeletesOnlyTheOriginal(scene, NodeFence.class, KubernetesApi::delete, """
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                metadata: {name: none.$1, labels: {quorate.io/operator: nobody}}
                spec: {node: none, bootID: none, covers: [none]}
                """);
    }

    @Test
    void a_recreated_relocation_is_not_deleted(Scene scene) {
        assertDeletesOnlyTheOriginal(scene, Relocation.class, KubernetesApi::delete, """
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: one, namespace: $1}
                spec: {group: none, awayFrom: none, until: "2030-01-01T06:00:00Z"}
                """);
    }

    private static <T extends HasMetadata> void assertDeletesOnlyTheOriginal(Scene scene, Class<T> type,
            BiConsumer<KubernetesApi, T> delete, String manifest) {
        var client = scene.client();
        var api = new KubernetesApi(client, Cluster.INSTALLED);
        var object = client.getKubernetesSerialization().unmarshal(manifest.replace("$1", scene.namespace()), type);
        var original = client.resource(object).create();
        delete.accept(api, original);
        assertThat(client.resource(object).get()).isNull();
        var recreated = client.resource(object).create();

        delete.accept(api, original);

        assertThat(client.resource(object).get().getMetadata().getUid()).isEqualTo(recreated.getMetadata().getUid());
    }
}
