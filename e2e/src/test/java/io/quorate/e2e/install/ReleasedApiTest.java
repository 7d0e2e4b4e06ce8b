package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the API server still accepts the objects of released versions, and that the chart still renders what it did. */
@OnCluster
class ReleasedApiTest {

    private static final Path RELEASED = Path.of("../operator/src/test/resources/released");
    private static final Set<String> QUORATE_KINDS = Set.of("ResourceGroup", "Relocation", "NodeFence",
            "FencingMethod");
    private static final String DASHBOARD = "quorate.json";
    private static final YAMLMapper YAML = new YAMLMapper();

    static List<Path> examples() throws IOException { return files("examples"); }

    static List<Path> situations() throws IOException { return files("situations"); }

    static List<Path> charts() throws IOException { return files("chart/rendered.yaml"); }

    private static List<Path> files(String part) throws IOException {
        try (var files = Files.walk(RELEASED)) {
            return files.filter(f -> f.toString().contains("/" + part) && f.toString().endsWith(".yaml")).sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void a_released_example_is_accepted(Path file, ControlPlane plane) {
        assertThat(plane.kubectl("apply", "--dry-run=server", "-f", file.toString())).isNotBlank();
    }

    /** Covers the CEL validation rules, which only an API server evaluates. {@code ReleasedSchemasTest} compares the rest. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("situations")
    void a_released_object_can_still_be_created(Path file, ControlPlane plane) throws IOException {
        var list = YAML.readTree(file.toFile());
        var objects = (ArrayNode) list.get("items");
        objects.removeIf(o -> !QUORATE_KINDS.contains(o.get("kind").asText()));
        objects.forEach(ReleasedApiTest::stripServerFields);
        var manifest = Files.writeString(Files.createTempFile(plane.dir(), "released", ".yaml"),
                YAML.writeValueAsString(list));

        assertThat(plane.kubectlAs("breakglass", "create", "--dry-run=server", "--validate=strict", "-f",
                manifest.toString()).lines()).hasSize(objects.size());
    }

    /**
     * Users bind to or rely on the rendered permissions, names and settings, so all of them must remain. Message wording and
     * JVM options may change.
     */
    @ParameterizedTest(name = "{0}")
    @MethodSource("charts")
    void each_released_chart_value_has_the_same_effect(Path rendered, ControlPlane plane) throws IOException {
        var current = objects(HelmChart.template(plane, "--kube-version", "1.37.2", "-f",
                rendered.resolveSibling("every-value.yaml").toString()));

        assertThat(objects(Files.readString(rendered))).isNotEmpty().allSatisfy((name, released) -> assertThat(
                current.containsKey(name) ? missing("", released, current.get(name)) : Stream.of("the whole object"))
                .isEmpty());
    }

    /** Returns the objects by kind, namespace and name, without the parts that may change between versions. */
    private static Map<String, JsonNode> objects(String manifests) throws IOException {
        var found = new TreeMap<String, JsonNode>();
        YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll().stream().filter(JsonNode::isObject)
                .forEach(o -> {
                    ((ObjectNode) o.get("metadata")).remove("labels");
                    o.findParents("message")
                            .forEach(v -> ((ObjectNode) v).remove(List.of("message", "messageExpression")));
                    if (o.at("/spec/template/metadata/labels") instanceof ObjectNode labels) {
                        labels.remove(List.of("app.kubernetes.io/version", "helm.sh/chart"));
                    }
                    stripMonitoringTexts(o);
                    // The agent no longer mounts the kubelet's whole directory. QUORATE_KUBELET_FOLDER still shows the value's effect.
                    Stream.of("volumes", "volumeMounts").flatMap(field -> o.findValues(field).stream())
                            .forEach(list -> ((ArrayNode) list)
                                    .removeIf(v -> v.path("name").asText().equals("kubelet")));
                    // The gate is also added to bound pods from a backup, which the releases rejected.
                    o.findValues("matchConditions").forEach(conditions -> ((ArrayNode) conditions)
                            .removeIf(c -> c.path("name").asText().equals("not-bound")));
                    // These policies restrict only the operator, and have become stricter. PolicyTest and WebhookTest check their effect.
                    if (Set.of("quorate-operator-records", "quorate-operator-webhook")
                            .contains(o.at("/metadata/name").asText()) && o.get("spec") instanceof ObjectNode spec) {
                        spec.remove(List.of("variables", "validations"));
                    }
                    o.findValues("env").forEach(env -> ((ArrayNode) env)
                            .removeIf(v -> v.path("name").asText().equals("JAVA_TOOL_OPTIONS")));
                    found.put(o.get("kind").asText() + " " + o.at("/metadata/namespace").asText() + "/"
                            + o.at("/metadata/name").asText(), o);
                });
        return found;
    }

    /** Removes the wording of alerts, the wording and layout of dashboard panels, and the runbook headings that alerts link to. */
    private static void stripMonitoringTexts(JsonNode object) {
        for (var rule : object.findParents("alert")) {
            var annotations = (ObjectNode) rule.get("annotations");
            annotations.remove(List.of("summary", "description"));
            annotations.put("runbook_url", annotations.path("runbook_url").asText().replaceFirst("#.*", ""));
        }
        if (object.get("data") instanceof ObjectNode data && data.has(DASHBOARD)) {
            var dashboard = Serialization.unmarshal(data.get(DASHBOARD).asText(), JsonNode.class);
            dashboard.get("panels")
                    .forEach(panel -> ((ObjectNode) panel).remove(List.of("title", "description", "gridPos")));
            data.set(DASHBOARD, dashboard);
        }
    }

    /** Returns the released fields and list entries that are missing or different. The order of a list is ignored. */
    private static Stream<String> missing(String path, JsonNode released, JsonNode current) {
        if (released.isObject()) {
            return released.propertyStream()
                    .flatMap(f -> missing(path + "." + f.getKey(), f.getValue(), current.path(f.getKey())));
        }
        if (released.isArray()) {
            return released.valueStream()
                    .filter(e -> current.valueStream().noneMatch(n -> missing("", e, n).findAny().isEmpty()))
                    .map(e -> path + ": " + e);
        }
        return released.equals(current) ? Stream.empty() : Stream.of(path + ": " + released);
    }

    /** Removes what the API server adds, and moves the object to a namespace that exists. */
    private static void stripServerFields(JsonNode object) {
        ((ObjectNode) object).remove("status");
        var metadata = (ObjectNode) object.get("metadata");
        metadata.remove(List.of("uid", "generation", "creationTimestamp", "deletionTimestamp",
                "deletionGracePeriodSeconds"));
        if (metadata.has("namespace")) {
            metadata.put("namespace", "default");
        }
    }
}
