package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.POOL_GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a group with {@code spec.owners} finds a node wherever the scheduler would. */
@OnCluster
@Sharded
class PoolPlacementTest {

    private static final String OTHER_POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: other-%1$s}
            spec: {nodeName: %1$s, containers: [{name: app, image: none}]}
            """;

    @Test
    void standbys_at_their_pod_limit_give_way_to_an_empty_node(Scene scene) {
        var active = start(scene);
        var empty = scene.addNode(Map.of());
        for (var standby : scene.standbys()) {
            scene.create(OTHER_POD.formatted(standby.name()));
            scene.kubectl("patch", "node", standby.name(), "--subresource=status", "-p",
                    "status: {allocatable: {pods: '1'}}");
        }

        failOver(scene, active, empty);

        assertThat(scene.events()).as("the scheduler was never offered a full node")
                .noneMatch(event -> event.getReason().equals("FailedScheduling"));
    }

    /** Quorate does not evaluate required pod anti-affinity in other pods, so it can only learn from the rejections. */
    @Test
    void owners_that_the_scheduler_rejects_give_way_within_30_s_each(Scene scene) {
        var active = start(scene);
        var empty = scene.addNode(Map.of());
        scene.standbys().forEach(standby -> scene.create(OTHER_POD.formatted(standby.name()).replace("spec: {",
                "spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                        + " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}, ")));

        failOver(scene, active, empty);

        scene.until("an event gives the length of the whole outage", s -> s.told().contains("the group was down for"));
        var attempts = scene.group().getStatus().history().stream().filter(entry -> entry.from() != null)
                .map(entry -> Instant.parse(entry.time())).toList();
        assertThat(attempts).hasSizeGreaterThan(1);
        for (var i = 1; i < attempts.size(); i++) {
            assertThat(Duration.between(attempts.get(i), attempts.get(i - 1)))
                    .isLessThanOrEqualTo(Duration.ofSeconds(30));
        }
    }

    @Test
    void the_preferences_of_the_pod_select_the_owners(Scene scene) {
        var onDemand = Stream.generate(() -> scene.addNode(Map.of("capacity", "on-demand")).name()).limit(3).toList();
        var names = IntStream.rangeClosed(1, 6).mapToObj(i -> "db" + i).toList();
        scene.operator();
        scene.awaitRenewals(2);

        names.forEach(name -> scene.create(Scene.as(name, POOL_GROUP), Scene.as(name, STATEFUL_SET) + """
                      affinity:
                        nodeAffinity:
                          preferredDuringSchedulingIgnoredDuringExecution:
                          - {weight: 100, preference: {matchExpressions: [{key: capacity, operator: In, values: [on-demand]}]}}
                """));

        for (var name : names) {
            scene.awaitReason(name, "Ready", "Active");
            assertThat(scene.activeNode(name)).isIn(onDemand);
            scene.until(name + " has only preferred owners",
                    s -> s.group(name).getStatus().owners().stream().allMatch(o -> onDemand.contains(o.node())));
        }
    }

    private static KwokNode start(Scene scene) {
        scene.create(POOL_GROUP, STATEFUL_SET);
        scene.operator();
        return scene.awaitActive();
    }

    private static void failOver(Scene scene, KwokNode from, KwokNode to) {
        from.crash();
        scene.until("the node is lost", s -> s.condition("Stalled").orElseThrow().getStatus().equals("True"));
        scene.kubectl("taint", "node", from.name(), "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
        scene.until("the group runs on the empty node", s -> s.activeNode("db").equals(to.name()));
    }
}
