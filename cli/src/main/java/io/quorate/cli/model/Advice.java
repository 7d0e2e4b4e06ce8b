package io.quorate.cli.model;

import static io.quorate.cli.model.GroupView.orEmpty;

import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.ResourceStatus;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.cli.model.GroupView.Finding;
import io.quorate.core.reason.Reason;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A step that would help a group. It follows from the reasons in the status, never from its messages.
 *
 * @param command ready for a POSIX shell
 */
public record Advice(String text, String command) {

    static List<Advice> of(String namespace, String name, Optional<RunPolicy> run, ResourceGroupStatus status,
            GroupView.Health health) {

        var target = quote(name) + " -n " + quote(namespace);
        var advice = new LinkedHashSet<Advice>();
        if (run.orElse(RunPolicy.Always) != RunPolicy.Always) {
            advice.add(new Advice("Let the group run and fail over again", "kubectl quorate resume " + target));
        }
        if (health == GroupView.Health.Ready || health == GroupView.Health.Idle) {
            return List.copyOf(advice);
        }
        if (Finding.of(status.conditions(), "Stalled").hasReason(Reason.FenceNeeded)) {
            orEmpty(status.inDoubt()).stream().filter(doubt -> orEmpty(doubt.accepts()).contains("Attested"))
                    .map(Advice::confirm).forEach(advice::add);
        }
        if (Finding.of(status.conditions(), "Ready")
                .hasReason(Reason.InstanceNotReady, Reason.AllOwnersAvoided, Reason.Starting)) {
            orEmpty(status.resources()).stream()
                    .filter(r -> r.state() != ResourceStatus.State.Ready && !orEmpty(r.pod()).isEmpty())
                    .forEach(r -> advice.add(new Advice("See why " + r.pod() + " is not ready",
                            "kubectl describe pod " + quote(r.pod()) + " -n " + quote(namespace))));
        }
        if (Finding.of(status.conditions(), "ReadyToFailOver").hasReason(Reason.NoFencing)) {
            advice.add(new Advice("Check which nodes can be fenced", "kubectl get fencingmethods -o wide"));
        }
        orEmpty(status.owners()).stream().filter(owner -> owner.takeOver() == OwnerStatus.TakeOver.Impossible)
                .forEach(owner -> forOwner(owner, target).ifPresent(advice::add));
        return List.copyOf(advice);
    }

    public static Advice confirm(InDoubt doubt) {
        return new Advice("Only after you have verified that " + doubt.node() + " is powered off",
                "kubectl quorate confirm-stopped " + quote(doubt.node()) + " --boot-id "
                        + quote(orEmpty(doubt.bootID())));
    }

    private static Optional<Advice> forOwner(OwnerStatus owner, String target) {
        var node = owner.node();
        var describe = "kubectl describe node " + quote(node);
        return Reason.parse(owner.reason()).map(reason -> switch (reason) {
            case Cordoned -> new Advice("Let " + node + " take pods again", "kubectl uncordon " + quote(node));
            case NoRoom -> new Advice("Free capacity on " + node, describe);
            case NotSchedulable ->
                new Advice("Compare the labels and taints of " + node + " with the pod template", describe);
            case NodeSilent, NotReady, OutOfService, Fenced -> new Advice("Repair " + node, describe);
            case NodeMissing ->
                new Advice("Replace " + node + " with a node that exists", "kubectl edit rg " + target);
            case NoAgent -> new Advice("Repair the agent on " + node,
                    "kubectl get pods -A -l app.kubernetes.io/name=quorate --field-selector spec.nodeName="
                            + quote(node));
            case Avoided -> new Advice("Once the cause of the failures is fixed, try " + node + " again",
                    "kubectl quorate move " + target + " --to " + quote(node));
            case Relocation -> new Advice("Allow " + node + " again", "kubectl quorate move " + target + " --cancel");
            default -> null;
        });
    }

    /** A kubelet can report any text as its boot ID. */
    private static String quote(String word) {
        return !word.isEmpty() && word.chars()
                .allMatch(c -> c < 128 && Character.isLetterOrDigit(c) || c == '-' || c == '.' || c == '_')
                        ? word
                        : "'" + word.replace("'", "'\\''") + "'";
    }
}
