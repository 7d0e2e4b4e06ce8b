package io.quorate.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A pattern that matches nothing would silently stop selecting tests, and the build would stay green. */
class AreaTest {

    private static final Set<String> NOT_SOURCE = Set.of(".git", "target");

    @Test
    void every_pattern_matches_a_file_of_the_checkout() throws IOException {
        var files = files(Checkout.ROOT);

        assertThat(Stream.of(Area.values()).flatMap(area -> area.globs().stream()))
                .filteredOn(glob -> files.stream().noneMatch(Area.matcher(glob)::matches))
                .as("patterns in Area that match no file").isEmpty();
    }

    @Test
    void an_area_contains_only_its_own_files() {
        assertThat(Area.AGENT.contains("agent/src/main/java/io/quorate/agent/freeze/Cgroup.java")).isTrue();
        assertThat(Area.AGENT.contains("docs/agents.md")).isFalse();
    }

    private static List<Path> files(Path directory) throws IOException {
        var files = Stream.<Path>builder();
        try (var entries = Files.newDirectoryStream(directory, e -> !NOT_SOURCE.contains(e.getFileName().toString()))) {
            for (var entry : entries) {
                (Files.isDirectory(entry) ? files(entry) : List.of(Checkout.ROOT.relativize(entry))).forEach(files);
            }
        }
        return files.build().toList();
    }
}
