package io.quorate.agent.freeze;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** The cgroup of a pod. It contains all of the pod's processes, including those that start later. */
public sealed interface Cgroup {

    Path directory();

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

    /** Undoes what {@link #freeze} did to the cgroups of the containers. Their processes stay frozen while the pod's cgroup is. */
    void thawContainers() throws IOException;

    /** Kills all processes of a frozen cgroup. */
    void kill() throws IOException;

    /** Returns the ID of a process in each container that has any. The caller must be in the host's PID namespace. */
    default List<Long> oneProcessPerContainer() throws IOException {
        var pids = new ArrayList<Long>();
        for (var container : CgroupSearch.children(directory())) {
            processIds(container).stream().min(Long::compare).ifPresent(pids::add);
        }
        return pids;
    }

    /**
     * Finds the cgroups of several pods in one search.
     *
     * @param root the mount point of the cgroup file system
     * @return the cgroups by pod UID, without the pods that have no cgroup yet
     */
    static Map<String, Cgroup> find(Path root, Set<String> podUids) throws IOException {
        return CgroupSearch.find(root, podUids);
    }

    /** Empty for a directory without a freezer: with cgroup v1, a pod has one directory per controller. */
    static Optional<Cgroup> at(Path directory) {
        return Files.exists(directory.resolve(Version2.FREEZE_FILE))
                ? Optional.of(new Version2(directory))
                : Optional.<Cgroup>of(new Version1(directory))
                        .filter(_ -> Files.exists(directory.resolve(Version1.STATE_FILE)));
    }

    /** Returns the processes of a cgroup and its descendants. The caller must be in the host's PID namespace. */
    private static Set<Long> processIds(Path directory) throws IOException {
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

    /** Sends SIGKILL to each process of a frozen cgroup, and returns their IDs. */
    private static Set<Long> killProcesses(Path directory) throws IOException {
        var pids = processIds(directory);
        for (var pid : pids) {
            var process = ProcessHandle.of(pid);
            if (process.isEmpty() || !process.get().destroyForcibly()) {
                throw new IOException("Cannot send SIGKILL to process " + pid + " in cgroup " + directory);
            }
        }
        return pids;
    }

    /**
     * A cgroup in the unified hierarchy (cgroup v2). The containers' own cgroups are frozen too, for two reasons. systemd 252.4 to 255
     * thaws the pod's slice when it stops a container. And runc reads only a container's own {@code cgroup.freeze}: if that is not set,
     * an exec probe hangs for minutes instead of failing.
     */
    record Version2(Path directory) implements Cgroup {

        private static final String FREEZE_FILE = "cgroup.freeze";
        /** Exists from Linux 5.14. */
        private static final String KILL_FILE = "cgroup.kill";

        @Override
        public void freeze() throws IOException {
            write(FREEZE_FILE, "1");
            setContainersFrozen(true);
        }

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
        public void thaw() throws IOException {
            // The pod's cgroup comes last, so that isFreezeRequested stays true if this process dies in between.
            thawContainers();
            write(FREEZE_FILE, "0");
        }

        @Override
        public void thawContainers() throws IOException { setContainersFrozen(false); }

        /** A container without processes is always thawed, because runc refuses to delete a container that is frozen. */
        private void setContainersFrozen(boolean frozen) throws IOException {
            for (var container : CgroupSearch.children(directory)) {
                try {
                    var cgroup = new Version2(container);
                    cgroup.write(FREEZE_FILE, frozen && cgroup.isPopulated() ? "1" : "0");
                } catch (IOException e) {
                    // The container may have just been removed.
                    if (Files.exists(container)) {
                        throw e;
                    }
                }
            }
        }

        @Override
        public void kill() throws IOException {
            if (Files.exists(directory.resolve(KILL_FILE))) {
                write(KILL_FILE, "1");
            } else {
                killProcesses(directory);
            }
        }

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
        public boolean isPopulated() throws IOException { return !processIds(directory).isEmpty(); }

        @Override
        public void thaw() throws IOException { writeState("THAWED"); }

        /** With version 1, the containers' cgroups report the state of the pod's, so only that one is frozen. */
        @Override
        public void thawContainers() {}

        @Override
        public void kill() throws IOException {
            var pids = killProcesses(directory);
            if (!pids.isEmpty()) {
                thaw();
                for (var poll = 0; poll < MAX_EXIT_POLLS
                        && !Collections.disjoint(processIds(directory), pids); poll++) {
                    LockSupport.parkNanos(EXIT_POLL_INTERVAL.toNanos());
                }
                // Freeze the cgroup again, so that a container that the kubelet restarts does not run.
                freeze();
            }
        }

        private String readState() throws IOException {
            return Files.readString(directory.resolve(STATE_FILE)).strip();
        }

        private void writeState(String state) throws IOException {
            Files.writeString(directory.resolve(STATE_FILE), state, StandardOpenOption.WRITE);
        }
    }
}
