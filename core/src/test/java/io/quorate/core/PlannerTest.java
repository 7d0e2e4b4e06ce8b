package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.step.Step;
import org.junit.jupiter.api.Test;

class PlannerTest {

    private static final String AT_REST = """
            group: {nodes: [n1, n2, n3]}
            record: {epoch: 1, claim: held n1, instances: ["db-0 on n1"]}
            pods: {db-0: "on n1, held, epoch 1, ready"}
            """;

    @Test
    void a_group_at_rest_does_nothing_and_waits_for_an_event() {
        var plan = plan(AT_REST);
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.lookAgain()).isEmpty();
    }

    @Test
    void what_is_known_is_put_in_order_before_anything_is_started() {
        var text = """
                group: {nodes: [n1, n2, n3]}
                nodes: {n2: "silent 40s, record up"}
                pods: {db-0: gated}
                """;
        assertThat(plan(text).steps()).singleElement().isInstanceOf(Step.WriteNodeRecord.class);
        assertThat(plan(text.replace(", record up", "")).steps()).singleElement().isInstanceOf(Step.HoldPod.class);
    }

    @Test
    void the_claim_is_released_before_its_pod_is_deleted() {
        var text = AT_REST + "nodes: {n2: silent 40s, n3: silent 40s}\n";
        assertThat(plan(text).steps()).singleElement().isInstanceOfSatisfying(Step.WriteRecord.class,
                w -> assertThat(w.next().held()).isEmpty());
        assertThat(plan(text.replace("held n1", "released n1 because QuorumLost")).steps()).singleElement()
                .isInstanceOf(Step.DeletePod.class);
    }

    @Test
    void what_is_proven_is_recorded_before_the_pod_is_let_go() {
        var text = """
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: held n1, instances: ["db-0 on n1%s"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, failed by kubelet"}
                """;
        assertThat(plan(text.formatted("")).steps()).singleElement().isInstanceOfSatisfying(Step.WriteRecord.class,
                w -> assertThat(w.next().unsettled()).isEmpty());
        assertThat(plan(text.formatted(", stopped by StopProof")).steps()).singleElement()
                .isInstanceOf(Step.LetPodGo.class);
    }

    @Test
    void a_paused_group_records_what_is_proven_and_does_nothing_else() {
        var text = AT_REST.replace("n3]", "n3], run: Paused") + "nodes: {n2: silent 40s, n3: silent 40s}\n";
        assertThat(plan(text).steps()).isEmpty();
        assertThat(plan(text.replace("ready\"", "deleted, failed by kubelet\"")).steps()).singleElement()
                .isInstanceOf(Step.WriteRecord.class);
    }

    @Test
    void a_group_whose_record_cannot_be_read_is_not_touched() {
        assertThat(plan(AT_REST.replaceAll("record: .*", "record: epoch is 'seven'")).steps()).isEmpty();
    }

    @Test
    void a_deleted_group_is_released_when_nothing_of_it_is_in_doubt() {
        var text = "group: {nodes: [n1, n2, n3], deleting: true}\nnodes: {n1: no record, n2: no record, n3: no record}\n";
        assertThat(plan(text + "record: absent").released()).isTrue();
        assertThat(plan(text + """
                record: {epoch: 1, claim: released n1 because GroupDeleted, instances: [db-0 on n1]}
                """).released()).isFalse();
        assertThat(plan(text + "record: epoch is 'seven'").released()).isFalse();
    }

    private static Plan plan(String text) { return Planner.plan(Given.of(text)); }
}
