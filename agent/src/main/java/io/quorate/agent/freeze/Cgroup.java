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

/** The cgroup of a pod. It contains all of the pod's processes, including those that start later. */
public sealed interface Cgroup {

    /** The deepest level searched. A pod's cgroup may be nested in the kubelet's own slice, kubepods, and a QoS class. */
    int MAX_DEPTH = 5;

    /** Asks the cgroup freezer to suspend all current and future processes. The processes receive no signal. */
    void freeze() throws IOException;

    /** Returns whether a freeze has been requested, even if a process that is blocked in the kernel is not frozen yet. */
    boolean isFreezeRequested() throws IOException;

    /** Returns whether the freeze is complete. */
    boolean isFrozen() throws IOException;

    /** Returns whether the cgroup contains any process, frozen or not. */
    boolean isPopulated() throws IOException;

    /** Resumes all processes. */
    void thaw() throws IOException;

    /** Kills all processes of a frozen cgroup. */
    void kill() throws IOException;

    /**
     * Finds the cgroups of several pods in one walk of the hierarchy.
     *
     * @param root the mount point of the cgroup file system
     * @return the cgroups by pod UID, without the pods that have no cgroup yet
     */
    static Map<String, Cgroup> find(Path root, Set<String> podUids) throws IOException {
        var found = new HashMap<String, Cgroup>();
        // If both cgroup versions are mounted, use the freezer controller of version 1.
        var freezer = root.resolve("freezer");
        Files.walkFileTree(Files.isDirectory(freezer) ? freezer : root, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                // At the maximum depth, walkFileTree reports directories as files.
                return attributes.isDirectory() ? preVisitDirectory(file, attributes) : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                var podUid = podUid(directory.getFileName().toString());
                if (podUids.contains(podUid)) {
                    at(directory).ifPresent(cgroup -> found.put(podUid, cgroup));
                }
                return found.size() == podUids.size() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }

            // Other cgroups may be deleted during the walk.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) { return FileVisitResult.CONTINUE; }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** The cgroupfs driver names a pod's cgroup {@code pod8a-7d}, and the systemd driver {@code kubepods-burstable-pod8a_7d.slice}. */
    private static String podUid(String directoryName) {
        var name = directoryName.substring(directoryName.lastIndexOf("pod") + 3);
        return name.endsWith(".slice") ? name.substring(0, name.length() - 6).replace('_', '-') : name;
    }

    /** Empty for a directory without a freezer: with cgroup v1, a pod has one directory per controller. */
    private static Optional<Cgroup> at(Path directory) {
        return Files.exists(directory.resolve(Version2.FREEZE_FILE))
                ? Optional.of(new Version2(directory))
                : Optional.<Cgroup>of(new Version1(directory))
                        .filter(_ -> Files.exists(directory.resolve(Version1.STATE_FILE)));
    }

    /** A cgroup in the unified hierarchy (cgroup v2). */
    record Version2(Path directory) implements Cgroup {

        private static final String FREEZE_FILE = "cgroup.freeze";

        @Override
        public void freeze() throws IOException { write(FREEZE_FILE, "1"); }

        @Override
        public boolean isFreezeRequested() throws IOException {
            return Files.readString(directory.resolve(FREEZE_FILE)).strip().equals("1");
        }

        @Override
        public boolean isFrozen() throws IOException { return hasEvent("frozen 1"); }

        @Override
        public boolean isPopulated() throws IOException { return hasEvent("populated 1"); }

        private boolean hasEvent(String event) throws IOException {
            return Files.readAllLines(directory.resolve("cgroup.events")).contains(event);
        }

        @Override
        public void thaw() throws IOException { write(FREEZE_FILE, "0"); }

        @Override
        public void kill() throws IOException { write("cgroup.kill", "1"); }

        private void write(String file, String value) throws IOException {
            Files.writeString(directory.resolve(file), value, StandardOpenOption.WRITE);
        }
    }

    /**
     * A cgroup of the v1 freezer controller. Version 1 has no {@code cgroup.kill}, so the caller must be in the host's PID namespace to send
     * SIGKILL, and a killed process exits only after the cgroup is thawed.
     */
    record Version1(Path directory) implements Cgroup {

        private static final String STATE_FILE = "freezer.state";
        /** A killed process exits at once unless it is blocked in the kernel, so a short wait is enough. */
        private static final int MAX_EXIT_POLLS = 20;
        private static final Duration EXIT_POLL_INTERVAL = Duration.ofMillis(1);

        @Override
        public void freeze() throws IOException { writeState("FROZEN"); }

        @Override
        public boolean isFreezeRequested() throws IOException { return !readState().equals("THAWED"); }

        @Override
        public boolean isFrozen() throws IOException { return readState().equals("FROZEN"); }

        @Override
        public boolean isPopulated() throws IOException { return !processIds().isEmpty(); }

        @Override
        public void thaw() throws IOException { writeState("THAWED"); }

        @Override
        public void kill() throws IOException {
            var pids = processIds();
            for (var pid : pids) {
                var process = ProcessHandle.of(pid);
                if (process.isEmpty() || !process.get().destroyForcibly()) {
                    throw new IOException("Cannot send SIGKILL to process " + pid + " in cgroup " + directory);
                }
            }
            if (!pids.isEmpty()) {
                thaw();
                for (var poll = 0; poll < MAX_EXIT_POLLS && !Collections.disjoint(processIds(), pids); poll++) {
                    LockSupport.parkNanos(EXIT_POLL_INTERVAL.toNanos());
                }
                // Freeze the cgroup again, so that a container that the kubelet restarts does not run.
                freeze();
            }
        }

        private Set<Long> processIds() throws IOException {
            var pids = new HashSet<Long>();
            try (var descendants = Files.walk(directory)) {
                for (var file : descendants.filter(f -> f.endsWith("cgroup.procs")).toList()) {
                    Files.readAllLines(file).forEach(pid -> pids.add(Long.parseLong(pid)));
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            return pids;
        }

        private String readState() throws IOException {
            return Files.readString(directory.resolve(STATE_FILE)).strip();
        }

        private void writeState(String state) throws IOException {
            Files.writeString(directory.resolve(STATE_FILE), state, StandardOpenOption.WRITE);
        }
    }
}
