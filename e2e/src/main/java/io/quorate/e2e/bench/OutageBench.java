package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code e2e/bench outage} and {@code soak}: how long a client of PostgreSQL cannot commit after each failure. */
public final class OutageBench implements DemoStory {

    private static final String ROW = "%-54s %-5s %-18s %s";

    private final FailureSchedule schedule;
    private final DatabaseCluster cluster;
    private final Timeline timeline;
    private final Check check;
    private final OutageFile file;
    private final Map<String, List<Run>> runs = new LinkedHashMap<>();
    private final Map<String, Map<SelfFence, Integer>> selfFences = new LinkedHashMap<>();

    /** @param servedAfter the time from the failure until the end of the outage */
    private record Run(Duration outage, Duration servedAfter, boolean stays) {}

    /** @param cluster is closed with this benchmark */
    public OutageBench(FailureSchedule schedule, DatabaseCluster cluster, Timeline timeline, OutageFile file) {
        this.file = file;
        this.schedule = schedule;
        this.cluster = cluster;
        this.timeline = timeline;
        check = new Check(timeline, () -> {});
    }

    @Override
    public List<String> play() {
        schedule.rounds().forEach(this::playOnce);
        return check.failures();
    }

    private void playOnce(FailureSchedule.Round round) {
        var scenario = round.scenario();
        timeline.does(scenario.description());
        var result = new OutageTrial(cluster, round).play();
        result.notes().forEach(timeline::tells);
        add(scenario.id(), scenario.description(), result.gap(), result.failedAt(),
                scenario.outcome() == Scenario.Outcome.STAYS);
        result.selfFence().ifPresent(selfFence -> {
            timeline.tells(scenario.id() + ": the active node was " + selfFence.text);
            selfFences.computeIfAbsent(scenario.description(), _ -> new EnumMap<>(SelfFence.class))
                    .merge(selfFence, 1, Integer::sum);
        });
        result.plainGap().ifPresent(
                gap -> add(scenario.id() + "-statefulset", "  a plain StatefulSet on a node that returns", gap,
                        result.failedAt(), false));
        check.holds(scenario.description() + ": no row is lost or corrupt, and no person was needed",
                () -> String.join("; ", result.problems()));
    }

    private void add(String id, String row, CommitGap gap, Instant failedAt, boolean stays) {
        var run = new Run(gap.length(), Duration.between(failedAt, gap.to()), stays);
        timeline.tells("%s: the longest gap between commits was %s, and ended %s after the failure at %s".formatted(id,
                seconds(run.outage()), seconds(run.servedAfter()), failedAt));
        runs.computeIfAbsent(row, _ -> new ArrayList<>()).add(run);
        file.add(id, run.outage());
    }

    private static String medianAndWorst(List<Run> results, Function<Run, Duration> figure) {
        var sorted = results.stream().map(figure).sorted().toList();
        return seconds(FailoverTrials.median(sorted)) + " / " + seconds(sorted.getLast());
    }

    private static String seconds(Duration time) { return "%.1f s".formatted(time.toMillis() / 1000.0); }

    @Override
    public String costsAre() {
        return "Median / worst, on %d cores that all nodes share:".formatted(
                Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() {
        var rows = new ArrayList<>(List.of(ROW.formatted("failure", "runs", "outage", "serves again after")));
        runs.forEach((row, results) -> rows.add(ROW.formatted(row, results.size(), medianAndWorst(results, Run::outage),
                results.getFirst().stays() ? "stays" : medianAndWorst(results, Run::servedAfter))));
        selfFences.forEach((row, counts) -> rows.add(counts.entrySet().stream()
                .map(count -> count.getKey().text + " in " + count.getValue())
                .collect(Collectors.joining(", ", row + ": the node was ", " of the runs."))));
        rows.add(cluster.commits() + " commits were acknowledged.");
        return rows;
    }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg,pods -o wide -n " + Postgres.NAMESPACE); }

    @Override
    public void close() { cluster.close(); }
}
