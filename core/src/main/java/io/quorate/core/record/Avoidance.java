package io.quorate.core.record;

import java.time.Instant;

/** A node that the group keeps away from until a time. */
public record Avoidance(String node, Instant until, String reason) {

    private static final String REJECTION = ReleaseReason.Unschedulable + ": ";

    /** Avoids a node for which the scheduler or the kubelet has rejected a pod, with their words. */
    public static Avoidance rejection(String node, Instant until, String words) {
        return new Avoidance(node, until, REJECTION + words);
    }

    public boolean isRejection() { return reason.startsWith(REJECTION); }
}
