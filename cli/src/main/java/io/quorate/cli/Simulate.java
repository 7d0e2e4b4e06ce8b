package io.quorate.cli;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.cli.access.Simulator;
import io.quorate.cli.access.Spelling;
import io.quorate.cli.model.Scenario;
import io.quorate.cli.text.Progress;
import io.quorate.cli.text.ScenarioText;
import io.quorate.core.forecast.Outage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Predicts outages. */
@Command(name = "simulate", mixinStandardHelpOptions = true, description = {
        "Predict what the loss or the drain of nodes would do to all groups. Changes nothing.",
        "Exits with 1 if a group would stay down, need a person or block the drain, or if its outcome is unknown."})
final class Simulate extends Subcommand.ForGroups implements Callable<Integer> {

    private static final int MAX_PAIR_NODES = 200;

    @Mixin
    private OutputOption output;

    @Option(names = "--lose", arity = "1..*", split = ",", paramLabel = "NODE", description = "These nodes lose power at once.")
    private List<String> lost = new ArrayList<>();

    @Option(names = "--drain", arity = "1..*", split = ",", paramLabel = "NODE", description = "These nodes are drained at once.")
    private List<String> drained = new ArrayList<>();

    @Option(names = "--each-node", description = "Lose each node that a group lists, one at a time.")
    private boolean eachNode;

    @Option(names = "--each-pair", description = "Lose each pair of those nodes, of at most " + MAX_PAIR_NODES + ".")
    private boolean eachPair;

    @Option(names = "--each", paramLabel = "LABEL", description = "Lose all nodes that share a value of this label. Use zone or region for the well-known ones.")
    private String label;

    @Option(names = {"-l",
            "--selector"}, paramLabel = "SELECTOR", description = "Limit --each-node and --each-pair to the nodes with these labels.")
    private String selector;

    @Override
    public Integer call() {
        var single = !lost.isEmpty() || !drained.isEmpty();
        if (Stream.of(single, eachNode, eachPair, label != null).filter(given -> given).count() != 1) {
            throw new ParameterException(spec.commandLine(),
                    "Specify either --lose and --drain, or one of --each-node, --each-pair and --each LABEL");
        }
        if (selector != null && !eachNode && !eachPair) {
            throw new ParameterException(spec.commandLine(), "--selector applies only to --each-node and --each-pair");
        }
        var terminal = parent.terminal();
        var namespace = namespaces.scope().given().filter(_ -> !namespaces.scope().all());
        var scenarios = new ArrayList<Scenario>();
        List<String> warnings;
        try (var client = parent.client(); var progress = new Progress(terminal)) {
            var simulator = new Simulator(client, operator.lease(), progress::show);
            namespace.filter(name -> namespaces.scope().groups(client).list().getItems().isEmpty()).ifPresent(name -> {
                throw new IllegalArgumentException(
                        "-n " + name + ": the namespace has no groups; omit -n to simulate all groups");
            });
            var outages = single
                    ? named(simulator)
                    : label != null ? byLabel(simulator) : ofOwners(owners(client, simulator));
            outages.forEach((name, outage) -> {
                scenarios.add(simulator.run(name, outage, namespace));
                progress.show("Simulating: " + scenarios.size() + " of " + outages.size());
            });
            warnings = Stream
                    .concat(simulator.operator().warnings().stream(), simulator.drainWarnings(drained).stream())
                    .toList();
        }
        var text = new ScenarioText(terminal, output.isWide());
        output.print(terminal, scenarios,
                single ? () -> text.print(scenarios.getFirst()) : () -> text.printSummary(scenarios));
        warnings.forEach(terminal::warn);
        return scenarios.stream().allMatch(Scenario::safe) ? 0 : 1;
    }

    private Map<String, Outage> named(Simulator simulator) {
        var known = simulator.nodeNames();
        var names = Stream.concat(lost.stream(), drained.stream()).distinct().toList();
        names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException((lost.contains(name) ? "--lose " : "--drain ") + name
                    + ": there is no such node." + Spelling.suggest(name, known));
        });
        return Map.of(String.join(", ", names), new Outage(Set.copyOf(lost), Set.copyOf(drained)));
    }

    private Map<String, Outage> byLabel(Simulator simulator) {
        var key = Set.of("zone", "region").contains(label) ? "topology.kubernetes.io/" + label : label;
        var outages = simulator.nodes().stream().map(Node::getMetadata)
                .filter(node -> node.getLabels().containsKey(key))
                .collect(Collectors.groupingBy(node -> node.getLabels().get(key), TreeMap::new, Collectors.mapping(
                        ObjectMeta::getName, Collectors.collectingAndThen(Collectors.toList(), Outage::losing))));
        if (outages.isEmpty()) {
            throw new IllegalArgumentException("--each " + label + ": no node has the label " + key
                    + "; list the labels with kubectl get nodes --show-labels");
        }
        return outages;
    }

    private List<String> owners(KubernetesClient client, Simulator simulator) {
        if (selector == null) {
            return simulator.owners();
        }
        var selected = client.nodes().withLabelSelector(selector).list().getItems().stream()
                .map(node -> node.getMetadata().getName()).collect(Collectors.toSet());
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("--selector " + selector
                    + ": no node matches; list the labels with kubectl get nodes --show-labels");
        }
        return simulator.owners().stream().filter(selected::contains).toList();
    }

    private Map<String, Outage> ofOwners(List<String> owners) {
        if (eachPair && owners.size() > MAX_PAIR_NODES) {
            throw new IllegalArgumentException("--each-pair: the groups list " + owners.size()
                    + " nodes, and the limit is " + MAX_PAIR_NODES + "; select fewer with --selector");
        }
        var sets = eachNode
                ? owners.stream().map(List::of)
                : owners.stream().flatMap(first -> owners.stream().filter(second -> first.compareTo(second) < 0)
                        .map(second -> List.of(first, second)));
        return sets.collect(Collectors.toMap(nodes -> String.join(", ", nodes), Outage::losing, (first, _) -> first,
                LinkedHashMap::new));
    }
}
