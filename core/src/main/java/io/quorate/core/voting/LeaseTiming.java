package io.quorate.core.voting;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The two durations of a quorum lease.
 *
 * @param hold how long the requester may rely on a vote, measured from when it sent the request
 * @param lock how long the voter refuses other nodes, measured from when it received the request. It exceeds
 *     {@code hold} by a margin for clock drift and for the time needed to freeze the cgroups
 */
public record LeaseTiming(Duration hold, Duration lock) {

    /** The default of the chart value {@code agent.hold}. */
    public static final Duration DEFAULT_HOLD = Duration.ofSeconds(6);

    private static final Duration MIN_HOLD = Duration.ofSeconds(3);
    private static final Duration MAX_HOLD = Duration.ofSeconds(30);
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
        if (lock.compareTo(hold) < 0) {
            throw new IllegalArgumentException("The lease timing is rejected because its lock time " + lock
                    + " is shorter than its hold time " + hold);
        }
    }

    /**
     * Returns how long pods may run on a vote, on the holder's clock: the hold, or less if that could outlast the lock. The lock is not
     * extended instead, because agents treat a lock above {@link #MAX_LOCK} as permanent.
     */
    public Duration usableHold() {
        var safe = safeWithin(lock);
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
