package io.quorate.cli.model;

import static io.quorate.cli.model.GroupView.orEmpty;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.ResourceStatus;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.cli.model.GroupView.Finding;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Derives advice from a status that an operator of 0.2.0 or earlier has written, and that therefore has none of its own. */
final class FallbackAdvice {

    private FallbackAdvice() {}

    static List<Remedy> of(String namespace, String name, Optional<RunPolicy> run, ResourceGroupStatus status,
            GroupView.Health health) {

        var target = name + " -n " + namespace;
        var advice = new LinkedHashSet<Remedy>();
        if (run.orElse(RunPolicy.Always) != RunPolicy.Always) {
            advice.add(new Remedy("Let the group run and fail over again", "kubectl quorate resume " + target));
        }
        if (health == GroupView.Health.Ready || health == GroupView.Health.Idle) {
            return List.copyOf(advice);
        }
        if (Finding.of(status.conditions(), "Stalled").hasReason(Reason.FenceNeeded)) {
            orEmpty(status.inDoubt()).stream().filter(doubt -> orEmpty(doubt.accepts()).contains("Attested"))
                    .map(doubt -> Kubectl.confirmStopped(doubt.node(), orEmpty(doubt.bootID()))).forEach(advice::add);
        }
        if (Finding.of(status.conditions(), "Ready")
                .hasReason(Reason.InstanceNotReady, Reason.AllOwnersAvoided, Reason.Starting)) {
            orEmpty(status.resources()).stream()
                    .filter(r -> r.state() != ResourceStatus.State.Ready && !orEmpty(r.pod()).isEmpty())
                    .forEach(r -> advice.add(new Remedy("See why " + r.pod() + " is not ready",
                            "kubectl describe pod " + r.pod() + " -n " + namespace)));
        }
        if (Finding.of(status.conditions(), "ReadyToFailOver").hasReason(Reason.NoFencing)) {
            advice.add(new Remedy("Check which nodes can be fenced", "kubectl get fencingmethods -o wide"));
        }
        orEmpty(status.owners()).stream().filter(owner -> owner.takeOver() == OwnerStatus.TakeOver.Impossible)
                .forEach(owner -> forOwner(owner, target).ifPresent(advice::add));
        return List.copyOf(advice);
    }

    private static Optional<Remedy> forOwner(OwnerStatus owner, String target) {
        var node = owner.node();
        var describe = "kubectl describe node " + node;
        return Reason.parse(owner.reason()).map(reason -> switch (reason) {
            case Cordoned -> new Remedy("Let " + node + " take pods again", "kubectl uncordon " + node);
            case NoRoom -> new Remedy("Free capacity on " + node, describe);
            case NotSchedulable ->
                new Remedy("Compare the labels and taints of " + node + " with the pod template", describe);
            case NodeSilent, NotReady, OutOfService, Fenced -> new Remedy("Repair " + node, describe);
            case NodeMissing ->
                new Remedy("Replace " + node + " with a node that exists", "kubectl edit rg " + target);
            case NoAgent -> new Remedy("Repair the agent on " + node,
                    "kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName="
                            + node);
            case Avoided -> new Remedy("Once the cause of the failures is fixed, try " + node + " again",
                    "kubectl quorate move " + target + " --to " + node);
            case Relocation -> new Remedy("Allow " + node + " again", "kubectl quorate move " + target + " --cancel");
            default -> null;
        });
    }
}
