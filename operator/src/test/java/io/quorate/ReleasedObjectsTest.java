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

/** Objects of the API as released versions wrote them: this one knows every field, and keeps it. */
class ReleasedObjectsTest {

    static List<Path> situations() { return ReleasedSamples.situations(); }

    @ParameterizedTest
    @MethodSource("situations")
    void what_is_read_is_all_there_was(Path situation) {
        assertThat(Stream.of(ResourceGroup.class, Relocation.class, NodeFence.class, FencingMethod.class)
                .flatMap(kind -> ReleasedSamples.objects(situation, kind.getSimpleName()).flatMap(o -> lost(o, kind))))
                .isEmpty();
    }

    private static Stream<String> lost(JsonNode object, Class<? extends HasMetadata> kind) {
        var read = ReleasedSamples.tree(Serialization.asJson(ReleasedSamples.read(object, kind)));
        return Stream.of("spec", "status").filter(object::has)
                .flatMap(part -> lost(kind.getSimpleName() + "." + part, object.get(part), read.path(part)));
    }

    private static Stream<String> lost(String path, JsonNode before, JsonNode now) {
        if (before.isObject()) {
            return before.propertyStream()
                    .flatMap(f -> lost(path + "." + f.getKey(), f.getValue(), now.path(f.getKey())));
        }
        return before.equals(now) ? Stream.empty() : Stream.of(path + " was " + before + ", is " + now);
    }
}
