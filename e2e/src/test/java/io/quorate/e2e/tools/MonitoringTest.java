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

/** What the chart makes for prometheus-operator and Grafana. */
@OnCluster
class MonitoringTest {

    private static final Path CHART = Path.of("../charts/quorate");

    @Test
    void unless_it_is_asked_for_nothing_needs_the_kinds_of_prometheus_operator(ControlPlane plane) {
        assertThat(made(plane)).isNotEmpty()
                .noneMatch(m -> m.getApiVersion().startsWith("monitoring") || name(m).equals("quorate-dashboard"));
    }

    @Test
    void the_pod_monitor_finds_the_operators_and_their_port(ControlPlane plane) {
        var made = made(plane, "--set", "monitoring.enabled=true,monitoring.labels.release=prometheus");

        var monitor = one(made, "PodMonitor");
        var pod = one(made, "Deployment").at("/spec/template");
        assertThat(monitor.at("/metadata/labels/release").asText()).isEqualTo("prometheus");
        assertThat(monitor.at("/spec/selector/matchLabels").properties()).isNotEmpty()
                .isSubsetOf(pod.at("/metadata/labels").properties());
        assertThat(pod.at("/spec/containers/0/ports").findValuesAsText("name"))
                .contains(monitor.at("/spec/podMetricsEndpoints/0/port").asText());
    }

    @Test
    void the_rules_are_those_of_the_file_and_lead_to_the_runbook_of_the_house(ControlPlane plane) throws IOException {
        var made = made(plane, "--set", "monitoring.enabled=true,monitoring.runbook=https://wiki/quorate");

        var file = Files.readString(CHART.resolve("monitoring/rules.yaml"));
        assertThat(one(made, "PrometheusRule").path("spec"))
                .isEqualTo(json(file.replace("docs/runbook.md#", "https://wiki/quorate#")));
    }

    @Test
    void grafana_gets_the_dashboard_of_the_file(ControlPlane plane) throws IOException {
        var made = made(plane, "--set", "monitoring.dashboard=true");

        var file = Files.readString(CHART.resolve("monitoring/dashboard.json"));
        assertThat(made).filteredOn(m -> name(m).equals("quorate-dashboard")).singleElement().satisfies(m -> {
            assertThat(m.getMetadata().getLabels()).containsEntry("grafana_dashboard", "1");
            assertThat(json(Serialization.asJson(m)).at("/data/quorate.json").asText().strip()).isEqualTo(file.strip());
        });
    }

    @Test
    void a_release_from_before_these_values_may_reuse_its_own(ControlPlane plane) {
        var absent = Stream.of("interval", "labels", "runbook", "dashboard").map(v -> ",monitoring." + v + "=null")
                .collect(Collectors.joining());

        assertThat(made(plane, "--set", "monitoring.enabled=true" + absent))
                .isEqualTo(made(plane, "--set", "monitoring.enabled=true"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "interval=soon | monitoring.interval: \"soon\" is out of range; it must be from 1s to 120s",
            "interval=5m | monitoring.interval: \"5m\" is out of range; it must be from 1s to 120s",
            "label.release=x | additional properties 'label' not allowed"})
    void a_wrong_value_is_refused(String value, String told, ControlPlane plane) {
        assertThatThrownBy(() -> made(plane, "--set", "monitoring.enabled=true,monitoring." + value))
                .isInstanceOf(CommandFailed.class).hasMessageContaining(told);
    }

    private static List<HasMetadata> made(ControlPlane plane, String... values) {
        var text = HelmChart.template(plane, values);
        return plane.client().load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).items();
    }

    private static String name(HasMetadata object) { return object.getMetadata().getName(); }

    private static JsonNode one(List<HasMetadata> made, String kind) {
        var found = made.stream().filter(m -> m.getKind().equals(kind)).toList();
        return json(Serialization.asJson(assertThat(found).singleElement().actual()));
    }

    private static JsonNode json(String text) {
        return Objects.requireNonNull(Serialization.unmarshal(text, JsonNode.class));
    }
}
