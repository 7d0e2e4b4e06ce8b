package io.quorate.core.advice;

import io.quorate.core.fence.FenceTaint;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Lists;
import io.quorate.core.state.Barrier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds what would let an owner take over. A group with {@code spec.owners} replaces its owners itself, so it needs new nodes instead. */
public final class OwnerAdvice {

    private OwnerAdvice() {}

    /** Returns the remedies for online owners before those for lost ones, because they take effect sooner. */
    static List<Remedy> of(Situation s) {
        var owners = new ArrayList<>(Lists.filter(s.owners(),
                owner -> owner.barred() || owner.reason() == Reason.NodeUnhealthy || isBlockedClaim(s, owner)));
        owners.sort(Comparator.comparingInt(owner -> rank(s, owner)));
        var steps = new ArrayList<Remedy>();
        owners.forEach(owner -> of(s, owner).ifPresent(steps::add));
        return steps;
    }

    /** A cordon matters on the claimed node only while a pod waits to start there. */
    private static boolean isBlockedClaim(Situation s, Owner owner) {
        return owner.reason() == Reason.Cordoned && !Lists.any(s.record().unsettled(), i -> !s.revocable(i));
    }

    private static int rank(Situation s, Owner owner) {
        if (!s.online(owner.node())) {
            return s.quorum().no() ? 0 : 3;
        }
        var node = s.state().node(owner.node());
        return (owner.reason() == Reason.Cordoned && !node.room().hasLastingBarrier()) || node.leftOut() ? 1 : 2;
    }

    private static Optional<Remedy> of(Situation s, Owner owner) {
        var node = owner.node();
        var kubectl = s.declared().kubectl();
        var room = s.state().node(node).room();
        return Optional.ofNullable(switch (owner.reason()) {
            case Cordoned -> room.hasLastingBarrier() ? overcome(s, node, room.barriers().getFirst()) : uncordon(node);
            case NotSchedulable -> overcome(s, node, room.barriers().getFirst());
            case NoRoom -> Kubectl.describeNode("Free capacity on " + node
                    + s.declared().pool().map(pool -> ", or add a node that matches " + pool.selector()).orElse(""),
                    node);
            case OutOfService -> s.state().node(node).leftOut()
                    ? FenceTaint.removal(node)
                    : Kubectl.describeNode("Repair " + node + ", then remove its out-of-service taint", node);
            case NodeSilent, NotReady, Fenced, NodeUnhealthy -> Kubectl.describeNode("Repair " + node, node);
            case NodeMissing -> s.declared().pool().isPresent()
                    ? null
                    : kubectl.editGroup("Replace " + node + " with a node that exists");
            case NoAgent -> new Remedy("Repair the agent on " + node,
                    "kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName=" + node);
            case Avoided -> new Remedy("Once the cause of the failures is fixed, try " + node + " again",
                    kubectl.plugin("move") + " --to " + node);
            case Relocation -> new Remedy("Allow " + node + " again", kubectl.plugin("move") + " --cancel");
            default -> null;
        });
    }

    public static Remedy uncordon(String node) {
        return new Remedy("Let " + node + " take pods again", "kubectl uncordon " + node);
    }

    private static Remedy overcome(Situation s, String node, Barrier barrier) {
        return s.declared().pool()
                .map(pool -> addNodes("Add a node that matches " + pool.selector() + " and " + barrier.requirement()))
                .orElseGet(() -> Kubectl.describeNode(
                        "Make sure that " + node + " " + barrier.requirement() + ", or add such a node to spec.nodes",
                        node));
    }

    /** Returns how many nodes the group's pool lacks, unless its candidates are enough. */
    static Optional<Remedy> shortage(Situation s) {
        var lacking = OwnerSelection.shortage(s);
        return lacking == 0
                ? Optional.empty()
                : Optional.of(addNodes("Add " + (lacking == 1 ? "1 node that matches " : lacking + " nodes that match ")
                        + s.declared().pool().orElseThrow().selector()
                        + ", or correct spec.owners.selector. An autoscaler adds no node for a gated pod or a standby;"
                        + " placeholder pods make it keep enough"));
    }

    private static Remedy addNodes(String text) { return new Remedy(text, "kubectl get nodes --show-labels"); }
}
