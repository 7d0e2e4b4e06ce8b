package io.quorate.e2e.cluster;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** Waits for a cluster of real nodes that is recovering from a failure. */
public final class ClusterWait {

    public static final Duration TIMEOUT = Duration.ofMinutes(4);

    private ClusterWait() {}

    /** Ignores exceptions, because the API server may be down meanwhile. */
    public static void until(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(500))
                .ignoreExceptions().until(condition);
    }
}
