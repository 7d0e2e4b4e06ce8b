package io.quorate.e2e.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** The failures that {@link OutageBench} plays, one after the other. */
public sealed interface FailureSchedule {

    /** See {@link DatabaseCluster#play}. */
    record Round(Failure failure, Duration calm, Duration apiServerOutage) {}

    /** The stream is lazy, so that it can end after a time. */
    Stream<Round> rounds();

    /** Parses the argument {@code outage=RUNS[,FAILURE...]} or {@code soak=MINUTES}, if there is one. The script has validated it. */
    static Optional<FailureSchedule> parse(List<String> arguments) {
        return arguments.stream().map(a -> List.of(a.toUpperCase(Locale.ROOT).replace('-', '_').split("[=,]")))
                .<FailureSchedule>flatMap(words -> switch (words.getFirst()) {
                    case "OUTAGE" -> Stream.of(new Repeated(Integer.parseInt(words.get(1)),
                            words.size() == 2
                                    ? List.of(Failure.values())
                                    : words.stream().skip(2).map(Failure::valueOf).toList()));
                    case "SOAK" -> Stream.of(new Soak(Duration.ofMinutes(Integer.parseInt(words.get(1)))));
                    default -> Stream.empty();
                }).findFirst();
    }

    /** Plays each failure several times, on a cluster that has settled. */
    record Repeated(int runs, List<Failure> failures) implements FailureSchedule {

        @Override
        public Stream<Round> rounds() {
            var once = failures.stream()
                    .map(failure -> new Round(failure, DatabaseCluster.CALM, Duration.ofMinutes(10))).toList();
            return Collections.nCopies(runs, once).stream().flatMap(List::stream);
        }
    }

    /** Plays all failures in random order, again and again, and often before the cluster has settled. */
    record Soak(Duration duration) implements FailureSchedule {

        @Override
        public Stream<Round> rounds() {
            var end = Instant.now().plus(duration);
            var random = new Random();
            var remaining = new ArrayList<Failure>();
            return Stream.generate(() -> {
                if (remaining.isEmpty()) {
                    remaining.addAll(List.of(Failure.values()));
                }
                return new Round(remaining.remove(random.nextInt(remaining.size())),
                        Duration.ofMillis(random.nextLong(DatabaseCluster.CALM.toMillis())),
                        Duration.ofSeconds(random.nextInt(1, 90)));
            }).takeWhile(_ -> Instant.now().isBefore(end));
        }
    }
}
