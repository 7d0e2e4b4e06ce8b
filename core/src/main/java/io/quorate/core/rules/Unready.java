package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import java.time.Instant;
import java.util.Optional;

/**
 * Applies {@code spec.failover.notReadyFor}: the time for which an instance that was once ready may stay not ready
 * before the group leaves its node.
 */
public final class Unready {

    private Unready() {}

    /**
     * Returns when the limit is reached, or empty if it does not apply. It does not apply on a node that has missed its
     * heartbeats. That case is handled as a node failure, whatever the control plane reports about the pods.
     */
    public static Optional<Instant> deadline(Situation s, Instance instance) {
        var limit = s.declared().failover().notReadyFor().filter(l -> hasLostReadiness(s, instance));
        return limit.flatMap(l -> s.pod(instance).map(p -> s.state().now().plus(l).minus(p.notReadyFor())));
    }

    private static boolean hasLostReadiness(Situation s, Instance instance) {
        return instance.readyAt().isPresent()
                && s.state().node(instance.node()).heartbeat().isAlive(s.state().downAfter())
                && s.pod(instance).filter(p -> !p.ready() && !p.deleted()).isPresent();
    }

    /** Returns whether the group must leave the node because of this instance. */
    static boolean isPastDeadline(Situation s, Instance instance) {
        return s.record().rightful(instance)
                && deadline(s, instance).filter(d -> !d.isAfter(s.state().now())).isPresent();
    }
}
