package io.quorate.reconcile;

import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Tracks for how long one group has been waiting for a reconciliation that succeeds. Any thread may call {@link #isOverdue}. */
final class ReconcileFailures {

    /** Errors that resolve themselves have mostly done so after this many attempts. */
    private static final int PERSISTENT = 3;
    /** Leaves room for one retry interval, so that the status changes within 30 seconds. */
    private static final Duration OVERDUE = Duration.ofSeconds(20);

    private final LongSupplier nanoTime;
    private volatile OptionalLong since = OptionalLong.empty();
    private int count;
    /** Stays the same while the errors last, so that reporting it costs one write. */
    private String firstError = "";

    ReconcileFailures(LongSupplier nanoTime) { this.nanoTime = nanoTime; }

    void onStart() {
        if (since.isEmpty()) {
            since = OptionalLong.of(nanoTime.getAsLong());
            count = 0;
        }
    }

    void onSuccess() { since = OptionalLong.empty(); }

    void onFailure(RuntimeException error) {
        if (count++ == 0) {
            firstError = error instanceof ApiException ? error.getMessage() : error.toString();
        }
    }

    boolean isPersistent() { return count >= PERSISTENT || overdueError().isPresent(); }

    Optional<String> overdueError() { return Optional.of(firstError).filter(_ -> count > 0 && isOverdue()); }

    boolean isOverdue() { return since.stream().anyMatch(time -> nanoTime.getAsLong() - time >= OVERDUE.toNanos()); }
}
