package io.quorate.core.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import org.junit.jupiter.api.Test;

/** What an engineer on call is told to do, where a wrong word would start two. */
class RemediesTest {

    private static final String LOST = """
            group: {nodes: [n1, n2, n3]%s}
            nodes: {n1: "%s"}
            record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
            pods: {db-0: "on n1, held, epoch 1, deleted, running"}
            """;

    @Test
    void the_machine_is_switched_off_first_and_the_word_is_for_the_boot_of_the_deletion() {
        assertThat(remedy(LOST.formatted("", "silent 40s, boot 2"))).isEqualTo(
                "Power off n1. Make sure that the machine is off, then run `kubectl quorate confirm-stopped n1 --boot-id boot-1` or"
                        + " `kubectl taint node n1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.");
    }

    @Test
    void only_what_the_group_accepts_is_asked_for() {
        assertThat(remedy(LOST.formatted(", accepts: [NodeDeleted]", "silent 40s")))
                .endsWith("`kubectl delete node n1`.")
                .doesNotContain("taint", "confirm-stopped");
        assertThat(remedy(LOST.formatted(", accepts: []", "silent 40s")))
                .isEqualTo("The group accepts no manual confirmation. Bring n1 back, or add"
                        + " OutOfService or Attested to spec.fencing.evidence.");
        assertThat(remedy(LOST.formatted(", accepts: [NodeFenced]", "silent 40s")))
                .contains("Bring n1 back, create a FencingMethod that selects it, or add");
    }

    @Test
    void a_taint_that_is_not_believed_is_set_again_after_the_machine_is_off() {
        assertThat(remedy(LOST.formatted("", "silent 40s, contradicted"))).contains("taint is ignored",
                "Power off the machine, remove the taint, and set it again.");
    }

    @Test
    void quorates_own_taint_is_overwritten() {
        assertThat(remedy(LOST.formatted("", "silent 40s, declared out of service by us"))).contains(" --overwrite");
    }

    @Test
    void of_another_machine_under_the_name_nothing_is_proven_by_its_word() {
        assertThat(remedy(LOST.formatted("", "online, another machine")))
                .contains("A different machine now has the name n1",
                        "system UUID system-n1 is powered off")
                .contains("confirm-stopped n1 --boot-id boot-1").doesNotContain("taint");
    }

    @Test
    void a_fence_that_is_under_way_is_waited_for_and_one_that_failed_is_told_of() {
        assertThat(remedy(LOST.formatted("", "silent 40s, fenceable, fence running of boot 1 covers db-0")))
                .isEqualTo("The state of NodeFence fence-n1 is running.");
        assertThat(remedy(LOST.formatted("", "silent 40s, fenceable, fence failed of boot 1 covers db-0")))
                .startsWith("The state of NodeFence fence-n1 is failed. Power off n1");
    }

    @Test
    void a_node_that_answers_is_looked_at_when_the_stop_is_overdue() {
        assertThat(remedy(LOST.formatted("", "online").replace("deleted", "deleted 2m ago")))
                .startsWith("The pod has not stopped although n1 responds");
    }

    @Test
    void where_there_is_no_node_object_the_machine_is_brought_back_or_confirmed_off() {
        assertThat(remedy(LOST.formatted("", "missing"))).startsWith("There is no Node object n1 any more")
                .contains("confirm-stopped n1 --boot-id boot-1`.", "under the same name", "add NodeDeleted");
        assertThat(remedy(LOST.formatted(", accepts: [OutOfService]", "missing"))).doesNotContain("confirm-stopped");
    }

    @Test
    void an_object_that_is_gone_without_proof_is_said_to_be() {
        assertThat(remedy(LOST.formatted("", "silent 40s").replaceAll("pods: .*", "")))
                .startsWith("The Pod object was removed without proof that the pod stopped; its"
                        + " finalizer may have been removed by hand. Power off n1");
    }

    private static String remedy(String text) {
        var s = Situation.of(Given.of(text));
        return Remedies.of(s, s.record().unsettled().getFirst()).message();
    }
}
