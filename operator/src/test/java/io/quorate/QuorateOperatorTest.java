package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.fixture.Manifests;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@EnableKubernetesMockClient(crud = true, https = false)
class QuorateOperatorTest {

    private KubernetesClient client;
    private KubernetesMockServer server;

    @Test
    @Timeout(30)
    void a_group_whose_finalizer_is_refused_says_so() {
        server.expect().patch()
                .withPath("/apis/quorate.io/v1alpha1/namespaces/shop/resourcegroups/db?fieldManager=resourcegroups"
                        + "&force=true")
                .andReturn(403, new StatusBuilder().withCode(403).withMessage("no finalizers here").build()).always();
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2]}
                """, ResourceGroup.class)).create();
        try (var operator = new QuorateOperator(client, Settings.from(Map.of("QUORATE_LEASE_NAME", "")))) {
            operator.start();

            var told = client.resources(ResourceGroup.class).inNamespace("shop").withName("db")
                    .waitUntilCondition(g -> g != null && g.getStatus() != null, 20, TimeUnit.SECONDS);
            assertThat(told.getStatus().conditions()).allSatisfy(c -> assertThat(c)
                    .returns("WriteRefused", Condition::getReason)
                    .returns("The API server rejected the operator's next write: finalizer quorate.io/release: no"
                            + " finalizers here", Condition::getMessage));
        }
    }

    /** As they come from the client's mapper. */
    @Test
    @Timeout(30)
    void objects_for_a_later_version_are_told_so() throws Exception {
        for (var type : List.of(Relocation.class, FencingMethod.class, NodeFence.class)) {
            client.resource(Manifests.read("""
                    apiVersion: quorate.io/v1alpha1
                    kind: %s
                    metadata: {name: odd, annotations: {quorate.io/unreadable: spec.new is not known}}
                    """.formatted(type.getSimpleName()), type)).inNamespace("shop").create();
        }
        try (var operator = new QuorateOperator(client, Settings.from(Map.of("QUORATE_LEASE_NAME", "")))) {
            operator.start();

            var told = client.v1().events().inAnyNamespace().informOnCondition(events -> events.size() >= 3)
                    .get(20, TimeUnit.SECONDS);
            assertThat(told).extracting(e -> e.getInvolvedObject().getKind()).containsExactlyInAnyOrder("Relocation",
                    "FencingMethod", "NodeFence");
            assertThat(told).allSatisfy(e -> assertThat(e).returns("SpecUnreadable", Event::getReason)
                    .returns("spec.new is not known; Quorate ignores this object. To resume, correct the field, or"
                            + " install the Quorate version that supports it", Event::getMessage));
        }
    }

    @Test
    @Timeout(30)
    void who_hears_nothing_more_of_a_kind_is_not_ready_and_ends() throws InterruptedException {
        var settings = Settings.from(Map.of("QUORATE_LEASE_NAME", ""));
        try (var operator = new QuorateOperator(client, settings)) {
            assertThat(operator.ready()).as("it has yet to hear of anything").isFalse();
            operator.start();
            assertThat(operator.ready()).isTrue();

            client.raw("/api/v1/nodes", "POST", """
                    {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "odd"}, "spec": 7}""");

            operator.awaitEnd();
            assertThat(operator.ready()).isFalse();
        }
    }
}
