package io.quorate.observe.heartbeat;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Estimates how often a node really renews its Lease, from the renewal times in the Lease. The Lease's duration can be wrong:
 * before Kubernetes 1.34, a kubelet that is configured with another duration does not update an existing Lease. A kubelet
 * renews early only when it starts, so the estimate is the second shortest of the last gaps. A single late renewal does not
 * change it.
 *
 * @param lastRenewal the time of the last renewal, on the node's clock
 * @param gaps the times between consecutive renewals that the watch delivered, newest first
 */
record RenewIntervalEstimator(Optional<ZonedDateTime> lastRenewal, List<Duration> gaps) {

    static final RenewIntervalEstimator UNKNOWN = new RenewIntervalEstimator(Optional.empty(), List.of());

    /** This many renewals in a row are late by chance only if the whole cluster is slow. */
    private static final int MIN_SAMPLES = 3;
    private static final int MAX_SAMPLES = MIN_SAMPLES + 1;
    /** A longer gap means that the node was down in between, or that its clock is wrong. */
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    /** Adds a renewal from the watch. A watch delivers every renewal, so the gap to the previous one is a sample. */
    RenewIntervalEstimator withWatchEvent(Optional<ZonedDateTime> renewed) {
        var newGap = lastRenewal.flatMap(l -> renewed.map(r -> Duration.between(l, r))).stream();
        return new RenewIntervalEstimator(renewed, Stream.concat(newGap, gaps.stream()).limit(MAX_SAMPLES).toList());
    }

    /** Adds a renewal from a live read. The read may have skipped renewals, so it yields no sample. */
    RenewIntervalEstimator withLiveRead(Optional<ZonedDateTime> renewed) {
        return new RenewIntervalEstimator(renewed, gaps);
    }

    /**
     * Forgets the last renewal. The node may have been unable to renew while the operator was disconnected, so the next gap is
     * no sample.
     */
    RenewIntervalEstimator afterConnectionLoss() {
        return new RenewIntervalEstimator(Optional.empty(), gaps);
    }

    /**
     * Returns the estimated interval. It exceeds the interval that the Lease declares only if the recent gaps were at least 25%
     * longer.
     */
    Duration interval(Duration declared) {
        return gaps.size() < MIN_SAMPLES
                ? declared
                : plausibleOrDeclared(declared, gaps.stream().sorted().skip(gaps.size() - MIN_SAMPLES).findFirst());
    }

    /**
     * Returns the longest interval that the estimate may reach. With few samples, as after a restart of the operator, any gap
     * may be the regular one.
     */
    Duration maxPlausibleInterval(Duration declared) {
        return gaps.size() < MIN_SAMPLES
                ? plausibleOrDeclared(declared, gaps.stream().max(Comparator.naturalOrder()))
                : interval(declared);
    }

    private static Duration plausibleOrDeclared(Duration declared, Optional<Duration> gap) {
        return gap
                .filter(d -> d.compareTo(declared.multipliedBy(5).dividedBy(4)) >= 0 && d.compareTo(MAX_INTERVAL) <= 0)
                .orElse(declared);
    }
}
