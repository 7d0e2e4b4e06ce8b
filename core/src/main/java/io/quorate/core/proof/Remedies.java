package io.quorate.core.proof;

import io.quorate.core.fence.FenceTaint;
import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Sentences;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.OutOfService;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What may still run, and what would settle it, in words that an engineer on call can act on. */
public final class Remedies {

    private Remedies() {}

    /** Returns what the instance's stop lacks, with the steps that its message names. */
    public static Refusal of(Situation s, Instance instance) {
        var node = instance.node();
        if (undeleted(s, instance) && !s.replaced(instance)) {
            var delete = delete(s, instance);
            return needs("If " + node + " comes back, the pod keeps running there. To give the pod up, run "
                    + delete.quoted() + ".", List.of(delete));
        }
        if (s.replaced(instance)) {
            return afterReplacement(s, instance);
        }
        var removed = s.pod(instance).isEmpty()
                ? "The Pod object was removed without proof that the pod"
                        + " stopped; its finalizer may have been removed by hand."
                : "";
        var way = onOnlineNode(s, instance).or(() -> onUnknownNode(s, instance))
                .orElseGet(() -> onLostNode(s, instance));
        return needs(Sentences.join(removed, way.message()), way.remedies());
    }

    private static Refusal needs(String message, List<Remedy> steps) {
        return Refusal.of("Start", Reason.FenceNeeded, message).advising(steps);
    }

    private static Optional<Refusal> onOnlineNode(Situation s, Instance instance) {
        var node = instance.node();
        if (!s.online(node)) {
            return Optional.empty();
        }
        if (s.pod(instance).filter(ObservedPod::endedByUnknown).isPresent()) {
            var find = new Remedy(
                    "Add the field manager of the pod's status to the chart value operator.kubeletManagers",
                    s.declared().kubectl().run("get pod " + instance.pod() + " -o yaml --show-managed-fields"));
            return Optional
                    .of(needs("The pod's status says that it has terminated, but no field manager in the chart value"
                            + " operator.kubeletManagers wrote that status. Find the manager with " + find.quoted()
                            + ", and add it to that value.", List.of(find)));
        }
        if (LateWrites.awaitsUnmount(s, instance)) {
            return Optional.of(repairOrPowerOff("The pod has terminated, but the agent on " + node
                    + " has not reported that its volumes are unmounted."
                    + " Check that agent, the kubelet and the storage driver", node));
        }
        return Fencing.overdue(s, instance)
                ? Optional.of(repairOrPowerOff(
                        "The pod has not stopped although " + node + " responds. Check the node's kubelet and volumes",
                        node))
                : Optional.empty();
    }

    private static Refusal repairOrPowerOff(String check, String node) {
        return needs(check + ", or power off " + node + ".",
                List.of(Kubectl.describeNode("Repair the kubelet and the volumes of " + node + ", or power it off",
                        node)));
    }

    private static Optional<Refusal> onUnknownNode(Situation s, Instance instance) {
        return instance.node().isEmpty() && s.pod(instance).isEmpty()
                ? Optional.of(needs("It is unknown which node the pod was bound to, if any. Make sure"
                        + " that it runs on no node, then remove the entry of " + instance.pod()
                        + " from the group's record.", List.of(forget(s, instance))))
                : Optional.empty();
    }

    private static Refusal onLostNode(Situation s, Instance instance) {
        var seen = s.node(instance.node());
        var progress = seen.map(n -> Fencing.progress(s, n, instance)).orElse("");
        if (seen.filter(n -> Fencing.underWay(s, n, instance)).isPresent()) {
            return needs(progress.isEmpty() || progress.endsWith(".") ? progress : progress + ".",
                    confirmations(s, instance));
        }
        var way = seen.filter(ObservedNode::exists).map(node -> onSilentNode(s, instance, node))
                .orElseGet(() -> onDeletedNode(s, instance));
        return needs(Sentences.join(progress, way.message()), way.remedies());
    }

    /** The machines of a pool do not come back under their names, and a pool that is stopped overnight would need a person every day. */
    private static Refusal onDeletedNode(Situation s, Instance instance) {
        var node = instance.node();
        var confirm = confirmations(s, instance);
        var steps = new ArrayList<>(confirm);
        var sentences = new ArrayList<>(List.of("There is no Node object " + node + " any more."));
        confirm.forEach(
                step -> sentences.add("Make sure that the machine is powered off, then run " + step.quoted() + "."));
        if (s.declared().pool().isEmpty()) {
            sentences.add(
                    "If that machine comes back under the same name, its kubelet reports that the pod has stopped.");
            steps.add(new Remedy("Bring the machine back under the name " + node, "kubectl get node " + node));
        }
        if (!s.declared().accepts(Evidence.Kind.NodeDeleted)) {
            var accept = s.declared().kubectl().editGroup(
                    "If a Node is deleted only after its machine is off, as in a cloud, add NodeDeleted to spec.fencing.evidence."
                            + " That list replaces the default, which kubectl explain rg.spec.fencing.evidence shows");
            sentences.add(accept.text() + ". A FencingMethod without a nodeSelector can also fence a deleted node.");
            steps.add(accept);
        }
        return needs(Sentences.join(sentences), steps);
    }

    private static Refusal onSilentNode(Situation s, Instance instance, ObservedNode seen) {
        var node = seen.name();
        if (seen.outOfService() == OutOfService.CONTRADICTED) {
            return needs("The out-of-service taint is ignored because " + node
                    + " renewed its Lease while it was tainted. Power off the"
                    + " machine, remove the taint, and set it again.",
                    List.of(new Remedy("Power off " + node + " and remove the taint, so that you can set it again",
                            FenceTaint.removal(node).command())));
        }
        var steps = new ArrayList<Remedy>();
        var why = "";
        if (seen.fencer() == ObservedNode.Fencer.BROKEN) {
            var repair = new Remedy("Repair the FencingMethod of " + node, "kubectl get fencingmethods -o wide");
            steps.add(repair);
            why += "The FencingMethod of " + node + " is not Ready; Quorate uses it as soon as it is. Run "
                    + repair.quoted() + " to see what to fix. ";
        }
        var obstructed = s.guarded(instance) && s.state().agents().seal().isObstructed();
        if (obstructed) {
            why += sealObstacles(s) + " Repair that, or bring " + node
                    + " back. If neither is possible, the stop needs other proof. ";
        }
        var ways = declarations(s, instance, seen);
        if (ways.isEmpty()) {
            steps.add(Kubectl.describeNode("Bring " + node + " back", node));
            return needs(why + "The group accepts no manual confirmation. Bring " + node + " back, "
                    + (seen.fencer() == ObservedNode.Fencer.NOTHING && s.declared().accepts(Evidence.Kind.NodeFenced)
                            ? "create a FencingMethod that selects it, "
                            : "")
                    + "or add OutOfService or Attested to spec.fencing.evidence.", steps);
        }
        // The ways are equivalent, and the first one ends the outage sooner than a repair does.
        steps.addFirst(ways.getFirst());
        return needs(why + (s.guarded(instance) && !obstructed
                ? "The other nodes may still be voting for " + node
                        + ". Restore its connection to the API server, or power it off: once it has lost"
                        + " their votes, the group fails over automatically. If it does not, make"
                : "Power off " + node + ". Make")
                + " sure that the machine is off, then run "
                + String.join(" or ", ways.stream().map(Remedy::quoted).toList()) + ".", steps);
    }

    /** Returns the accepted ways in which a user can declare the node off. */
    private static List<Remedy> declarations(Situation s, Instance instance, ObservedNode node) {
        var ways = new ArrayList<>(confirmations(s, instance));
        var precondition = Kubectl.precondition(node.name());
        if (s.declared().accepts(Evidence.Kind.OutOfService)) {
            ways.add(new Remedy(precondition,
                    "kubectl taint node " + node.name() + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                            + (node.outOfService() == OutOfService.OWN ? " --overwrite" : "")));
        }
        if (s.declared().accepts(Evidence.Kind.NodeDeleted)) {
            ways.add(new Remedy(precondition, "kubectl delete node " + node.name()));
        }
        return ways;
    }

    /** Names the voters that prevent a seal. */
    public static String sealObstacles(Situation s) {
        return s.state().agents().seal().obstacles().entrySet().stream()
                .map(voter -> "The agent on " + voter.getKey() + " cannot seal the epoch: " + voter.getValue() + ".")
                .collect(Collectors.joining(" "));
    }

    private static Refusal afterReplacement(Situation s, Instance instance) {
        var pod = s.pod(instance);
        var replaced = "A different machine now has the name " + instance.node()
                + " and cannot report on the old one. Make sure that the machine with system UUID "
                + instance.machine().systemUuid() + " is powered off, then ";
        var confirmable = s.declared().accepts(Evidence.Kind.Attested) && !instance.machine().bootId().isEmpty()
                && (pod.isPresent() || instance.state() == Instance.State.STOPPING);
        if (!confirmable) {
            return needs(replaced + "remove the entry of " + instance.pod() + " from the group's record.",
                    List.of(forget(s, instance)));
        }
        var confirm = new Remedy(
                "Only after you have verified that the earlier machine named " + instance.node() + " is powered off",
                confirm(instance).command());
        var steps = pod.filter(p -> !p.deleted()).isPresent()
                ? List.of(delete(s, instance), confirm)
                : List.of(confirm);
        return needs(replaced + "run " + String.join(" and ", steps.stream().map(Remedy::quoted).toList()) + ".",
                steps);
    }

    /** Whether it is not for Quorate to delete it, though nothing else would begin its end. */
    public static boolean undeleted(Situation s, Instance instance) {
        return (instance.ungated() || s.declared().deleting())
                && s.pod(instance).filter(p -> !p.deleted()).isPresent();
    }

    private static List<Remedy> confirmations(Situation s, Instance instance) {
        return s.declared().accepts(Evidence.Kind.Attested) ? List.of(confirm(instance)) : List.of();
    }

    private static Remedy confirm(Instance instance) {
        return Kubectl.confirmStopped(instance.node(), instance.bootAtDelete().orElse(instance.machine().bootId()));
    }

    private static Remedy delete(Situation s, Instance instance) {
        return new Remedy("Give up " + instance.pod(),
                s.declared().kubectl().run("delete pod " + instance.pod() + " --wait=false"));
    }

    private static Remedy forget(Situation s, Instance instance) {
        return new Remedy(
                "Only after you have verified that " + instance.pod()
                        + " runs on no machine, remove its entry from the group's record, as a user in the chart value admission.exemptUsers",
                s.declared().kubectl().run("edit configmap quorate-group-" + s.declared().name()));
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
