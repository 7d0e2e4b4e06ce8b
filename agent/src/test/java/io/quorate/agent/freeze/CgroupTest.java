package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
    void on_cgroup_v2_the_containers_with_processes_are_frozen_and_thawed_with_the_pod() throws IOException {
        var pod = new Cgroup.Version2(createCgroup("pod", "cgroup.freeze"));
        var app = createRunningContainer("pod/app");
        var sidecar = createRunningContainer("pod/sidecar");
        var cgroups = List.of(pod.directory(), app, sidecar);

        pod.freeze();
        assertThat(cgroups).allSatisfy(cgroup -> assertThat(cgroup.resolve("cgroup.freeze")).hasContent("1"));

        Files.writeString(app.resolve("cgroup.events"), "populated 0\n");
        pod.freeze();
        assertThat(app.resolve("cgroup.freeze")).as("runc can delete the container").hasContent("0");
        assertThat(sidecar.resolve("cgroup.freeze")).hasContent("1");

        pod.thaw();
        assertThat(cgroups).allSatisfy(cgroup -> assertThat(cgroup.resolve("cgroup.freeze")).hasContent("0"));
    }

    private Path createRunningContainer(String path) throws IOException {
        var directory = createCgroup(path, "cgroup.freeze");
        Files.writeString(directory.resolve("cgroup.events"), "populated 1\n");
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
