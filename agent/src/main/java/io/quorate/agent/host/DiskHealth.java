package io.quorate.agent.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Finds out before a failover whether the agent could persist its part of it. A voter at rest writes nothing, so it would not notice. */
public final class DiskHealth {
    public static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    /** A failover rewrites a group's assignment and its voter state about four times each. */
    private static final int WRITES_PER_FAILOVER = 8;
    /** Groups can be added while the disk is full. */
    private static final int EXTRA_SPARES = 64;

    private final Path directory;
    private final DiskReserve reserve;
    private volatile Optional<String> failedWrite = Optional.empty();
    private volatile Duration failedAt = Duration.ZERO;
    private volatile Optional<String> lastProblem = Optional.empty();
    private volatile Optional<Duration> checkingSince = Optional.empty();

    /** @param directory holds the voter's state */
    public DiskHealth(Path directory) {
        this.directory = directory;
        reserve = DiskReserve.beside(directory);
    }

    /** Writes to the disk, and refills the reserve for three failovers of each group. Blocks for as long as the disk does. */
    public void check(int groups, Duration now) {
        checkingSince = Optional.of(now);
        try {
            if (groups > 0 || lastProblem.isPresent() || !Files.exists(reserve.directory())) {
                reserve.probe();
            }
            try (var siblings = Files.list(directory.getParent())) {
                var locked = siblings.filter(path -> Files.isDirectory(path) && !Files.isWritable(path)).findFirst();
                if (locked.isPresent()) {
                    throw new AccessDeniedException(locked.get().toString());
                }
            }
            var spares = reserve.fill(EXTRA_SPARES + 3 * WRITES_PER_FAILOVER * groups);
            lastProblem = Optional.of("is full, and the agent's reserve is used up")
                    .filter(_ -> spares < (long) WRITES_PER_FAILOVER * Math.max(1, groups));
        } catch (IOException e) {
            lastProblem = Optional.of("cannot be written: " + e.getMessage());
        } finally {
            checkingSince = Optional.empty();
        }
    }

    /** Reports a failed write for one check interval. A write that matters is retried more often. */
    public void onFailedWrite(IOException error, Duration now) {
        failedAt = now;
        failedWrite = Optional.of("cannot be written: " + error.getMessage());
    }

    /** Returns why state cannot be persisted, or empty if it can. */
    public Optional<String> problem(Duration now) {
        return checkingSince.filter(since -> now.minus(since).compareTo(CHECK_INTERVAL) >= 0)
                .map(_ -> "does not complete writes")
                .or(() -> Files.isWritable(directory) ? lastProblem : Optional.of("is not writable"))
                .or(() -> failedWrite.filter(_ -> now.minus(failedAt).compareTo(CHECK_INTERVAL) < 0))
                .map(what -> directory.getParent() + " " + what);
    }
}
