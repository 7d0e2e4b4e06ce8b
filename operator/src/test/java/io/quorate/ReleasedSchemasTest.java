package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.fixture.ReleasedSamples;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the current CRDs and chart accept everything that released versions accepted, with the same defaults. */
class ReleasedSchemasTest {

    /** The intended differences from each release, with the reason why they are compatible. */
    private static final Map<String, List<String>> INTENDED = Map.of("d9cd80b", List.of(
            // The default status only describes an object that no operator has reconciled yet.
            ".status: default",
            // Existing objects have the old default stored. It is still 2m, or 5m if another operator reboots the node.
            ".spec.timeout: default"));

    static List<Path> definitions() { return ReleasedSamples.files("crds/*.yaml"); }

    @ParameterizedTest
    @MethodSource("definitions")
    void the_current_crd_accepts_every_released_object(Path file) {
        var release = file.getParent().getParent().getFileName().toString();
        var intended = INTENDED.getOrDefault(release, List.of());
        var released = ReleasedSamples.tree(file);
        var current = ReleasedSamples.tree(Path.of("../crds").resolve(file.getFileName()));

        assertThat(current.at("/spec/names")).isEqualTo(released.at("/spec/names"));
        assertThat(current.at("/spec/scope")).isEqualTo(released.at("/spec/scope"));
        assertThat(released.at("/spec/versions").valueStream()).isNotEmpty().allSatisfy(version -> assertThat(
                SchemaNarrowing.find(schema(version), schema(versions(current).filter(v -> v.get("served").asBoolean())
                        .filter(v -> v.get("name").equals(version.get("name"))).findFirst().orElseThrow())))
                .filteredOn(narrowing -> !intended.contains(narrowing)).isEmpty());
    }

    @Test
    void the_current_chart_accepts_every_released_value() {
        var chart = Path.of("../charts/quorate");
        assertThat(ReleasedSamples.files("chart/values.schema.json")).isNotEmpty().allSatisfy(file -> assertThat(
                SchemaNarrowing.find(ReleasedSamples.tree(file),
                        ReleasedSamples.tree(chart.resolve("values.schema.json"))))
                .isEmpty());
        assertThat(ReleasedSamples.files("chart/values.yaml")).isNotEmpty().allSatisfy(
                file -> assertHasKeys("", ReleasedSamples.tree(file),
                        ReleasedSamples.tree(chart.resolve("values.yaml"))));
    }

    private static void assertHasKeys(String path, JsonNode released, JsonNode current) {
        released.propertyStream().forEach(value -> {
            assertThat(current.has(value.getKey())).as(path + value.getKey()).isTrue();
            assertHasKeys(path + value.getKey() + ".", value.getValue(), current.get(value.getKey()));
        });
    }

    private static Stream<JsonNode> versions(JsonNode definition) {
        return definition.at("/spec/versions").valueStream();
    }

    /** Returns the schema without the messages of the default status, whose wording may change. */
    private static JsonNode schema(JsonNode version) {
        JsonNode schema = version.at("/schema/openAPIV3Schema").deepCopy();
        schema.at("/properties/status/default/conditions").forEach(c -> ((ObjectNode) c).remove("message"));
        return schema;
    }
}
