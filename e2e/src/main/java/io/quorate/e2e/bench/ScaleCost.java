package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Many groups are created at once; then they rest, and then the operator starts anew. */
final class ScaleCost {

    /** What is looked at by the clock, is so once in this time. */
    private static final Duration REST = Duration.ofMinutes(5);
    /** By then it has told of all that it has done. */
    private static final Duration TOLD = Duration.ofSeconds(20);

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    ScaleCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    List<String> rows(int nodes, int groups) {
        timeline.does("have " + nodes + " nodes join");
        cluster.grow(nodes);
        var plain = plain(groups);
        var before = cluster.atRest();
        timeline.does("create " + groups + " groups");
        var created = Instant.now();
        Parallel.each(0, groups, i -> cluster.createGroup(name(i),
                cluster.node(i % nodes), cluster.node((i + 1) % nodes), cluster.node((i + 2) % nodes)));
        var applied = since(created);
        check.becomes("all are active", () -> missing(cluster.metrics().ready(), groups));
        var active = since(created);
        LockSupport.parkNanos(TOLD.toNanos());
        // Of many groups there is always one that is looked at by the clock: this never ends.
        var started = cluster.metrics().requests();
        var busy = cluster.memory();
        timeline.does("nothing for " + REST.toMinutes() + " minutes");
        LockSupport.parkNanos(REST.toNanos());
        var rested = cluster.metrics().requests().since(started);
        timeline.does("kill the operator, and start another");
        cluster.killOperator();
        var again = Instant.now();
        cluster.startOperator();
        check.becomes("it has looked at all groups", () -> missing(cluster.metrics().plans(), groups));
        return List.of("Kubernetes itself runs %d StatefulSets after %d s.".formatted(groups, plain),
                "%d nodes, %d groups of three, created within %d s.".formatted(nodes, groups, applied),
                "All are active after %d s, with %d requests for each. The operator: %s.".formatted(active,
                        started.since(before).all() / groups, busy),
                "At rest it sends %.1f requests a second.".formatted((double) rested.all() / REST.toSeconds()),
                "After a restart it has looked at all of them within %d s, and has %s.".formatted(since(again),
                        cluster.memory()));
    }

    /** How long scheduler, controllers and kubelets take, without Quorate. */
    private long plain(int number) {
        timeline.does("create " + number + " StatefulSets without groups");
        var created = Instant.now();
        Parallel.each(0, number, i -> cluster.createPlain(name(i)));
        var next = new AtomicInteger();
        check.becomes("all are ready", () -> {
            while (next.get() < number && cluster.plainIsReady(name(next.get()))) {
                next.incrementAndGet();
            }
            return missing(next.get(), number);
        });
        var took = since(created);
        timeline.does("delete them");
        cluster.removePlain(check);
        return took;
    }

    private static String name(int number) { return "g%05d".formatted(number); }

    private static long since(Instant begun) { return Duration.between(begun, Instant.now()).toSeconds(); }

    private static String missing(long found, int wanted) { return found >= wanted ? "" : found + " so far; "; }
}
