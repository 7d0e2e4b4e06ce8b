package io.quorate.reconcile;

import io.quorate.port.cache.ReconcileCache;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** What the operator keeps for a group between reconciliations. No decision depends on it surviving a restart. Not thread-safe. */
final class TrackedGroup {

    /** The longest time between two reads of objects that have no informer. Equals JOSDK's maximum reconciliation interval. */
    static final Duration RESYNC_INTERVAL = Duration.ofMinutes(5);

    /** Determines how a group is read once its requeue time has come. */
    enum Requeue {
        /** The plan asked for no requeue. A cached pass may reuse reads that are up to a resync interval old. */
        PERIODIC,
        /** The group is ready and its plan asked for a requeue. A cached pass reads all unwatched objects again. */
        TIMER,
        /** The group is not ready and waits for something. It gets a live pass, because a watch may have stalled. */
        WAITING
    }

    final ReconcileCache cache;
    final ReconcileFailures failures;
    private final LongSupplier nanoTime;
    private Requeue requeue = Requeue.TIMER;
    private long requeueAt;
    private Optional<Long> lastStepAt = Optional.empty();

    TrackedGroup(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        failures = new ReconcileFailures(nanoTime);
        cache = new ReconcileCache(nanoTime);
        // Most groups are idle when the operator starts, so the first pass is a cached one.
        cache.endLive(false);
        requeueAt = nanoTime.getAsLong() + RESYNC_INTERVAL.toNanos();
    }

    Optional<Requeue> dueRequeue() { return Optional.of(requeue).filter(_ -> nanoTime.getAsLong() - requeueAt >= 0); }

    /** @param refreshed whether the plan's inputs were read again. If not, the requeue is not postponed, or events could starve it */
    void scheduleRequeue(Evaluation evaluation, boolean refreshed) {
        var delay = evaluation.plan().lookAgain();
        var now = nanoTime.getAsLong();
        requeueAt = now + Math.min(delay.orElse(RESYNC_INTERVAL).toNanos(),
                refreshed ? RESYNC_INTERVAL.toNanos() : requeueAt - now);
        requeue = delay.map(_ -> evaluation.isReady() ? Requeue.TIMER : Requeue.WAITING).orElse(Requeue.PERIODIC);
    }

    void onStepApplied() { lastStepAt = Optional.of(nanoTime.getAsLong()); }

    void onReady() { lastStepAt = Optional.empty(); }

    /** Returns empty if no step was applied since the group was last ready. */
    Optional<Duration> sinceLastStep() {
        return lastStepAt.map(time -> Duration.ofNanos(nanoTime.getAsLong() - time));
    }
}
