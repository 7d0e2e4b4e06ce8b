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
    /** The Service may list a new leader only after the controller manager has elected its own. */
    private static final Duration URGENT_SEARCH_FOR = Duration.ofSeconds(30);
    /** Enough for a change of leader. After these, the operator is probably down. */
    private static final int MAX_QUICK_RETRIES = 60;

    private final Supplier<Duration> uptime;
    private Duration lastActivity = URGENT_SEARCH_FOR.negated();
    private int attempts;

    SyncPace(Supplier<Duration> uptime) {
        this.uptime = uptime;
    }

    /** Notes that this node's state has changed, or that votes are no longer renewed. */
    void onActivity() {
        lastActivity = uptime.get();
    }

    /**
     * Returns the timeout for the next TCP connection. It is short, because the Service may still route to a node that has failed. Every
     * third is longer, in case the network is just slow.
     */
    Duration nextConnectTimeout(boolean searching) {
        attempts = (attempts + 1) % 3;
        return Duration.ofMillis(searching && wasActiveWithin(URGENT_SEARCH_FOR) && attempts != 0 ? 300 : 1000);
    }

    private boolean wasActiveWithin(Duration time) { return uptime.get().minus(lastActivity).compareTo(time) < 0; }

    /** Returns how often a pending long poll checks whether the state that it reported is outdated. */
    Duration stateCheckInterval() {
        return Duration.ofMillis(wasActiveWithin(URGENT_FOR) ? 50 : 500);
    }

    /**
     * Returns the time from the beginning of a failed attempt to the next one.
     *
     * @param refused whether nothing accepted the connection. That costs no replica anything, and the Service may choose another next time
     */
    Duration retryInterval(boolean refused, int consecutiveFailures) {
        return Duration.ofMillis(
                wasActiveWithin(URGENT_SEARCH_FOR) || refused && consecutiveFailures <= MAX_QUICK_RETRIES ? 250 : 1000);
    }

    /** Returns the timeout for the TLS handshake. It grows with repeated timeouts, because a handshake is slow when all processes start at once. */
    Duration handshakeTimeout(int timeouts) {
        return Duration.ofSeconds(1 + Math.min(timeouts / 4, 7));
    }
}
