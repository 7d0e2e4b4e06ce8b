package io.quorate.core.voting;

import java.time.Duration;

/**
 * For how long a vote counts.
 *
 * @param hold for who asked for it, from when he asked
 * @param lock for who gave it, from when he was asked: longer by what clocks may differ, and by what it takes to stop
 */
public record LeaseTiming(Duration hold, Duration lock) {

    private static final Duration MIN_HOLD = Duration.ofSeconds(3);
    private static final Duration MAX_HOLD = Duration.ofSeconds(30);
    /** Enough for two clocks that differ by 3 %, and for a second without the processor. */
    private static final Duration MARGIN = Duration.ofSeconds(2);
    /** Who keeps a vote for longer has promised it for good. */
    static final Duration MAX_LOCK = MAX_HOLD.plus(MARGIN);
    /** So long what runs for good may go on once its node asks for votes on a later epoch: the others keep theirs a little longer. */
    public static final Duration PERMANENT_LEASE_GRACE = MAX_HOLD.minusSeconds(1);

    public LeaseTiming {
        if (lock.compareTo(hold) < 0) {
            throw new IllegalArgumentException("a vote that is kept for " + lock + " must not count for " + hold);
        }
    }

    /** @throws IllegalArgumentException if votes would run out between two rounds, or clocks could differ by too much */
    public static LeaseTiming of(Duration hold) {
        if (hold.compareTo(MIN_HOLD) < 0 || hold.compareTo(MAX_HOLD) > 0) {
            throw new IllegalArgumentException("agent.hold is " + hold.toMillis() + "ms; must be from "
                    + MIN_HOLD.toSeconds() + "s to " + MAX_HOLD.toSeconds() + "s");
        }
        return new LeaseTiming(hold, hold.plus(MARGIN));
    }
}
