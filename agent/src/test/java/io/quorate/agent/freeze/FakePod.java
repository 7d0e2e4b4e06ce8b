package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A pod whose cgroup v2 files are regular files, so that tests need no root. Whenever a test inspects the pod, it first does what the
 * kernel would have done: it applies {@code cgroup.freeze} and {@code cgroup.kill}, and updates {@code cgroup.events}.
 */
public final class FakePod implements TestPod {

    private final String uid = UUID.randomUUID().toString();
    private final Path cgroupRoot;
    private final Path directory;
    private boolean alive = true;
    private boolean frozen;

    public FakePod(Path scratch) throws IOException {
        cgroupRoot = scratch.resolve("cgroups");
        directory = Files.createDirectories(cgroupRoot.resolve("kubepods/besteffort/pod" + uid));
        Files.writeString(directory.resolve("cgroup.freeze"), "0");
        Files.writeString(directory.resolve("cgroup.kill"), "0");
        applyControlFiles();
    }

    private void applyControlFiles() throws IOException {
        frozen = Files.readString(directory.resolve("cgroup.freeze")).equals("1");
        alive &= !Files.readString(directory.resolve("cgroup.kill")).equals("1");
        Files.writeString(directory.resolve("cgroup.events"),
                "populated " + (alive ? 1 : 0) + "\nfrozen " + (frozen ? 1 : 0) + "\n");
    }

    @Override
    public String uid() { return uid; }

    @Override
    public Path cgroupRoot() { return cgroupRoot; }

    @Override
    public void kill() throws IOException {
        alive = false;
        applyControlFiles();
    }

    @Override
    public boolean isAlive() throws IOException {
        applyControlFiles();
        return alive;
    }

    @Override
    public void assertWriting() throws IOException {
        assertThat(isAlive() && !frozen).as("the pod is running").isTrue();
    }

    @Override
    public void assertNotWriting() throws IOException {
        assertThat(isAlive() && !frozen).as("the pod is running").isFalse();
    }

    @Override
    public void assertFrozen() throws IOException {
        applyControlFiles();
        assertThat(frozen).as("the cgroup is frozen").isTrue();
    }

    @Override
    public void close() {}
}
