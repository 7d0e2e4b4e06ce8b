package io.quorate.e2e.bench;

import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.step.Change;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Table;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Measures the failover of many groups that lose the same node, beside the replacement of as many deleted pods without Quorate. */
record LossCost(BenchCluster cluster, Check check, Timeline timeline) {

    static final String LOST_NODE = "lost";

    List<String> byFencing(int nodes, int groups) {
        addNodes(nodes);
        return rows(nodes, groups, "the fence", () -> this::fencedAt);
    }

    List<String> byVotes(int nodes, int groups) {
        addNodes(nodes);
        var agents = cluster.startAgents(nodes, check);
        var rows = rows(nodes, groups, "the end of the votes' lock", () -> {
            var lockEnd = agents.lose(LOST_NODE);
            return () -> lockEnd;
        });
        var fences = cluster.client().resources(NodeFence.class).list().getItems().size();
        check.holds("No group asked for a fence", () -> Check.differs("the number of NodeFences", fences, 0));
        return rows;
    }

    private void addNodes(int nodes) {
        timeline.does("Add " + nodes + " nodes");
        cluster.grow(nodes);
    }

    /** @param afterCrash runs once the node has crashed. It returns a supplier of the earliest time at which the stops could be proven */
    private List<String> rows(int nodes, int groups, String proof, Supplier<Supplier<Instant>> afterCrash) {
        var plain = replacePlainPods(groups);
        createGroups(nodes - 1, groups);
        cluster.awaitRenewals(check);
        var before = cluster.awaitIdle();

        timeline.does("Kill the process of that node");
        try (var moved = cluster.watchGroups(group -> Table.ready(group) && !isOnLostNode(group))) {
            cluster.crash(LOST_NODE);
            var provableAt = afterCrash.get();
            var lastReady = moved.await(check, "All groups are active on other nodes", groups);
            var requests = cluster.awaitIdle().since(before);
            var seconds = Arrivals.seconds(provableAt.get(), lastReady);
            return List.of("%d groups lost their active node in a cluster of %d nodes.".formatted(groups, nodes),
                    "All were ready %.1f s after %s. Kubernetes replaced as many deleted pods in %.1f s: %.1f times as long."
                            .formatted(seconds, proof, plain, seconds / plain),
                    "For one of the groups, " + cluster.groups().phases("g0000") + ".",
                    proofWaits(), BenchCluster.perGroup(requests, groups));
        }
    }

    private String proofWaits() {
        var proven = firstEvents(Change.Evidence);
        // A release that already has its proof is followed by no separate event.
        var seconds = firstEvents(Change.Released).entrySet().stream()
                .map(e -> Duration.between(e.getValue(), proven.getOrDefault(e.getKey(), e.getValue())).toSeconds())
                .sorted().toList();
        return "From its release to the proof of its stop, the median group waited %d s, and the slowest %d s."
                .formatted(seconds.get(seconds.size() / 2), seconds.getLast());
    }

    /** Returns when each group first reported the change, in whole seconds. */
    private Map<String, Instant> firstEvents(Change change) {
        return cluster.client().v1().events().inNamespace(BenchCluster.NAMESPACE).withField("reason", change.name())
                .list().getItems()
                .stream()
                .collect(Collectors.toMap(e -> e.getInvolvedObject().getName(),
                        e -> Instant.parse(e.getFirstTimestamp()),
                        BinaryOperator.minBy(Instant::compareTo)));
    }

    /** Returns the seconds from the first deletion until all pods of as many plain StatefulSets have been replaced and are ready. */
    private double replacePlainPods(int number) {
        timeline.does("Create " + number + " StatefulSets without groups, and delete their pods");
        double seconds;
        try (var ready = cluster.watchPlainPods()) {
            Parallel.each(0, number, cluster::createPlain);
            ready.await(check, "All pods are ready", number);
            cluster.awaitRenewals(check);
            var deletedAt = Instant.now();
            Parallel.each(0, number, cluster::deletePlainPod);
            seconds = Arrivals.seconds(deletedAt, ready.await(check, "All pods are replaced", 2 * number));
        }
        cluster.removePlain(check);
        return seconds;
    }

    private void createGroups(int otherNodes, int groups) {
        timeline.does("Create " + groups + " groups on one node");
        try (var ready = cluster.watchGroups(group -> Table.ready(group) && isOnLostNode(group))) {
            Parallel.each(0, groups,
                    i -> cluster.createGroup("g%04d".formatted(i), LOST_NODE, cluster.node(2 * i % otherNodes),
                            cluster.node((2 * i + 1) % otherNodes)));
            ready.await(check, "All groups are active on that node", groups);
        }
    }

    private static boolean isOnLostNode(ResourceGroup group) {
        return LOST_NODE.equals(group.getStatus().activeNode());
    }

    private Instant fencedAt() {
        return cluster.client().resources(NodeFence.class).list().getItems().stream()
                .flatMap(f -> f.getStatus().attempts().stream())
                .map(FenceAttempt::completionTime).filter(Objects::nonNull).map(Instant::parse).min(Instant::compareTo)
                .orElseThrow();
    }
}
