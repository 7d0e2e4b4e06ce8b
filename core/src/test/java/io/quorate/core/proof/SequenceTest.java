package io.quorate.core.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import org.junit.jupiter.api.Test;

class SequenceTest {

    private static final String THREE = """
            group: {nodes: [n1, n2], resources: [db, exporter after db, backup after exporter]}
            record: {epoch: 1, claim: %s, instances: ["db-0 on n1, resource db", "backup-0 on n1, resource backup"]}
            pods:
              db-0: on n1, held, epoch 1, %s, resource db
              backup-0: on n1, held, epoch 1, ready, resource backup
            """;

    @Test
    void a_resource_starts_when_what_it_needs_is_ready() {
        var s = Situation.of(Given.of(THREE.formatted("held n1", "ready")));
        assertThat(Sequence.mayStart(s, s.declared().resources().get(1))).isTrue();
    }

    @Test
    void a_resource_waits_for_what_is_not_ready() {
        var s = Situation.of(Given.of(THREE.formatted("held n1", "running")));
        assertThat(Sequence.waitsFor(s, s.declared().resources().get(1))).containsExactly("db");
    }

    @Test
    void what_is_being_stopped_is_not_ready() {
        var s = Situation.of(Given.of(THREE.formatted("held n1", "ready, deleted")));
        assertThat(Sequence.waitsFor(s, s.declared().resources().get(1))).containsExactly("db");
    }

    @Test
    void what_has_no_right_to_run_is_not_ready() {
        var s = Situation.of(Given.of(THREE.formatted("released n1 because Stopped", "ready")));
        assertThat(Sequence.waitsFor(s, s.declared().resources().get(1))).containsExactly("db");
    }

    @Test
    void an_object_that_nobody_has_seen_is_not_ready() {
        var s = Situation.of(Given.of("group: {nodes: [n1, n2], resources: [address object, db after address]}"));
        assertThat(Sequence.waitsFor(s, s.declared().resources().get(1))).containsExactly("address");
    }

    @Test
    void a_resource_stops_after_all_that_need_it_though_one_between_them_does_not_run() {
        var s = Situation.of(Given.of(THREE.formatted("released n1 because Stopped", "ready")));
        assertThat(Sequence.mayStop(s, "db")).isFalse();
        assertThat(Sequence.mayStop(s, "backup")).isTrue();
    }

    @Test
    void nothing_waits_for_a_stop_that_does_not_come_to_an_end() {
        var stopping = THREE.formatted("released n1 because QuorumLost", "ready");
        assertThat(mayStop(stopping.replace("ready, resource backup", "running, deleted 1h ago, resource backup")))
                .isTrue();
        assertThat(mayStop(stopping.replace("ready, resource backup", "running, deleted 1s ago, resource backup")))
                .isFalse();
    }

    @Test
    void nothing_waits_for_the_stop_of_what_is_not_ours_to_stop() {
        assertThat(mayStop(THREE.formatted("released n1 because QuorumLost", "ready").replace("backup-0 on n1,",
                "backup-0 on n1, found,"))).isTrue();
    }

    @Test
    void nothing_waits_for_a_stop_on_a_node_that_is_silent() {
        assertThat(mayStop("nodes: {n1: 'silent 60s'}\n" + THREE.formatted("released n1 because QuorumLost", "ready")))
                .isTrue();
    }

    @Test
    void nothing_waits_for_a_stop_on_a_machine_that_was_replaced() {
        assertThat(mayStop("nodes: {n1: 'online, another machine'}\n"
                + THREE.formatted("released n1 because QuorumLost", "ready"))).isTrue();
    }

    private static boolean mayStop(String text) { return Sequence.mayStop(Situation.of(Given.of(text)), "db"); }

    @Test
    void nothing_waits_for_the_stop_of_a_pod_whose_object_is_gone() {
        var taken = THREE.replaceAll("(?m)^ *backup-0:.*$", "").formatted("released n1 because QuorumLost", "ready");
        assertThat(mayStop(taken)).isTrue();
    }
}
