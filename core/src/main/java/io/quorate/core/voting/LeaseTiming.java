package io.quorate.core.voting;

import java.time.Duration;

/**
 * For how long a vote counts.
 *
 * @param hold for who asked for it, from when he asked
 * @param lock for who gave it, from when he was asked: longer by what clocks may differ, and by what it takes to stop
 */
public record LeaseTiming(Duration hold, Duration lock) {

    private static final Duration SHORTEST = Duration.ofSeconds(3);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    /** Enough for two clocks that differ by 3 %, and for a second without the processor. */
    private static final Duration MARGIN = Duration.ofSeconds(2);
    /** Who keeps a vote for longer has promised it for good. */
    static final Duration LONGEST_LOCK = LONGEST.plus(MARGIN);
    /** So long what runs for good may go on once its node asks for votes on a later epoch: the others keep theirs a little longer. */
    public static final Duration AFTERWARDS = LONGEST.minusSeconds(1);

    public LeaseTiming {
        if (lock.compareTo(hold) < 0) {
            throw new IllegalArgumentException("a vote that is kept for " + lock + " must not count for " + hold);
        }
    }

    /** @throws IllegalArgumentException if votes would run out between two rounds, or clocks could differ by too much */
    public static LeaseTiming of(Duration hold) {
        if (hold.compareTo(SHORTEST) < 0 || hold.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("agent.hold is " + hold.toMillis() + "ms; must be from "
                    + SHORTEST.toSeconds() + "s to " + LONGEST.toSeconds() + "s");
        }
        return new LeaseTiming(hold, hold.plus(MARGIN));
    }
}
