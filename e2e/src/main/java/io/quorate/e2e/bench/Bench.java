package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The benchmark behind {@code e2e/bench}. The script validates the arguments. */
public final class Bench implements DemoStory {

    /** The benchmarks, named as on the command line. */
    enum Scenario {
        FAILOVER, LOSS, VOTES, SCALE, MEMORY, CLI, AGENTS
    }

    /**
     * The benchmark to run, and its size.
     *
     * @param nodes the final number of nodes in the cluster
     * @param groups the number of groups that exist at the same time
     */
    public record Size(Scenario scenario, int nodes, int groups) {

        private static final Pattern ARGUMENT = Pattern
                .compile("(failover|loss|votes|scale|memory|cli|agents)=(\\d+),(\\d+)");

        /** Parses the arguments of the form {@code SCENARIO=NODES,GROUPS}. */
        public static List<Size> parse(List<String> arguments) {
            return arguments.stream().map(ARGUMENT::matcher).filter(Matcher::matches)
                    .map(m -> new Size(Scenario.valueOf(m.group(1).toUpperCase(Locale.ROOT)),
                            Integer.parseInt(m.group(2)), Integer.parseInt(m.group(3))))
                    .toList();
        }

        /** Sets the benchmark up on a control plane that nothing else has used. */
        public DemoStory on(ControlPlane plane, Path chart, Timeline timeline) {
            return switch (scenario) {
                case FAILOVER -> new Bench(scenario, plane, chart, timeline, FailoverCost.nodesToCrash(nodes),
                        (cluster, check) -> new FailoverCost(cluster, check, timeline).rows(nodes));
                case LOSS -> new Bench(scenario, plane, chart, timeline, List.of(LossCost.LOST_NODE),
                        (cluster, check) -> new LossCost(cluster, check, timeline).byFencing(nodes, groups));
                case VOTES -> new Bench(scenario, plane, chart, timeline, List.of(LossCost.LOST_NODE),
                        (cluster, check) -> new LossCost(cluster, check, timeline).byVotes(nodes, groups));
                case SCALE -> new Bench(scenario, plane, chart, timeline, List.of(),
                        (cluster, check) -> new ScaleCost(cluster, check, timeline).rows(nodes, groups));
                case MEMORY -> new Bench(scenario, plane, chart, timeline, List.of(),
                        (cluster, check) -> new MemoryCost(cluster, check, timeline).rows(nodes, groups));
                case CLI -> new Bench(scenario, plane, chart, timeline, List.of(), (cluster,
                        check) -> new CliCost(cluster, plane, chart.resolve("../..").normalize(), check, timeline)
                                .rows(nodes, groups));
                case AGENTS -> new AgentLoad(nodes, plane, chart, timeline);
            };
        }
    }

    private final Check check;
    private final BenchCluster cluster;
    private final BiFunction<BenchCluster, Check, List<String>> measurement;
    private final List<String> rows = new ArrayList<>();

    /** @param measurement returns the lines of the result */
    private Bench(Scenario scenario, ControlPlane plane, Path chart, Timeline timeline, List<String> nodesToCrash,
            BiFunction<BenchCluster, Check, List<String>> measurement) {
        this.measurement = measurement;
        check = new Check(timeline, () -> {}, Duration.ofMinutes(30));
        timeline.does("Install Quorate and start the operator");
        cluster = new BenchCluster(plane, chart, nodesToCrash, scenario == Scenario.VOTES);
    }

    @Override
    public List<String> play() {
        rows.addAll(measurement.apply(cluster, check));
        return check.failures();
    }

    @Override
    public String costsAre() {
        return "Results on %d cores, shared by the control plane, the operator and all nodes:"
                .formatted(Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() { return List.copyOf(rows); }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg -n " + BenchCluster.NAMESPACE); }

    @Override
    public void close() { cluster.close(); }
}
