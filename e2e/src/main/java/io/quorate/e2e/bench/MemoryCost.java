package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Table;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Measures the operator's memory as the number of groups grows, their idle cost, and a restart of the operator. */
record MemoryCost(BenchCluster cluster, Check check, Timeline timeline) {

    /** Larger batches overload two cores until the nodes miss their heartbeats. */
    private static final int BATCH = 250;
    private static final int GROUPS_PER_ROW = 1000;
    /** One period of the operator's periodic reconciliation. */
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(5);

    List<String> rows(int nodes, int groups) {
        timeline.does("Add " + nodes + " nodes");
        cluster.grow(nodes);
        var rows = new ArrayList<String>();
        try (var ready = cluster.watchGroups(Table::ready)) {
            for (var from = 0; from < groups; from += BATCH) {
                var count = Math.min(from + BATCH, groups);
                cluster.createGroups(from, count, nodes);
                ready.await(check, count + " groups are active", count);
                if (count % GROUPS_PER_ROW == 0 || count == groups) {
                    // A scrape of the metrics creates a series for each group.
                    cluster.metrics().readyGroups();
                    rows.add("%d groups on %d nodes: %s".formatted(count, nodes, memory()));
                    timeline.tells(rows.getLast());
                }
            }
        }
        rows.add(idle());
        rows.add(restart(groups));
        return rows;
    }

    private String idle() {
        timeline.does("Leave the groups idle for " + IDLE_PERIOD.toMinutes() + " minutes");
        var requests = cluster.metrics().requests();
        var cpu = cluster.operator().cpuTime();
        LockSupport.parkNanos(IDLE_PERIOD.toNanos());
        return "While idle, the operator sent %.1f requests a second and used %.0f %% of a core: %s".formatted(
                (double) cluster.metrics().requests().since(requests).all() / IDLE_PERIOD.toSeconds(),
                100.0 * cluster.operator().cpuTime().minus(cpu).toMillis() / IDLE_PERIOD.toMillis(), memory());
    }

    private String restart(int groups) {
        timeline.does("Kill and restart the operator");
        cluster.operator().kill();
        var restartedAt = Instant.now();
        cluster.startOperator();
        check.becomes("The operator has reconciled all groups", () -> {
            // Scrapes of thousands of series must be rare, or they would slow the operator down.
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
            return cluster.metrics().plans() >= groups ? "" : "too few plans; ";
        });
        return "After a restart, it reconciled all groups within %.0f s: %s"
                .formatted(Arrivals.seconds(restartedAt, Instant.now()), memory());
    }

    private String memory() {
        return cluster.operator().memory() + ", at most " + cluster.operator().peakMemory() + ".";
    }
}
