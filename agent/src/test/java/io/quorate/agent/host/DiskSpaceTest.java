package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {

    @TempDir
    Path dir;

    @Test
    void a_full_disk_is_reported_before_a_write_fails() {
        var unlimited = Path.of("/proc");

        assertThat(DiskSpace.problem(dir, 0)).isEmpty();
        assertThat(DiskSpace.problem(dir, Long.MAX_VALUE)).contains(dir + " is full");
        assertThat(DiskSpace.problem(unlimited, Long.MAX_VALUE)).as("the file system reports no size")
                .isNotEqualTo(Optional.of(unlimited + " is full"));
    }
}
