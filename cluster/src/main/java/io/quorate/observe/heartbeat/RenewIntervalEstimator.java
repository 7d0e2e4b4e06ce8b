package io.quorate.observe.heartbeat;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How often a node really renews its Lease, by the times that it writes there: before Kubernetes 1.34 a kubelet that is given
 * another duration does not write it into a Lease that is there. It renews sooner than it means to only when it starts, so the
 * second shortest time between its last renewals counts, and one that came late changes nothing.
 *
 * @param last when the last renewal was made, by the node's clock
 * @param apart how long those that the watch told of came after the one before; the latest first
 */
record RenewIntervalEstimator(Optional<ZonedDateTime> last, List<Duration> apart) {

    static final RenewIntervalEstimator UNKNOWN = new RenewIntervalEstimator(Optional.empty(), List.of());

    /** So many are late by chance only where all is. */
    private static final int ENOUGH = 3;
    private static final int KEPT = ENOUGH + 1;
    /** A node that is heard of less often is lost in between, or its clock is wrong. */
    private static final Duration MOST = Duration.ofMinutes(5);

    /** The watch leaves none out. */
    RenewIntervalEstimator withWatchEvent(Optional<ZonedDateTime> renewed) {
        var more = last.flatMap(l -> renewed.map(r -> Duration.between(l, r))).stream();
        return new RenewIntervalEstimator(renewed, Stream.concat(more, apart.stream()).limit(KEPT).toList());
    }

    /** Who asks finds the last of several, and the later the longer it waits. */
    RenewIntervalEstimator withLiveRead(Optional<ZonedDateTime> renewed) {
        return new RenewIntervalEstimator(renewed, apart);
    }

    /** Nobody could see it for a while, and it may have been kept from renewing: how long that took tells nothing. */
    RenewIntervalEstimator afterConnectionLoss() {
        return new RenewIntervalEstimator(Optional.empty(), apart);
    }

    /** Time between two renewals, where the Lease promises one; longer only if each of the last was a quarter late. */
    Duration interval(Duration promised) {
        return apart.size() < ENOUGH
                ? promised
                : late(promised, apart.stream().sorted().skip(apart.size() - ENOUGH).findFirst());
    }

    /** What that may turn out to be: while few are known, as after a start of the operator, each may have come when it was to. */
    Duration maxPlausibleInterval(Duration promised) {
        return apart.size() < ENOUGH
                ? late(promised, apart.stream().max(Comparator.naturalOrder()))
                : interval(promised);
    }

    private static Duration late(Duration promised, Optional<Duration> apart) {
        return apart.filter(d -> d.compareTo(promised.multipliedBy(5).dividedBy(4)) >= 0 && d.compareTo(MOST) <= 0)
                .orElse(promised);
    }
}
