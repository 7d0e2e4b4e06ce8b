package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.fixture.ReleasedSamples;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that each command still prints the JSON that a release printed for the same objects. It may add fields. */
class ReleasedOutputTest {

    /** Texts for people, the current time and the version. Only their type must stay. */
    private static final Set<String> VARIABLE = Set.of("why", "text", "notice", "until", "plugin");

    static List<Path> outputs() { return ReleasedSamples.files("output/*.json"); }

    @ParameterizedTest
    @MethodSource("outputs")
    void each_released_field_has_the_same_value(Path sample, @TempDir Path dir) throws IOException {
        var arguments = ReleasedSamples.tree(sample.resolveSibling("commands.yaml"))
                .get(sample.getFileName().toString()).asText();
        var out = new StringWriter();
        var err = new StringWriter();

        try (var server = new SnapshotServer(
                ReleasedSamples.tree(sample.resolveSibling("cluster.yaml")).get("items"))) {
            CommandLine.run(new PrintWriter(out, true), new PrintWriter(err, true),
                    (arguments + " -o json --kubeconfig=" + server.writeKubeconfig(dir)).split(" ", -1));
        }

        assertThat(out.toString()).as("the output, with the errors: %s", err).isNotBlank();
        assertKept("", ReleasedSamples.tree(sample), new ObjectMapper().readTree(out.toString()));
    }

    private static void assertKept(String path, JsonNode released, JsonNode current) {
        assertThat(current.getNodeType()).as(path).isEqualTo(released.getNodeType());
        if (released.isObject()) {
            released.forEachEntry((key, value) -> assertKept(path + "/" + key, value, current.path(key)));
        } else if (released.isArray()) {
            assertThat(current).as(path).hasSameSizeAs(released);
            IntStream.range(0, released.size())
                    .forEach(i -> assertKept(path + "/" + i, released.get(i), current.get(i)));
        } else if (!VARIABLE.contains(path.substring(path.lastIndexOf('/') + 1))) {
            assertThat(current).as(path).isEqualTo(released);
        }
    }
}
