package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupTest {

    @TempDir
    Path root;

    private Path createCgroup(String path, String file) throws IOException {
        var directory = Files.createDirectories(root.resolve(path));
        Files.createFile(directory.resolve(file));
        return directory;
    }

    @Test
    void before_linux_5_14_each_process_is_killed_separately() throws Exception {
        var pod = new Cgroup.Version2(createCgroup("pod", "cgroup.freeze"));
        // cat runs until its standard input is closed.
        var process = new ProcessBuilder("cat").start();
        try {
            Files.writeString(createCgroup("pod/app", "cgroup.freeze").resolve("cgroup.procs"), process.pid() + "\n");

            pod.kill();

            assertThat(process.onExit()).succeedsWithin(Duration.ofSeconds(10));
        } finally {
            process.destroyForcibly();
        }
    }
}
