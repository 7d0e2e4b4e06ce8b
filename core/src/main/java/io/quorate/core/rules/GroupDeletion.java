package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.core.state.StopProof;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A deleted group is released: what runs goes on, gated pods stay gated. An instance in doubt holds the deletion, or
 * delete and create again would run two.
 */
public final class GroupDeletion {

    private GroupDeletion() {}

    /** What may still run, does not go on, and is in no record: it goes there first, so that it holds the deletion. */
    public static List<Step> doubtful(Situation s) {
        var pods = Stream.concat(s.ungated().stream(), s.unknowns().stream()).filter(p -> !StopProof.parting(p))
                // Let go already, and deleted since: the kubelet that answers ends it.
                .filter(p -> p.held() || p.node().filter(s::answers).isEmpty())
                .filter(p -> p.node().isPresent() && !goesOn(s, p)).toList();
        if (pods.isEmpty()) {
            return List.of();
        }
        if (!s.recorded() || Lists.any(pods, s.unknowns()::contains)) {
            return Rebuild.steps(s);
        }
        var next = s.record();
        for (var pod : pods) {
            var node = pod.node().get();
            next = next.admit(pod.admitted(node, UngatedPods.machine(s, node), 0, s.state().now()));
        }
        return List.of(new Step.WriteRecord(next, Change.GroupDeleted, pods.stream().map(ObservedPod::name)
                .collect(Collectors.joining(", "))
                + " may still be running. The group is not deleted until the stop is proven."));
    }

    public static List<Step> steps(Situation s) {
        var kept = released(s);
        if (s.recorded() && !kept.equals(s.record())) {
            return List.of(new Step.WriteRecord(kept, Change.GroupDeleted,
                    "The group is being deleted and has released its claim."));
        }
        var steps = new ArrayList<Step>();
        for (var pod : s.state().pods()) {
            var instance = s.record().instance(pod.uid());
            var unsettled = instance.filter(i -> !i.settled()).isPresent();
            if (pod.gate() && !pod.deleted() && (unsettled || pod.held() && instance.isEmpty())) {
                // A late patch of another operator could still open it, or a late claim admit it.
                steps.add(new Step.DeletePod(pod,
                        "GroupDeleted: the pod has not started, and its group is being deleted"));
            } else if (pod.held() && !unsettled) {
                steps.add(new Step.LetPodGo(pod, Optional.empty()));
            }
        }
        if (!steps.isEmpty() || !inDoubt(s).isEmpty()) {
            return steps;
        }
        var uid = s.declared().uid();
        var key = s.declared().key();
        for (var node : s.state().nodes().values()) {
            node.record().filter(r -> r.groups().contains(key) || r.allocationOf(uid).isPresent()).ifPresent(
                    r -> steps.add(new Step.WriteNodeRecord(r.withdraw(uid).unlistedBy(key), "GroupDeleted")));
        }
        if (steps.isEmpty() && s.state().recorded() instanceof Recorded.Present present && present.kept()) {
            steps.add(new Step.LetRecordGo("GroupDeleted"));
        }
        return steps;
    }

    /**
     * Without the claim, and without what runs and goes on: written before the finalizer goes, for its later end is no
     * business of this group and must not hold the deletion.
     */
    private static GroupRecord released(Situation s) {
        var record = s.record().held().isPresent()
                ? s.record().release(ReleaseReason.GroupDeleted, s.state().now())
                : s.record();
        return record.withInstances(record.instances().stream().filter(i -> i.settled() || !goesOn(s, i)).toList());
    }

    private static boolean goesOn(Situation s, Instance instance) {
        return s.pod(instance).filter(p -> goesOn(s, p)).isPresent()
                && (!s.replaced(instance) || s.declared().accepts(Evidence.Kind.Unfenced));
    }

    /** Of a node that does not answer nobody knows what goes on there: let go, it would run beside its successor. */
    private static boolean goesOn(Situation s, ObservedPod pod) {
        return !pod.deleted() && !pod.gate()
                && (pod.node().map(s::answers).orElse(true) || s.declared().accepts(Evidence.Kind.Unfenced));
    }

    /** Instances that may run, and do not go on as they are. */
    public static List<Instance> inDoubt(Situation s) {
        return s.record().unsettled(i -> !goesOn(s, i));
    }
}
