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
import io.quorate.e2e.fixture.Prometheus;
import io.quorate.e2e.fixture.PrometheusPrebuild;
import io.quorate.e2e.fixture.Scene;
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

/** The chart's alerts and dashboard, as Prometheus takes them. */
@OnCluster
@Tag(PrometheusPrebuild.TAG)
class AlertsTest {

    private static final Path CHART = Path.of("../charts/quorate/monitoring");
    private static final Path RULES = CHART.resolve("rules.yaml");
    /** What Prometheus adds to all that it scrapes. */
    private static final Set<String> ADDED = Set.of("namespace", "pod");

    @Test
    void each_alert_fires_in_its_situation_and_not_in_the_next() {
        assertThat(Prometheus.promtool("check", "rules", "--lint-fatal", RULES.toString())).contains("SUCCESS");
        assertThat(Prometheus.promtool("test", "rules", Prometheus.SITUATIONS.toString())).contains("SUCCESS");
    }

    @Test
    void rules_and_dashboard_ask_for_nothing_that_the_operator_does_not_tell(@TempDir Path dir) throws IOException {
        try (var prometheus = Prometheus.start(dir, RULES, Ports.choose().api())) {
            assertThat(Stream.concat(expressions(RULES), expressions(CHART.resolve("dashboard.json"))).toList())
                    .hasSizeGreaterThan(20)
                    .allSatisfy(e -> assertThat(unknown(prometheus.parsed(e), Metrics.known())).isEmpty());
        }
    }

    @Test
    void a_lost_node_that_nobody_can_fence_calls_a_person(Scene scene, @TempDir Path dir) throws IOException {
        var port = Ports.choose().api();
        try (var line = new Line(scene.plane());
                var _ = operator(scene, line, port);
                var prometheus = Prometheus.start(dir, atOnce(dir), port)) {
            awaitCalm(scene, prometheus);

            scene.node(1).crash();

            scene.until("a person is called", s -> prometheus.alerts().contains("QuorateGroupStalled "
                    + s.namespace() + "/db"));
            assertThat(Metrics.toldOn(port).labels().entrySet()).filteredOn(e -> e.getKey().startsWith("quorate_"))
                    .hasSizeGreaterThan(5).isSubsetOf(Metrics.known().labels().entrySet());
        }
    }

    @Test
    void an_operator_that_does_not_reach_the_api_server_is_told_of(Scene scene, @TempDir Path dir)
            throws IOException {
        var port = Ports.choose().api();
        try (var line = new Line(scene.plane());
                var _ = operator(scene, line, port);
                var prometheus = Prometheus.start(dir, atOnce(dir), port)) {
            awaitCalm(scene, prometheus);

            line.be(Line.State.CUT);

            scene.until("nobody leads, and it is blind", s -> prometheus.alerts()
                    .containsAll(Set.of("QuorateNoLeader /", "QuorateOperatorBlind quorate-system/")));
        }
    }

    private static OperatorProcess operator(Scene scene, Line line, int port) {
        scene.create(OperatorSetup.LEADER_ELECTION_RBAC, GROUP, STATEFUL_SET);
        var settings = new HashMap<>(OperatorSetup.environment(scene));
        settings.put("QUORATE_HTTP_PORT", Integer.toString(port));
        settings.put("KUBECONFIG", line.over(scene.plane().serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))
                .toString());
        return OperatorProcess.start(scene.plane(), Cluster.INSTALLED, settings);
    }

    /** The rules, with shorter times: these are tested above. */
    private static Path atOnce(Path dir) throws IOException {
        return Files.writeString(dir.resolve("rules.yaml"), Files.readString(RULES).replaceAll("for: \\d+m", "for: 0s")
                .replace("> 60", "> 30"));
    }

    private static void awaitCalm(Scene scene, Prometheus prometheus) {
        scene.awaitActive(1);
        scene.until("only a way to fence is missed", s -> prometheus.alerts()
                .equals(Set.of("QuorateGroupCannotFailOver " + s.namespace() + "/db")));
    }

    private static Stream<String> expressions(Path file) throws IOException {
        return Objects.requireNonNull(Serialization.unmarshal(Files.readString(file), JsonNode.class))
                .findValuesAsText("expr").stream().map(e -> e.replace("$__rate_interval", "5m"));
    }

    /** Series, and labels of theirs, that an expression names and nobody tells. */
    private static Set<String> unknown(JsonNode expression, Metrics told) {
        var unknown = new HashSet<String>();
        for (var selector : expression.findParents("matchers")) {
            var name = selector.path("name").asText();
            var labels = labels(selector, told);
            if (!told.labels().containsKey(name)) {
                unknown.add(name);
            }
            selector.path("matchers").findValuesAsText("name").stream()
                    .filter(l -> !l.equals("__name__") && !labels.contains(l)).forEach(unknown::add);
        }
        Stream.concat(expression.findParents("grouping").stream().map(n -> strangers(n, "/grouping", told)),
                expression.findParents("matching").stream().map(n -> strangers(n, "/matching/labels", told)))
                .forEach(unknown::addAll);
        return unknown;
    }

    private static List<String> strangers(JsonNode part, String by, Metrics told) {
        var labels = labels(part, told);
        return part.at(by).valueStream().map(JsonNode::asText).filter(l -> !labels.contains(l)).toList();
    }

    /** Of all series that this part of an expression names. */
    private static Set<String> labels(JsonNode part, Metrics told) {
        var labels = new HashSet<>(ADDED);
        part.findParents("matchers").forEach(s -> labels.addAll(told.labels().getOrDefault(s.path("name").asText(),
                Set.of())));
        return labels;
    }
}
