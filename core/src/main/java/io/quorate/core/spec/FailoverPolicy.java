package io.quorate.core.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * When and whereto the group leaves a node.
 *
 * @param grace how long an owner is silent before the group believes in its loss
 * @param notReadyFor how long an instance that was ready may not be; absent: as long as it takes
 * @param failures application failures that make the group leave; absent: they alone never do
 * @param revokesVotes whether the other nodes stop voting for an active node whose kubelet has failed
 */
public record FailoverPolicy(Kind kind, Duration grace, Optional<Duration> notReadyFor,
        Optional<FailureLimit> failures, boolean revokesVotes) {

    private static final Duration GRACE = Duration.ofSeconds(20);

    /** The choices. */
    public enum Kind {
        NEXT_IN_ORDER,
        /** The eligible owner with the least part of its room requested. */
        LEAST_LOADED,
        /** Stay: wait for the node to come back. */
        NEVER
    }

    /**
     * @param limit failures within {@code window} after which the node is left
     * @param avoidFor how long it is then avoided
     */
    public record FailureLimit(int limit, Duration window, Duration avoidFor) {}

    /** Whether it waits longer than most, as for a reboot: then it does so whoever says that a node is lost. */
    public boolean patient() {
        return grace.compareTo(GRACE) > 0;
    }
}
