package io.quorate.agent.watchdog;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.Host;
import io.quorate.agent.host.Libc;
import io.quorate.agent.host.RepeatFilter;
import io.quorate.agent.volumes.FileSystemFlush;
import io.quorate.agent.volumes.VolumeScanner;
import io.quorate.log.MinimalLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the watchdog in the guard. One thread feeds it, one follows the volumes, and each flush has its own, so that storage which hangs
 * delays nothing else. During an upgrade, the new guard waits until the old one has left the device to it.
 */
public final class WatchdogGuard {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration FLUSH_RETRY_INTERVAL = Duration.ofMillis(50);

    /**
     * @param directory shared with the agent
     * @param proc the mount point of the proc file system of the node's PID namespace
     * @param device the absolute path of the watchdog on the node
     */
    public record Settings(Path directory, Path kubeletDirectory, Path proc, Path device, Duration timeout) {}

    private final Settings settings;
    private final PodProcesses processes;
    private final VolumeScanner scanner;
    private final Host host;
    private final MinimalLog log;
    private volatile boolean terminating;
    private volatile boolean ownsDevice;

    public WatchdogGuard(Settings settings, Path permitDirectory, Host host, MinimalLog log) throws IOException {
        this.settings = settings;
        this.host = host;
        this.log = log;
        // The freezer logs the permits that cannot be read.
        processes = new PodProcesses(new PermitStore(permitDirectory, _ -> {}), host.cgroupRoot());
        scanner = new VolumeScanner(settings.kubeletDirectory(), settings.proc().resolve("self/mountinfo"),
                settings.proc().resolve("1/mountinfo"));
    }

    public void start() { startThread("watchdog", this::run); }

    /** Asks the guard to give the device up, and returns whether it has. Until then, the process must not exit. */
    public boolean tryToStop() {
        terminating = true;
        return !ownsDevice;
    }

    private void run() {
        var errors = new RepeatFilter(log::error);
        while (!terminating) {
            try {
                takeOver(errors);
            } catch (IOException | RuntimeException e) {
                errors.accept("Cannot take over the watchdog; retrying: " + e);
                errors.flush();
                LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            }
        }
    }

    private void takeOver(RepeatFilter errors) throws IOException {
        Libc.load();
        var files = new WatchFiles(settings.directory());
        var hostRoot = settings.proc().resolve("1/root");
        // A node that is itself a container can have another boot ID than its pods see.
        var bootId = Files.readString(hostRoot.resolve("proc/sys/kernel/random/boot_id")).strip();
        try (var _ = awaitPredecessor(files)) {
            ownsDevice = true;
            var ledger = new WatchLedger(files, bootId);
            var feeder = new WatchdogFeeder(ledger, files, new LinuxWatchdog(hostRoot, settings.device()),
                    settings.timeout(), host, errors);
            startThread("volumes", () -> trackVolumes(ledger));
            while (feedAndStay(feeder, errors)) {
                LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            }
        } finally {
            ownsDevice = false;
        }
    }

    private static FileChannel awaitPredecessor(WatchFiles files) throws IOException {
        try (var _ = files.nextGuardLock().lock()) {
            return files.guardLock().lock();
        }
    }

    private boolean feedAndStay(WatchdogFeeder feeder, RepeatFilter errors) {
        try {
            feeder.check();
            return !terminating || !feeder.tryToLeave();
        } catch (IOException | RuntimeException e) {
            errors.accept("Cannot check the watchdog; retrying: " + e);
            return true;
        } finally {
            errors.flush();
        }
    }

    private void trackVolumes(WatchLedger ledger) {
        var errors = new RepeatFilter(log::error);
        var tracker = new VolumeTracker(ledger, scanner, processes, host,
                podUids -> startThread("flush", () -> flush(podUids, ledger)), errors);
        while (ownsDevice) {
            try {
                tracker.check();
            } catch (RuntimeException e) {
                errors.accept("Cannot check the volumes; retrying: " + e);
            }
            errors.flush();
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        }
    }

    private void flush(Set<String> podUids, WatchLedger ledger) {
        var flush = new GroupFlush(podUids, ledger, scanner, processes, FileSystemFlush::flush);
        try {
            while (!flush.advance()) {
                LockSupport.parkNanos(FLUSH_RETRY_INTERVAL.toNanos());
            }
            log.warn("Flushed the volumes of the killed pods " + podUids
                    + " because their node had lost its votes; the node is not reset");
        } catch (IOException e) {
            log.error("Cannot flush the volumes of the killed pods " + podUids + ": " + e.getMessage());
        }
    }

    private static void startThread(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }
}
