package io.quorate.cli.text;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.Terminal.Style;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The output of {@code explain}. */
public record ExplainText(Terminal terminal) {

    /** Prints what a pod is to its group. */
    public void printPod(Pod pod, GroupView group) {
        var name = pod.getMetadata().getName();
        var uid = pod.getMetadata().getUid();
        var gated = pod.getSpec().getSchedulingGates().stream().anyMatch(gate -> gate.getName().equals(Names.GATE));
        var role = group.heldPods().stream().filter(held -> uid.equals(held.podUID())).findFirst()
                .map(held -> "is held at the scheduling gate. " + held.message())
                .or(() -> group.inDoubt().stream().filter(doubt -> uid.equals(doubt.podUID())).findFirst()
                        .map(doubt -> "may still be running on " + doubt.node()
                                + ". It is removed once it is proven stopped."))
                .orElse(gated
                        ? "waits at the scheduling gate."
                        : pod.getSpec().getNodeName() == null
                                ? "waits for the scheduler."
                                : "is on " + pod.getSpec().getNodeName() + ".");
        terminal.println("Pod " + name + " of group " + group.name() + " " + role);
        terminal.println("");
    }

    public void print(GroupView group, List<Relocation> relocations) {
        terminal.println(StatusText.style(group), headline(group));
        Stream.of(group.ready().hasReason(Reason.Active) ? "" : group.ready().message(),
                group.failover().hasReason(Reason.NotActive, Reason.NoSuccessor)
                        ? ""
                        : group.failover().message())
                .filter(message -> !message.isEmpty()).forEach(terminal::println);
        relocations.forEach(
                relocation -> terminal.println("Relocation " + relocation.getMetadata().getName() + " keeps it "
                        + (relocation.getSpec().to() == null
                                ? "off " + relocation.getSpec().awayFrom()
                                : "on " + relocation.getSpec().to())
                        + " until " + relocation.getSpec().until() + "."));
        if (relocations.isEmpty() && !group.activeNode().isEmpty()) {
            group.history().stream().filter(entry -> !entry.to().equals(entry.from())).findFirst()
                    .filter(entry -> entry.to().equals(group.activeNode()))
                    .ifPresent(entry -> terminal.println("It came to " + entry.to()
                            + (entry.from().isEmpty() ? "" : " from " + entry.from()) + " at " + HistoryText.time(entry)
                            + " (" + entry.action() + (entry.reason().isEmpty() ? "" : ": " + entry.reason()) + ")."));
        }
        printOwners(group);
        printResources(group);
        printAdvice(group.advice());
    }

    private static String headline(GroupView group) {
        if (group.ready().hasReason(Reason.Active)) {
            return group.name() + " runs on " + group.activeNode() + " (epoch " + group.epoch() + ", " + group.votes()
                    + " votes). " + switch (group.failover().status()) {
                        case "True" -> "It would survive the loss of any one node.";
                        case "False" -> "It is not ready to fail over (" + group.failover().reason() + ").";
                        default -> "A failover is not certain (" + group.failover().reason() + ").";
                    };
        }
        return group.name() + switch (group.health()) {
            case NeedsPerson -> (group.running() ? " runs, but" : " is down, and") + " needs a person ("
                    + group.ready().reason() + ").";
            case Idle -> " runs nothing now (" + group.ready().reason() + ").";
            case NotReady, AtRisk,
                    Ready ->
                group.ready().reason().isEmpty()
                        ? " has no status yet. Check the operator with `kubectl quorate check-install`."
                        : " is not ready (" + group.ready().reason() + ").";
        };
    }

    private void printOwners(GroupView group) {
        if (group.owners().isEmpty()) {
            return;
        }
        var table = new Table(List.of("OWNER", "VOTE", "TAKES OVER", "WHY"));
        for (var owner : group.owners()) {
            var role = owner.node().equals(group.activeNode())
                    ? group.running() ? "active" : "claimed"
                    : owner.node().equals(group.nextNode())
                            ? "next"
                            : owner.takeOver() == OwnerStatus.TakeOver.Ready ? "yes" : "no";
            table.add(owner.takeOver() == OwnerStatus.TakeOver.Impossible ? Style.WARNING : Style.PLAIN,
                    Arrays.asList(owner.node(), owner.vote() == OwnerStatus.Vote.Counted ? "yes" : "no", role,
                            owner.message()));
        }
        terminal.println("");
        table.print(terminal);
    }

    private void printResources(GroupView group) {
        if (group.resources().size() > 1 || !group.heldPods().isEmpty()) {
            var table = new Table(List.of("RESOURCE", "STATE", "POD", "WHY"));
            group.resources().forEach(r -> table.add(Style.PLAIN,
                    Arrays.asList(r.name(), String.valueOf(r.state()), r.pod(), r.message())));
            group.heldPods()
                    .forEach(held -> table.add(Style.WARNING, Arrays.asList("", "Held", held.pod(), held.message())));
            terminal.println("");
            table.print(terminal);
        }
    }

    public void printAdvice(List<Remedy> steps) {
        if (!steps.isEmpty()) {
            terminal.println("");
            terminal.println(Style.BOLD, "What would help:");
            steps.forEach(advice -> {
                terminal.println("  " + advice.text() + ":");
                terminal.println("    " + advice.command());
            });
        }
    }
}
