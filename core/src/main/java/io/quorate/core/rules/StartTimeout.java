package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Instance;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StartFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A start that does not come to an end: an image that cannot be pulled, a volume that cannot be mounted. */
public final class StartTimeout {

    /** How long a node is avoided on which a start has failed, where the group sets no other time. */
    static final Duration AVOID = Duration.ofMinutes(5);

    /**
     * How long an image may take to be pulled and a volume to be mounted, where the group does not say. A volume of a
     * node that is off is taken from it by force after 6 minutes.
     */
    static final Duration NOT_BEGUN = Duration.ofMinutes(10);

    private StartTimeout() {}

    /**
     * When the start of an instance counts as failed: by the group's word, or where not one of its containers has begun.
     * A database that recovers for an hour has begun. It goes by what this operator has seen: who admitted it may have had
     * another clock.
     */
    public static Optional<Instant> deadline(Situation s, Instance instance) {
        return s.pod(instance).filter(p -> !p.ready() && instance.readyAt().isEmpty() && !failsEverywhere(s, p))
                .flatMap(p -> limit(s, p).map(l -> s.state().now().plus(l).minus(p.notReadyFor())));
    }

    private static boolean failsEverywhere(Situation s, ObservedPod pod) {
        return s.state().surroundings().nextPods().failure(pod.uid())
                .filter(f -> f.kind() == StartFailure.Kind.EVERYWHERE).isPresent();
    }

    private static Optional<Duration> limit(Situation s, ObservedPod pod) {
        return s.declared().resources().stream().filter(r -> r.name().equals(pod.resource()))
                .flatMap(r -> r.startTimeout().stream()).findFirst()
                .or(() -> begun(pod) ? Optional.empty() : Optional.of(NOT_BEGUN));
    }

    private static boolean begun(ObservedPod pod) {
        return pod.gate() || pod.containers().stream().anyMatch(ObservedContainer::everStarted);
    }

    /** Whether the start of an instance that is not settled has failed. */
    static boolean over(Situation s, Instance instance) {
        return s.record().rightful(instance)
                && deadline(s, instance).filter(d -> !d.isAfter(s.state().now())).isPresent();
    }

    static Avoidance avoidance(Situation s, Instance instance, String why) {
        var time = s.declared().failover().failures().map(FailoverPolicy.FailureLimit::avoidFor).orElse(AVOID);
        return new Avoidance(instance.node(), s.state().now().plus(time), why);
    }
}
