package io.quorate.observe.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.fixture.Manifests;
import io.quorate.observe.capacity.NodeLoads.Load;
import io.quorate.port.client.KubernetesApi;
import java.net.HttpURLConnection;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class NodeLoadsTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private NodeLoads loads;

    @BeforeEach
    void create_node_with_pods() {
        loads = new NodeLoads(new KubernetesApi(client, "quorate-system"), () -> 0);
        server.expect().get().withPath("/api/v1/pods?fieldSelector=spec.nodeName%3Dw1&resourceVersion=0")
                .andReturn(HttpURLConnection.HTTP_OK, new PodListBuilder().withItems(pod("web-1", "", "Running"),
                        pod("web-2", "", "Pending"), pod("job", "", "Succeeded"), pod("db-0", "db", "Running")).build())
                .always();
    }

    private static Pod pod(String name, String group, String phase) {
        return Manifests.read("""
                metadata: {namespace: shop, name: %s, labels: {quorate.io/group: "%s"}}
                spec: {nodeName: w1, containers: [{name: app, resources: {requests: {cpu: 1}}}]}
                status: {phase: %s}
                """.formatted(name, group, phase), Pod.class);
    }

    @Test
    void requests_are_summed_by_group_and_priority_without_terminated_pods() {
        assertThat(loads.of("w1", 0)).containsExactlyInAnyOrder(new Load("", 0, Map.of("cpu", 2000L, "pods", 2000L)),
                new Load("shop/db", 0, Map.of("cpu", 1000L, "pods", 1000L)));
    }
}
