package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.fixture.Manifests;
import io.quorate.version.Version;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests the probes and the metrics page of a running operator over HTTP. */
@EnableKubernetesMockClient(crud = true, https = false)
class ProbesTest {

    KubernetesClient client;

    @Test
    void a_replica_reports_liveness_readiness_leadership_and_metrics() throws Exception {
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2]}
                """, ResourceGroup.class)).create();
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {namespace: shop, name: move-web}
                spec: {group: web, to: w2, until: "2026-01-01T00:00:00Z"}
                """, Relocation.class)).create();
        var trusted = new AtomicBoolean();
        var operators = new LeadershipLoop(
                () -> new QuorateOperator(client, Settings.from(Map.of("QUORATE_LEASE_NAME", ""))));
        try (operators;
                var probes = new Probes(0, operators, trusted::get, new MetricsPage(operators)::text);
                var http = HttpClient.newHttpClient()) {
            assertThat(get(http, probes, "/healthz")).isEqualTo("200 ok");
            assertThat(get(http, probes, "/readyz")).startsWith("503 the API server has not responded");
            assertThat(get(http, probes, "/leaderz")).startsWith("503 standby");
            assertThat(get(http, probes, "/metrics"))
                    .contains("quorate_leader 0.0", "quorate_build_info{version=\"" + Version.NUMBER + "\"} 1")
                    .doesNotContain("quorate_groups{");

            var loop = new Thread(() -> {
                try {
                    operators.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            loop.start();
            Awaitility.await().until(() -> get(http, probes, "/leaderz").equals("200 ok"));

            assertThat(get(http, probes, "/readyz")).startsWith("503 the API server does not trust the webhook");
            trusted.set(true);
            assertThat(get(http, probes, "/readyz")).isEqualTo("200 ok");
            assertThat(get(http, probes, "/metrics")).contains("quorate_leader 1.0", "quorate_groups{",
                    "quorate_api_contact_age_seconds", "quorate_plan_seconds_count");
            assertReconcileMetrics(() -> get(http, probes, "/metrics"));
            operators.close();
            loop.join();
        }
    }

    /** The Relocation is reconciled. The group fails, because the mock server does not support the patch that adds its finalizer. */
    private static void assertReconcileMetrics(Callable<String> page) throws Exception {
        var text = Awaitility.await().atMost(Duration.ofSeconds(30)).until(page,
                t -> t.contains("operator_sdk_reconciliations_success_total{")
                        && t.contains("operator_sdk_reconciliations_failed_total{"));
        var series = text.lines().filter(line -> line.startsWith("operator_sdk_")).toList();
        assertThat(series)
                .anyMatch(s -> s.matches("operator_sdk_reconciliations_started_total\\{.*kind=\"Relocation\".*"))
                .anyMatch(s -> s.matches("operator_sdk_reconciliations_failed_total\\{.*kind=\"ResourceGroup\".*"))
                .as("no label names an object or an attempt").noneMatch(s -> s.matches(".*(shop|move-web|retries).*"));
        assertThat(series).filteredOn(s -> s.startsWith("operator_sdk_controllers_execution_reconcile_seconds_bucket")
                && s.contains("controller=\"relocations\"")).hasSize(9);
        assertThat(Files.readString(Path.of("src/test/resources/io/quorate/metrics.txt"))).as("the documented metrics")
                .contains(series.stream().map(s -> "\n" + s.substring(0, s.indexOf('{') + 1)).toList());
    }

    private static String get(HttpClient http, Probes probes, String path) throws IOException, InterruptedException {
        var response = http.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + probes.port() + path)).build(),
                HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
