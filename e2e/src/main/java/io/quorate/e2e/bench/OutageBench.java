package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code e2e/bench outage}: how long a client of PostgreSQL cannot commit after each failure. */
public final class OutageBench implements DemoStory {

    private static final Duration API_SERVER_OUTAGE = Duration.ofMinutes(10);

    /** @param runs how often each failure is played */
    public record Selection(int runs, List<Failure> failures) {

        /** Parses the first argument of the form {@code outage=RUNS[,FAILURE...]}, if there is one. The script has validated it. */
        public static Optional<Selection> parse(List<String> arguments) {
            return arguments.stream().filter(a -> a.startsWith("outage=")).findFirst()
                    .map(a -> List
                            .of(a.substring("outage=".length()).toUpperCase(Locale.ROOT).replace('-', '_').split(",")))
                    .map(words -> new Selection(Integer.parseInt(words.getFirst()),
                            words.size() == 1
                                    ? List.of(Failure.values())
                                    : words.stream().skip(1).map(Failure::valueOf).toList()));
        }
    }

    private final Selection selection;
    private final DatabaseCluster cluster;
    private final Timeline timeline;
    private final Check check;
    private final List<String> rows = new ArrayList<>();

    /** @param cluster is closed with this benchmark */
    public OutageBench(Selection selection, DatabaseCluster cluster, Timeline timeline) {
        this.selection = selection;
        this.cluster = cluster;
        this.timeline = timeline;
        check = new Check(timeline, () -> {});
    }

    @Override
    public List<String> play() {
        rows.add("%-46s %-18s %s".formatted("failure", "outage", "serves elsewhere after"));
        for (var failure : selection.failures()) {
            var results = Stream.generate(() -> playOnce(failure)).limit(selection.runs()).toList();
            rows.add("%-46s %-18s %s".formatted(failure.description(),
                    medianAndWorst(results, DatabaseCluster.Result::outage),
                    failure.moves() ? medianAndWorst(results, DatabaseCluster.Result::servedAfter) : "stays"));
        }
        rows.add(cluster.commits() + " commits were acknowledged.");
        return check.failures();
    }

    private DatabaseCluster.Result playOnce(Failure failure) {
        timeline.does(failure.description());
        var result = cluster.play(failure, API_SERVER_OUTAGE);
        timeline.tells("The longest gap between commits was %s, and ended %s after the failure"
                .formatted(seconds(result.outage()), seconds(result.servedAfter())));
        check.holds(failure.description() + ": no row is lost or corrupt, and no person was needed",
                () -> String.join("; ", result.problems()));
        return result;
    }

    private static String medianAndWorst(List<DatabaseCluster.Result> results,
            Function<DatabaseCluster.Result, Duration> figure) {
        var sorted = results.stream().map(figure).sorted().toList();
        return seconds(sorted.get(sorted.size() / 2)) + " / " + seconds(sorted.getLast());
    }

    private static String seconds(Duration time) { return "%.1f s".formatted(time.toMillis() / 1000.0); }

    @Override
    public String costsAre() {
        return "Median / worst of %d, on %d cores that all nodes share:".formatted(selection.runs(),
                Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() { return List.copyOf(rows); }

    @Override
    public Duration firstReady() { return Duration.ZERO; }

    @Override
    public void look() {
        // The benchmark prints no table of groups.
    }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg,pods -o wide -n " + Postgres.NAMESPACE); }

    @Override
    public void close() { cluster.close(); }
}
