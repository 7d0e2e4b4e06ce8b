package io.quorate.e2e.bench;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Table;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import java.time.Instant;
import java.util.List;

/** Measures the creation of many groups at once, beside as many StatefulSets without Quorate. */
record ScaleCost(BenchCluster cluster, Check check, Timeline timeline) {

    List<String> rows(int nodes, int groups) {
        timeline.does("Add " + nodes + " nodes");
        cluster.grow(nodes);
        var plain = createPlain(groups);
        var before = cluster.awaitIdle();

        timeline.does("Create " + groups + " groups");
        try (var ready = cluster.watchGroups(Table::ready)) {
            var created = Instant.now();
            cluster.createGroups(0, groups, nodes);
            var active = Arrivals.seconds(created, ready.await(check, "All groups are active", groups));
            var requests = cluster.awaitIdle().since(before);
            return List.of(
                    "On %d nodes, %d groups were active after %.0f s, and as many plain StatefulSets after %.0f s: %.1f times as long."
                            .formatted(nodes, groups, active, plain, active / plain),
                    BenchCluster.perGroup(requests, groups));
        }
    }

    /** Returns the seconds that Kubernetes takes to run this many StatefulSets without Quorate. */
    private double createPlain(int number) {
        timeline.does("Create " + number + " StatefulSets without groups");
        double seconds;
        try (var ready = cluster.watchPlainSets()) {
            var created = Instant.now();
            Parallel.each(0, number, cluster::createPlain);
            seconds = Arrivals.seconds(created, ready.await(check, "All StatefulSets are ready", number));
        }
        timeline.does("Delete the StatefulSets");
        cluster.removePlain(check);
        return seconds;
    }
}
