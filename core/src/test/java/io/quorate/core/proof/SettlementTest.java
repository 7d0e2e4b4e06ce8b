package io.quorate.core.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Evidence.Kind;
import io.quorate.core.record.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlementTest {

    @Test
    void what_runs_is_not_settled() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, ready"}
                """).evidence()).isEmpty();
    }

    @Test
    void evidence_of_a_pod_that_was_never_deleted_is_worth_nothing() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: ["db-0 on n1, stopped by NodeFenced"]}
                pods: {db-0: "on n1, held, epoch 1, ready"}
                """).settled()).isFalse();
    }

    @Test
    void evidence_stays_while_the_deleted_pod_is_still_there() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: ["db-0 on n1, stopped by NodeFenced"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """).settled()).isTrue();
    }

    @Test
    void what_was_said_of_a_boot_is_worth_nothing_once_that_boot_is_heard_of() {
        var fenced = """
                group: {nodes: [n1, n2]}
                nodes: {n1: "%s"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1, stopped by %s"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """;
        assertThat(settled(fenced.formatted("online", "NodeFenced")).settled()).isFalse();
        assertThat(settled(fenced.formatted("not-ready 5s", "NodeFenced")).settled()).isFalse();
        assertThat(settled(fenced.formatted("not-ready 60s", "NodeFenced")).settled()).isFalse();
        assertThat(settled(fenced.formatted("silent 60s", "NodeFenced")).settled()).isTrue();
        assertThat(settled(fenced.formatted("unproven 1s", "NodeFenced")).settled()).isTrue();
        assertThat(settled(fenced.formatted("online, boot 2", "NodeFenced")).settled()).isTrue();
        assertThat(settled(fenced.formatted("online, another machine", "NodeFenced")).settled()).isTrue();
        assertThat(settled(fenced.formatted("online", "StopProof")).settled()).isTrue();
    }

    @Test
    void fence_is_believed_once_the_last_renewal_from_before_is_old_enough() {
        var fenced = """
                group: {nodes: [n1, n2]}
                nodes: {n1: "%s, fence succeeded of boot 1 covers db-0"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """;
        assertThat(settled(fenced.formatted("not-ready 60s")).settled()).as("renews its Lease").isFalse();
        assertThat(settled(fenced.formatted("not-ready 60s, silent 19s")).settled()).isFalse();
        assertThat(settled(fenced.formatted("not-ready 60s, silent 20s")).settled()).isTrue();
    }

    @Test
    void kubelet_of_the_machine_that_it_ran_on_proves_the_stop() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, deleted, failed by kubelet"}
                """).evidence()).map(Evidence::kind).contains(Kind.StopProof);
    }

    @Test
    void kubelet_of_another_machine_proves_nothing() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                nodes: {n1: "online, another machine"}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, deleted, failed by kubelet"}
                """).evidence()).isEmpty();
    }

    @Test
    void never_bound_needs_no_node_at_all() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                nodes: {n1: missing}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "unbound, held, epoch 1, deleted"}
                """).evidence()).map(Evidence::kind).contains(Kind.NeverBound);
    }

    @Test
    void instance_is_looked_for_where_its_pod_is_bound() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n2, held, epoch 1, ready"}
                """).node()).isEqualTo("n2");
    }

    @Test
    void deletion_on_a_silent_node_is_noted_with_the_boot_it_was_found_in() {
        var instance = settled("""
                group: {nodes: [n1, n2]}
                nodes: {n1: "silent 40s, out-of-service, boot 2"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """);

        assertThat(instance.settled()).as("declared off, but noted for an earlier boot").isFalse();
        assertThat(instance.bootAtDelete()).contains("boot-2");
    }

    @Test
    void declaration_that_the_node_is_off_proves_it_for_the_boot_that_was_noted() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                nodes: {n1: "silent 40s, out-of-service"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """).evidence()).map(Evidence::ref).contains("n1/boot-1");
    }

    @Test
    void pod_whose_object_is_gone_counts_as_deleted() {
        assertThat(settled("""
                group: {nodes: [n1, n2], accepts: [NodeDeleted]}
                nodes: {n1: missing}
                record: {epoch: 1, claim: released n1 because NodeMissing, instances: ["db-0 on n1, stopping in boot 1"]}
                """).evidence()).map(Evidence::kind).contains(Kind.NodeDeleted);
    }

    @Test
    void what_is_not_deleted_belongs_to_the_boot_that_its_node_is_in() {
        assertThat(settled("""
                group: {nodes: [n1, n2], run: Paused}
                nodes: {n1: "online, boot 2"}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, ready"}
                """).machine().bootId()).isEqualTo("boot-2");
    }

    @Test
    void guard_settles_only_what_is_deleted() {
        var text = """
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: silent 40s}
                agents: [sealed]
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: [db-0 on n1], votes: [db-0]}
                pods: {db-0: "on n1, held, epoch 1, running%s"}
                """;

        assertThat(settled(text.replace("%s", "")).evidence()).isEmpty();
        assertThat(settled(text.replace("%s", ", deleted")).evidence()).map(Evidence::kind).contains(Kind.SelfFenced);
    }

    /** Votes rest on clocks, and a fence does not: who has asked for a fence gets one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NodeFenced                          | false
            NodeFenced, Attested                | false
            NodeFenced, SelfFenced              | true
            Attested, NodeFenced, OutOfService  | false
            """)
    void a_group_that_lists_its_evidence_has_to_name_the_proof_by_votes(String accepts, boolean proven) {
        assertThat(settled("""
                group: {nodes: [n1, n2, n3], accepts: [%s]}
                nodes: {n1: silent 40s}
                agents: [sealed]
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: [db-0 on n1], votes: [db-0]}
                pods: {db-0: "on n1, held, epoch 1, running, deleted"}
                """.formatted(accepts)).settled()).isEqualTo(proven);
    }

    @Test
    void proof_is_not_given_up_again() {
        assertThat(settled("""
                group: {nodes: [n1, n2]}
                nodes: {n1: silent 40s}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopped by NodeFenced"]}
                pods: {db-0: "on n1, held, epoch 1, running, deleted"}
                """).evidence()).map(Evidence::kind).contains(Kind.NodeFenced);
    }

    @Test
    void pod_that_ended_before_it_was_admitted_is_recorded_as_stopped() {
        var record = Settlement.recorded(Situation.of(Given.of("""
                group: {nodes: [n1, n2]}
                record: {epoch: 2}
                pods: {db-0: "gated, held, deleted", db-1: "gated, held", db-2: "gated, deleted"}
                """)));

        assertThat(record.instances()).singleElement().matches(Instance::settled).extracting(Instance::podUid)
                .isEqualTo("db-0");
    }

    private static Instance settled(String text) {
        return Settlement.recorded(Situation.of(Given.of(text))).instance("db-0").orElseThrow();
    }
}
