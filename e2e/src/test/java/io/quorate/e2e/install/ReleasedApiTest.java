package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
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

/** What was written for released versions, and by them: the API server takes it today, and Helm makes the same of it. */
@OnCluster
class ReleasedApiTest {

    private static final Path RELEASED = Path.of("../operator/src/test/resources/released");
    private static final Set<String> OF_THE_API = Set.of("ResourceGroup", "Relocation", "NodeFence", "FencingMethod");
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
    void an_example_is_taken(Path file, ControlPlane plane) {
        assertThat(plane.kubectl("apply", "--dry-run=server", "-f", file.toString())).isNotBlank();
    }

    /** Rules that look into an object are the API server's: what a schema says besides, the operator's tests compare. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("situations")
    void an_object_that_is_there_could_be_made_today(Path file, ControlPlane plane) throws IOException {
        var list = YAML.readTree(file.toFile());
        var objects = (ArrayNode) list.get("items");
        objects.removeIf(o -> !OF_THE_API.contains(o.get("kind").asText()));
        objects.forEach(ReleasedApiTest::bare);
        var manifest = Files.writeString(Files.createTempFile(plane.dir(), "released", ".yaml"),
                YAML.writeValueAsString(list));

        assertThat(plane.kubectlAs("breakglass", "create", "--dry-run=server", "--validate=strict", "-f",
                manifest.toString()).lines()).hasSize(objects.size());
    }

    /**
     * Rights, names and settings: what people have bound, or rely on, is still made. Policies may use other words, and how its
     * Java is tuned is the operator's own matter.
     */
    @ParameterizedTest(name = "{0}")
    @MethodSource("charts")
    void each_value_of_the_chart_does_what_it_did(Path rendered, ControlPlane plane) throws IOException {
        var now = objects(HelmChart.template(plane, "--kube-version", "1.37.2", "-f",
                rendered.resolveSibling("every-value.yaml").toString()));

        assertThat(objects(Files.readString(rendered))).isNotEmpty().allSatisfy((name, before) -> assertThat(
                now.containsKey(name) ? lost("", before, now.get(name)) : Stream.of("all of it")).isEmpty());
    }

    /** By kind, namespace and name. */
    private static Map<String, JsonNode> objects(String manifests) throws IOException {
        var found = new TreeMap<String, JsonNode>();
        YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll().stream().filter(JsonNode::isObject)
                .forEach(o -> {
                    ((ObjectNode) o.get("metadata")).remove("labels");
                    o.findParents("message")
                            .forEach(v -> ((ObjectNode) v).remove(List.of("message", "messageExpression")));
                    o.findValues("env").forEach(env -> ((ArrayNode) env)
                            .removeIf(v -> v.path("name").asText().equals("JAVA_TOOL_OPTIONS")));
                    found.put(o.get("kind").asText() + " " + o.at("/metadata/namespace").asText() + "/"
                            + o.at("/metadata/name").asText(), o);
                });
        return found;
    }

    /** What is missing: a field, or an entry of a list, wherever in the list it is. */
    private static Stream<String> lost(String path, JsonNode before, JsonNode now) {
        if (before.isObject()) {
            return before.propertyStream()
                    .flatMap(f -> lost(path + "." + f.getKey(), f.getValue(), now.path(f.getKey())));
        }
        if (before.isArray()) {
            return before.valueStream()
                    .filter(e -> now.valueStream().noneMatch(n -> lost("", e, n).findAny().isEmpty()))
                    .map(e -> path + ": " + e);
        }
        return before.equals(now) ? Stream.empty() : Stream.of(path + ": " + before);
    }

    /** As somebody would write it down, without what the API server adds. */
    private static void bare(JsonNode object) {
        ((ObjectNode) object).remove("status");
        var metadata = (ObjectNode) object.get("metadata");
        metadata.remove(List.of("uid", "generation", "creationTimestamp", "deletionTimestamp",
                "deletionGracePeriodSeconds"));
        if (metadata.has("namespace")) {
            metadata.put("namespace", "default");
        }
    }
}
