package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.sampling.Checkout;
import io.quorate.fixture.ReleasedSamples;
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

/** Alerts and scripts go by what released versions said in conditions: it is said today, too. */
class ReleasedReasonsTest {

    static List<Path> reasons() { return ReleasedSamples.files("reasons.yaml"); }

    @ParameterizedTest
    @MethodSource("reasons")
    void a_group_has_each_condition_with_each_reason(Path file) {
        var said = ReleasedSamples.files(Checkout.CORPUS, "**/then.yaml").map(ReleasedSamples::tree)
                .flatMap(then -> then.path("conditions").propertyStream())
                .map(c -> c.getKey() + " " + String.join(" ", List.of(c.getValue().asText().split(" ")).subList(0, 2)))
                .collect(Collectors.toSet());

        assertThat(conditions(ReleasedSamples.tree(file).get("ResourceGroup")).map(c -> String.join(" ", c.getFirst(),
                c.get(1).toUpperCase(Locale.ROOT), c.get(2)))).isNotEmpty().filteredOn(reason -> !said.contains(reason))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("reasons")
    void an_owner_has_each_reason(Path file) {
        var said = ReleasedSamples.files(Checkout.CORPUS, "**/then.yaml").map(ReleasedSamples::tree)
                .flatMap(then -> then.path("votes").valueStream())
                .map(vote -> vote.asText().split(" ")[2]).collect(Collectors.toSet());

        assertThat(ReleasedSamples.tree(file).get("owners").valueStream().map(JsonNode::asText)).isNotEmpty()
                .filteredOn(reason -> !said.contains(reason)).isEmpty();
    }

    /** No corpus tells of these: it is seen that the words are there. */
    @ParameterizedTest
    @MethodSource("reasons")
    void relocations_fences_and_methods_have_the_words(Path file) {
        var words = Checkout.sources().stream().flatMap(source -> words(source).stream())
                .collect(Collectors.toSet());

        assertThat(Stream.of("Relocation", "NodeFence", "FencingMethod").flatMap(kind -> conditions(
                ReleasedSamples.tree(file).get(kind))).flatMap(List::stream)).isNotEmpty()
                .filteredOn(word -> !words.contains(word))
                .isEmpty();
    }

    /** Type, answer and reason of each. */
    private static Stream<List<String>> conditions(JsonNode kind) {
        return kind.propertyStream()
                .flatMap(type -> type.getValue().propertyStream().flatMap(answer -> answer.getValue()
                        .valueStream().map(reason -> List.of(type.getKey(), answer.getKey(), reason.asText()))));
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
