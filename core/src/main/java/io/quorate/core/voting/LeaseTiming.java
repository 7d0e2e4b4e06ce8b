package io.quorate.core.voting;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The durations of a quorum lease.
 *
 * @param hold how long the requester may rely on a vote, measured from when it sent the request
 * @param lock how long the voter refuses other nodes, measured from when it received the request. It exceeds
 *     {@code hold} by a margin for clock drift and for the time needed to freeze the cgroups
 * @param watchdog the timeout of the watchdog that resets the holder unless it has flushed its volumes. The lock includes the time for
 *     that. Empty if the holder only freezes the pods
 */
public record LeaseTiming(Duration hold, Duration lock, Optional<Duration> watchdog) {

    /** The default of the chart value {@code agent.hold}. */
    public static final Duration DEFAULT_HOLD = Duration.ofSeconds(6);

    private static final Duration MIN_HOLD = Duration.ofSeconds(3);
    private static final Duration MAX_HOLD = Duration.ofSeconds(30);
    private static final Duration MIN_WATCHDOG = Duration.ofSeconds(5);
    private static final Duration MAX_WATCHDOG = Duration.ofSeconds(10);
    /** The time that a node may need to freeze the cgroups after a permit has expired. */
    private static final Duration FREEZE_DELAY = Duration.ofSeconds(1);
    /** How much longer the lock is than the hold. Where clock drift can use up more, {@link #usableHold} makes up for it. */
    private static final Duration MARGIN = Duration.ofSeconds(2);
    /** The longest lock of a vote that expires. Only a permanent vote has a longer one. */
    static final Duration MAX_LOCK = MAX_HOLD.plus(MARGIN);
    /**
     * How long pods with a permanent lease may keep running after their node starts to request votes for a higher
     * epoch. The voters stay locked for {@link #MAX_LOCK}, and the grace period may begin a second after the request.
     */
    public static final Duration PERMANENT_LEASE_GRACE = safeWithin(MAX_LOCK).minusSeconds(1)
            .truncatedTo(ChronoUnit.SECONDS);

    public LeaseTiming {
        if (lock.minus(resetTime(watchdog)).compareTo(hold) < 0) {
            throw new IllegalArgumentException("The lease timing is rejected because its lock time " + lock
                    + " is shorter than its hold time " + hold
                    + watchdog.map(_ -> " and the watchdog's reset").orElse(""));
        }
    }

    public LeaseTiming(Duration hold, Duration lock) {
        this(hold, lock, Optional.empty());
    }

    /**
     * Returns how long a reset can take after the permit has expired, on the voter's clock. That is two timeouts, because Linux feeds a
     * watchdog once more when a dying guard closes it, and 13/11 of them for the clock drift.
     */
    private static Duration resetTime(Optional<Duration> watchdog) {
        return Duration.ofMillis(Math.ceilDiv(watchdog.orElse(Duration.ZERO).toMillis() * 2 * 13, 11));
    }

    /**
     * Applies the chart value {@code agent.watchdog.timeout}.
     *
     * @throws IllegalArgumentException if it is out of range, or if the lock would exceed {@link #MAX_LOCK}
     */
    public LeaseTiming withWatchdog(Duration timeout) {
        var value = "agent.watchdog.timeout is " + timeout.toMillis() + "ms, which is ";
        if (timeout.compareTo(MIN_WATCHDOG) < 0 || timeout.compareTo(MAX_WATCHDOG) > 0 || timeout.toMillisPart() != 0) {
            throw new IllegalArgumentException(value + "out of range. Set it to whole seconds from "
                    + MIN_WATCHDOG.toSeconds() + "s to " + MAX_WATCHDOG.toSeconds() + "s");
        }
        var longer = withoutWatchdog().lock.plus(resetTime(Optional.of(timeout)));
        if (longer.compareTo(MAX_LOCK) > 0) {
            throw new IllegalArgumentException(value + "too long for an agent.hold of " + hold.toMillis()
                    + "ms. Shorten it, or set agent.hold to at most " + hold.plus(MAX_LOCK).minus(longer).toSeconds()
                    + "s");
        }
        return new LeaseTiming(hold, longer, Optional.of(timeout));
    }

    public LeaseTiming withoutWatchdog() {
        return new LeaseTiming(hold, lock.minus(resetTime(watchdog)));
    }

    /**
     * Returns how long pods may run on a vote, on the holder's clock: the hold, or less if that could outlast the lock. The lock is not
     * extended instead, because agents treat a lock above {@link #MAX_LOCK} as permanent.
     */
    public Duration usableHold() {
        var safe = safeWithin(lock.minus(resetTime(watchdog)));
        return safe.compareTo(hold) < 0 ? safe : hold;
    }

    /**
     * Returns the time that ends {@link #FREEZE_DELAY} before a lock, even if the voter's clock runs fast by a twelfth and the holder's
     * runs slow by a twelfth. That is chrony's default {@code maxslewrate}, and the boot clock follows the slewing.
     */
    private static Duration safeWithin(Duration lock) {
        return lock.multipliedBy(12).dividedBy(13).minus(FREEZE_DELAY).multipliedBy(11).dividedBy(12)
                .truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * Derives the timing from the chart value {@code agent.hold}.
     *
     * @throws IllegalArgumentException if votes could expire between two rounds, or if the lock would exceed
     *     {@link #MAX_LOCK}
     */
    public static LeaseTiming of(Duration hold) {
        if (hold.compareTo(MIN_HOLD) < 0 || hold.compareTo(MAX_HOLD) > 0) {
            throw new IllegalArgumentException(
                    "agent.hold is " + hold.toMillis() + "ms, which is out of range. Set it to a value from "
                            + MIN_HOLD.toSeconds() + "s to " + MAX_HOLD.toSeconds() + "s");
        }
        return new LeaseTiming(hold, hold.plus(MARGIN));
    }
}
