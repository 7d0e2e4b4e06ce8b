package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A process that writes without end, in a control group as a kubelet makes it for a pod; on this machine's kernel. */
public final class WritingPod implements AutoCloseable {

    private static final List<Path> MOUNTS = List.of(Path.of("/sys/fs/cgroup/freezer"),
            Path.of("/sys/fs/cgroup/unified"), Path.of("/sys/fs/cgroup"));

    public final String uid = UUID.randomUUID().toString();
    /** Where this pod's control groups are mounted, as far as an agent is to see. */
    public final Path root;
    private final Path group;
    private final Path lines;
    private final Process writer;

    /** @param mount one of {@link #mounts} */
    public WritingPod(Path mount, Path dir) throws IOException {
        root = mount.resolve("quorate-test-" + uid);
        group = Files.createDirectories(
                root.resolve("kubepods-besteffort.slice/kubepods-besteffort-pod" + uid.replace('-', '_') + ".slice"));
        lines = dir.resolve(uid + ".lines");
        writer = new ProcessBuilder("sh", "-c", "while :; do echo line; done").redirectOutput(lines.toFile()).start();
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(writer.pid()), StandardOpenOption.WRITE);
    }

    /** Of version 1 and 2, where the kernel has both; none where nobody may make groups. */
    static Stream<Path> mounts() {
        return MOUNTS.stream().filter(m -> Files.exists(m.resolve("cgroup.procs")) && Files.isWritable(m)
                && (Files.exists(m.resolve("cgroup.controllers")) || m.endsWith("freezer")));
    }

    public Cgroup group() throws IOException {
        return Cgroup.find(root, Set.of(uid)).get(uid);
    }

    public void kill() { writer.destroyForcibly(); }

    public boolean isAlive() { return writer.isAlive(); }

    public void assertWriting() throws IOException {
        var before = Files.size(lines);
        Awaitility.await("it writes").until(() -> Files.size(lines) > before);
    }

    public void assertFrozen() throws IOException, InterruptedException {
        var found = group();
        Awaitility.await("it is frozen").until(found::isFrozen);
        assertNotWriting();
    }

    /** Another process does much meanwhile. */
    void assertNotWriting() throws IOException, InterruptedException {
        var before = Files.size(lines);
        assertThat(new ProcessBuilder("sh", "-c", "i=0; while [ $i -lt 20000 ]; do i=$((i+1)); done").start().waitFor())
                .isZero();
        assertThat(Files.size(lines)).isEqualTo(before);
    }

    @Override
    public void close() throws IOException {
        kill();
        group().thaw();
        Awaitility.await().until(() -> Files.readAllLines(group.resolve("cgroup.procs")).isEmpty());
        Files.delete(group);
        Files.delete(group.getParent());
        Files.delete(root);
    }
}
