package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a lost node whose name a new machine takes, and a lost node that a new operator has not seen yet. */
@OnCluster
class ReplacedNodeTest {

    @Test
    @Sharded
    void a_group_that_accepts_node_deleted_continues_although_the_name_was_never_seen_missing(Scene scene) {
        scene.create(GROUP + "  fencing: {evidence: [NodeDeleted], stopTimeout: 0s}\n", STATEFUL_SET);
        var operator = scene.operator();
        scene.awaitActive(1);

        operator.close();
        replaceMachine(scene);
        scene.operator();

        scene.until("the group has restarted", s -> s.group().getStatus().epoch() == 2);
        scene.awaitActive(1);
        assertThat(scene.group().getStatus().history().getFirst().evidence()).isEqualTo("NodeDeleted");
    }

    @Test
    @Sharded
    void the_commands_in_the_message_settle_a_replaced_machine(Scene scene) {
        var operator = scene.active(STATEFUL_SET);
        var oldBoot = scene.node(1).bootId();

        operator.close();
        replaceMachine(scene);
        scene.operator();

        assertThat(scene.awaitReason("Stalled", "FenceNeeded"))
                .contains("confirm-stopped " + scene.node(1).name() + " --boot-id " + oldBoot);
        scene.kubectl("delete", "pod", "db-0", "--wait=false");
        scene.confirmStopped(1, oldBoot);
        scene.awaitActive(1);
    }

    @Test
    @Sharded
    void a_new_operator_keeps_reporting_a_lost_node_and_takes_the_confirmation(Scene scene) {
        var operator = scene.active(STATEFUL_SET);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");

        operator.close();
        scene.operator(TestOperator.settings(scene.namespace(), Duration.ofSeconds(35)));

        scene.until("the status explains the wait",
                s -> s.condition("Ready").orElseThrow().getMessage().contains("has reconnected"));
        assertThat(scene.condition("Stalled").orElseThrow().getReason()).isEqualTo("FenceNeeded");
        assertThat(scene.events()).filteredOn(e -> e.getReason().equals("Active")).hasSize(1);
        scene.confirmStopped(1, scene.node(1).bootId());
        scene.awaitActive(2);
    }

    private static void replaceMachine(Scene scene) {
        scene.node(1).crash();
        scene.kubectl("delete", "node", "$1");
        scene.node(1).bootReplacement();
        scene.node(1).awaitReady();
    }
}
