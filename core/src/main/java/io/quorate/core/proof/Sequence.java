package io.quorate.core.proof;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Sentences;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.Surroundings.Readiness;
import java.util.List;
import java.util.Optional;

/** The order of a group's resources: each starts after those that it needs are ready, and stops before they do. */
public final class Sequence {

    private Sequence() {}

    public static boolean ready(Situation s, Resource resource) {
        if (!resource.workload()) {
            return s.state().surroundings().objects()
                    .getOrDefault(resource.name(), new Readiness(false, "the object has not been read yet"))
                    .yes();
        }
        if (done(s, resource)) {
            return true;
        }
        var unsettled = s.record().unsettled(resource.name());
        return unsettled.size() == 1 && s.record().rightful(unsettled.getFirst())
                && s.pod(unsettled.getFirst()).filter(p -> p.ready() && !p.deleted()).isPresent();
    }

    /** Whether its work is done, and nothing of it is left. */
    public static boolean done(Situation s, Resource resource) {
        return s.state().workload(resource.name()) instanceof Workload.Done
                && s.record().unsettled(resource.name()).isEmpty();
    }

    /** Whether everything that it needs is ready. */
    public static boolean mayStart(Situation s, Resource resource) {
        return waitsFor(s, resource).isEmpty();
    }

    /** What it needs and is not ready; of an object, why. */
    public static List<String> waitsFor(Situation s, Resource resource) {
        if (resource.after().isEmpty()) {
            return List.of();
        }
        return s.declared().resources().stream().filter(r -> resource.after().contains(r.name()))
                .filter(r -> !ready(s, r)).map(r -> r.name() + Optional
                        .ofNullable(s.state().surroundings().objects().get(r.name()))
                        .map(o -> Sentences.detail(o.reason()))
                        .orElse(""))
                .toList();
    }

    /** Whether everything that needs it has stopped, as far as that can be waited for. */
    public static boolean mayStop(Situation s, String resource) {
        var dependents = s.declared().dependents(resource);
        return s.record().unsettled().stream().noneMatch(i -> dependents.contains(i.resource()) && stops(s, i));
    }

    /** Whether it is to end, and its end will be told in time; order is not worth to wait for ever. */
    private static boolean stops(Situation s, Instance instance) {
        return !s.record().rightful(instance) && s.pod(instance).isPresent() && !s.lost(instance.node())
                && !s.replaced(instance) && !instance.ungated() && !Fencing.overdue(s, instance);
    }
}
