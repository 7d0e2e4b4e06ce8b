package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.APIResourceBuilder;
import io.fabric8.kubernetes.api.model.APIResourceListBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.fixture.Manifests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@EnableKubernetesMockClient(crud = true, https = false)
class AnnouncedRebootsTest {

    private static final String METHOD = """
            metadata: {name: far}
            spec:
              type: RemediationTemplate
              remediationTemplate: {apiVersion: medik8s.io/v1, kind: RemedyTemplate, name: t, namespace: medik8s}
            """;

    KubernetesMockServer server;
    KubernetesClient client;
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private AnnouncedReboots remediations;

    @BeforeEach
    void start() {
        server.expect().get().withPath("/apis/medik8s.io/v1").andReturn(200, new APIResourceListBuilder()
                .addToResources(new APIResourceBuilder().withName("remedies").withKind("Remedy").withNamespaced(true)
                        .build())
                .build()).always();
        remediations = new AnnouncedReboots(client, "quorate-system", changed::add);
    }

    @AfterEach
    void end() {
        remediations.close();
    }

    @Test
    void a_node_is_remediated_from_when_somebody_elses_object_is_made_until_it_is_deleted() {
        client.resource(Manifests.read(METHOD, FencingMethod.class)).create();
        remedy("own", "quorate.io/node-fence: a");
        remedy("w1", "");
        remedy("w2-x7k2p", "remediation.medik8s.io/node-name: w2");

        remediations.start();

        awaitChange("w1");
        awaitChange("w2");
        assertThat(remediations.of("w1")).hasValue("Remedy medik8s/w1");
        assertThat(remediations.of("w2")).hasValue("Remedy medik8s/w2-x7k2p");
        assertThat(remediations.of("own")).isEmpty();

        awaitWatch();
        client.genericKubernetesResources("medik8s.io/v1", "Remedy").inNamespace("medik8s").withName("w1").delete();

        awaitChange("w1");
        assertThat(remediations.of("w1")).isEmpty();
    }

    @Test
    void a_kind_is_listened_to_while_a_method_names_it() {
        remedy("w1", "");
        remediations.start();
        assertThat(remediations.of("w1")).isEmpty();

        var method = client.resource(Manifests.read(METHOD, FencingMethod.class));
        method.create();
        remediations.methods();
        awaitChange("w1");

        method.delete();
        remediations.methods();
        awaitChange("w1");
        assertThat(remediations.of("w1")).isEmpty();
    }

    @Test
    void rights_may_be_granted_later() {
        client.resource(Manifests.read(METHOD, FencingMethod.class)).create();
        remedy("w1", "");
        server.expect().get().withPath("/apis/medik8s.io/v1/remedies?limit=1")
                .andReturn(403, new StatusBuilder().withCode(403).build()).once();

        remediations.start();
        remediations.methods();

        awaitChange("w1");
    }

    private void awaitChange(String node) { await().until(() -> changed.remove(node)); }

    /** What happens between a list and its watch is lost here; a real API server tells it. */
    private void awaitWatch() {
        var late = new ArrayList<String>();
        await().until(() -> {
            late.add("late-" + late.size());
            remedy(late.getLast(), "");
            return !Collections.disjoint(late, changed);
        });
    }

    private void remedy(String name, String annotation) {
        client.resource("""
                apiVersion: medik8s.io/v1
                kind: Remedy
                metadata: {namespace: medik8s, name: %s, annotations: {%s}}
                """.formatted(name, annotation)).create();
    }
}
