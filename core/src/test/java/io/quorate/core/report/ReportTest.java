package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Avoidance;
import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void of_what_is_in_doubt_it_is_told_which_fence_was_asked() {
        var report = report("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "silent 40s, fenceable, fence running of boot 1 covers db-0"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"]}
                pods: {db-0: "on n1, held, deleted, epoch 1, running"}
                """);
        assertThat(report.doubts()).singleElement().satisfies(d -> assertThat(d.fence()).isPresent());
    }

    /** A stop that hung on through a reboot: that of an earlier boot will not help. */
    @Test
    void of_several_fences_the_one_of_the_present_boot_is_waited_for() {
        assertThat(report("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "silent 40s, boot 2, fenceable, fence failed of boot 3 covers db-0, fence failed of boot 2 covers db-0"}
                record: {epoch: 1, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 3"]}
                pods: {db-0: "on n1, held, deleted, epoch 1, running"}
                """).fences()).containsExactly("fence-n1-2");
    }

    @Test
    void a_node_is_avoided_until_its_time_is_over() {
        assertThat(report("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, avoided: [n1 for 5m because Unschedulable, n2 for -5m because Unschedulable]}
                """).avoided()).extracting(Avoidance::node).containsExactly("n1");
    }

    @Test
    void a_pod_that_waits_at_the_gate_says_for_what() {
        assertThat(report("""
                group: {nodes: [n1, n2, n3], resources: [db, "web after db"]}
                pods: {db-0: "gated, resource db", web-0: "gated, resource web"}
                """).resources()).extracting(Report.Shown::reason).containsExactly("Gated", "WaitsForResource");
    }

    private static Report report(String text) { return Report.of(Situation.of(Given.of(text))); }
}
