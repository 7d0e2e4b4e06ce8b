package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.fixture.Manifests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What a process answers while it runs, over the wire. */
@EnableKubernetesMockClient(crud = true, https = false)
class ProbesTest {

    KubernetesClient client;

    @Test
    void a_replica_tells_whether_it_lives_sees_and_leads_and_how_its_groups_are() throws Exception {
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2]}
                """, ResourceGroup.class)).create();
        var trusted = new AtomicBoolean();
        var operators = new LeadershipLoop(
                () -> new QuorateOperator(client, Settings.from(Map.of("QUORATE_LEASE_NAME", ""))));
        try (operators;
                var probes = new Probes(0, operators, trusted::get, new MetricsPage(operators)::text);
                var http = HttpClient.newHttpClient()) {
            assertThat(get(http, probes, "/healthz")).isEqualTo("200 ok");
            assertThat(get(http, probes, "/readyz")).startsWith("503 the API server has not answered");
            assertThat(get(http, probes, "/leaderz")).startsWith("503 stands by");
            assertThat(get(http, probes, "/metrics")).contains("quorate_leader 0.0").doesNotContain("quorate_groups{");

            var loop = new Thread(() -> {
                try {
                    operators.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            loop.start();
            Awaitility.await().until(() -> get(http, probes, "/leaderz").equals("200 ok"));

            assertThat(get(http, probes, "/readyz")).startsWith("503 API servers do not trust the webhook");
            trusted.set(true);
            assertThat(get(http, probes, "/readyz")).isEqualTo("200 ok");
            assertThat(get(http, probes, "/metrics")).contains("quorate_leader 1.0", "quorate_groups{",
                    "quorate_api_contact_age_seconds", "quorate_plan_seconds_count");
            operators.close();
            loop.join();
        }
    }

    private static String get(HttpClient http, Probes probes, String path) throws IOException, InterruptedException {
        var answer = http.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + probes.port() + path)).build(),
                HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }
}
