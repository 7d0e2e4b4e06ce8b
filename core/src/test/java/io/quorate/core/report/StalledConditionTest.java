package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.Planner;
import io.quorate.core.owners.Situation;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StalledConditionTest {

    private static final String IN_DOUBT = """
            group: {nodes: [n1, n2, n3]%s}
            nodes: {n1: "silent 60s%s"}
            record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
            pods: {db-0: "on n1, held, epoch 1, deleted, running"}
            """;

    @Test
    void a_silent_node_that_nothing_can_fence_needs_a_person() {
        assertThat(reason(IN_DOUBT.formatted("", ""))).hasValue("FenceNeeded");
    }

    @Test
    void a_node_that_can_be_fenced_needs_none() {
        assertThat(reason(IN_DOUBT.formatted("", ", fenceable"))).isEmpty();
    }

    @Test
    void a_node_that_is_declared_off_needs_none() {
        assertThat(reason(IN_DOUBT.formatted("", ", out-of-service"))).isEmpty();
    }

    @Test
    void a_fence_that_has_failed_needs_a_person() {
        assertThat(reason(IN_DOUBT.formatted("", ", fenceable, fence failed of boot 1 covers db-0")))
                .hasValue("FenceNeeded");
    }

    @Test
    void a_node_that_is_declared_off_after_its_fence_has_failed_needs_none() {
        assertThat(reason(IN_DOUBT.formatted("", ", out-of-service, fenceable, fence failed of boot 1 covers db-0")))
                .isEmpty();
    }

    @Test
    void a_stop_that_hangs_needs_a_person_unless_its_node_can_be_fenced() {
        var hanging = """
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "%s"}
                record: {epoch: 1, claim: released n1 because Stopped, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, deleted 5m ago, running"}
                """;
        assertThat(reason(hanging.formatted("online"))).hasValue("FenceNeeded");
        assertThat(reason(hanging.formatted("online, fenceable"))).isEmpty();
    }

    @Test
    void of_two_instances_under_one_claim_a_person_chooses_until_one_is_told_to_stop() {
        var two = """
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: held n1, instances: [db-a on n1, db-b on n1]}
                pods: {db-a: "on n1, held, epoch 1, ready", db-b: "on n1, held, epoch 1, %s"}
                """;
        assertThat(reason(two.formatted("ready"))).hasValue("Contradiction");
        assertThat(reason(two.formatted("deleted, running"))).isEmpty();
    }

    @Test
    void of_several_nodes_each_is_told_what_would_help() {
        var two = """
                group: {nodes: [n1, n2, n3, n4, n5]}
                nodes: {n1: "silent 60s", n2: "silent 60s"}
                record: {epoch: 2, claim: released n2 because NodeSilent, instances: [
                  "db-a on n1, epoch 1, stopping in boot 1", "db-b on n1, epoch 1, stopping in boot 1",
                  "db-c on n2, stopping in boot 1"]}
                pods: {db-a: "on n1, held, epoch 1, deleted, running", db-b: "on n1, held, epoch 1, deleted, running",
                  db-c: "on n2, held, epoch 2, deleted, running"}
                """;
        assertThat(Planner.plan(Given.of(two)).report().condition(ConditionType.Stalled).message())
                .containsOnlyOnce("Power off n1").containsOnlyOnce("Power off n2");
    }

    @Test
    void a_paused_group_asks_for_nothing() {
        assertThat(reason(IN_DOUBT.formatted(", run: Paused", ""))).isEmpty();
    }

    @Test
    void without_quorum_a_proof_would_help_nobody() {
        assertThat(reason(IN_DOUBT.formatted(", quorum: MinimumOnline 3", ""))).isEmpty();
    }

    @Test
    void a_group_that_is_being_deleted_needs_the_proof_without_quorum_too() {
        assertThat(reason(IN_DOUBT.formatted(", quorum: MinimumOnline 3, deleting: true", ""))).hasValue("FenceNeeded");
    }

    @Test
    void a_stop_that_goes_on_on_a_node_that_answers_needs_nobody() {
        assertThat(reason("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: released n1 because Stopped, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """)).isEmpty();
    }

    @Test
    void a_pod_that_is_bound_to_no_node_can_be_taken_back_without_a_person() {
        assertThat(reason("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: released n1 because RecordLost, instances: [db-0]}
                pods: {db-0: "unbound, held, epoch 1"}
                """)).isEmpty();
    }

    @Test
    void a_contradiction_is_graver_than_a_fence() {
        assertThat(reason("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: silent 60s}
                record: {epoch: 2, instances: ["db-0 on n1, epoch 1", db-0/b on n2]}
                pods: {db-0: "on n1, held, epoch 1, running", db-0/b: "on n2, held, epoch 2, running"}
                """)).hasValue("Contradiction");
    }

    @Test
    void of_several_instances_all_but_one_of_which_are_deleted_proof_is_missing_and_no_choice() {
        assertThat(reason("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: silent 60s}
                record: {epoch: 2, instances: ["db-0 on n1, epoch 1", db-0/b on n2]}
                pods: {db-0: "on n1, held, epoch 1, running, deleted", db-0/b: "on n2, held, epoch 2, running"}
                """)).hasValue("FenceNeeded");
    }

    @Test
    void a_group_that_is_being_deleted_does_not_ask_for_a_better_workload() {
        var text = "group: {nodes: [n1, n2], deleting: %s}\nworkload: 'invalid: spec.replicas is 2'\n";
        assertThat(reason(text.formatted("false"))).hasValue("InvalidWorkload");
        assertThat(reason(text.formatted("true"))).isEmpty();
    }

    @Test
    void room_that_the_only_owner_lacks_comes_without_a_person() {
        assertThat(reason("""
                group: {nodes: [n1]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "unbound, held, epoch 1, unschedulable"}
                """)).isEmpty();
    }

    private static Optional<String> reason(String text) {
        var s = Situation.of(Given.of(text));
        return StalledCondition.of(s, Report.of(s).doubts()).map(r -> r.reason().name());
    }
}
