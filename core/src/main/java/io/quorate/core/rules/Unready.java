package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import java.time.Instant;
import java.util.Optional;

/** An instance that was ready once and is not any more, where the group says how long that may last. */
public final class Unready {

    private Unready() {}

    /** When it has lasted too long; of a silent node the loss is awaited, whatever the control plane says of its pods. */
    public static Optional<Instant> deadline(Situation s, Instance instance) {
        var limit = s.declared().failover().notReadyFor().filter(l -> lost(s, instance));
        return limit.flatMap(l -> s.pod(instance).map(p -> s.state().now().plus(l).minus(p.notReadyFor())));
    }

    private static boolean lost(Situation s, Instance instance) {
        return instance.readyAt().isPresent()
                && s.state().node(instance.node()).heartbeat().heardWithin(s.state().downAfter())
                && s.pod(instance).filter(p -> !p.ready() && !p.deleted()).isPresent();
    }

    /** Whether the group leaves the node for it. */
    static boolean isPastDeadline(Situation s, Instance instance) {
        return s.record().rightful(instance)
                && deadline(s, instance).filter(d -> !d.isAfter(s.state().now())).isPresent();
    }
}
