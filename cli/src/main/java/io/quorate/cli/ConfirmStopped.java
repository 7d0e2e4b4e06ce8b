package io.quorate.cli;

import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.act.FenceRequest;
import io.quorate.api.v1alpha1.AttestationSpec;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.MachineSpec;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.ExplainText;
import io.quorate.cli.text.Table;
import io.quorate.cli.text.Terminal;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Machine;
import io.quorate.observe.node.Fences;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A person's word that a boot of a node has ended, for everything in doubt there. */
@Command(name = "confirm-stopped", mixinStandardHelpOptions = true, description = {
        "Confirm that a node has stopped: you have verified that the machine is powered off, or has been since the"
                + " given boot.",
        "Groups that accept the evidence Attested then start on another node. If the confirmation is false, two"
                + " instances can run at once."})
final class ConfirmStopped extends Subcommand implements Callable<Integer> {

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "Name of the node. Without it, the command lists what is in doubt.")
    private String node;

    @Option(names = "--boot-id", paramLabel = "ID", description = "ID of the boot that has ended, from the group's status. The confirmation does not apply to later boots.")
    private String bootId;

    @Option(names = "--statement", paramLabel = "TEXT", defaultValue = "confirmed with kubectl quorate", description = "How you verified it; recorded in the NodeFence. Default: ${DEFAULT-VALUE}")
    private String statement;

    /** One instance in doubt, and whose. */
    private record Doubt(String group, InDoubt instance, boolean nodeLost) {

        String words() { return group + ": " + instance.pod(); }

        boolean accepts() {
            return instance.accepts() != null && instance.accepts().contains(Evidence.Kind.Attested.name());
        }
    }

    @Override
    public Integer call() {
        if (node == null && bootId != null) {
            throw new ParameterException(spec.commandLine(), "--boot-id " + bootId + ": also name the node");
        }
        try (var client = parent.client()) {
            return node == null ? list(doubts(client), parent.terminal()) : confirm(client);
        }
    }

    private static int list(List<Doubt> doubts, Terminal terminal) {
        if (doubts.isEmpty()) {
            terminal.println("No instance is in doubt, so there is nothing to confirm.");
            return 0;
        }
        var table = new Table(List.of("NODE", "GROUP", "POD", "ACCEPTS CONFIRMATION"));
        doubts.forEach(doubt -> table.add(Terminal.Style.PLAIN, Arrays.asList(doubt.instance().node(), doubt.group(),
                doubt.instance().pod(), doubt.accepts() ? "yes" : "no")));
        table.print(terminal);
        new ExplainText(terminal).printAdvice(doubts.stream().filter(doubt -> doubt.accepts() && doubt.nodeLost())
                .map(doubt -> Kubectl.confirmStopped(doubt.instance().node(),
                        Objects.requireNonNullElse(doubt.instance().bootID(), "")))
                .distinct().toList());
        return 0;
    }

    private int confirm(KubernetesClient client) {
        var everywhere = doubts(client);
        var all = everywhere.stream().filter(d -> node.equals(d.instance().node())).toList();
        var accepting = all.stream().filter(Doubt::accepts).toList();
        if (accepting.isEmpty() && !all.isEmpty()) {
            return refuse("A manual confirmation is not accepted for " + words(all) + ": spec.fencing.evidence does"
                    + " not list " + Evidence.Kind.Attested);
        }
        var boots = new TreeMap<String, List<Doubt>>(accepting.stream()
                .collect(Collectors.groupingBy(d -> Optional.ofNullable(d.instance().bootID()).orElse(""))));
        if (boots.isEmpty()) {
            var others = everywhere.stream().map(d -> d.instance().node()).filter(n -> n != null && !n.isEmpty())
                    .distinct().sorted().collect(Collectors.joining(", "));
            return refuse("No instance is in doubt on node " + node + ", so there is nothing to confirm"
                    + (others.isEmpty() ? "" : ". Instances are in doubt on: " + others));
        }
        if (bootId == null || !boots.containsKey(bootId)) {
            var known = boots.entrySet().stream()
                    .map(e -> "  --boot-id " + e.getKey() + "    " + words(e.getValue()))
                    .collect(Collectors.joining("\n"));
            return refuse((bootId == null
                    ? "Use --boot-id to specify which boot of " + node + " has ended."
                    : "--boot-id " + bootId + " is not a boot of " + node + " with an instance in doubt.")
                    + " These instances are in doubt:\n" + known);
        }
        var doubtful = boots.get(bootId);
        var by = client.resource(new SelfSubjectReviewBuilder().build()).create().getStatus().getUserInfo()
                .getUsername();
        for (var machine : machines(doubtful)) {
            var covers = doubtful.stream().filter(d -> machine(d).equals(machine)).map(d -> d.instance().podUID())
                    .collect(Collectors.toCollection(TreeSet::new));
            var made = client.resource(FenceRequest.attested(node, machine, covers,
                    new AttestationSpec(by, statement))).create();
            spec.commandLine().getOut().println("nodefence.quorate.io/" + made.getMetadata().getName() + " created: "
                    + by + " confirms that boot " + bootId + " of " + node + " has ended; this is evidence for "
                    + words(doubtful.stream().filter(d -> machine(d).equals(machine)).toList()));
        }
        return 0;
    }

    private static List<Doubt> doubts(KubernetesClient client) {
        return client.resources(ResourceGroup.class).inAnyNamespace().list().getItems().stream()
                .filter(g -> g.getStatus() != null && g.getStatus().inDoubt() != null)
                .flatMap(g -> g.getStatus().inDoubt().stream()
                        .map(i -> new Doubt(g.getMetadata().getNamespace() + "/" + g.getMetadata().getName(), i,
                                isLost(g, i))))
                .toList();
    }

    /** A pod is also in doubt during an orderly stop, which needs no confirmation. */
    private static boolean isLost(ResourceGroup group, InDoubt doubt) {
        var view = GroupView.of(group);
        return view.health() == GroupView.Health.NeedsPerson || view.owners().stream()
                .anyMatch(owner -> owner.node().equals(doubt.node()) && owner.vote() == OwnerStatus.Vote.Missing);
    }

    private static Set<Machine> machines(List<Doubt> doubts) {
        return doubts.stream().map(ConfirmStopped::machine).collect(Collectors.toCollection(HashSet::new));
    }

    private static Machine machine(Doubt doubt) {
        return Fences.machine(Optional.ofNullable(doubt.instance().machine())
                .orElse(new MachineSpec("", "", "", "")), doubt.instance().bootID());
    }

    private static String words(List<Doubt> doubts) {
        return doubts.stream().map(Doubt::words).collect(Collectors.joining(", "));
    }

    private int refuse(String why) {
        spec.commandLine().getErr().println(spec.commandLine().getColorScheme().errorText(why));
        return 1;
    }
}
