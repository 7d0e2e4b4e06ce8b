package io.quorate.core.voting;

import java.time.Duration;

/**
 * The two durations of a quorum lease.
 *
 * @param hold how long the requester may rely on a vote, measured from when it sent the request
 * @param lock how long the voter refuses other nodes, measured from when it received the request. It exceeds
 *     {@code hold} by a margin for clock drift and for the time needed to freeze the cgroups
 */
public record LeaseTiming(Duration hold, Duration lock) {

    private static final Duration MIN_HOLD = Duration.ofSeconds(3);
    private static final Duration MAX_HOLD = Duration.ofSeconds(30);
    /** Covers clock rates that differ by 3 % during {@link #MAX_HOLD}, plus one second of scheduling delay. */
    private static final Duration MARGIN = Duration.ofSeconds(2);
    /** The longest lock of a vote that expires. Only a permanent vote has a longer one. */
    static final Duration MAX_LOCK = MAX_HOLD.plus(MARGIN);
    /**
     * How long pods with a permanent lease may keep running after their node starts to request votes for a higher
     * epoch. The voters stay locked slightly longer, for {@link #MAX_LOCK}.
     */
    public static final Duration PERMANENT_LEASE_GRACE = MAX_HOLD.minusSeconds(1);

    public LeaseTiming {
        if (lock.compareTo(hold) < 0) {
            throw new IllegalArgumentException("The lease timing is rejected because its lock time " + lock
                    + " is shorter than its hold time " + hold);
        }
    }

    /**
     * Derives the timing from the chart value {@code agent.hold}.
     *
     * @throws IllegalArgumentException if votes could expire between two rounds, or if clock drift could exceed the
     *     margin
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
