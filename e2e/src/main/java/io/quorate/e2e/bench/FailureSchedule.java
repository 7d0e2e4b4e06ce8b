package io.quorate.e2e.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The failures that {@link OutageBench} plays in one cluster, one after the other. */
public sealed interface FailureSchedule {
    /**
     * @param number selects among the variants of the scenario
     * @param calm how long the cluster stays healthy before the failure
     * @param apiServerOutage how long an outage of the API server lasts
     */
    record Round(Scenario scenario, int number, Duration calm, Duration apiServerOutage) {}

    Layout layout();

    /** The stream is lazy, so that it can end after a time. */
    Stream<Round> rounds();

    /** Parses the arguments {@code base=RUNS[,cut]}, {@code outage=LAYOUT,RUNS[,FAILURE...]} and {@code soak=LAYOUT,MINUTES} of the script. */
    static List<FailureSchedule> parse(List<String> arguments) {
        return arguments.stream().map(a -> List.of(a.toUpperCase(Locale.ROOT).replace('-', '_').split("[=,]")))
                .<FailureSchedule>flatMap(words -> switch (words.getFirst()) {
                    case "BASE" -> Stream.of(
                            new Repeated(Layout.EXTERNAL, Integer.parseInt(words.get(1)),
                                    words.contains("CUT") ? NodeLoss.BASE : List.of(NodeLoss.BASE.getFirst())));
                    case "OUTAGE" -> {
                        var layout = Layout.valueOf(words.get(1));
                        var selected = layout.scenarios().stream().filter(s -> words.contains(s.name())).toList();
                        yield Stream.of(new Repeated(layout, Integer.parseInt(words.get(2)),
                                words.size() == 3 ? layout.measured() : selected));
                    }
                    case "SOAK" -> Stream.of(
                            new Soak(Layout.valueOf(words.get(1)), Duration.ofMinutes(Integer.parseInt(words.get(2)))));
                    default -> Stream.empty();
                }).toList();
    }

    /** Plays each failure several times, on a cluster that has settled. */
    record Repeated(Layout layout, int runs, List<Scenario> scenarios) implements FailureSchedule {
        @Override
        public Stream<Round> rounds() {
            return IntStream.range(0, runs).boxed()
                    .flatMap(run -> scenarios.stream().map(scenario -> new Round(scenario, run,
                            DatabaseCluster.CALM, Duration.ofMinutes(scenario == Failure.API_SERVER_DOWN ? 10 : 1))));
        }
    }

    /** Plays all failures in random order, again and again, and often before the cluster has settled. */
    record Soak(Layout layout, Duration duration) implements FailureSchedule {
        @Override
        public Stream<Round> rounds() {
            var end = Instant.now().plus(duration);
            var random = new Random();
            var remaining = new ArrayList<Scenario>();
            return Stream.generate(() -> {
                if (remaining.isEmpty()) {
                    remaining.addAll(layout.soaked());
                }
                return new Round(remaining.remove(random.nextInt(remaining.size())), random.nextInt(Integer.MAX_VALUE),
                        Duration.ofMillis(random.nextLong(DatabaseCluster.CALM.toMillis())),
                        Duration.ofSeconds(random.nextInt(1, 90)));
            }).takeWhile(_ -> Instant.now().isBefore(end));
        }
    }
}
