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
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class NodeLoadsTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private final AtomicLong nanoTime = new AtomicLong();
    private final AtomicLong asked = new AtomicLong();
    private NodeLoads loads;

    @BeforeEach
    void node() {
        loads = new NodeLoads(new KubernetesApi(client, "quorate-system"), nanoTime::get, asked::get);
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
    void pods_of_each_group_and_priority_are_summed_and_what_has_ended_uses_nothing() {
        assertThat(loads.of("w1")).containsExactlyInAnyOrder(new Load("", 0, Map.of("cpu", 2000L)),
                new Load("shop/db", 0, Map.of("cpu", 1000L)));
    }

    @Test
    void they_are_asked_for_again_by_a_look_that_began_a_while_later() {
        var before = server.getRequestCount();
        loads.of("w1");
        asked.set(Duration.ofSeconds(5).toNanos() - 1);
        loads.of("w1");
        assertThat(server.getRequestCount() - before).isEqualTo(1);

        asked.incrementAndGet();
        loads.of("w1");
        assertThat(server.getRequestCount() - before).isEqualTo(2);
    }
}
