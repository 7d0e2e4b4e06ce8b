package io.quorate.e2e.bench;

import static io.quorate.e2e.narrate.Check.differs;

import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Counts the API requests to start one group, keep it idle, and fail it over, at growing cluster sizes. */
final class FailoverCost {

    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    private static final List<Integer> SIZES = List.of(10, 30, 100, 300, 1000, 3000);

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    FailoverCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    /** Returns the names of the nodes to crash: one for each cluster size up to {@code nodes}. */
    static List<String> nodesToCrash(int nodes) {
        return sizes(nodes).stream().map(FailoverCost::nodeToCrash).toList();
    }

    private static List<Integer> sizes(int nodes) {
        return Stream.concat(SIZES.stream().filter(n -> n < nodes), Stream.of(nodes)).toList();
    }

    private static String nodeToCrash(int nodes) { return "lost-%04d".formatted(nodes); }

    List<String> rows(int nodes) {
        var rows = new ArrayList<>(List.of(
                "| nodes in the cluster | requests to start the group | requests in one idle minute | requests for the failover | of these, writes | events | ready after the last heartbeat |",
                "|---|---|---|---|---|---|---|"));
        cluster.grow(SIZES.getFirst());
        var plain = new PlainWorkloads(cluster, check, nodesToCrash(nodes).getFirst());
        plain.start();
        for (var size : sizes(nodes)) {
            rows.add(row(size, plain));
        }
        rows.add("");
        rows.addAll(plain.rows());
        return rows;
    }

    private String row(int nodes, PlainWorkloads plain) {
        var firstOwner = nodeToCrash(nodes);
        var group = "g" + nodes;
        timeline.does("Add nodes until the cluster has " + nodes);
        cluster.grow(nodes);
        var before = cluster.awaitIdle();
        timeline.does("Create group " + group);
        cluster.createGroup(group, firstOwner, cluster.node(0), cluster.node(1));
        awaitActive(group, firstOwner);
        var started = cluster.awaitIdle();
        LockSupport.parkNanos(IDLE_PERIOD.toNanos());
        var afterIdle = cluster.metrics().requests();
        timeline.does("Kill the process of " + firstOwner);
        cluster.crash(firstOwner);
        plain.crashed(firstOwner);
        awaitActive(group, cluster.node(0));
        var failover = cluster.awaitIdle().since(afterIdle);
        return "| %d | %d | %d | %d | %d | %d | %s |".formatted(nodes, started.since(before).all(),
                afterIdle.since(started).all(), failover.all(), failover.writes(), failover.events(),
                cluster.groups().lastMove(group).total());
    }

    private void awaitActive(String group, String node) {
        check.becomes(group + " is active on " + node,
                () -> differs("active node", cluster.groups().activeNode(group), node)
                        + differs("Ready", cluster.groups().status(group, "Ready"), "True"));
    }
}
