package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodFilesTest {

    @TempDir
    Path dir;

    @Test
    void an_unreadable_file_is_listed_without_a_value() throws IOException {
        Files.createDirectory(dir.resolve("db-0"));

        var values = new PodFiles(dir).readAll(Optional::of, (_, _) -> {});

        assertThat(values).isEqualTo(Map.of("db-0", Optional.empty()));
    }

    @Test
    void a_file_is_replaced_by_a_rename() throws IOException {
        var files = new PodFiles(dir);
        files.put("db-0", "old");
        var opened = Files.createLink(dir.resolve("opened"), dir.resolve("db-0"));

        files.put("db-0", "new");

        assertThat(opened).hasContent("old");
        assertThat(dir.resolve("db-0")).hasContent("new");
    }
}
