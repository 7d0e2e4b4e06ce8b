package io.quorate.serving;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Decides whether a new connection gets a TLS handshake, or is closed. */
public interface HandshakeFilter {

    /** @param overloaded whether the connection has waited so long that its client is about to give up; see {@link RequestQueue} */
    boolean admits(boolean overloaded);

    /**
     * Returns the filter for clients that retry until they find the leader. A standby answers 20 of them a second, to tell them why it
     * does not serve. Handshakes with thousands would delay its takeover.
     */
    static HandshakeFilter forLeaderSearch(BooleanSupplier isStandby) {
        var standbyQuota = new HandshakeQuota(() -> Duration.ofNanos(System.nanoTime()), Duration.ofMillis(50));
        return overloaded -> !overloaded && (!isStandby.getAsBoolean() || standbyQuota.tryAcquire("all"));
    }
}
