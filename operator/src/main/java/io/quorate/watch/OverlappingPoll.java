package io.quorate.watch;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Repeats a small request at an interval. While none succeeds, it sends another every half second without waiting for the earlier ones.
 * Each takes another connection, so that one dead API server does not look like an outage of all, and a slow one can still answer.
 */
public final class OverlappingPoll {
    private static final Duration TICK = Duration.ofMillis(500);

    private final long ticksPerInterval;
    private final BooleanSupplier request;
    private final AtomicLong ticks = new AtomicLong();
    private final AtomicLong nextDue = new AtomicLong();

    /** @param request returns whether it succeeded */
    public OverlappingPoll(Duration interval, BooleanSupplier request) {
        ticksPerInterval = interval.dividedBy(TICK);
        this.request = request;
    }

    /** Polls until the scheduler is shut down. */
    public void start(ScheduledExecutorService scheduler) {
        var _ = scheduler.scheduleWithFixedDelay(() -> tick(Thread::startVirtualThread), 0, TICK.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    void tick(Executor executor) {
        var tick = ticks.getAndIncrement();
        if (tick >= nextDue.get()) {
            executor.execute(() -> {
                if (request.getAsBoolean()) {
                    nextDue.accumulateAndGet(tick + ticksPerInterval, Math::max);
                }
            });
        }
    }
}
