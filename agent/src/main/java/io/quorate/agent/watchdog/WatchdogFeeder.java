package io.quorate.agent.watchdog;

import io.quorate.agent.host.Host;
import io.quorate.wire.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Feeds the watchdog only while each armed pod has a valid watch or is flushed, and disarms it while no pod needs it. It never waits for
 * storage. Not thread-safe.
 */
final class WatchdogFeeder {

    /** Shorter than any timeout, because a device that cannot be stopped lives on these attempts. */
    private static final Duration PROBE_RETRY_INTERVAL = Duration.ofSeconds(2);

    private final WatchLedger ledger;
    private final WatchFiles files;
    private final WatchdogDevice device;
    private final Duration configuredTimeout;
    private final Host host;
    private final Consumer<String> errors;
    /** Empty while the device is known to be usable and disarmed. An earlier guard may have left it running. */
    private Optional<Duration> probeDue = Optional.of(Duration.ZERO);
    private Optional<String> publishedProblem = Optional.empty();

    /** @param configuredTimeout the timeout with which the device is checked while no pod needs it */
    WatchdogFeeder(WatchLedger ledger, WatchFiles files, WatchdogDevice device, Duration configuredTimeout, Host host,
            Consumer<String> errors) {
        this.ledger = ledger;
        this.files = files;
        this.device = device;
        this.configuredTimeout = configuredTimeout;
        this.host = host;
        this.errors = errors;
    }

    void check() throws IOException {
        try {
            ledger.refresh();
        } catch (IOException e) {
            errors.accept("Cannot read the watches or store their statuses; enforcing those that were read last: " + e);
        }
        var pods = ledger.pods();
        var overdue = pods.stream().filter(pod -> pod.isOverdue(host)).map(WatchedPod::uid).toList();
        if (!overdue.isEmpty()) {
            // Opening the device would feed it too, so a guard that has just started does not touch it.
            errors.accept(
                    "No longer feeding the watchdog; it resets the node unless the volumes of these pods are flushed or their votes"
                            + " return: " + overdue);
            return;
        }
        var toArm = pods.stream().filter(pod -> mayArm(pod, pods)).toList();
        var watched = pods.stream().filter(pod -> pod.status().isArmed() || toArm.contains(pod)).toList();
        if (watched.isEmpty()) {
            probeIfDue();
        } else if (feed(watched)) {
            for (var pod : toArm) {
                // The watch may have expired during the feed.
                if (pod.isValid(host)) {
                    ledger.update(pod.uid(), status -> status.armedUnder(pod.watch().orElseThrow().permit().epoch()));
                }
            }
        }
    }

    /** A new pod waits for the unmount of its flushed predecessor, because the kubelet would give it the same closed file system. */
    private boolean mayArm(WatchedPod pod, List<WatchedPod> all) {
        return pod.isValid(host) && (pod.status().isArmed() || !pod.isStopped()
                && all.stream()
                        .noneMatch(other -> other.status().isClosed() && other.groupUid().equals(pod.groupUid())));
    }

    private boolean feed(List<WatchedPod> watched) throws IOException {
        probeDue = Optional.of(Duration.ZERO);
        var timeout = watched.stream().flatMap(pod -> pod.watch().stream()).map(Watch::timeout).min(Duration::compareTo)
                .orElse(configuredTimeout);
        return publish(attempt(() -> device.feed(timeout)));
    }

    private void probeIfDue() throws IOException {
        var now = host.uptime().get();
        if (probeDue.filter(due -> now.compareTo(due) >= 0).isPresent()) {
            probeDue = Optional.of(now.plus(PROBE_RETRY_INTERVAL));
            var feeding = attempt(() -> device.feed(configuredTimeout));
            if (publish(attempt(device::disarm).or(() -> feeding))) {
                probeDue = Optional.empty();
            }
        }
    }

    /** Returns whether the device is usable. */
    private boolean publish(Optional<String> problem) throws IOException {
        var text = problem.orElse("");
        if (!publishedProblem.equals(Optional.of(text))) {
            files.setDeviceProblem(text);
            publishedProblem = Optional.of(text);
            problem.ifPresent(
                    why -> errors.accept("Groups with shared volumes need a fence to leave this node, because " + why));
        }
        return problem.isEmpty();
    }

    private interface DeviceCall {
        void run() throws IOException;
    }

    private static Optional<String> attempt(DeviceCall call) {
        try {
            call.run();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Leaves the watchdog to a waiting guard, or disarms it if no seal can depend on it any more.
     *
     * @return false if this guard must keep running
     */
    boolean tryToLeave() throws IOException {
        var pods = ledger.pods();
        if (pods.stream().noneMatch(pod -> pod.status().needsValidWatch())) {
            attempt(device::disarm).ifPresent(errors);
        } else if (pods.stream().anyMatch(pod -> pod.isOverdue(host)) || !files.nextGuardLock().isLocked()) {
            return false;
        }
        device.handOver();
        return true;
    }
}
