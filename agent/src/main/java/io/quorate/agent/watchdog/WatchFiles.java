package io.quorate.agent.watchdog;

import io.quorate.agent.host.LockFile;
import io.quorate.agent.host.PodFiles;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The directory that the agents and guards of one node and one watchdog device share. It belongs on a memory file system. */
public final class WatchFiles {

    private static final String DEVICE_FILE = "device";

    private final PodFiles root;
    /** Only the agent writes these. */
    final PodFiles watches;
    /** Only the guard that holds {@link #guardLock} writes these. */
    final PodFiles statuses;

    public WatchFiles(Path directory) throws IOException {
        root = new PodFiles(directory);
        watches = new PodFiles(directory.resolve("watches"));
        statuses = new PodFiles(directory.resolve("statuses"));
    }

    /** The value is empty for a file that is unreadable or malformed. */
    Map<String, Optional<Watch>> readWatches() throws IOException {
        return watches.readAll(Watch::parse, (_, _) -> {});
    }

    /** The value is empty for a file that is unreadable or malformed. */
    Map<String, Optional<WatchStatus>> readStatuses() throws IOException {
        return statuses.readAll(WatchStatus::parse, (_, _) -> {});
    }

    /** Returns why the watchdog cannot be used, or empty text if it can. */
    String deviceProblem() {
        try {
            return Files.readString(root.directory().resolve(DEVICE_FILE));
        } catch (IOException _) {
            return "the guard has not checked the device yet";
        }
    }

    void setDeviceProblem(String problem) throws IOException { root.put(DEVICE_FILE, problem); }

    /** The guard that may open the device holds this. */
    LockFile guardLock() { return lock("guard"); }

    /** A guard holds this while it waits for {@link #guardLock}. */
    LockFile nextGuardLock() {
        return lock("next-guard");
    }

    /** An agent holds this while it waits for its predecessor, to show that it will renew the watches. */
    public LockFile nextAgentLock() {
        return lock("next-agent");
    }

    private LockFile lock(String name) { return new LockFile(root.directory().resolve(name)); }
}
