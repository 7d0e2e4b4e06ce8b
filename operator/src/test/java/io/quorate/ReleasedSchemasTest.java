package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.fixture.ReleasedSamples;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What could be said to released versions can be said to this one, and is understood as it was. */
class ReleasedSchemasTest {

    /** Each with the reason why nothing is lost. */
    private static final List<String> MEANT = List.of(
            // Only the API server's own word for an object that no operator has seen.
            ".status: default",
            // Objects that were made then have it written down. It is still 2m, and 5m where another operator reboots.
            ".spec.timeout: default");

    static List<Path> definitions() { return ReleasedSamples.files("crds/*.yaml"); }

    @ParameterizedTest
    @MethodSource("definitions")
    void each_object_of_then_is_one_of_today(Path file) {
        var before = ReleasedSamples.tree(file);
        var now = ReleasedSamples.tree(Path.of("../crds").resolve(file.getFileName()));

        assertThat(now.at("/spec/names")).isEqualTo(before.at("/spec/names"));
        assertThat(now.at("/spec/scope")).isEqualTo(before.at("/spec/scope"));
        assertThat(before.at("/spec/versions").valueStream()).isNotEmpty().allSatisfy(version -> assertThat(
                SchemaNarrowing.places(schema(version), schema(versions(now).filter(v -> v.get("served").asBoolean())
                        .filter(v -> v.get("name").equals(version.get("name"))).findFirst().orElseThrow())))
                .filteredOn(place -> !MEANT.contains(place)).isEmpty());
    }

    @Test
    void each_value_of_the_chart_is_still_taken() {
        var chart = Path.of("../charts/quorate");
        assertThat(ReleasedSamples.files("chart/values.schema.json")).isNotEmpty().allSatisfy(file -> assertThat(
                SchemaNarrowing.places(ReleasedSamples.tree(file),
                        ReleasedSamples.tree(chart.resolve("values.schema.json"))))
                .isEmpty());
        assertThat(ReleasedSamples.files("chart/values.yaml")).isNotEmpty().allSatisfy(
                file -> assertNamed("", ReleasedSamples.tree(file),
                        ReleasedSamples.tree(chart.resolve("values.yaml"))));
    }

    private static void assertNamed(String path, JsonNode before, JsonNode now) {
        before.propertyStream().forEach(value -> {
            assertThat(now.has(value.getKey())).as(path + value.getKey()).isTrue();
            assertNamed(path + value.getKey() + ".", value.getValue(), now.get(value.getKey()));
        });
    }

    private static Stream<JsonNode> versions(JsonNode definition) {
        return definition.at("/spec/versions").valueStream();
    }

    private static JsonNode schema(JsonNode version) { return version.at("/schema/openAPIV3Schema"); }
}
