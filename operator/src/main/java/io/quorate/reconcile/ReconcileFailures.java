package io.quorate.reconcile;

import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Tracks for how long each group has been waiting for a reconciliation that succeeds. Thread-safe. */
public final class ReconcileFailures {

    /** Errors that resolve themselves have mostly done so after this many attempts. */
    private static final int PERSISTENT = 3;

    /** Leaves room for one retry interval, so that the status changes within 30 seconds. */
    private static final Duration OVERDUE = Duration.ofSeconds(20);

    /**
     * @param since when the first of these attempts began, on the monotonic clock
     * @param firstError stays the same while the errors last, so that reporting it costs one write
     */
    private record Streak(long since, int failures, Optional<String> firstError) {}

    private final LongSupplier nanoTime;
    private final Map<String, Streak> streaks = new ConcurrentHashMap<>();

    public ReconcileFailures(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void onStart(String group) {
        streaks.putIfAbsent(group, new Streak(nanoTime.getAsLong(), 0, Optional.empty()));
    }

    void onSuccess(String group) {
        streaks.remove(group);
    }

    void onFailure(String group, RuntimeException error) {
        streaks.computeIfPresent(group, (_, streak) -> new Streak(streak.since(), streak.failures() + 1,
                streak.firstError()
                        .or(() -> Optional.of(error instanceof ApiException ? error.getMessage() : error.toString()))));
    }

    boolean isPersistent(String group) {
        var streak = streaks.get(group);
        return streak != null && (streak.failures() >= PERSISTENT || streak.failures() > 0 && isOverdue(group));
    }

    /** Returns the first error if the group is overdue. */
    Optional<String> overdueError(String group) {
        return Optional.ofNullable(streaks.get(group)).filter(_ -> isOverdue(group)).flatMap(Streak::firstError);
    }

    /** Returns whether a group, given as {@code namespace/name}, keeps failing or is stuck in one reconciliation. */
    public boolean isOverdue(String group) {
        var streak = streaks.get(group);
        return streak != null && nanoTime.getAsLong() - streak.since() >= OVERDUE.toNanos();
    }
}
