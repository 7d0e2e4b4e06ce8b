package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Measures the creation of many groups at once, their idle cost, and a restart of the operator. */
final class ScaleCost {

    /** One period of the operator's periodic reconciliation. */
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(5);
    /** The time that the operator gets to write its remaining status updates and events. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    ScaleCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    List<String> rows(int nodes, int groups) {
        timeline.does("Add " + nodes + " nodes");
        cluster.grow(nodes);
        var plain = plain(groups);
        var before = cluster.awaitIdle();
        timeline.does("Create " + groups + " groups");
        var created = Instant.now();
        Parallel.each(0, groups, i -> cluster.createGroup(name(i),
                cluster.node(i % nodes), cluster.node((i + 1) % nodes), cluster.node((i + 2) % nodes)));
        var applied = since(created);
        check.becomes("All groups are active", () -> missing(cluster.metrics().readyGroups(), groups));
        var active = since(created);
        LockSupport.parkNanos(SETTLE_TIME.toNanos());
        // With this many groups, some periodic reconciliation is always due, so the requests never stop.
        var started = cluster.metrics().requests();
        var memory = cluster.memory();
        timeline.does("Leave the groups idle for " + IDLE_PERIOD.toMinutes() + " minutes");
        LockSupport.parkNanos(IDLE_PERIOD.toNanos());
        var idle = cluster.metrics().requests().since(started);
        timeline.does("Kill and restart the operator");
        cluster.killOperator();
        var restartedAt = Instant.now();
        cluster.startOperator();
        check.becomes("The operator has reconciled all groups", () -> missing(cluster.metrics().plans(), groups));
        return List.of("Without Quorate, %d StatefulSets were ready after %d s.".formatted(groups, plain),
                "On %d nodes, %d groups with three owners each were created within %d s.".formatted(nodes, groups,
                        applied),
                "All groups were active after %d s, with %d requests each. Operator memory: %s.".formatted(active,
                        started.since(before).all() / groups, memory),
                "While idle, the operator sent %.1f requests a second."
                        .formatted((double) idle.all() / IDLE_PERIOD.toSeconds()),
                "After a restart, it reconciled all groups within %d s. Operator memory: %s.".formatted(
                        since(restartedAt),
                        cluster.memory()));
    }

    /** Returns the seconds that Kubernetes takes to run this many StatefulSets without Quorate. */
    private long plain(int number) {
        timeline.does("Create " + number + " StatefulSets without groups");
        var created = Instant.now();
        Parallel.each(0, number, i -> cluster.createPlain(name(i)));
        var next = new AtomicInteger();
        check.becomes("All StatefulSets are ready", () -> {
            while (next.get() < number && cluster.isPlainReady(name(next.get()))) {
                next.incrementAndGet();
            }
            return missing(next.get(), number);
        });
        var seconds = since(created);
        timeline.does("Delete the StatefulSets");
        cluster.removePlain(check);
        return seconds;
    }

    private static String name(int number) { return "g%05d".formatted(number); }

    private static long since(Instant start) { return Duration.between(start, Instant.now()).toSeconds(); }

    private static String missing(long found, int expected) { return found >= expected ? "" : found + " so far; "; }
}
