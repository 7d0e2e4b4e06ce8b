package io.quorate.agent;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.PodFreezer;
import io.quorate.agent.host.Host;
import io.quorate.log.MinimalLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The entry point of the guard, a second process that freezes the cgroup of each pod whose permit has expired, even if the agent hangs
 * or has crashed. It reads only the permit files. It loads no library, not even for logging, so that it fits into a 4 MiB heap.
 */
public final class Guard {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private Guard() {}

    /** @param args the permit directory, and the mount point of the cgroup file system */
    public static void main(String[] args) throws IOException {
        var log = MinimalLog.from(System.getenv(), System.err);
        var warnings = new RepeatFilter(log::warn);
        var errors = new RepeatFilter(log::error);
        var freezer = new PodFreezer(new PermitStore(Path.of(args[0]), errors), Host.current(Path.of(args[1])),
                warnings, errors);
        var terminating = new AtomicBoolean();
        var checker = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            terminating.set(true);
            awaitEnd(checker);
        }));
        // SIGTERM does not end the guard while a pod is frozen: when a node shuts down, systemd may thaw the pods that it stops.
        while (!terminating.get() || freezer.hasFrozenProcesses()) {
            freezer.freezeExpired();
            warnings.flush();
            errors.flush();
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        }
    }

    private static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Collects the messages of one check, and logs those that the previous check did not produce. Logging comes after the check, so a
     * blocked stderr cannot delay the freezes of that check.
     */
    private static final class RepeatFilter implements Consumer<String> {

        private final Consumer<String> log;
        private final List<String> current = new ArrayList<>();
        private List<String> previous = List.of();

        RepeatFilter(Consumer<String> log) {
            this.log = log;
        }

        @Override
        public void accept(String message) { current.add(message); }

        void flush() {
            for (var message : current) {
                if (!previous.contains(message)) {
                    log.accept(message);
                }
            }
            previous = List.copyOf(current);
            current.clear();
        }
    }
}
