package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.time.Instant;
import java.util.Optional;

/** A system that keeps PostgreSQL running on one of three real nodes, as {@link FailoverTrials} measures it. */
interface FailoverSystem {

    PostgresData data();

    PostgresClient client();

    /** Waits until the system is healthy and could fail over, and returns the node that runs the instance. */
    RealNode awaitHealthy();

    /** Powers off the active node. Its link goes down first. */
    default void powerOff(RealNode node) {
        node.powerOff();
    }

    /** Returns when the system was first free to replace the instance of a node that failed at that time. */
    Optional<Instant> releasedAfter(Instant failure);

    /** Returns whether the system has begun to replace the instance since a time. */
    default boolean isMovingSince(Instant time) {
        return releasedAfter(time).isPresent();
    }

    /** Boots a node that was powered off. */
    default void boot(RealNode node) { node.repair(); }
}
