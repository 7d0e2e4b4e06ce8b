package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Measures any {@link FailoverSystem} in the same way. */
record FailoverTrials(FailoverSystem system, int runs, Timeline timeline) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(500);
    /** The search for the longest interruption is accurate to the failover time divided by two to this power. */
    private static final int BISECTIONS = 5;
    /** How often an interruption must be ridden out, because the outcome depends on when the last heartbeat was sent. */
    private static final int REPEATS = 3;

    /**
     * The phases of one move, each from the time of the failure.
     *
     * @param released until the system was free to start another instance; zero for a planned move
     * @param started until the next instance ran
     * @param served until it acknowledged a commit
     */
    record Move(Duration released, Duration started, Duration served) {
        Duration releaseToStart() { return started.minus(released); }
    }

    record Moves(List<Move> all) {
        Duration median(Function<Move, Duration> phase) {
            return FailoverTrials.median(all.stream().map(phase).sorted().toList());
        }

        Duration worst(Function<Move, Duration> phase) { return all.stream().map(phase).sorted().toList().getLast(); }
    }

    static Duration median(List<Duration> sorted) {
        return sorted.get((sorted.size() - 1) / 2).plus(sorted.get(sorted.size() / 2)).dividedBy(2);
    }

    Moves powerCuts() { return moves(system::powerOff, system::boot); }

    Moves moves(Consumer<RealNode> cause, Consumer<RealNode> undo) {
        return new Moves(Stream.generate(() -> move(cause, undo)).limit(runs).toList());
    }

    private Move move(Consumer<RealNode> cause, Consumer<RealNode> undo) {
        var active = awaitCalm();
        var begun = Instant.now();
        cause.accept(active);
        var started = await("the next instance starts", () -> system.data().firstStartAfter(begun));
        var served = awaitCommitAfter(started);
        var move = new Move(Duration.between(begun, system.releasedAfter(begun).orElse(begun)),
                Duration.between(begun, started),
                Duration.between(begun, served));
        timeline.tells("Left %s at %s: released after %d ms, started after %d ms, served after %d ms".formatted(
                active.name(), begun,
                move.released().toMillis(), move.started().toMillis(), move.served().toMillis()));
        undo.accept(active);
        return move;
    }

    /** Returns the longest interruption of the active node's network after which the same instance went on. */
    Duration longestInterruption(Duration failoverTime) {
        var _ = awaitCalm();
        var survived = Duration.ZERO;
        var moved = failoverTime;
        for (var step = 0; step < BISECTIONS; step++) {
            var length = survived.plus(moved).dividedBy(2);
            if (Stream.generate(() -> length).limit(Math.min(runs, REPEATS)).allMatch(l -> ridesOut(l, failoverTime))) {
                survived = length;
            } else {
                moved = length;
            }
        }
        return survived;
    }

    /**
     * Interrupts the active node's network again and again, for random times up to a limit, while other threads keep all cores busy.
     *
     * @return how many of the interruptions caused a move
     */
    long movesUnderLoad(int interruptions, Duration longest) {
        var _ = awaitCalm();
        var load = Stream.generate(() -> Thread.ofPlatform().daemon().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        })).limit(2L * Runtime.getRuntime().availableProcessors()).toList();
        try {
            return ThreadLocalRandom.current().longs(interruptions, 1, longest.toMillis())
                    .filter(millis -> !ridesOut(Duration.ofMillis(millis), longest.multipliedBy(2))).count();
        } finally {
            load.forEach(Thread::interrupt);
        }
    }

    /** @param watched how long after the beginning of the interruption a move may still begin; it is watched for a little longer */
    private boolean ridesOut(Duration length, Duration watched) {
        var active = system.awaitHealthy();
        var begun = Instant.now();
        active.linkDown();
        var isMoving = movesBefore(begun, begun.plus(length));
        if (!isMoving) {
            active.linkUp();
            isMoving = movesBefore(begun,
                    begun.plus(watched).plusMillis(ThreadLocalRandom.current().nextInt(2000, 4000)));
        }
        if (isMoving) {
            // Not every system makes sure that the old instance has stopped.
            active.powerOff();
            var _ = awaitCommitAfter(await("the next instance starts", () -> system.data().firstStartAfter(begun)));
            system.boot(active);
            var _ = awaitCalm();
        }
        timeline.tells("An interruption of %d ms %s".formatted(length.toMillis(),
                isMoving ? "caused a move" : "was ridden out"));
        return !isMoving;
    }

    private boolean movesBefore(Instant begun, Instant end) {
        Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20))
                .until(() -> Instant.now().isAfter(end) || system.isMovingSince(begun));
        return system.isMovingSince(begun);
    }

    /** The random part keeps the failure from falling into the same phase of the heartbeats each time. */
    private RealNode awaitCalm() {
        var active = system.awaitHealthy();
        var _ = awaitCommitAfter(
                Instant.now().plus(DatabaseCluster.CALM).plusMillis(ThreadLocalRandom.current().nextInt(2000)));
        return active;
    }

    private Instant awaitCommitAfter(Instant time) {
        return await("the client commits", () -> system.client().firstCommitAfter(time));
    }

    private static Instant await(String what, Callable<Optional<Instant>> event) {
        return Awaitility.await(what).atMost(TIMEOUT).pollInterval(POLL).until(event, Optional::isPresent)
                .orElseThrow();
    }
}
