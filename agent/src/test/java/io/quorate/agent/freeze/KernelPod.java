package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;

/** A process that writes to a file continuously, in a real cgroup. Needs root. */
public final class KernelPod implements TestPod {

    /** The {@code @MethodSource} of the cgroup hierarchies to test with. */
    public static final String MOUNTS = "io.quorate.agent.freeze.KernelPod#mounts";

    private static final List<Path> USUAL_MOUNTS = List.of(Path.of("/sys/fs/cgroup/freezer"),
            Path.of("/sys/fs/cgroup/unified"), Path.of("/sys/fs/cgroup"));

    private final String uid = UUID.randomUUID().toString();
    private final Path cgroupRoot;
    private final Path directory;
    private final Path container;
    private final Path output;
    private final Process writer;

    /** @param mount one of {@link #mounts} */
    public KernelPod(Path mount, Path scratch) throws IOException {
        cgroupRoot = mount.resolve("quorate-test-" + uid);
        directory = Files.createDirectories(
                cgroupRoot.resolve(
                        "kubepods.slice/kubepods-pod" + uid.replace('-', '_') + ".slice"));
        container = Files.createDirectory(directory.resolve("cri-containerd-1.scope"));
        output = scratch.resolve(uid + ".lines");
        writer = new ProcessBuilder("sh", "-c", "while :; do echo line; done").redirectOutput(output.toFile()).start();
        Files.writeString(container.resolve("cgroup.procs"), Long.toString(writer.pid()), StandardOpenOption.WRITE);
    }

    /** Returns the v1 freezer hierarchy and the v2 hierarchy, each if it is mounted and writable. */
    static List<Path> mounts() {
        var mounts = USUAL_MOUNTS.stream().filter(m -> Files.exists(m.resolve("cgroup.procs")) && Files.isWritable(m)
                && (Files.exists(m.resolve("cgroup.controllers")) || m.endsWith("freezer"))).toList();
        if (mounts.isEmpty()) {
            throw new IllegalStateException("No cgroup freezer is writable: run this test as root on Linux");
        }
        return mounts;
    }

    @Override
    public String uid() { return uid; }

    @Override
    public Path cgroupRoot() { return cgroupRoot; }

    @Override
    public void kill() { writer.destroyForcibly(); }

    @Override
    public boolean isAlive() { return writer.isAlive(); }

    @Override
    public void assertWriting() throws IOException {
        var before = Files.size(output);
        Awaitility.await("the pod writes").until(() -> Files.size(output) > before);
    }

    @Override
    public void assertFrozen() throws IOException, InterruptedException {
        var cgroup = cgroup();
        Awaitility.await("the cgroup is frozen").until(cgroup::isFrozen);
        assertNotWriting();
    }

    /** Waits for a busy loop in another process instead of sleeping, so that the wait grows with the machine's load. */
    @Override
    public void assertNotWriting() throws IOException, InterruptedException {
        var before = Files.size(output);
        assertThat(new ProcessBuilder("sh", "-c", "i=0; while [ $i -lt 20000 ]; do i=$((i+1)); done").start().waitFor())
                .isZero();
        assertThat(Files.size(output)).isEqualTo(before);
    }

    @Override
    public void close() throws IOException {
        kill();
        cgroup().thaw();
        Awaitility.await().until(() -> Files.readAllLines(container.resolve("cgroup.procs")).isEmpty());
        Files.delete(container);
        Files.delete(directory);
        Files.delete(directory.getParent());
        Files.delete(cgroupRoot);
    }
}
