package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.PhasesStatus;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import org.junit.jupiter.api.Test;

/** What a group takes for proof that its former instance has stopped is its own to say. */
@OnCluster
class EvidenceTest {

    @Test
    void a_deleted_node_is_proof_where_machines_are_deleted_before_their_nodes(Scene scene) {
        scene.create(accepting("NodeDeleted"), STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        scene.node(1).crash();
        scene.awaitReason("Active", "NodeSilent");

        scene.kubectl("delete", "node", "$1");

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("Failover", HistoryEntry::action)
                .returns("NodeDeleted", HistoryEntry::evidence);
    }

    @Test
    void a_workload_that_may_run_twice_needs_no_proof(Scene scene) {
        scene.create(accepting("Unfenced"), STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);

        scene.node(1).crash();

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("Unfenced", HistoryEntry::evidence);
    }

    @Test
    void a_stop_that_hangs_on_a_node_that_answers_is_ended_by_a_fence(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE,
                FencingSteps.METHOD.formatted("ipmi", 10, "type: Job\n  job: {podTemplate: fence-ipmi}"));
        scene.create(GROUP + "  fencing: {stopTimeout: 1s}\n",
                STATEFUL_SET.replace("app: db, quorate", "app: db, kwok.quorate.io/slow-stop: 'true', quorate"));
        scene.operator();
        scene.awaitActive(1);

        scene.kubectl("delete", "pod", "db-0", "--wait=false");
        scene.until("a fencing Job runs", s -> FencingSteps.jobPod(s).isPresent());
        assertThat(scene.client().resources(NodeFence.class).list().getItems()).map(NodeFence::getSpec)
                .filteredOn(f -> f.node().equals(scene.node(1).name())).singleElement()
                .returns("StopOverdue", f -> f.reason());
        scene.node(1).crash();
        scene.kubectl("patch", "pod", FencingSteps.jobPod(scene).orElseThrow(), "--subresource=status", "-p",
                "{\"status\":{\"phase\":\"Succeeded\"}}");

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", HistoryEntry::evidence)
                .extracting(HistoryEntry::duration).extracting(PhasesStatus::fence).asString().matches("\\d+s");
    }

    private static String accepting(String evidence) {
        return GROUP + "  fencing: {evidence: [" + evidence + "], stopTimeout: 0s}\n";
    }
}
