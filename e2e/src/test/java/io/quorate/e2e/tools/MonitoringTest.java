package io.quorate.e2e.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.process.CommandFailed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the objects that the chart renders for prometheus-operator and Grafana. */
@OnCluster
class MonitoringTest {

    private static final Path CHART = Path.of("../charts/quorate");

    @Test
    void no_monitoring_objects_are_rendered_by_default(ControlPlane plane) {
        assertThat(render(plane)).isNotEmpty()
                .noneMatch(m -> m.getApiVersion().startsWith("monitoring") || name(m).equals("quorate-dashboard"));
    }

    @Test
    void the_pod_monitor_selects_the_operator_pods_and_their_port(ControlPlane plane) {
        var objects = render(plane, "--set", "monitoring.enabled=true,monitoring.labels.release=prometheus");

        var monitor = one(objects, "PodMonitor");
        var pod = one(objects, "Deployment").at("/spec/template");
        assertThat(monitor.at("/metadata/labels/release").asText()).isEqualTo("prometheus");
        assertThat(monitor.at("/spec/selector/matchLabels").properties()).isNotEmpty()
                .isSubsetOf(pod.at("/metadata/labels").properties());
        assertThat(pod.at("/spec/containers/0/ports").findValuesAsText("name"))
                .contains(monitor.at("/spec/podMetricsEndpoints/0/port").asText());
    }

    @Test
    void the_prometheus_rule_matches_the_rules_file_and_links_to_the_configured_runbook(ControlPlane plane)
            throws IOException {
        var objects = render(plane, "--set", "monitoring.enabled=true,monitoring.runbook=https://wiki/quorate");

        var file = Files.readString(CHART.resolve("monitoring/rules.yaml"));
        assertThat(one(objects, "PrometheusRule").path("spec"))
                .isEqualTo(json(file.replace("docs/runbook.md#", "https://wiki/quorate#")));
    }

    @Test
    void the_dashboard_config_map_matches_the_dashboard_file(ControlPlane plane) throws IOException {
        var objects = render(plane, "--set", "monitoring.dashboard=true");

        var file = Files.readString(CHART.resolve("monitoring/dashboard.json"));
        assertThat(objects).filteredOn(m -> name(m).equals("quorate-dashboard")).singleElement().satisfies(m -> {
            assertThat(m.getMetadata().getLabels()).containsEntry("grafana_dashboard", "1");
            assertThat(json(Serialization.asJson(m)).at("/data/quorate.json").asText().strip()).isEqualTo(file.strip());
        });
    }

    @Test
    void values_reused_from_a_release_without_monitoring_settings_get_the_defaults(ControlPlane plane) {
        var absent = Stream.of("interval", "labels", "runbook", "dashboard").map(v -> ",monitoring." + v + "=null")
                .collect(Collectors.joining());

        assertThat(render(plane, "--set", "monitoring.enabled=true" + absent))
                .isEqualTo(render(plane, "--set", "monitoring.enabled=true"));
    }

    @Test
    void the_interval_may_be_given_in_minutes(ControlPlane plane) {
        var monitor = one(render(plane, "--set", "monitoring.enabled=true,monitoring.interval=1m"), "PodMonitor");

        assertThat(monitor.at("/spec/podMetricsEndpoints/0/interval").asText()).isEqualTo("1m");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "interval=soon | monitoring.interval: \"soon\" is not a valid duration; use a value such as 20s",
            "interval=5m | monitoring.interval: \"5m\" is out of range; it must be from 1s to 120s",
            "label.release=x | additional properties 'label' not allowed"})
    void an_invalid_value_is_rejected(String value, String message, ControlPlane plane) {
        assertThatThrownBy(() -> render(plane, "--set", "monitoring.enabled=true,monitoring." + value))
                .isInstanceOf(CommandFailed.class).hasMessageContaining(message);
    }

    private static List<HasMetadata> render(ControlPlane plane, String... values) {
        var text = HelmChart.template(plane, values);
        return plane.client().load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).items();
    }

    private static String name(HasMetadata object) { return object.getMetadata().getName(); }

    private static JsonNode one(List<HasMetadata> objects, String kind) {
        var found = objects.stream().filter(m -> m.getKind().equals(kind)).toList();
        return json(Serialization.asJson(assertThat(found).singleElement().actual()));
    }

    private static JsonNode json(String text) {
        return Objects.requireNonNull(Serialization.unmarshal(text, JsonNode.class));
    }
}
