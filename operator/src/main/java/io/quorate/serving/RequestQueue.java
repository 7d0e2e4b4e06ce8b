package io.quorate.serving;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Detects overload by how long requests wait for a processor. After a change of leader, all agents connect at once and give up after a
 * second. A server that worked through a longer queue would make all its handshakes for clients that have left, and serve nobody.
 */
final class RequestQueue {

    static final Duration MAX_WAIT = Duration.ofMillis(250);
    /** With fewer requests behind it, a request was delayed by something else, such as a garbage collection. */
    static final int MIN_WAITING = 8;

    private final Supplier<Duration> clock;
    private final AtomicInteger waiting = new AtomicInteger();

    /** @param clock a monotonic clock */
    RequestQueue(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Notes that a request has arrived, and returns the time. */
    Duration enter() {
        waiting.incrementAndGet();
        return clock.get();
    }

    /** Notes that a request has got a processor, and returns whether it should make way for later ones. */
    boolean leave(Duration arrivedAt) {
        return waiting.decrementAndGet() >= MIN_WAITING && clock.get().minus(arrivedAt).compareTo(MAX_WAIT) > 0;
    }
}
