package io.quorate.agent.freeze;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** The control group of a pod: all its processes, and all that will yet be started there. */
public sealed interface Cgroup {

    /** From the root to a pod: a slice of the kubelet's own, its pods, their class, the pod. */
    int DEPTH = 5;

    /** Halts all processes, and those to come. They know nothing of it. */
    void freeze() throws IOException;

    /** Whether they were to be halted last, also if one of them still hangs in the kernel. */
    boolean isFreezeRequested() throws IOException;

    /** Whether nothing runs there any more. */
    boolean isFrozen() throws IOException;

    /** Whether there is any process, halted or not. */
    boolean isPopulated() throws IOException;

    /** All go on. */
    void thaw() throws IOException;

    /** Ends what is frozen. */
    void kill() throws IOException;

    /**
     * Those of several pods, in one walk. A pod that has none yet is left out.
     *
     * @param root where the control groups are mounted
     * @param pods their uids
     */
    static Map<String, Cgroup> find(Path root, Set<String> pods) throws IOException {
        var found = new HashMap<String, Cgroup>();
        // Where both versions are mounted, processes are halted by version 1.
        var freezer = root.resolve("freezer");
        Files.walkFileTree(Files.isDirectory(freezer) ? freezer : root, Set.of(), DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                // What is deepest comes as a file, whatever it is.
                return attributes.isDirectory() ? preVisitDirectory(file, attributes) : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                var pod = pod(folder.getFileName().toString());
                if (pods.contains(pod)) {
                    at(folder).ifPresent(g -> found.put(pod, g));
                }
                return found.size() == pods.size() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }

            // Groups of others come and go.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException why) { return FileVisitResult.CONTINUE; }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, IOException why) { return FileVisitResult.CONTINUE; }
        });
        return found;
    }

    /** The kubelet has two ways to name them: {@code pod8a-7d}, and {@code kubepods-burstable-pod8a_7d.slice}. */
    private static String pod(String folder) {
        var name = folder.substring(folder.lastIndexOf("pod") + 3);
        return name.endsWith(".slice") ? name.substring(0, name.length() - 6).replace('_', '-') : name;
    }

    /** Where version 1 is mounted, a pod has a folder for each controller, and one of them can halt it. */
    private static Optional<Cgroup> at(Path folder) {
        return Files.exists(folder.resolve(Version2.FREEZE))
                ? Optional.of(new Version2(folder))
                : Optional.<Cgroup>of(new Version1(folder))
                        .filter(_ -> Files.exists(folder.resolve(Version1.STATE)));
    }

    /** Of control groups version 2. */
    record Version2(Path folder) implements Cgroup {

        private static final String FREEZE = "cgroup.freeze";

        @Override
        public void freeze() throws IOException { write(FREEZE, "1"); }

        @Override
        public boolean isFreezeRequested() throws IOException {
            return Files.readString(folder.resolve(FREEZE)).strip().equals("1");
        }

        @Override
        public boolean isFrozen() throws IOException { return is("frozen 1"); }

        @Override
        public boolean isPopulated() throws IOException { return is("populated 1"); }

        private boolean is(String event) throws IOException {
            return Files.readAllLines(folder.resolve("cgroup.events")).contains(event);
        }

        @Override
        public void thaw() throws IOException { write(FREEZE, "0"); }

        @Override
        public void kill() throws IOException { write("cgroup.kill", "1"); }

        private void write(String file, String value) throws IOException {
            Files.writeString(folder.resolve(file), value, StandardOpenOption.WRITE);
        }
    }

    /** Of version 1, where a process that is killed dies only once it is thawed. It needs the machine's process ids. */
    record Version1(Path folder) implements Cgroup {

        private static final String STATE = "freezer.state";
        /** So often it looks whether what was killed has ended: that takes no time, unless the kernel holds it. */
        private static final int LOOKS = 20;
        private static final Duration PAUSE = Duration.ofMillis(1);

        @Override
        public void freeze() throws IOException { write("FROZEN"); }

        @Override
        public boolean isFreezeRequested() throws IOException { return !state().equals("THAWED"); }

        @Override
        public boolean isFrozen() throws IOException { return state().equals("FROZEN"); }

        @Override
        public boolean isPopulated() throws IOException { return !processes().isEmpty(); }

        @Override
        public void thaw() throws IOException { write("THAWED"); }

        @Override
        public void kill() throws IOException {
            var all = processes();
            for (var pid : all) {
                var process = ProcessHandle.of(pid);
                if (process.isEmpty() || !process.get().destroyForcibly()) {
                    throw new IOException("process " + pid + " can't be killed");
                }
            }
            if (!all.isEmpty()) {
                thaw();
                for (var look = 0; look < LOOKS && !Collections.disjoint(processes(), all); look++) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
                // A container that is started there meanwhile is not to run.
                freeze();
            }
        }

        private Set<Long> processes() throws IOException {
            var all = new HashSet<Long>();
            try (var below = Files.walk(folder)) {
                for (var file : below.filter(f -> f.endsWith("cgroup.procs")).toList()) {
                    Files.readAllLines(file).forEach(pid -> all.add(Long.parseLong(pid)));
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            return all;
        }

        private String state() throws IOException { return Files.readString(folder.resolve(STATE)).strip(); }

        private void write(String state) throws IOException {
            Files.writeString(folder.resolve(STATE), state, StandardOpenOption.WRITE);
        }
    }
}
