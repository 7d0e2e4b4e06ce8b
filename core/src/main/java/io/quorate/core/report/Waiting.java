package io.quorate.core.report;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Remedies;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.Stopping;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;

/** What single pods wait for: at the gate beside what there is of them already, and with their end until it is their turn. */
public final class Waiting {

    private static final String WAITING = "Waiting";

    private Waiting() {}

    public static List<Refusal> of(Situation s) {
        var all = new ArrayList<Refusal>();
        for (var pod : s.candidates()) {
            var earlier = s.record().unsettled(pod.resource());
            if (!earlier.isEmpty()) {
                all.add(Refusal.of("Start of " + pod.resource(), WAITING,
                        "the next pod waits until " + Remedies.names(earlier) + " is proven stopped"));
            } else if (!StartBlockers.declared(s, pod.resource())) {
                all.add(Refusal.of("Start of " + pod.resource(), StartBlockers.UNKNOWN_RESOURCE,
                        pod.name() + " is of resource " + pod.resource() + ", which spec.resources does not name"));
            }
        }
        for (var instance : s.record().unsettled()) {
            s.pod(instance).filter(p -> Stopping.due(s, instance, p) && !Stopping.inTurn(s, instance, p))
                    .ifPresent(p -> all.add(Refusal.of("Stop of " + instance.resource(), WAITING,
                            p.name() + " runs until what needs it has stopped")));
        }
        return all;
    }
}
