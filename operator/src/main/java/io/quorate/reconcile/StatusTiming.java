package io.quorate.reconcile;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a group's status is written. A postponed status is not kept: the group is planned again after the delay.
 *
 * @param urgent whether the status changes the group's readiness, or the reconciliation has met an error
 * @param awaitingHeartbeatFor for how long the operator has been connected, if it has seen no heartbeat from one of the owners
 * @param sinceStep the time since the latest step, if the group is not ready
 * @param busy whether groups are queuing for a live pass
 * @param cached whether the plan comes from the informer caches, so that no live pass permit limits the write
 */
record StatusTiming(boolean urgent, Optional<Duration> awaitingHeartbeatFor, Optional<Duration> sinceStep, boolean busy,
        boolean cached) {

    /** A kubelet renews its Lease every 10 s; under load one or two renewals are late. */
    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(30);
    /** A state between two steps is reported only if it lasts this long. */
    private static final Duration TRANSIENT = Duration.ofSeconds(1);
    /** While the operator is busy, the workload controllers and the scheduler are slow too. */
    private static final Duration TRANSIENT_WHILE_BUSY = Duration.ofSeconds(10);

    sealed interface Due {
        record Now() implements Due {}

        /** As soon as the {@link StatusWriteLimiter} allows it. */
        record Throttled() implements Due {}

        record After(Duration delay) implements Due {}
    }

    Due due() {
        if (urgent) {
            return new Due.Now();
        }
        var window = busy ? TRANSIENT_WHILE_BUSY : TRANSIENT;
        return awaitingHeartbeatFor.map(FIRST_HEARTBEAT::minus).filter(Duration::isPositive)
                .or(() -> sinceStep.map(window::minus).filter(Duration::isPositive))
                .<Due>map(Due.After::new).orElse(cached ? new Due.Throttled() : new Due.Now());
    }
}
