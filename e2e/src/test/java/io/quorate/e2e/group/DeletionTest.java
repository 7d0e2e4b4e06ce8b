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

/** Quorate deletes the object that it has read, and not the next one of its name. */
@OnCluster
class DeletionTest {

    @Test
    void a_fencing_job_that_was_made_anew_survives(Scene scene) {
        onlyTheOneThatWasRead(scene, Job.class, KubernetesApi::delete, """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: one, namespace: $1}
                spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: a, image: none}]}}}
                """);
    }

    @Test
    void a_remediation_that_was_made_anew_survives(Scene scene) {
        onlyTheOneThatWasRead(scene, GenericKubernetesResource.class, KubernetesApi::delete, """
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: one, namespace: $1}
                spec: {}
                """);
    }

    @Test
    void a_fence_that_was_made_anew_survives(Scene scene) {
        onlyTheOneThatWasRead(scene, NodeFence.class, KubernetesApi::delete, """
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                metadata: {name: none.$1, labels: {quorate.io/operator: nobody}}
                spec: {node: none, bootID: none, covers: [none]}
                """);
    }

    @Test
    void a_relocation_that_was_made_anew_survives(Scene scene) {
        onlyTheOneThatWasRead(scene, Relocation.class, KubernetesApi::delete, """
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: one, namespace: $1}
                spec: {group: none, awayFrom: none, until: "2030-01-01T06:00:00Z"}
                """);
    }

    private static <T extends HasMetadata> void onlyTheOneThatWasRead(Scene scene, Class<T> type,
            BiConsumer<KubernetesApi, T> delete, String manifest) {
        var client = scene.client();
        var api = new KubernetesApi(client, Cluster.INSTALLED);
        var object = client.getKubernetesSerialization().unmarshal(manifest.replace("$1", scene.namespace()), type);
        var read = client.resource(object).create();
        delete.accept(api, read);
        assertThat(client.resource(object).get()).isNull();
        var anew = client.resource(object).create();

        delete.accept(api, read);

        assertThat(client.resource(object).get().getMetadata().getUid()).isEqualTo(anew.getMetadata().getUid());
    }
}
