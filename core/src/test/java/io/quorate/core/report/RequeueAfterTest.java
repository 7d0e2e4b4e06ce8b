package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.Planner;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequeueAfterTest {

    private static final String READY = """
            group: {nodes: [n1, n2, n3]%s}
            record: {epoch: 1, claim: held n1%s, instances: ["db-0 on n1"]}
            pods: {db-0: "on n1, held, epoch 1, ready"}
            """;

    /** What changes by time alone, nobody tells. */
    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            not Ready for a while                    | ''           | n2: not-ready 8s               | 12s
            not heard of since the operator can see  | ''           | n2: unproven 3s                | 17s
            silent with most others                  | ''           | n2: together 40s               | 40s
            silent, and the group waits longer       | ', grace: 60s' | n2: silent 25s               | 35s
            not Ready, then silent, and it waits longer | ', grace: 60s' | n2: not-ready 2m, silent 25s | 35s
            silent and believed                      | ''           | n2: silent 40s                 | 0s
            """)
    void a_node_is_looked_at_again_when_its_standing_changes(String what, String group, String node, String expected) {
        assertThat(again(READY.formatted(group, "") + "nodes: {" + node.replace(": ", ": \"") + "\"}")
                .orElse(Duration.ZERO)).as(what).isEqualTo(Given.span(expected));
    }

    @Test
    void a_node_that_was_avoided_may_be_chosen_again_when_that_is_over() {
        assertThat(again(READY.formatted("", ", avoided: ['n2 for 7m because Unschedulable']")))
                .contains(Duration.ofMinutes(7));
    }

    @Test
    void a_flapping_owner_is_reported_as_eligible_when_its_backoff_ends() {
        assertThat(again(READY.formatted("", "") + "nodes: {n2: 'online, lost 3m and 2m and 1m ago'}"))
                .contains(Duration.ofMinutes(4));
    }

    @Test
    void a_start_fails_at_its_deadline() {
        assertThat(again("""
                group: {nodes: [n1, n2, n3], resources: [db within 65s]}
                record: {epoch: 1, claim: held n1, instances: ["db-0 on n1, resource db, unready"]}
                pods: {db-0: "on n1, held, epoch 1, running, not-ready 60s, resource db"}
                """)).contains(Duration.ofSeconds(5));
    }

    @Test
    void a_stop_is_overdue_at_its_deadline() {
        assertThat(again("""
                group: {nodes: [n1, n2, n3], stopTimeout: 20s}
                record: {epoch: 1, claim: released n1 because Cordoned, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, deleted, running"}
                """)).contains(Duration.ofSeconds(10));
    }

    @Test
    void a_relocation_ends_by_itself() {
        assertThat(again(READY.formatted("", "") + "relocations: [a to n1 for 30m]")).contains(Duration.ofMinutes(30));
    }

    @Test
    void a_failback_that_waits_for_its_soak_time_is_made_then() {
        assertThat(again("""
                group: {nodes: [n2, n1, n3], failback: "Automatic, soak 15m"}
                nodes: {n2: "online, up for 10m"}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, held, epoch 1, ready"}
                """)).contains(Duration.ofMinutes(5));
    }

    @Test
    void an_object_that_is_waited_for_is_looked_at_every_two_seconds() {
        assertThat(again("""
                group: {nodes: [n1, n2, n3], resources: [disk object, db after disk]}
                objects: {disk: "no: not bound"}
                """)).contains(Duration.ofSeconds(2));
    }

    @Test
    void who_does_not_run_looks_though_nothing_wakes_it() {
        assertThat(again("group: {nodes: [n1, n2, n3]}")).contains(Duration.ofSeconds(15));
    }

    /** Otherwise the fence would be given up, and begun anew, for ever. */
    @Test
    void who_is_to_be_stopped_looks_as_long_as_it_waits_for_a_fence() {
        assertThat(again("""
                group: {nodes: [n1, n2, n3], run: Stopped}
                nodes: {n1: "silent 60s, record down, fenceable, fenced boot 1, fence running of boot 1 covers db-0"}
                record: {epoch: 1, claim: released n1 because Stopped, instances: ["db-0 on n1, stopping in boot 1"]}
                pods: {db-0: "on n1, held, epoch 1, ready, deleted"}
                """)).contains(Duration.ofSeconds(15));
    }

    @Test
    void who_cannot_leave_a_node_that_is_to_be_rebooted_looks_for_a_place() {
        assertThat(again(READY.formatted("", "") + "nodes: {n1: 'online, remediated', n2: 'online, cordoned',"
                + " n3: 'online, cordoned'}")).contains(Duration.ofSeconds(15));
    }

    private static Optional<Duration> again(String text) { return Planner.plan(Given.of(text)).lookAgain(); }
}
