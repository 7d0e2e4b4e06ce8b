package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.fixture.ReleasedSamples;
import io.quorate.sampling.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every released condition type and reason still exists, because alerts and scripts match on them. */
class ReleasedReasonsTest {

    static List<Path> reasons() { return ReleasedSamples.files("reasons.yaml"); }

    @ParameterizedTest
    @MethodSource("reasons")
    void each_released_group_condition_occurs_in_the_corpus(Path file) {
        var current = ReleasedSamples.files(Checkout.CORPUS, "**/then.yaml").map(ReleasedSamples::tree)
                .flatMap(then -> then.path("conditions").propertyStream())
                .map(c -> c.getKey() + " " + String.join(" ", List.of(c.getValue().asText().split(" ")).subList(0, 2)))
                .collect(Collectors.toSet());

        assertThat(conditions(ReleasedSamples.tree(file).get("ResourceGroup")).map(c -> String.join(" ", c.getFirst(),
                c.get(1).toUpperCase(Locale.ROOT), c.get(2)))).isNotEmpty()
                .filteredOn(reason -> !current.contains(reason))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("reasons")
    void each_released_owner_reason_occurs_in_the_corpus(Path file) {
        var current = ReleasedSamples.files(Checkout.CORPUS, "**/then.yaml").map(ReleasedSamples::tree)
                .flatMap(then -> then.path("votes").valueStream())
                .map(vote -> vote.asText().split(" ")[2]).collect(Collectors.toSet());

        assertThat(ReleasedSamples.tree(file).get("owners").valueStream().map(JsonNode::asText)).isNotEmpty()
                .filteredOn(reason -> !current.contains(reason)).isEmpty();
    }

    /** The corpus does not cover these kinds, so this only checks that each word still occurs in the sources. */
    @ParameterizedTest
    @MethodSource("reasons")
    void each_released_relocation_fence_and_method_reason_occurs_in_the_sources(Path file) {
        var words = Checkout.sources().stream().flatMap(source -> words(source).stream())
                .collect(Collectors.toSet());

        assertThat(Stream.of("Relocation", "NodeFence", "FencingMethod").flatMap(kind -> conditions(
                ReleasedSamples.tree(file).get(kind))).flatMap(List::stream)).isNotEmpty()
                .filteredOn(word -> !words.contains(word))
                .isEmpty();
    }

    /** Returns the type, status and reason of each condition of a kind. */
    private static Stream<List<String>> conditions(JsonNode kind) {
        return kind.propertyStream()
                .flatMap(type -> type.getValue().propertyStream().flatMap(status -> status.getValue()
                        .valueStream().map(reason -> List.of(type.getKey(), status.getKey(), reason.asText()))));
    }

    private static Set<String> words(Path source) {
        try {
            return Pattern.compile("\\w+").matcher(Files.readString(source)).results().map(w -> w.group())
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
