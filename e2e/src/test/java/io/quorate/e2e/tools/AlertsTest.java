package io.quorate.e2e.tools;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Line;
import io.quorate.e2e.fixture.Metrics;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.OperatorSetup;
import io.quorate.e2e.fixture.Prebuild;
import io.quorate.e2e.fixture.Prometheus;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the chart's alert rules and dashboard with a real Prometheus. */
@OnCluster
@Tag(Prebuild.PROMETHEUS)
class AlertsTest {

    private static final Path CHART = Path.of("../charts/quorate/monitoring");
    private static final Path RULES = CHART.resolve("rules.yaml");
    /** The labels that Prometheus adds to every scraped series. */
    private static final Set<String> TARGET_LABELS = Set.of("namespace", "pod");

    @Test
    void the_alert_rules_pass_their_promtool_tests() {
        assertThat(Prometheus.promtool("check", "rules", "--lint-fatal", RULES.toString())).contains("SUCCESS");
        assertThat(Prometheus.promtool("test", "rules", Prometheus.RULE_TESTS.toString())).contains("SUCCESS");
    }

    @Test
    void rules_and_dashboard_use_only_metrics_and_labels_that_the_operator_exposes(@TempDir Path dir)
            throws IOException {
        try (var prometheus = Prometheus.start(dir, RULES, Ports.choose().api())) {
            assertThat(Stream.concat(expressions(RULES), expressions(CHART.resolve("dashboard.json"))).toList())
                    .hasSizeGreaterThan(20)
                    .allSatisfy(e -> assertThat(unknown(prometheus.parse(e), Metrics.known())).isEmpty());
        }
    }

    @Test
    @Sharded
    void a_lost_node_that_cannot_be_fenced_fires_the_stalled_alert(Scene scene, @TempDir Path dir) throws IOException {
        var port = Ports.choose().api();
        try (var proxy = new Line(scene.plane());
                var _ = operator(scene, proxy, port);
                var prometheus = Prometheus.start(dir, rulesWithoutDelay(dir), port)) {
            awaitSteadyState(scene, prometheus);

            scene.node(1).crash();

            scene.until("QuorateGroupStalled fires", s -> prometheus.firingAlerts().contains("QuorateGroupStalled "
                    + s.namespace() + "/db"));
            assertThat(Metrics.scrape(port).labels().entrySet()).filteredOn(e -> e.getKey().startsWith("quorate_"))
                    .hasSizeGreaterThan(5).isSubsetOf(Metrics.known().labels().entrySet());
            assertThat(Metrics.scrape(port).labels()).containsKeys("quorate_build_info",
                    "operator_sdk_reconciliations_started_total", "operator_sdk_reconciliations_success_total",
                    "operator_sdk_controllers_execution_reconcile_seconds_bucket");
            assertThat(Metrics.scrape(port).labels().entrySet()).filteredOn(e -> e.getKey().startsWith("operator_sdk_"))
                    .isSubsetOf(Metrics.known().labels().entrySet());
        }
    }

    @Test
    @Sharded
    void an_operator_that_cannot_reach_the_api_server_fires_alerts(Scene scene, @TempDir Path dir)
            throws IOException {
        var port = Ports.choose().api();
        try (var proxy = new Line(scene.plane());
                var _ = operator(scene, proxy, port);
                var prometheus = Prometheus.start(dir, rulesWithoutDelay(dir), port)) {
            awaitSteadyState(scene, prometheus);

            proxy.be(Line.State.CUT);

            scene.until("QuorateNoLeader and QuorateOperatorBlind fire", s -> prometheus.firingAlerts()
                    .containsAll(Set.of("QuorateNoLeader /", "QuorateOperatorBlind quorate-system/")));
        }
    }

    private static OperatorProcess operator(Scene scene, Line proxy, int port) {
        scene.create(OperatorSetup.LEADER_ELECTION_RBAC, GROUP, STATEFUL_SET);
        var settings = new HashMap<>(OperatorSetup.environment(scene));
        settings.put("QUORATE_HTTP_PORT", Integer.toString(port));
        settings.put("KUBECONFIG", proxy.over(scene.plane().serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))
                .toString());
        return OperatorProcess.start(scene.plane(), Cluster.INSTALLED, settings);
    }

    /** Writes the rules with shorter delays. The promtool tests cover the real delays. */
    private static Path rulesWithoutDelay(Path dir) throws IOException {
        return Files.writeString(dir.resolve("rules.yaml"), Files.readString(RULES).replaceAll("for: \\d+m", "for: 0s")
                .replace("> 60", "> 30"));
    }

    private static void awaitSteadyState(Scene scene, Prometheus prometheus) {
        scene.awaitActive(1);
        scene.until("only QuorateGroupCannotFailOver fires", s -> prometheus.firingAlerts()
                .equals(Set.of("QuorateGroupCannotFailOver " + s.namespace() + "/db")));
    }

    private static Stream<String> expressions(Path file) throws IOException {
        return Objects.requireNonNull(Serialization.unmarshal(Files.readString(file), JsonNode.class))
                .findValuesAsText("expr").stream().map(e -> e.replace("$__rate_interval", "5m"));
    }

    /** Returns the metrics and labels that the expression uses and the operator does not expose. */
    private static Set<String> unknown(JsonNode expression, Metrics exposed) {
        var unknown = new HashSet<String>();
        for (var selector : expression.findParents("matchers")) {
            var name = selector.path("name").asText();
            var labels = labels(selector, exposed);
            if (!exposed.labels().containsKey(name)) {
                unknown.add(name);
            }
            selector.path("matchers").findValuesAsText("name").stream()
                    .filter(l -> !l.equals("__name__") && !labels.contains(l)).forEach(unknown::add);
        }
        Stream.concat(expression.findParents("grouping").stream().map(n -> unknownLabels(n, "/grouping", exposed)),
                expression.findParents("matching").stream().map(n -> unknownLabels(n, "/matching/labels", exposed)))
                .forEach(unknown::addAll);
        return unknown;
    }

    private static List<String> unknownLabels(JsonNode part, String pointer, Metrics exposed) {
        var labels = labels(part, exposed);
        return part.at(pointer).valueStream().map(JsonNode::asText).filter(l -> !labels.contains(l)).toList();
    }

    /** Returns the labels of all metrics in this part of an expression. */
    private static Set<String> labels(JsonNode part, Metrics exposed) {
        var labels = new HashSet<>(TARGET_LABELS);
        part.findParents("matchers").forEach(s -> labels.addAll(exposed.labels().getOrDefault(s.path("name").asText(),
                Set.of())));
        return labels;
    }
}
