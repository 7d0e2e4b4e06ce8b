package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.function.Function;

/** {@code e2e/bench outage} and {@code soak}: how long a client of PostgreSQL cannot commit after each failure. */
public final class OutageBench implements DemoStory {

    private static final String ROW = "%-46s %-5s %-18s %s";

    private final FailureSchedule schedule;
    private final DatabaseCluster cluster;
    private final Timeline timeline;
    private final Check check;
    private final List<String> rows = new ArrayList<>();

    /** @param cluster is closed with this benchmark */
    public OutageBench(FailureSchedule schedule, DatabaseCluster cluster, Timeline timeline) {
        this.schedule = schedule;
        this.cluster = cluster;
        this.timeline = timeline;
        check = new Check(timeline, () -> {});
    }

    @Override
    public List<String> play() {
        var results = new EnumMap<Failure, List<DatabaseCluster.Result>>(Failure.class);
        schedule.rounds().forEach(
                round -> results.computeIfAbsent(round.failure(), _ -> new ArrayList<>()).add(playOnce(round)));
        rows.add(ROW.formatted("failure", "runs", "outage", "serves again after"));
        results.forEach((failure,
                runs) -> rows.add(ROW.formatted(failure.description(), runs.size(),
                        medianAndWorst(runs, DatabaseCluster.Result::outage),
                        failure.outcome() == Failure.Outcome.STAYS
                                ? "stays"
                                : medianAndWorst(runs, DatabaseCluster.Result::servedAfter))));
        rows.add(cluster.commits() + " commits were acknowledged.");
        return check.failures();
    }

    private DatabaseCluster.Result playOnce(FailureSchedule.Round round) {
        var failure = round.failure();
        timeline.does(failure.description());
        var result = cluster.play(failure, round.calm(), round.apiServerOutage());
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
        return "Median / worst, on %d cores that all nodes share:".formatted(
                Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() { return List.copyOf(rows); }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg,pods -o wide -n " + Postgres.NAMESPACE); }

    @Override
    public void close() { cluster.close(); }
}
