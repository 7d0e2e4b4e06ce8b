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
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The benchmark behind {@code e2e/bench}. The script validates the arguments. */
public final class Bench implements DemoStory {

    /** The benchmarks, named as on the command line. */
    enum Scenario {
        FAILOVER, LOSS, SCALE, CLI
    }

    /**
     * The benchmark to run, and its size.
     *
     * @param nodes the final number of nodes in the cluster
     * @param groups the number of groups that exist at the same time
     */
    public record Size(Scenario scenario, int nodes, int groups) {

        private static final Pattern ARGUMENT = Pattern.compile("(failover|loss|scale|cli)=(\\d+),(\\d+)");

        /** Parses the first argument of the form {@code SCENARIO=NODES,GROUPS}, if there is one. */
        public static Optional<Size> parse(List<String> arguments) {
            return arguments.stream().map(ARGUMENT::matcher).filter(Matcher::matches).findFirst()
                    .map(m -> new Size(Scenario.valueOf(m.group(1).toUpperCase(Locale.ROOT)),
                            Integer.parseInt(m.group(2)), Integer.parseInt(m.group(3))));
        }
    }

    private final Size size;
    private final ControlPlane plane;
    private final Path checkout;
    private final Timeline timeline;
    private final Check check;
    private final BenchCluster cluster;
    private final List<String> rows = new ArrayList<>();

    public Bench(Size size, ControlPlane plane, Path chart, Timeline timeline) {
        this.size = size;
        this.plane = plane;
        checkout = chart.resolve("../..").normalize();
        this.timeline = timeline;
        check = new Check(timeline, () -> {}, Duration.ofMinutes(30));
        timeline.does("Install Quorate and start the operator");
        cluster = new BenchCluster(plane, chart, switch (size.scenario()) {
            case FAILOVER -> FailoverCost.nodesToCrash(size.nodes());
            case LOSS -> List.of(LossCost.LOST_NODE);
            case SCALE, CLI -> List.of();
        });
    }

    @Override
    public List<String> play() {
        rows.addAll(switch (size.scenario()) {
            case FAILOVER -> new FailoverCost(cluster, check, timeline).rows(size.nodes());
            case LOSS -> new LossCost(cluster, check, timeline).rows(size.nodes(), size.groups());
            case CLI -> new CliCost(cluster, plane, checkout, check, timeline).rows(size.nodes(), size.groups());
            case SCALE -> new ScaleCost(cluster, check, timeline).rows(size.nodes(), size.groups());
        });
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
    public Duration firstReady() { return Duration.ZERO; }

    @Override
    public void look() {
        // A table of thousands of groups would be unreadable, so none is printed.
    }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg -n " + BenchCluster.NAMESPACE); }

    @Override
    public void close() { cluster.close(); }
}
