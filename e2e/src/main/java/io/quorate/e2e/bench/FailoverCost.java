package io.quorate.e2e.bench;

import static io.quorate.e2e.narrate.Check.differs;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** What one group costs while the cluster around it grows: its start, its rest, and its move off a lost node. */
final class FailoverCost {

    private static final Duration REST = Duration.ofMinutes(1);
    private static final List<Integer> SIZES = List.of(10, 30, 100, 300, 1000, 3000);

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    FailoverCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    /** The nodes that are lost: one at each size up to this one. */
    static List<String> lost(int nodes) {
        return sizes(nodes).stream().map(FailoverCost::lostAt).toList();
    }

    private static List<Integer> sizes(int nodes) {
        return Stream.concat(SIZES.stream().filter(n -> n < nodes), Stream.of(nodes)).toList();
    }

    private static String lostAt(int nodes) { return "lost-%04d".formatted(nodes); }

    List<String> rows(int nodes) {
        var rows = new ArrayList<>(List.of(
                "| nodes | requests to start a group | at rest, a minute | to move it off a lost node | writes of these | events | ready after the last heartbeat |",
                "|---|---|---|---|---|---|---|"));
        cluster.grow(SIZES.getFirst());
        var plain = new PlainWorkloads(cluster, check, lost(nodes).getFirst());
        plain.begin();
        for (var size : sizes(nodes)) {
            rows.add(row(size, plain));
        }
        rows.add("");
        rows.addAll(plain.rows());
        return rows;
    }

    private String row(int nodes, PlainWorkloads plain) {
        var home = lostAt(nodes);
        var group = "g" + nodes;
        timeline.does("have nodes join until there are " + nodes);
        cluster.grow(nodes);
        var before = cluster.atRest();
        timeline.does("create group " + group);
        cluster.createGroup(group, home, cluster.node(0), cluster.node(1));
        becomesActive(group, home);
        var started = cluster.atRest();
        LockSupport.parkNanos(REST.toNanos());
        var rested = cluster.metrics().requests();
        timeline.does("kill the process of " + home);
        cluster.crash(home);
        plain.crashed(home);
        becomesActive(group, cluster.node(0));
        var moved = cluster.atRest().since(rested);
        return "| %d | %d | %d | %d | %d | %d | %s |".formatted(nodes, started.since(before).all(),
                rested.since(started).all(), moved.all(), moved.writes(), moved.events(),
                cluster.groups().lastMove(group).total());
    }

    private void becomesActive(String group, String node) {
        check.becomes(group + " is active on " + node,
                () -> differs("active node", cluster.groups().activeNode(group), node)
                        + differs("Ready", cluster.groups().status(group, "Ready"), "True"));
    }
}
