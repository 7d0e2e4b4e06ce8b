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

/** Many groups lose their node at once. */
final class LossCost {

    static final String LOST = "lost";

    private final BenchCluster cluster;
    private final Check check;
    private final Timeline timeline;

    LossCost(BenchCluster cluster, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.check = check;
        this.timeline = timeline;
    }

    List<String> rows(int nodes, int groups) {
        timeline.does("have %d nodes join, and create %d groups on one of them".formatted(nodes, groups));
        cluster.grow(nodes);
        var others = nodes - 1;
        Parallel.each(0, groups, i -> cluster.createGroup("g%04d".formatted(i), LOST,
                cluster.node(2 * i % others), cluster.node((2 * i + 1) % others)));
        becomeActive("all are active on it", groups, true);
        cluster.awaitRenewals(check);
        var before = cluster.atRest();
        timeline.does("kill the process of that node");
        cluster.crash(LOST);
        becomeActive("all are active elsewhere", groups, false);
        var requests = cluster.atRest().since(before);
        var proven = cluster.client().resources(NodeFence.class).list().getItems().stream()
                .flatMap(f -> f.getStatus().attempts().stream()).map(FenceAttempt::completionTime)
                .filter(Objects::nonNull)
                .map(Instant::parse).min(Instant::compareTo).orElseThrow();
        var times = cluster.groups().all().stream().map(LossCost::ready).sorted()
                .map(ready -> Duration.between(proven, ready).toSeconds()).toList();
        return List.of("%d groups on %d nodes lose the one that they run on.".formatted(groups, nodes),
                "From the proof that it is off until half of them are ready elsewhere: %d s; until all are: %d s."
                        .formatted(times.get(groups / 2), times.getLast()),
                "One of them: " + cluster.groups().phases("g0000") + ".",
                "Requests for each group: %d, of which %d writes and %d events. The operator: %s.".formatted(
                        requests.all() / groups, requests.writes() / groups, requests.events() / groups,
                        cluster.memory()));
    }

    private void becomeActive(String statement, int groups, boolean there) {
        check.becomes(statement, () -> {
            var active = cluster.groups().all().stream().filter(Table::ready)
                    .filter(g -> LOST.equals(g.getStatus().activeNode()) == there).count();
            return active == groups ? "" : active + " are; ";
        });
    }

    private static Instant ready(ResourceGroup group) {
        return Instant.parse(Table.summary(group.getStatus()).getLastTransitionTime());
    }
}
