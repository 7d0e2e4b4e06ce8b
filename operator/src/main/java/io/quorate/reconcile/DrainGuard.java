package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Sentences;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.workload.PodReading;
import io.quorate.port.ApiReader;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the eviction of a pod would leave its group without a node. It goes by the status, so that a standby can answer. */
public final class DrainGuard {
    private final ApiReader api;

    public DrainGuard(ApiReader api) { this.api = api; }

    /** Returns why the eviction has to wait. A pod outside a group costs one request. */
    public Optional<String> objection(String namespace, String podName) {
        return api.pod(namespace, podName).filter(DrainGuard::mayBeRunning)
                .flatMap(pod -> PodReading.group(pod).flatMap(name -> api.group(namespace, name))
                        .filter(group -> group.getSpec() != null && group.getStatus() != null
                                && Declarations.blocksDrain(group))
                        .filter(group -> isBeingDrained(group.getStatus(), pod.getSpec().getNodeName())))
                .flatMap(group -> obstacle(group).map(why -> message(group, why)));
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
            return Optional.of(quorate.get().getMessage());
        }
        var others = status.owners().stream().filter(owner -> !owner.node().equals(status.activeNode())).toList();
        return others.stream().anyMatch(this::canTakeOver)
                ? Optional.empty()
                : Optional.of(Sentences.join(others.stream().map(owner -> owner.takeOver() == OwnerStatus.TakeOver.Ready
                        ? "Node " + owner.node() + " has just become unavailable."
                        : Objects.requireNonNullElse(owner.message(), "")).toList()));
    }

    /** The Node is read too, because a platform may cordon all nodes and evict at once, before the status shows that. */
    private boolean canTakeOver(OwnerStatus owner) {
        return owner.takeOver() == OwnerStatus.TakeOver.Ready
                && api.node(owner.node()).filter(n -> Nodes.ready(n) && !Nodes.isDraining(n)).isPresent();
    }

    private static String message(ResourceGroup group, String why) {
        var name = group.getMetadata().getName();
        var remedy = Declarations.of(group).pool().map(pool -> "add a node that matches " + pool.selector())
                .orElse("add a node to spec.nodes");
        return Sentences.join("No other owner of ResourceGroup " + name + " can take over.", why,
                "The drain continues once one can: make an owner available, or " + remedy + ".",
                "To accept the downtime, run `kubectl -n " + group.getMetadata().getNamespace() + " patch rg " + name
                        + " --type=merge -p '{\"spec\":{\"failover\":{\"blockDrain\":false}}}'`.");
    }
}
