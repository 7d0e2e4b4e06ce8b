package io.quorate.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** An unchanged condition keeps its transition time, so that an unchanged status is an equal one. */
final class Transition {

    /** Of the conditions that an object has from its CRD before an operator looks at it. */
    private static final String NEVER = Instant.EPOCH.toString();

    private Transition() {}

    /** The condition with the time since when it has its answer. */
    static Condition dated(Condition next, List<Condition> before, Instant now) {
        var since = before.stream()
                .filter(c -> next.getType().equals(c.getType()) && next.getStatus().equals(c.getStatus()))
                .map(Condition::getLastTransitionTime).filter(t -> t != null && !t.equals(NEVER)).findFirst()
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
        return next.edit().withLastTransitionTime(since).build();
    }
}
