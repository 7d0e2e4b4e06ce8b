package io.quorate.agent.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks that the agent can still persist files in a directory. */
public final class DiskSpace {

    /** Enough for the files of several hundred groups. A disk with less free space counts as full. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private DiskSpace() {}

    /** Why the agent cannot write to the directory, or empty if it can. */
    public static Optional<String> problem(Path directory) {
        return problem(directory, MIN_FREE_BYTES);
    }

    public static Optional<String> problem(Path directory, long minFreeBytes) {
        if (!Files.isWritable(directory)) {
            return Optional.of(directory + " is not writable");
        }
        var disk = directory.toFile();
        // A memory file system may report no size, and is then never full.
        return disk.getTotalSpace() > 0 && disk.getFreeSpace() < minFreeBytes
                ? Optional.of(directory + " is full")
                : Optional.empty();
    }
}
