package io.quorate.core.proof;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.OutOfService;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What may still run, and what would settle it, in words that an engineer on call can act on. */
public final class Remedies {

    private Remedies() {}

    public static String remedy(Situation s, Instance instance) {
        var node = instance.node();
        var seen = s.node(node);
        if (undeleted(s, instance)) {
            return "If " + node + " comes back, it keeps running there. To give it up: kubectl -n "
                    + s.declared().namespace()
                    + " delete pod " + instance.pod() + " --wait=false.";
        }
        var why = s.pod(instance).isEmpty() ? "Its object is gone without proof (finalizer removed?). " : "";
        if (s.replaced(instance)) {
            return "Another machine has the name " + node
                    + " now, and speaks for itself only. Make sure that the one with system uuid "
                    + instance.machine().systemUuid() + " is off, and take the entry of " + instance.pod()
                    + " out of the group's record.";
        }
        if (s.online(node) && s.pod(instance).filter(ObservedPod::endedByUnknown).isPresent()) {
            return why
                    + "Its status says that it has ended, and none of the chart's operator.kubeletManagers wrote that:"
                    + " name there who did (kubectl -n " + s.declared().namespace() + " get pod " + instance.pod()
                    + " -o yaml --show-managed-fields).";
        }
        if (Fencing.overdue(s, instance) && s.online(node)) {
            return why + "The pod has not stopped although " + node
                    + " responds: check its kubelet and volumes, or switch "
                    + node + " off.";
        }
        if (node.isEmpty() && s.pod(instance).isEmpty()) {
            return why + "The node that it was bound to, if any, is unknown: make sure that it runs on none, and take"
                    + " the entry of " + instance.pod() + " out of the group's record.";
        }
        var progress = seen.map(n -> Fencing.progress(s, n, instance)).orElse("");
        why += progress.isEmpty() ? "" : "Fence " + progress + ". ";
        if (seen.filter(n -> Fencing.underWay(s, n, instance)).isPresent()) {
            return why.strip();
        }
        if (!seen.map(ObservedNode::exists).orElse(false)) {
            return why + "There is no Node object " + node
                    + " any more: bring that machine back under its name; its kubelet then tells"
                    + " that the pod has stopped"
                    + way(s, Evidence.Kind.Attested, confirm(instance))
                            .map(c -> "; or make sure that it is off, then: " + c).orElse(".");
        }
        if (seen.get().outOfService() == OutOfService.CONTRADICTED) {
            return why + "The out-of-service taint is not believed: " + node
                    + " renewed its Lease under it. Switch the machine off, remove the taint, set it again.";
        }
        if (seen.get().fencer() == ObservedNode.Fencer.BROKEN) {
            why += "The FencingMethod of " + node + " is not Ready, and used once it is: kubectl get fencingmethods -o"
                    + " wide says what to fix. ";
        }
        var ways = Stream.of(way(s, Evidence.Kind.OutOfService, "kubectl taint node " + node
                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                + (seen.get().outOfService() == OutOfService.OWN ? " --overwrite" : "")),
                way(s, Evidence.Kind.Attested, confirm(instance)),
                way(s, Evidence.Kind.NodeDeleted, "kubectl delete node " + node)).flatMap(Optional::stream).toList();
        return ways.isEmpty()
                ? why + "The group accepts no manual confirmation: bring " + node + " back, "
                        + (seen.get().fencer() == ObservedNode.Fencer.NOTHING && s.declared().accepts(
                                Evidence.Kind.NodeFenced) ? "declare a FencingMethod that selects it, " : "")
                        + "or accept OutOfService or Attested (spec.fencing.evidence)."
                : why + (s.guarded(instance)
                        ? "The other nodes may still vote for it: see what keeps it from the API server, or switch "
                                + node
                                + " off: without votes of the other nodes the group leaves it by itself. If it does not,"
                        : "Switch " + node + " off,")
                        + " make sure that it is off, then: " + String.join(", or: ", ways);
    }

    /** Whether it is not for Quorate to delete it, though nothing else would begin its end. */
    public static boolean undeleted(Situation s, Instance instance) {
        return (instance.ungated() || s.declared().deleting()) && !s.replaced(instance)
                && s.pod(instance).filter(p -> !p.deleted()).isPresent();
    }

    private static Optional<String> way(Situation s, Evidence.Kind kind, String command) {
        return s.declared().accepts(kind) ? Optional.of(command) : Optional.empty();
    }

    private static String confirm(Instance instance) {
        return "kubectl quorate confirm-stopped " + instance.node() + " --boot-id "
                + instance.bootAtDelete().orElse(instance.machine().bootId());
    }

    public static String pods(List<ObservedPod> pods) {
        return pods.stream().map(p -> p.name() + p.node().map(n -> " on " + n).orElse("")).sorted()
                .collect(Collectors.joining(", "));
    }

    public static String names(List<Instance> instances) {
        return instances.stream().map(i -> i.pod() + (i.node().isEmpty() ? "" : " on " + i.node()))
                .collect(Collectors.joining(", "));
    }
}
