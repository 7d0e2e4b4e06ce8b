package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Sentences;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.preflight.DrainPreflight;
import io.quorate.observe.workload.PodReading;
import io.quorate.port.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the eviction of a pod would leave its group without a node. It goes by the status and by live reads, so that a standby can answer. */
public final class DrainGuard {
    private final Api api;

    public DrainGuard(Api api) { this.api = api; }

    /** Returns why the eviction has to wait. A pod outside a group costs one request. */
    public Optional<String> objection(String namespace, String podName) {
        return api.pod(namespace, podName).filter(DrainGuard::mayBeRunning)
                .flatMap(pod -> PodReading.group(pod).flatMap(name -> api.group(namespace, name))
                        .filter(group -> group.getSpec() != null && group.getStatus() != null
                                && Declarations.blocksDrain(group))
                        .filter(group -> isBeingDrained(group.getStatus(), pod.getSpec().getNodeName())))
                .flatMap(group -> obstacle(group).map(why -> withWayOut(group, why)));
    }

    private static boolean mayBeRunning(Pod pod) {
        return pod.getSpec().getNodeName() != null && pod.getMetadata().getDeletionTimestamp() == null
                && Stream.of("Succeeded", "Failed").noneMatch(phase -> phase.equals(pod.getStatus().getPhase()));
    }

    /** After any other eviction, the group restarts on its node. On a node that is not Ready, it is down already. */
    private boolean isBeingDrained(ResourceGroupStatus status, String node) {
        return node.equals(status.activeNode())
                && api.node(node).filter(Nodes::ready).filter(Nodes::isDraining).isPresent();
    }

    private Optional<String> obstacle(ResourceGroup group) {
        var status = group.getStatus();
        var quorate = group.condition("Quorate");
        if (quorate.isEmpty() || Reason.ReconcileFailed.matches(quorate.get().getReason())) {
            return Optional.empty();
        }
        if (!"True".equals(quorate.get().getStatus())) {
            return Optional.of(noOwner(group, quorate.get().getMessage()));
        }
        var others = status.owners().stream().filter(owner -> !owner.node().equals(status.activeNode())).toList();
        // The Nodes are read too, because a platform may cordon all nodes and evict at once, before the status shows that.
        var available = others.stream().filter(owner -> owner.takeOver() == OwnerStatus.TakeOver.Ready)
                .flatMap(owner -> api.node(owner.node()).stream())
                .filter(node -> Nodes.ready(node) && !Nodes.isDraining(node)).toList();
        return available.isEmpty()
                ? Optional.of(noOwner(group,
                        Sentences.join(others.stream().map(owner -> owner.takeOver() == OwnerStatus.TakeOver.Ready
                                ? "Node " + owner.node() + " has just become unavailable."
                                : Objects.requireNonNullElse(owner.message(), "")).toList())))
                : preflight(group, available);
    }

    private Optional<String> preflight(ResourceGroup group, List<Node> available) {
        var preflight = new DrainPreflight(api, Declarations.of(group));
        var everywhere = preflight.obstacle();
        if (everywhere.isPresent()) {
            return Optional.of(Sentences.join(
                    "The next pod of ResourceGroup " + group.getMetadata().getName() + " could not start.",
                    everywhere.get()));
        }
        var reasons = new ArrayList<String>();
        for (var node : available) {
            var why = preflight.obstacle(node);
            if (why.isEmpty()) {
                return Optional.empty();
            }
            reasons.add(
                    "The pod could not start on " + node.getMetadata().getName() + Sentences.detail(why.get()) + ".");
        }
        return Optional.of(noOwner(group, Sentences.join(reasons)));
    }

    private static String noOwner(ResourceGroup group, String why) {
        var remedy = Declarations.of(group).pool().map(pool -> "add a node that matches " + pool.selector())
                .orElse("add a node to spec.nodes");
        return Sentences.join("No other owner of ResourceGroup " + group.getMetadata().getName() + " can take over.",
                why,
                "The drain continues once one can: make an owner available, or " + remedy + ".");
    }

    private static String withWayOut(ResourceGroup group, String why) {
        return Sentences
                .join(why,
                        "To accept the downtime, run `"
                                + Declarations.of(group).kubectl().run("patch rg " + group.getMetadata().getName()
                                        + " --type=merge -p '{\"spec\":{\"failover\":{\"blockDrain\":false}}}'")
                                + "`.");
    }
}
