package io.quorate.e2e.bench;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.e2e.bench.FailoverTrials.Move;
import io.quorate.e2e.bench.FailoverTrials.Moves;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code e2e/bench outage --peers}: the same PostgreSQL and client under Quorate, Pacemaker and plain Kubernetes. */
public final class PeerBench implements DemoStory {

    private static final String ROW = "%-46s %-17s %-17s %-17s %-17s %s";
    private static final int INTERRUPTIONS_PER_RUN = 6;
    private static final Duration SHORT_INTERRUPTION = Duration.ofSeconds(5);
    private static final Duration SHORTEST_HOLD = Duration.ofSeconds(3);

    /** The rows of the result, in the order in which they are measured. */
    public enum Case {
        PACEMAKER("Pacemaker, power cut"), QUORATE("Quorate, power cut"), QUORATE_LEADER(
                "Quorate, power cut of the leader's node"), QUORATE_DRAIN("Quorate, drain"), QUORATE_LEADER_DRAIN(
                        "Quorate, drain of the leader's node"), QUORATE_LOAD(
                                "Quorate, short interruptions under CPU load"), QUORATE_SHORT_HOLD(
                                        "Quorate with agent.hold: 3s, power cut"), STATEFULSET(
                                                "StatefulSet, pod deleted"), DEPLOYMENT("Deployment, power cut");

        private final String description;

        Case(String description) {
            this.description = description;
        }
    }

    /**
     * What to measure.
     *
     * @param interruptions whether to search for the longest network interruption without a move
     */
    public record Selection(int runs, boolean interruptions, Set<Case> cases) {

        /** Parses the argument {@code peers=RUNS,INTERRUPTIONS[,CASE...]}, if there is one. The script has validated it. */
        public static Optional<Selection> parse(List<String> arguments) {
            return arguments.stream().filter(a -> a.startsWith("peers=")).findFirst()
                    .map(a -> List.of(a.toUpperCase(Locale.ROOT).replace('-', '_').split("[=,]")))
                    .map(words -> new Selection(Integer.parseInt(words.get(1)), Boolean.parseBoolean(words.get(2)),
                            words.size() == 3
                                    ? EnumSet.allOf(Case.class)
                                    : words.stream().skip(3).map(Case::valueOf).collect(Collectors.toSet())));
        }

        /** Throws {@code Unmet} if this machine lacks a prerequisite. */
        public void check() {
            DatabaseCluster.check(Layout.EXTERNAL);
            if (cases.contains(Case.PACEMAKER)) {
                PacemakerSystem.check();
            }
        }
    }

    private final Selection selection;
    private final DatabaseCluster cluster;
    private final Timeline timeline;
    private final OutageFile file;
    private final Map<Case, Moves> moves = new EnumMap<>(Case.class);
    private final Map<Case, Duration> interruptions = new EnumMap<>(Case.class);
    private final List<String> notes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private boolean groupRemoved;

    /** @param cluster is closed with this benchmark */
    public PeerBench(Selection selection, DatabaseCluster cluster, Timeline timeline, OutageFile file) {
        this.file = file;
        this.selection = selection;
        this.cluster = cluster;
        this.timeline = timeline;
    }

    @Override
    public List<String> play() {
        selection.cases().stream().sorted().forEach(c -> {
            timeline.does(c.description);
            measure(c).ifPresent(measured -> {
                moves.put(c, measured);
                measured.all()
                        .forEach(move -> file.add(c.name().toLowerCase(Locale.ROOT).replace('_', '-'), move.served()));
            });
        });
        return List.copyOf(failures);
    }

    private Optional<Moves> measure(Case measured) {
        var hold = LeaseTiming.DEFAULT_HOLD;
        return switch (measured) {
            case QUORATE_LOAD -> {
                soak(new QuorateSystem(cluster, hold, false));
                yield Optional.empty();
            }
            case PACEMAKER -> {
                try (var pacemaker = new PacemakerSystem(cluster)) {
                    yield powerCutsAndInterruptions(measured, pacemaker);
                }
            }
            case QUORATE ->
                powerCutsAndInterruptions(measured, new QuorateSystem(cluster, hold, false));
            case QUORATE_LEADER -> Optional.of(trials(new QuorateSystem(cluster, hold, true)).powerCuts());
            case QUORATE_DRAIN, QUORATE_LEADER_DRAIN ->
                Optional.of(trials(new QuorateSystem(cluster, hold, measured == Case.QUORATE_LEADER_DRAIN))
                        .moves(cluster::drain, node -> cluster.plane().kubectl("uncordon", node.name())));
            case QUORATE_SHORT_HOLD -> {
                cluster.setChartValue("agent.hold=" + SHORTEST_HOLD.toSeconds() + "s");
                yield powerCutsAndInterruptions(measured, new QuorateSystem(cluster, SHORTEST_HOLD, false));
            }
            case STATEFULSET -> {
                try (var plain = plain("StatefulSet")) {
                    yield Optional.of(new Moves(trials(plain).moves(_ -> plain.deletePod(), _ -> {}).all().stream()
                            .map(move -> new Move(Duration.ZERO, move.started(), move.served())).toList()));
                }
            }
            case DEPLOYMENT -> {
                try (var plain = plain("Deployment")) {
                    yield powerCutsAndInterruptions(measured, plain);
                }
            }
        };
    }

    /** The plain workloads come last, and replace the group. */
    private PlainSystem plain(String kind) {
        if (!groupRemoved) {
            cluster.client().close();
            cluster.plane().kubectl("delete", "namespace", Postgres.NAMESPACE);
            groupRemoved = true;
        }
        return new PlainSystem(cluster, kind.toLowerCase(Locale.ROOT), kind);
    }

    private void soak(FailoverSystem system) {
        var count = INTERRUPTIONS_PER_RUN * selection.runs();
        var needless = trials(system).movesUnderLoad(count, SHORT_INTERRUPTION);
        var result = "Under CPU load, %d of %d interruptions of up to %s caused a move.".formatted(needless, count,
                seconds(SHORT_INTERRUPTION));
        notes.add(result);
        if (needless > 0) {
            failures.add(result);
        }
    }

    private Optional<Moves> powerCutsAndInterruptions(Case measured, FailoverSystem system) {
        var cuts = trials(system).powerCuts();
        if (selection.interruptions()) {
            interruptions.put(measured, trials(system).longestInterruption(cuts.median(Move::started)));
        }
        return Optional.of(cuts);
    }

    private FailoverTrials trials(FailoverSystem system) {
        return new FailoverTrials(system, selection.runs(), timeline);
    }

    @Override
    public String costsAre() {
        return "Median / worst of %d runs, on %d cores that all nodes share:".formatted(selection.runs(),
                Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() {
        var rows = new ArrayList<>(List
                .of(ROW.formatted("", "released after", "then starts in", "runs after", "serves after", "rides out")));
        moves.forEach((c,
                m) -> rows.add(ROW.formatted(c.description, phase(m, Move::released), phase(m, Move::releaseToStart),
                        phase(m, Move::started), phase(m, Move::served),
                        interruptions.containsKey(c) ? seconds(interruptions.get(c)) : "")));
        rows.addAll(notes);
        return rows;
    }

    private static String phase(Moves measured, Function<Move, Duration> phase) {
        return seconds(measured.median(phase)) + " / " + seconds(measured.worst(phase));
    }

    private static String seconds(Duration time) { return "%.1f s".formatted(time.toMillis() / 1000.0); }

    @Override
    public List<String> toTry() { return List.of("kubectl get rg,pods -A -o wide"); }

    @Override
    public void close() { cluster.close(); }
}
