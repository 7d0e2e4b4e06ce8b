package io.quorate.agent;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.PodFreezer;
import io.quorate.agent.host.Host;
import io.quorate.agent.host.RepeatFilter;
import io.quorate.agent.watchdog.WatchdogGuard;
import io.quorate.log.MinimalLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The entry point of the guard, a second process that freezes the cgroup of each pod whose permit has expired, even if the agent hangs
 * or has crashed. It reads only the permit files, unless it also runs the watchdog. It loads no library, not even for logging, so that it fits into a 4 MiB heap.
 */
public final class Guard {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private Guard() {}

    /**
     * @param args the permit directory, and the mount point of the cgroup file system. With a watchdog, also the directory of the
     *     watches, the kubelet's directory, the device, and its timeout in seconds
     */
    public static void main(String[] args) throws IOException {
        var log = MinimalLog.from(System.getenv(), System.err);
        var warnings = new RepeatFilter(log::warn);
        var errors = new RepeatFilter(log::error);
        var host = Host.current(Path.of(args[1]));
        var freezer = new PodFreezer(new PermitStore(Path.of(args[0]), errors), host, warnings, errors);
        var watchdog = args.length > 2 ? Optional.of(startWatchdog(args, host, log)) : Optional.<WatchdogGuard>empty();
        var terminating = new AtomicBoolean();
        var checker = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            terminating.set(true);
            awaitEnd(checker);
        }));
        // SIGTERM does not end the guard while a pod is frozen: when a node shuts down, systemd may thaw the pods that it stops.
        while (!terminating.get() || !watchdog.map(WatchdogGuard::tryToStop).orElse(true)
                || freezer.hasFrozenProcesses()) {
            freezer.freezeExpired();
            warnings.flush();
            errors.flush();
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        }
    }

    private static WatchdogGuard startWatchdog(String[] args, Host host, MinimalLog log) throws IOException {
        var settings = new WatchdogGuard.Settings(Path.of(args[2]), Path.of(args[3]), Path.of("/proc"),
                Path.of(args[4]),
                Duration.ofSeconds(Long.parseLong(args[5])));
        var watchdog = new WatchdogGuard(settings, Path.of(args[0]), host, log);
        watchdog.start();
        return watchdog;
    }

    private static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
