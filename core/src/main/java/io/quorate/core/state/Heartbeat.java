package io.quorate.core.state;

import java.time.Duration;

/**
 * What the operator knows of a node's kubelet Lease, on its own monotonic clock; wall clocks are never compared.
 */
public sealed interface Heartbeat {

    /**
     * A renewal was seen with our own eyes.
     *
     * @param ago how long before now
     * @param slack how much longer than others the node may be silent, as it renews less often
     */
    record Heard(Duration ago, Duration slack) implements Heartbeat {

        public Heard(Duration ago) { this(ago, Duration.ZERO); }
    }

    /**
     * No renewal seen since we can see at all: the node may be alive or long dead. So it is after a start of the operator
     * and after the API server was away. Nor is it known after the first ones how often a node renews, and so when it is late.
     *
     * @param watchedFor how long we can see, less the time that a node may need to come back after an outage,
     *            and its slack
     * @param missedFirstRenewal whether the Lease has not changed for a whole renewal interval since the operator can see it
     */
    record Unproven(Duration watchedFor, boolean missedFirstRenewal) implements Heartbeat {
        public Unproven(Duration watchedFor) { this(watchedFor, false); }
    }

    /**
     * It fell silent together with most nodes: that is more often our own blindness than their end, and is believed
     * only {@code rest} from now.
     */
    record MassSilence(Duration rest) implements Heartbeat {}

    /** See {@link Unproven}. */
    default boolean missedFirstRenewal() { return false; }

    /** Whether a renewal was seen lately: it runs, Ready or not. */
    default boolean heardWithin(Duration time) {
        return this instanceof Heard && silence().compareTo(time) < 0;
    }

    /** Whether there was a renewal in this time, however seldom there is one. */
    default boolean renewedWithin(Duration time) {
        return this instanceof Heard(Duration ago, Duration _) && ago.compareTo(time) < 0;
    }

    /** How much longer than others the node may be silent, as far as that is known. */
    default Duration slack() {
        return Duration.ZERO;
    }

    /** Whether the node renews less often than a kubelet does by default. */
    default boolean slow() {
        return slack().isPositive();
    }

    /**
     * How long nothing has been heard, at least; none while it is not believed. Where a node renews less often than a kubelet
     * does by default, its slack is not counted: all limits are set for the default.
     */
    default Duration silence() {
        return switch (this) {
            case Heard(Duration ago, Duration slack) -> ago.compareTo(slack) > 0 ? ago.minus(slack) : Duration.ZERO;
            case Unproven(Duration watchedFor, boolean _) -> watchedFor;
            case MassSilence _ -> Duration.ZERO;
        };
    }
}
