package io.quorate;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap close to the size of the live data. The serial collector collects its old generation only when the heap has reached its
 * maximum, so replaced cache entries would fill the container's whole memory limit, however few groups there are.
 */
final class HeapLimiter {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final long MIN_GARBAGE_BYTES = 16 << 20;

    private HeapLimiter() {}

    /** Does nothing under another collector. */
    static void start() {
        for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen")) {
                var _ = Executors
                        .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("heap-limiter").factory())
                        .scheduleWithFixedDelay(() -> {
                            if (isDue(pool.getUsage().getUsed(), pool.getCollectionUsage().getUsed())) {
                                System.gc();
                            }
                        }, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    /**
     * A collection takes time in proportion to the live data. The garbage that is tolerated grows with it, so that the share of time in
     * collections does not.
     *
     * @param live the bytes that the last collection has left
     */
    static boolean isDue(long used, long live) { return used - live > MIN_GARBAGE_BYTES + live / 5; }
}
