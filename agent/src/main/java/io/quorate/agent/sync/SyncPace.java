package io.quorate.agent.sync;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Chooses the intervals of the sync with the operator. They are long while the node's groups are idle, and short while one of them may be
 * failing over. Not thread-safe.
 */
final class SyncPace {

    /** How long after a change the next one is expected. */
    private static final Duration URGENT_FOR = Duration.ofSeconds(3);
    /** Enough for a change of leader. After these, the operator is probably down. */
    private static final int MAX_QUICK_RETRIES = 60;

    private final Supplier<Duration> uptime;
    private Duration urgentUntil = Duration.ZERO;
    private int attempts;

    SyncPace(Supplier<Duration> uptime) {
        this.uptime = uptime;
    }

    /** Notes that this node's state has changed, or that votes are no longer renewed. */
    void onActivity() {
        urgentUntil = uptime.get().plus(URGENT_FOR);
    }

    /** Returns whether the next attempt to find the leader gets a short timeout. Every third does not, in case the leader is just slow. */
    boolean beginQuickAttempt() {
        attempts = (attempts + 1) % 3;
        return isUrgent() && attempts != 0;
    }

    private boolean isUrgent() { return uptime.get().compareTo(urgentUntil) < 0; }

    /** Returns how often a pending long poll checks whether the state that it reported is outdated. */
    Duration stateCheckInterval() {
        return Duration.ofMillis(isUrgent() ? 50 : 500);
    }

    /**
     * Returns the time from the beginning of a failed attempt to the next one.
     *
     * @param refused whether nothing accepted the connection. That costs no replica anything, and the Service may choose another next time
     */
    Duration retryInterval(boolean refused, int consecutiveFailures) {
        return Duration.ofMillis(isUrgent() || refused && consecutiveFailures <= MAX_QUICK_RETRIES ? 250 : 1000);
    }

    /**
     * Returns the timeout for connecting, which includes the TLS handshake. It is short, because the Service may still route to a leader
     * whose node has failed. It grows eightfold with repeated timeouts, because a handshake is slow when all processes start at once.
     */
    Duration connectTimeout(boolean isUrgentSearch, int timeouts) {
        return Duration.ofMillis(isUrgentSearch ? 400 : 1000).multipliedBy(1 + Math.min(timeouts / 4, 7));
    }
}
