package io.quorate.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What the operator knows about a kubelet's Lease, on its own monotonic clock. {@link LivenessTiming#assess} creates it.
 *
 * @param unrenewedFor the time without a renewal, up to the last live read, and only while the operator was connected
 * @param interval the time between two renewals of this node
 * @param allowance how much longer than a grace period the Lease must stay unrenewed before the node counts as silent
 */
public record Heartbeat(Kind kind, Duration unrenewedFor, Duration interval, Duration allowance) {
    /** The Lease has not been read. */
    public static final Heartbeat UNKNOWN = new Heartbeat(Kind.UNPROVEN, Duration.ZERO, LivenessTiming.DEFAULT_INTERVAL,
            Duration.ZERO);

    /** What the node counts as until it is silent. */
    public enum Kind {
        /** It has renewed its Lease since the operator connected. */
        HEARD,
        /** It may be alive or long dead: no such renewal is known. */
        UNPROVEN,
        /** It is overdue, but its few known renewals may mean that it has a longer interval. */
        UNCERTAIN_INTERVAL,
        /** It is overdue together with most nodes, which points to a failure of the control plane or the network. */
        MASS_SILENCE
    }

    /** Describes a kubelet with default settings that last renewed its Lease this long ago. */
    public static Heartbeat heard(Duration ago) {
        return new Heartbeat(Kind.HEARD, ago, LivenessTiming.DEFAULT_INTERVAL, Duration.ZERO);
    }

    /** Returns the time until the node counts as silent unless it renews. Lease reads, triggers and requeues all follow this deadline. */
    public Duration untilSilent(Duration grace) {
        return grace.plus(allowance).minus(unrenewedFor);
    }

    public boolean isSilent(Duration grace) { return unrenewedFor.compareTo(grace.plus(allowance)) >= 0; }

    /** Returns whether the kubelet counts as running, whether or not the node is Ready. */
    public boolean isAlive(Duration grace) {
        return kind == Kind.HEARD && !isSilent(grace);
    }

    public boolean renewedWithin(Duration time) { return kind == Kind.HEARD && unrenewedFor.compareTo(time) < 0; }

    /** After an outage, a kubelet retries within 7 s, however short its interval is. It adds up to 4 % of jitter. */
    public boolean missedFirstRenewal() {
        var due = Collections.max(List.of(interval, LivenessTiming.DEFAULT_INTERVAL));
        return kind == Kind.UNPROVEN && unrenewedFor.compareTo(due.plus(due.dividedBy(10))) > 0;
    }

    /** Returns the allowance that the node has only because it renews less often than a kubelet does by default. */
    public Duration slack() {
        return kind == Kind.HEARD ? allowance : Duration.ZERO;
    }

    public boolean slow() { return slack().isPositive(); }
}
