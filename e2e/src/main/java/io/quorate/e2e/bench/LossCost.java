package io.quorate.e2e.bench;

import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Table;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Measures the failover of many groups that lose the same node. */
final class LossCost {

    static final String LOST_NODE = "lost";

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    LossCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    List<String> rows(int nodes, int groups) {
        timeline.does("Add %d nodes, and create %d groups on one of them".formatted(nodes, groups));
        cluster.grow(nodes);
        var others = nodes - 1;
        Parallel.each(0, groups, i -> cluster.createGroup("g%04d".formatted(i), LOST_NODE,
                cluster.node(2 * i % others), cluster.node((2 * i + 1) % others)));
        awaitAllActive("All groups are active on that node", groups, true);
        cluster.awaitRenewals(check);
        var before = cluster.awaitIdle();
        timeline.does("Kill the process of that node");
        cluster.crash(LOST_NODE);
        awaitAllActive("All groups are active on other nodes", groups, false);
        var requests = cluster.awaitIdle().since(before);
        var fencedAt = cluster.client().resources(NodeFence.class).list().getItems().stream()
                .flatMap(f -> f.getStatus().attempts().stream()).map(FenceAttempt::completionTime)
                .filter(Objects::nonNull)
                .map(Instant::parse).min(Instant::compareTo).orElseThrow();
        var times = cluster.groups().all().stream().map(LossCost::readySince).sorted()
                .map(ready -> Duration.between(fencedAt, ready).toSeconds()).toList();
        return List.of("%d groups lost their active node in a cluster of %d nodes.".formatted(groups, nodes),
                "After the fence completed, half of the groups were ready within %d s, and all within %d s."
                        .formatted(times.get(groups / 2), times.getLast()),
                "For one of the groups, " + cluster.groups().phases("g0000") + ".",
                "Each group took %d requests, including %d writes and %d events. Operator memory: %s.".formatted(
                        requests.all() / groups, requests.writes() / groups, requests.events() / groups,
                        cluster.memory()));
    }

    private void awaitAllActive(String description, int groups, boolean onLostNode) {
        check.becomes(description, () -> {
            var active = cluster.groups().all().stream().filter(Table::ready)
                    .filter(g -> LOST_NODE.equals(g.getStatus().activeNode()) == onLostNode).count();
            return active == groups ? "" : active + " groups are active; ";
        });
    }

    private static Instant readySince(ResourceGroup group) {
        return Instant.parse(Table.summary(group.getStatus()).getLastTransitionTime());
    }
}
