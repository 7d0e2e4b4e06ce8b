package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.POOL_GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests groups that select their owners by label, with no edit of the group and no manual step. */
@OnCluster
class NodePoolTest {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String ZONAL_VOLUME = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: $0}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              hostPath: {path: /data}
              claimRef: {namespace: $0, name: data-db-0}
              nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}
            """;
    private static final String CLAIM = """
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    @Test
    void a_cordoned_standby_is_replaced_and_its_record_goes_with_its_node(Scene scene) {
        start(scene, STATEFUL_SET);
        var pod = scene.pod();
        var standby = firstGeneration(scene).stream().filter(n -> !n.name().equals(pod.getSpec().getNodeName()))
                .findFirst().orElseThrow();

        scene.kubectl("cordon", standby.name());
        assertThat(scene.awaitReason("OwnersSelected", "TooFewCandidates")).contains(standby.name() + " is cordoned",
                "matches 3 nodes");
        var added = scene.addNode(Map.of());
        scene.awaitReason("OwnersSelected", "Complete");

        assertThat(scene.owners()).hasSize(3).endsWith(added.name()).doesNotContain(standby.name());
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(pod.getMetadata().getUid());
        var record = scene.client().configMaps().inNamespace(scene.namespace()).withName("node-" + standby.name());
        assertThat(record.get()).isNotNull();
        scene.removeNode(standby);
        scene.until("the node's record is deleted", _ -> record.get() == null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Sharded
    void the_instance_restarts_only_when_its_node_is_drained_in_three_generations_of_a_pool(boolean blueGreen,
            Scene scene) {
        start(scene, STATEFUL_SET);
        var old = firstGeneration(scene);
        for (var generation = 0; generation < 3; generation++) {
            var next = new ArrayList<KwokNode>();
            if (blueGreen) {
                old.forEach(node -> scene.kubectl("cordon", node.name()));
                old.forEach(_ -> next.add(scene.addNode(Map.of())));
            }
            for (var node : old) {
                if (!blueGreen) {
                    next.add(scene.addNode(Map.of()));
                }
                drainAndRemove(scene, node);
            }
            scene.until("only the new nodes are owners",
                    s -> Set.copyOf(s.owners()).equals(next.stream().map(KwokNode::name).collect(Collectors.toSet())));
            old = next;
        }

        scene.awaitReason("OwnersSelected", "Complete");
        assertThat(scene.events()).noneMatch(e -> e.getReason().equals("VotesMissing"));
    }

    private static void drainAndRemove(Scene scene, KwokNode node) {
        var before = scene.pod();
        scene.kubectl("cordon", node.name());
        // The platforms drain one node at a time, and Scene has no webhook that would hold this one back.
        scene.until("another owner can take over", s -> s.group().getStatus().owners().stream()
                .anyMatch(o -> o.takeOver() == OwnerStatus.TakeOver.Ready && !o.node().equals(node.name())));
        scene.kubectl("drain", node.name(), "--pod-selector=app=db");
        scene.removeNode(node);
        scene.until("the group runs without the node",
                s -> Scene.ready(s.pod()) && !s.activeNode("db").isEmpty() && !s.owners().contains(node.name()));

        assertThat(scene.pod().getMetadata().getUid().equals(before.getMetadata().getUid())).as("the same pod runs")
                .isEqualTo(!node.name().equals(before.getSpec().getNodeName()));
    }

    @Test
    @Sharded
    void the_owners_are_spread_until_a_zonal_volume_needs_them_in_its_zone(Scene scene) {
        scene.kubectl("label", "node", "$1", "$2", "$3", ZONE + "=a");
        var otherZones = Stream.of("b", "c").map(zone -> scene.addNode(Map.of(ZONE, zone)).name()).toList();
        scene.operator();
        scene.awaitRenewals(2);
        scene.create(POOL_GROUP);
        scene.awaitReason("OwnersSelected", "Complete");
        assertThat(scene.owners()).containsAll(otherZones);

        scene.create(ZONAL_VOLUME, STATEFUL_SET + CLAIM);

        scene.until("the group runs, and all owners can reach the volume",
                s -> !s.activeNode("db").isEmpty() && Collections.disjoint(s.owners(), otherZones));
        assertThat(scene.owners()).hasSize(3);
    }

    @Test
    void a_typo_in_the_selector_is_reported_and_stops_nothing(Scene scene) {
        var typo = POOL_GROUP.replace("pool: $0", "pool: $0-typo");
        scene.create(typo, STATEFUL_SET);
        scene.operator();
        assertThat(scene.awaitReason("Ready", "TooFewCandidates")).contains("needs 3 owners", "-typo matches 0 nodes");

        scene.create(POOL_GROUP);
        scene.awaitReason("Ready", "Active");
        var pod = scene.pod().getMetadata().getUid();
        var owners = scene.owners();
        scene.create(typo);

        assertThat(scene.awaitReason("OwnersSelected", "TooFewCandidates")).contains("does not match the selector",
                "matches 0 nodes");
        scene.awaitRest();
        assertThat(scene.owners()).isEqualTo(owners);
        assertThat(scene.pod()).matches(Scene::ready).matches(p -> p.getMetadata().getUid().equals(pod));
    }

    @Test
    @Sharded
    void a_group_resumes_in_a_pool_that_was_deleted_and_created_again(Scene scene) {
        scene.create(POOL_GROUP + "  fencing: {evidence: [NodeDeleted], stopTimeout: 0s}\n", STATEFUL_SET);
        scene.operator();
        scene.awaitReason("Ready", "Active");

        firstGeneration(scene).forEach(scene::removeNode);
        scene.awaitReason("Quorate", "VotesMissing");
        var next = Stream.generate(() -> scene.addNode(Map.of()).name()).limit(3).toList();

        scene.until("the group runs in the new pool",
                s -> next.contains(s.activeNode("db")) && s.owners().containsAll(next));
    }

    private static void start(Scene scene, String workload) {
        scene.create(POOL_GROUP, workload);
        scene.operator();
        scene.awaitReason("Ready", "Active");
    }

    private static List<KwokNode> firstGeneration(Scene scene) {
        return List.of(scene.node(1), scene.node(2), scene.node(3));
    }

    @Test
    @Sharded
    void a_node_that_an_autoscaler_has_tainted_is_left_as_if_it_were_cordoned(Scene scene) {
        scene.active(Scene.STATEFUL_SET);

        scene.kubectl("taint", "node", "$1", "karpenter.sh/disrupted:NoSchedule");
        scene.kubectl("delete", "pod", "db-0");

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("Move", HistoryEntry::action)
                .returns("Cordoned", HistoryEntry::reason);
    }
}
