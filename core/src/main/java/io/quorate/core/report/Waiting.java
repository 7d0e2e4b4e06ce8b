package io.quorate.core.report;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Remedies;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Instance;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.Stopping;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What single pods wait for: at the gate beside what there is of them already, and with their end until it is their turn. */
public final class Waiting {

    /** A working scheduler binds a pod, or rejects it, much sooner. */
    private static final Duration SCHEDULING_TIME = Duration.ofSeconds(5);

    private Waiting() {}

    /** Returns whether the pod has passed the gate, and no scheduler has handled it in time. The group's next poll reports that. */
    static boolean awaitsScheduler(Situation s, Instance instance) {
        return s.pod(instance).filter(pod -> !pod.gate() && pod.node().isEmpty() && !pod.unschedulable()).isPresent()
                && instance.since().plus(SCHEDULING_TIME).isBefore(s.state().now());
    }

    public static List<Refusal> of(Situation s) {
        var all = new ArrayList<Refusal>();
        for (var pod : s.candidates()) {
            var earlier = s.record().unsettled(pod.resource());
            if (!earlier.isEmpty()) {
                all.add(Refusal.of("Start of " + pod.resource(), Reason.Waiting,
                        "The next pod waits for proof that " + Remedies.names(earlier) + " stopped."));
            } else if (!StartBlockers.declared(s, pod.resource())) {
                all.add(Refusal.of("Start of " + pod.resource(), Reason.UnknownResource, undeclared(pod)));
            }
        }
        for (var instance : s.record().unsettled()) {
            s.pod(instance).filter(p -> Stopping.due(s, instance, p) && !Stopping.inTurn(s, instance, p))
                    .ifPresent(p -> all.add(Refusal.of("Stop of " + instance.resource(), Reason.Waiting,
                            p.name() + " keeps running until the resources that depend on it have stopped.")));
        }
        return all;
    }

    static String undeclared(ObservedPod pod) {
        return pod.name() + " belongs to resource " + pod.resource() + ", which is not listed in spec.resources.";
    }
}
