package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.fixture.ReleasedSamples;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the current API classes keep every field of the objects that released versions wrote. */
class ReleasedObjectsTest {

    static List<Path> situations() { return ReleasedSamples.situations(); }

    @ParameterizedTest
    @MethodSource("situations")
    void every_field_of_spec_and_status_survives_deserialization(Path situation) {
        assertThat(Stream.of(ResourceGroup.class, Relocation.class, NodeFence.class, FencingMethod.class)
                .flatMap(kind -> ReleasedSamples.objects(situation, kind.getSimpleName())
                        .flatMap(o -> differences(o, kind))))
                .isEmpty();
    }

    private static Stream<String> differences(JsonNode object, Class<? extends HasMetadata> kind) {
        var read = ReleasedSamples.tree(Serialization.asJson(ReleasedSamples.read(object, kind)));
        return Stream.of("spec", "status").filter(object::has)
                .flatMap(part -> differences(kind.getSimpleName() + "." + part, object.get(part), read.path(part)));
    }

    private static Stream<String> differences(String path, JsonNode released, JsonNode current) {
        if (released.isObject()) {
            return released.propertyStream()
                    .flatMap(f -> differences(path + "." + f.getKey(), f.getValue(), current.path(f.getKey())));
        }
        return released.equals(current) ? Stream.empty() : Stream.of(path + " was " + released + ", is " + current);
    }
}
