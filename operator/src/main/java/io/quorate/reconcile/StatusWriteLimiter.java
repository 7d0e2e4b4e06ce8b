package io.quorate.reconcile;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits the concurrent status updates that can wait. When many nodes miss a heartbeat, the status of thousands of groups changes at once.
 * The API server is probably overloaded then, and so many writes would delay further heartbeats. Thread-safe.
 */
final class StatusWriteLimiter {

    static final int MAX_CONCURRENT = 8;
    static final Duration SPACING = Duration.ofMillis(25);
    static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private int inFlight;
    private long lastTurn;

    /** @param nanoTime the operator's monotonic clock */
    StatusWriteLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        lastTurn = nanoTime.getAsLong();
    }

    /** Returns empty if the caller may write now; it must then call {@link #end}. Otherwise returns when to plan and try again. */
    synchronized Optional<Duration> tryBegin() {
        if (inFlight < MAX_CONCURRENT) {
            inFlight++;
            return Optional.empty();
        }
        var now = nanoTime.getAsLong();
        var delay = Math.min(Math.max(lastTurn - now, 0) + SPACING.toNanos(), MAX_DELAY.toNanos());
        lastTurn = now + delay;
        return Optional.of(Duration.ofNanos(delay));
    }

    synchronized void end() { inFlight--; }
}
