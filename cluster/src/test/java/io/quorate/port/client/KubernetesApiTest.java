package io.quorate.port.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiException;
import io.quorate.port.objects.StatusWriters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class KubernetesApiTest {

    KubernetesClient client;
    KubernetesMockServer server;

    @Test
    void fencing_methods_of_another_operator_are_not_listed() {
        createMethod("unlabelled", "{}");
        createMethod("own", "{quorate.io/operator: quorate-system}");
        createMethod("others", "{quorate.io/operator: elsewhere}");

        assertThat(new KubernetesApi(client, "quorate-system").fencingMethods())
                .extracting(m -> m.getMetadata().getName()).containsExactlyInAnyOrder("unlabelled", "own");
    }

    /** Many groups cache a Node, and a real Node lists hundreds of images. */
    @Test
    void a_node_is_trimmed_of_its_images() {
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: w1}
                status: {images: [{names: [db:1]}], nodeInfo: {bootID: boot-1}}
                """).create();

        assertThat(new KubernetesApi(client, "quorate-system").node("w1").orElseThrow().getStatus())
                .satisfies(s -> assertThat(s.getImages()).isNullOrEmpty())
                .satisfies(s -> assertThat(s.getNodeInfo().getBootID()).isEqualTo("boot-1"));
    }

    /** Thousands of pods are cached. The managers of the status stay, because they decide whether the phase proves a stop. */
    @Test
    void a_pod_is_trimmed_to_the_fields_that_the_operator_reads() {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: db-0
                  namespace: shop
                  managedFields:
                    - {manager: helm, fieldsV1: {"f:spec": {"f:containers": {}}}}
                    - manager: kubelet
                      subresource: status
                      fieldsV1: {"f:status": {"f:phase": {}, "f:podIP": {}}}
                spec:
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: tmp, emptyDir: {}}]
                  containers: [{name: db, image: db, env: [{name: A, value: b}], resources: {requests: {cpu: 1}}}]
                """).create();

        var pods = new KubernetesApi(client, "quorate-system").podsWithLabels("shop", Map.of());

        assertThat(pods).singleElement().satisfies(pod -> {
            assertThat(pod.getMetadata().getManagedFields()).singleElement().returns("kubelet", m -> m.getManager())
                    .returns(true, StatusWriters::ownsPhase);
            assertThat(pod.getSpec().getVolumes()).extracting(v -> v.getName()).containsExactly("data");
            assertThat(pod.getSpec().getContainers()).singleElement().returns(List.of(), c -> c.getEnv())
                    .satisfies(c -> assertThat(c.getResources().getRequests()).containsKey("cpu"));
        });
    }

    /** The fabric8 client would read the pod first. */
    @Test
    void a_patch_is_one_request() {
        client.pods().inNamespace("shop").resource(new PodBuilder().withNewMetadata().withName("db-0").endMetadata()
                .build()).create();
        var before = server.getRequestCount();

        var patched = new KubernetesApi(client, "quorate-system").patchPod("shop", "db-0",
                """
                [{"op": "add", "path": "/metadata/annotations", "value": {"quorate.io/epoch": "2"}}]""");

        assertThat(server.getRequestCount()).isEqualTo(before + 1);
        assertThat(patched.orElseThrow().getMetadata().getAnnotations()).containsEntry("quorate.io/epoch", "2");
    }

    @Test
    void a_rejected_patch_keeps_its_status_code() {
        assertThatThrownBy(() -> new KubernetesApi(client, "quorate-system").patchPod("shop", "gone", "[]"))
                .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.overtaken()).isTrue());
    }

    private void createMethod(String name, String labels) {
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: FencingMethod
                metadata: {name: %s, labels: %s}
                spec: {type: Person}
                """.formatted(name, labels), FencingMethod.class)).create();
    }
}
