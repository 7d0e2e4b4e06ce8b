package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** Tests {@code spec.failover.unhealthyConditions} with conditions as node-problem-detector writes them. */
@OnCluster
class UnhealthyNodeTest {

    @Test
    void a_group_leaves_an_unhealthy_node_only_for_a_healthy_one(Scene scene) {
        scene.create(GROUP.replace("gracePeriod: 12s",
                "gracePeriod: 12s, unhealthyConditions: [{type: StorageLost, duration: 5s}]"), STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        var uid = scene.pod().getMetadata().getUid();

        setCondition(scene, "$3", "True");
        setCondition(scene, "$2", "True");
        setCondition(scene, "$1", "True");
        scene.until("all owners are unhealthy", s -> s.group().getStatus().owners().stream()
                .allMatch(owner -> owner.message().contains("StorageLost")));
        scene.awaitRenewals(2);
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(uid);

        setCondition(scene, "$3", "False");

        scene.awaitActive(3);
        assertThat(scene.group().getStatus().history().getFirst()).returns("Move", HistoryEntry::action)
                .returns("NodeUnhealthy", HistoryEntry::reason).returns("StopProof", HistoryEntry::evidence);
    }

    private static void setCondition(Scene scene, String node, String status) {
        scene.kubectl("patch", "node", node, "--subresource=status", "-p",
                "status: {conditions: [{type: StorageLost, status: '%s', lastTransitionTime: '%s'}]}".formatted(status,
                        Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    }
}
