package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.quorate.fixture.ReleasedSamples;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@code apply-crds} recognises the CRDs of released versions as older, so that it upgrades them. */
class ReleasedCrdsTest {

    static List<Path> released() { return ReleasedSamples.files("crds/*.yaml"); }

    @ParameterizedTest
    @MethodSource("released")
    void the_current_crd_has_every_field_and_value_of_the_released_one(Path file) {
        var before = schema(file);
        var now = schema(Path.of("../crds").resolve(file.getFileName()));

        assertThat(before.entries()).contains("v1alpha1", "v1alpha1 spec");
        assertThat(before.missingFrom(now)).isEmpty();
    }

    private static Schema schema(Path file) {
        return Schema.of(ReleasedSamples.read(ReleasedSamples.tree(file), CustomResourceDefinition.class));
    }
}
