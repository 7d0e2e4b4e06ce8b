package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.step.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class UngatedPodsTest {

    @Test
    void stranger_is_recorded_with_the_machine_that_it_runs_on_before_anything_else() {
        assertThat(recorded("""
                group: {nodes: [n1, n2]}
                pods: {db-0: "on n1, ready"}
                """)).singleElement().returns(Given.machine("n1"), Instance::machine);
    }

    @Test
    void stranger_that_the_record_knows_is_kept_by_the_finalizer() {
        assertThat(steps("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, instances: ["db-0 on n1, found", "db-1 on n1, found"]}
                pods: {db-0: "on n1, ready", db-1: "on n1, held, ready"}
                """)).singleElement().isInstanceOfSatisfying(Step.HoldPod.class,
                h -> assertThat(h.pod().name()).isEqualTo("db-0"));
    }

    /** Whose kubelet says so, only the record could tell. */
    @Test
    void stranger_whose_object_is_kept_is_recorded_though_it_has_ended() {
        assertThat(recorded("""
                group: {nodes: [n1, n2]}
                pods: {db-0: "on n1, held, deleted, failed by kubelet"}
                """)).singleElement().matches(Instance::ungated).matches(i -> !i.settled());
    }

    @Test
    void stranger_that_is_deleted_cannot_be_kept_and_is_recorded_at_once() {
        assertThat(recorded("""
                group: {nodes: [n1, n2]}
                pods: {db-0: "on n1, running, deleted"}
                """)).singleElement().matches(Instance::ungated).extracting(Instance::node).isEqualTo("n1");
    }

    @Test
    void pod_at_the_gate_is_no_stranger() {
        assertThat(steps("""
                group: {nodes: [n1, n2]}
                pods: {db-0: gated}
                """)).isEmpty();
    }

    @Test
    void pod_that_the_record_knows_is_no_stranger() {
        assertThat(steps("""
                group: {nodes: [n1, n2]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                pods: {db-0: "on n1, ready"}
                """)).isEmpty();
    }

    @Test
    void stranger_that_has_proven_its_stop_does_not_run() {
        assertThat(steps("""
                group: {nodes: [n1, n2]}
                pods: {db-0: "on n1, deleted, failed by kubelet"}
                """)).isEmpty();
    }

    @Test
    void phase_that_nobody_but_the_garbage_collector_wrote_proves_no_stop() {
        assertThat(recorded("""
                group: {nodes: [n1, n2]}
                pods: {db-0: "on n1, deleted, failed by others"}
                """)).singleElement().matches(Instance::ungated);
    }

    private static List<Step> steps(String text) { return UngatedPods.steps(Situation.of(Given.of(text))); }

    private static List<Instance> recorded(String text) {
        return steps(text).stream().flatMap(s -> s instanceof Step.WriteRecord(var next, var _, var _)
                ? next.instances().stream()
                : java.util.stream.Stream.of()).toList();
    }
}
