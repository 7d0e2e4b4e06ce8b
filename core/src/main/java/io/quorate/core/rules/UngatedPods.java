package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Machine;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * A pod that may run and never passed the gate: its policy was missing, or the label came later. It is written into the
 * record as it is, first of all, so that it is known which machine it runs on; then it is kept by the finalizer, so that
 * it cannot vanish unproven. It is not ours to stop.
 */
public final class UngatedPods {

    private UngatedPods() {}

    public static List<Step> steps(Situation s) {
        if (s.ungated().isEmpty()) {
            var found = s.record().unsettled(Instance::ungated);
            return found.isEmpty()
                    ? List.of()
                    : found.stream().flatMap(i -> s.pod(i).stream())
                            .filter(p -> !p.held() && !p.deleted())
                            .<Step>map(
                                    p -> new Step.HoldPod(p, "the pod is running but never passed the scheduling gate"))
                            .toList();
        }
        var next = s.record();
        var names = new ArrayList<String>();
        for (var pod : s.ungated()) {
            var node = pod.node().orElse("");
            next = next.admit(pod.admitted(node, machine(s, node), 0, s.state().now()));
            names.add(pod.name());
        }
        return List.of(new Step.WriteRecord(next, Change.Found,
                String.join(", ", names) + " may be running but never passed the scheduling gate."));
    }

    static Machine machine(Situation s, String node) {
        return s.node(node).map(ObservedNode::machine).orElse(new Machine("", "", "", "", ""));
    }
}
