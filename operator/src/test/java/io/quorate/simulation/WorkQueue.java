package io.quorate.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** JOSDK's work queue and timers for one operator. The entries are the names of groups and fences. */
final class WorkQueue {

    /** The intervals of the periodic reconciliation, as the reconcilers' annotations set them. */
    static final Duration GROUP_RESYNC = Duration.ofMinutes(5);
    static final Duration FENCE_RESYNC = Duration.ofHours(1);

    /** @param requested whether the last reconciliation asked for it; if not, it is the periodic reconciliation */
    private record Timer(long dueAt, boolean requested) {}

    private final World world;
    private final Set<String> queued = new HashSet<>();
    private final Map<String, Timer> timers = new HashMap<>();

    WorkQueue(World world) {
        this.world = world;
    }

    void add(String name) { queued.add(name); }

    /** Takes an entry off the queue when its reconciliation begins. A later event adds it again. */
    void remove(String name) {
        queued.remove(name);
    }

    /** Sets the timer after a reconciliation. */
    void schedule(String name, Optional<Duration> requeueAfter, Duration resync) {
        var delay = requeueAfter.filter(d -> d.compareTo(resync) < 0).orElse(resync);
        // Rounded up: simulated time does not advance during reconciliations, so a timer for now would fire without end.
        var millis = Math.ceilDiv(delay.toNanos(), 1_000_000);
        timers.put(name, new Timer(world.millis + millis, requeueAfter.isPresent()));
    }

    /** Whether a reconciliation is due for any reason, including the periodic one. */
    boolean isDue(String name) {
        return queued.contains(name) || timers.containsKey(name) && timers.get(name).dueAt() <= world.millis;
    }

    /** Whether a reconciliation is due because of an event or a requested requeue. */
    boolean isTriggered(String name) {
        return queued.contains(name) || hasRequeue(name) && isDue(name);
    }

    /** Whether the last reconciliation asked for a requeue. */
    boolean hasRequeue(String name) {
        return timers.containsKey(name) && timers.get(name).requested();
    }
}
