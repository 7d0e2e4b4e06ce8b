package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code AgentFaultsTest} has a disk that is really full. */
class DiskHealthTest {
    @TempDir
    Path dir;
    private Path state;
    private Path reserve;
    private DiskHealth disk;

    @BeforeEach
    void createDirectories() throws IOException {
        state = Files.createDirectory(dir.resolve("state"));
        reserve = Files.createDirectory(dir.resolve("reserve"));
        disk = new DiskHealth(state);
    }

    @Test
    void a_write_that_cannot_create_its_file_takes_a_spare() throws IOException {
        disk.check(1, Duration.ZERO);
        Files.createSymbolicLink(state.resolve("vote.half"), dir.resolve("missing/file"));

        AtomicFile.write(state.resolve("vote"), "sealed");

        assertThat(state.resolve("vote")).hasContent("sealed");
    }

    @Test
    void a_reserve_that_cannot_be_refilled_is_reported_once_it_is_too_small() throws IOException {
        disk.check(1, Duration.ZERO);
        Files.createDirectory(reserve.resolve("unfinished"));

        disk.check(11, Duration.ZERO);
        assertThat(disk.problem(Duration.ZERO)).isEmpty();
        disk.check(12, Duration.ZERO);
        assertThat(disk.problem(Duration.ZERO)).contains(dir + " is full, and the agent's reserve is used up");
    }

    @Test
    void a_failing_write_is_reported_until_one_succeeds() throws IOException {
        var obstacle = Files.createDirectory(reserve.resolve("probe"));
        disk.check(1, Duration.ZERO);
        assertThat(disk.problem(Duration.ZERO)).get().asString().startsWith(dir + " cannot be written: ");

        Files.delete(obstacle);
        disk.check(0, Duration.ZERO);

        assertThat(disk.problem(Duration.ZERO)).isEmpty();
    }

    @Test
    void an_empty_spare_is_replaced() throws IOException {
        var spare = Files.createFile(reserve.resolve("spare-0"));

        disk.check(1, Duration.ZERO);

        assertThat(spare).isNotEmptyFile();
    }

    @Test
    void a_failed_seal_is_reported_although_the_check_passes() {
        disk.onFailedWrite(new IOException("Operation not permitted"), Duration.ZERO);
        disk.check(1, Duration.ZERO);

        assertThat(disk.problem(Duration.ofSeconds(9))).contains(dir + " cannot be written: Operation not permitted");
        assertThat(disk.problem(Duration.ofSeconds(10))).isEmpty();
    }

    @Test
    void a_write_that_hangs_is_reported_after_ten_seconds() throws IOException, InterruptedException {
        var pipe = reserve.resolve("probe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

        var check = Thread.ofPlatform().daemon().start(() -> disk.check(1, Duration.ZERO));

        Awaitility.await().untilAsserted(
                () -> assertThat(disk.problem(Duration.ofSeconds(10))).contains(dir + " does not complete writes"));
        assertThat(disk.problem(Duration.ofSeconds(9))).isEmpty();
        try (var _ = Files.newInputStream(pipe)) {
            check.join();
        }
    }
}
