package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import org.junit.jupiter.api.Test;

class WorkloadFailureTest {

    /** The exporter finds no room; the group has failed on the other owner half an hour ago. */
    private static final String HALF = """
            group: {nodes: [n1, n2], resources: [%s]}
            record:
              epoch: 2
              claim: held n1
              history: [2 from n2 to n1 because StartTimeout 30m ago]
              instances: ["db-0 on n1, resource db", "exporter-0 on n1, resource exporter, unready"]
            pods:
              db-0: "on n1, held, epoch 2, resource db, ready"
              exporter-0: "unbound, held, epoch 2, resource exporter, unschedulable"
            """;

    @Test
    void what_runs_well_is_not_stopped_for_a_place_where_the_group_has_failed() {
        assertThat(stays("db, exporter after db")).isEqualTo("FailedThere");
    }

    @Test
    void what_needs_the_part_that_fails_is_of_no_use_by_itself() {
        assertThat(stays("exporter, db after exporter")).isEmpty();
    }

    /** Why the node is not left; empty if it is. */
    private static String stays(String resources) {
        var s = Situation.of(Given.of(HALF.formatted(resources)));
        return WorkloadFailure.of(s, "n1").orElseThrow().stays(s).map(r -> r.reason().name()).orElse("");
    }
}
