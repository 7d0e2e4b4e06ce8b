package io.quorate.agent.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Covers the devices that must be refused. The end-to-end tests have working ones. */
@EnabledOnOs(OS.LINUX)
class LinuxWatchdogTest {

    @TempDir
    Path root;

    private void assertRefused(String message) {
        var watchdog = new LinuxWatchdog(root, Path.of("/dev/watchdog"));

        assertThatThrownBy(() -> watchdog.feed(Duration.ofSeconds(5))).hasMessageStartingWith("/dev/watchdog ")
                .hasMessageContaining(message);
        assertThatCode(watchdog::disarm).doesNotThrowAnyException();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }

    @Test
    void a_missing_device_names_the_remedy() {
        assertRefused("no such file); load a driver");
    }

    @Test
    void nothing_is_written_to_a_file_that_is_no_watchdog() throws IOException {
        var disk = write("dev/watchdog", "data");

        assertRefused("is not a watchdog");

        assertThat(disk).hasContent("data");
    }

    @Test
    void a_device_that_cannot_be_stopped_is_not_opened() throws IOException {
        var _ = write("sys/class/watchdog/watchdog0/nowayout", "1\n");

        assertRefused("nowayout=0");
    }
}
