package io.quorate.serving;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * Limits the TLS handshakes of each source address that lead to no successful request. Handshakes cost CPU time, so one
 * pod could otherwise starve the reconcilers. Clients whose requests succeed are not limited, however many share an address.
 */
final class HandshakeQuota {

    static final int BURST = 64;
    /** An agent retries once a second, so even its failures stay within the quota. */
    static final Duration REFILL_INTERVAL = Duration.ofMillis(500);
    /** Two for each node of the largest supported cluster. */
    private static final int MAX_SOURCES = 10_000;

    private final Supplier<Duration> clock;
    private final Duration refillInterval;
    /** When each source's quota is full again. The source that was admitted longest ago comes first. */
    private final SequencedMap<String, Duration> fullAt = new LinkedHashMap<>();

    /** @param clock a monotonic clock */
    HandshakeQuota(Supplier<Duration> clock) { this(clock, REFILL_INTERVAL); }

    HandshakeQuota(Supplier<Duration> clock, Duration refillInterval) {
        this.clock = clock;
        this.refillInterval = refillInterval;
    }

    /** Takes one handshake from the source's quota, or returns false if none is left. */
    synchronized boolean tryAcquire(String source) {
        var now = clock.get();
        var previous = fullAt.getOrDefault(source, now);
        var next = (previous.compareTo(now) > 0 ? previous : now).plus(refillInterval);
        if (next.minus(now).compareTo(refillInterval.multipliedBy(BURST)) > 0) {
            return false;
        }
        fullAt.putLast(source, next);
        if (fullAt.size() > MAX_SOURCES) {
            fullAt.pollFirstEntry();
        }
        return true;
    }

    /** Returns a handshake whose request has succeeded. */
    synchronized void refund(String source) {
        fullAt.computeIfPresent(source, (_, time) -> time.minus(refillInterval));
    }
}
