package io.quorate.core.proof;

import io.quorate.core.owners.LateWrites;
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
        if (undeleted(s, instance) && !s.replaced(instance)) {
            return "If " + node + " comes back, the pod keeps running there. To give the pod up, run `kubectl -n "
                    + s.declared().namespace() + " delete pod " + instance.pod() + " --wait=false`.";
        }
        var why = s.pod(instance).isEmpty()
                ? "The Pod object was removed without proof that the pod"
                        + " stopped; its finalizer may have been removed by hand. "
                : "";
        if (s.replaced(instance)) {
            return afterReplacement(s, instance);
        }
        if (s.online(node) && s.pod(instance).filter(ObservedPod::endedByUnknown).isPresent()) {
            return why
                    + "The pod's status says that it has terminated, but no field manager in the chart value"
                    + " operator.kubeletManagers wrote that status. Find the manager with `kubectl -n "
                    + s.declared().namespace() + " get pod " + instance.pod()
                    + " -o yaml --show-managed-fields`, and add it to that value.";
        }
        if (s.online(node) && LateWrites.awaitsUnmount(s, instance)) {
            return why + "The pod has terminated, but the agent on " + node
                    + " has not reported that its volumes are unmounted."
                    + " Check that agent, the kubelet and the storage driver, or power off " + node + ".";
        }
        if (Fencing.overdue(s, instance) && s.online(node)) {
            return why + "The pod has not stopped although " + node
                    + " responds. Check the node's kubelet and volumes, or power off " + node + ".";
        }
        if (node.isEmpty() && s.pod(instance).isEmpty()) {
            return why + "It is unknown which node the pod was bound to, if any. Make sure"
                    + " that it runs on no node, then remove the entry of "
                    + instance.pod() + " from the group's record.";
        }
        var progress = seen.map(n -> Fencing.progress(s, n, instance)).orElse("");
        why += progress.isEmpty() ? "" : progress + (progress.endsWith(".") ? " " : ". ");
        if (seen.filter(n -> Fencing.underWay(s, n, instance)).isPresent()) {
            return why.strip();
        }
        if (!seen.map(ObservedNode::exists).orElse(false)) {
            return why + "There is no Node object " + node
                    + " any more. Bring that machine back under the same name, so that"
                    + " its kubelet can report that the pod has stopped."
                    + way(s, Evidence.Kind.Attested, confirm(instance))
                            .map(c -> " Or make sure that the machine is powered off, then run " + c + ".").orElse("");
        }
        if (seen.get().outOfService() == OutOfService.CONTRADICTED) {
            return why + "The out-of-service taint is ignored because " + node
                    + " renewed its Lease while it was tainted. Power off the"
                    + " machine, remove the taint, and set it again.";
        }
        if (seen.get().fencer() == ObservedNode.Fencer.BROKEN) {
            why += "The FencingMethod of " + node + " is not Ready; Quorate uses it as soon as it is. Run `kubectl"
                    + " get fencingmethods -o wide` to see what to fix. ";
        }
        var obstructed = s.guarded(instance) && s.state().agents().seal().isObstructed();
        if (obstructed) {
            why += sealObstacles(s) + " Repair that, or bring " + node
                    + " back. If neither is possible, the stop needs other proof. ";
        }
        var ways = Stream.of(way(s, Evidence.Kind.OutOfService, "kubectl taint node " + node
                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                + (seen.get().outOfService() == OutOfService.OWN ? " --overwrite" : "")),
                way(s, Evidence.Kind.Attested, confirm(instance)),
                way(s, Evidence.Kind.NodeDeleted, "kubectl delete node " + node)).flatMap(Optional::stream).toList();
        return ways.isEmpty()
                ? why + "The group accepts no manual confirmation. Bring " + node + " back, "
                        + (seen.get().fencer() == ObservedNode.Fencer.NOTHING && s.declared().accepts(
                                Evidence.Kind.NodeFenced) ? "create a FencingMethod that selects it, " : "")
                        + "or add OutOfService or Attested to spec.fencing.evidence."
                : why + (s.guarded(instance) && !obstructed
                        ? "The other nodes may still be voting for " + node
                                + ". Restore its connection to the API server, or power it off: once it has lost"
                                + " their votes, the group fails over automatically. If it does not, make"
                        : "Power off " + node + ". Make")
                        + " sure that the machine is off, then run " + String.join(" or ", ways) + ".";
    }

    /** Names the voters that prevent a seal. */
    public static String sealObstacles(Situation s) {
        return s.state().agents().seal().obstacles().entrySet().stream()
                .map(voter -> "The agent on " + voter.getKey() + " cannot seal the epoch: " + voter.getValue() + ".")
                .collect(Collectors.joining(" "));
    }

    private static String afterReplacement(Situation s, Instance instance) {
        var pod = s.pod(instance);
        var confirmable = s.declared().accepts(Evidence.Kind.Attested) && !instance.machine().bootId().isEmpty()
                && (pod.isPresent() || instance.state() == Instance.State.STOPPING);
        var delete = pod.filter(p -> !p.deleted())
                .map(p -> "`kubectl -n " + s.declared().namespace() + " delete pod " + p.name()
                        + " --wait=false` and ")
                .orElse("");
        return "A different machine now has the name " + instance.node()
                + " and cannot report on the old one. Make sure that the machine with system UUID "
                + instance.machine().systemUuid() + " is powered off, then "
                + (confirmable
                        ? "run " + delete + "`" + confirm(instance) + "`."
                        : "remove the entry of " + instance.pod() + " from the group's record.");
    }

    /** Whether it is not for Quorate to delete it, though nothing else would begin its end. */
    public static boolean undeleted(Situation s, Instance instance) {
        return (instance.ungated() || s.declared().deleting())
                && s.pod(instance).filter(p -> !p.deleted()).isPresent();
    }

    private static Optional<String> way(Situation s, Evidence.Kind kind, String command) {
        return s.declared().accepts(kind) ? Optional.of("`" + command + "`") : Optional.empty();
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
