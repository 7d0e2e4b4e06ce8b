package io.quorate.simulation;

import io.quorate.wire.Watch;
import io.quorate.wire.WatchStatus;
import io.quorate.wire.WatchStatus.Phase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The guard of a node with a watchdog. It mirrors {@code WatchdogFeeder}, {@code VolumeTracker} and {@code GroupFlush}. */
final class SimulatedGuard {

    private static final Duration TICK = Duration.ofSeconds(1);

    final NodeWatches files = new NodeWatches();
    final SimulatedWatchdog watchdog = new SimulatedWatchdog();
    /** False for a file system that the guard does not support, so that every expired watch ends in a reset. */
    boolean canFlush = true;
    int flushSeconds;
    /** How long the machine takes to start its kubelet after a reset. */
    int rebootSeconds = 60;
    /** Whether the process dies just before a reset, which feeds the watchdog at the worst time. */
    boolean diesBeforeReset;
    int resets;
    private final World world;
    private final Machine machine;
    private long downUntil;
    /** By pod UID, when the flush that this process has begun can end. */
    private final Map<String, Long> flushEnds = new HashMap<>();

    SimulatedGuard(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
    }

    boolean isRunning() { return machine.powered && world.millis >= downUntil; }

    /** The process ends without disarming the watchdog, and the next one starts after this time. */
    void exit(int seconds) {
        watchdog.close(now());
        flushEnds.clear();
        downUntil = world.millis + seconds * 1000L;
    }

    void losePower() {
        watchdog.disarm();
        flushEnds.clear();
        files.losePower();
    }

    /** Runs once a second. */
    void tick() {
        if (watchdog.firesBy(now())) {
            resets++;
            world.tell(() -> "the watchdog resets " + machine.node + ", with " + files.watches + files.statuses);
            machine.reboot(world.millis + rebootSeconds * 1000L);
        } else if (isRunning()) {
            files.deviceChecked = true;
            files.statuses.keySet().retainAll(files.watches.keySet());
            files.watches.keySet().forEach(pod -> files.statuses.putIfAbsent(pod, WatchStatus.first(machine.bootId())));
            pods(_ -> true).forEach(this::track);
            files.groups().forEach(this::flushOverdue);
            feed();
            if (diesBeforeReset && watchdog.firesBy(now().plus(TICK))) {
                diesBeforeReset = false;
                exit(1);
            }
        }
    }

    private void feed() {
        if (!pods(this::isOverdue).isEmpty()) {
            return;
        }
        for (var pod : pods(this::mayArm)) {
            files.statuses.put(pod, status(pod).armedUnder(watch(pod).permit().epoch()));
        }
        pods(pod -> status(pod).isArmed()).stream().map(pod -> watch(pod).timeout()).min(Duration::compareTo)
                .ifPresentOrElse(timeout -> watchdog.feed(timeout, now()), watchdog::disarm);
    }

    private boolean mayArm(String pod) {
        return isValid(pod) && (status(pod).isArmed() || !watch(pod).stopped()
                && pods(other -> status(other).isClosed() && group(other).equals(group(pod))).isEmpty());
    }

    private void track(String pod) {
        if (status(pod).phase() == Phase.UNMOUNTED && !watch(pod).stopped()) {
            files.statuses.put(pod, WatchStatus.first(machine.bootId()));
        }
        if (watch(pod).stopped() && !machine.volumes.isMounted(pod)) {
            advance(pod, Phase.UNMOUNTED);
        } else if (machine.containers.containsKey(pod)) {
            advance(pod, Phase.STARTED);
        }
    }

    private void flushOverdue(String group) {
        var due = pods(pod -> group(pod).equals(group) && (status(pod).phase() == Phase.CLOSING || isOverdue(pod)));
        if (!canFlush || due.stream().anyMatch(pod -> status(pod).phase() == Phase.WAITING)) {
            return;
        }
        for (var pod : due) {
            advance(pod, Phase.CLOSING);
            machine.permitted().filter(c -> c.uid.equals(pod)).forEach(c -> c.permit = c.permit.asRevoked());
            var end = flushEnds.computeIfAbsent(pod, _ -> world.millis + flushSeconds * 1000L);
            if (world.millis >= end && machine.volumes.reachesStorage) {
                machine.volumes.flush(pod);
                advance(pod, Phase.FLUSHED);
                world.tell(() -> machine.node + " has flushed the volume of " + pod);
            }
        }
    }

    private void advance(String pod, Phase phase) { files.statuses.put(pod, status(pod).advancedTo(phase)); }

    private boolean isOverdue(String pod) { return status(pod).needsValidWatch() && !isValid(pod); }

    private boolean isValid(String pod) { return watch(pod).permit().isValid(machine.bootId(), now()); }

    private List<String> pods(Predicate<String> which) {
        return files.watches.keySet().stream().filter(which).toList();
    }

    private String group(String pod) { return watch(pod).permit().groupUid(); }

    private Watch watch(String pod) { return files.watches.get(pod); }

    private WatchStatus status(String pod) { return files.statuses.get(pod); }

    private Duration now() { return machine.uptime(world.millis); }
}
