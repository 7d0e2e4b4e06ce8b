package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.Planner;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryTest {

    private static final Decision.Times LEFT = new Decision.Times(Optional.of(Given.NOW.minusSeconds(90)),
            Optional.of(Given.NOW.minusSeconds(70)), Optional.empty(), Optional.empty());

    private static Decision decided(Decision.Action action, Decision.Times times) {
        return new Decision(1, Given.EARLIER, action, "n1", "n2", "NodeSilent", "NodeFenced", times);
    }

    @Test
    void a_claim_tells_when_the_lost_node_was_heard_of_last_and_when_it_was_left() {
        var plan = Planner.plan(Given.of("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "silent 40s", n2: "online, allotted 2"}
                record: {epoch: 1, claim: released n1 because NodeSilent}
                pods: {db-0: "gated, held"}
                """));

        var next = ((Step.WriteRecord) plan.steps().getFirst()).next();
        assertThat(next.history().getFirst().times()).isEqualTo(new Decision.Times(
                Optional.of(Given.NOW.minusSeconds(40)), Optional.of(Given.EARLIER), Optional.empty(),
                Optional.empty()));
    }

    @Test
    void the_share_of_a_fence_begins_when_it_is_asked_for() {
        var plan = Planner.plan(Given.of("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "silent 80s, fenceable, fence succeeded of boot 1 covers db-a", n2: "online, allotted 2"}
                record:
                  epoch: 1
                  claim: released n1 because NodeSilent
                  instances: ["db-a on n1, stopping in boot 1, stopped by NodeFenced"]
                pods: {db-b: "gated, held"}
                """));

        assertThat(((Step.WriteRecord) plan.steps().getFirst()).next().history().getFirst())
                .returns(Optional.of(Duration.ofSeconds(20)), Decision::detection)
                .returns(Optional.of(Duration.ofSeconds(10)), Decision::stop)
                .returns(Optional.of(Duration.ofSeconds(50)), Decision::fence);
    }

    @Test
    void of_a_node_that_answers_again_nothing_is_told_that_is_not_known() {
        var plan = Planner.plan(Given.of("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "online, cordoned", n2: "online, allotted 2"}
                record: {epoch: 1, claim: released n1 because NodeSilent}
                pods: {db-0: "gated, held"}
                """));

        assertThat(((Step.WriteRecord) plan.steps().getFirst()).next().history().getFirst().times().heard()).isEmpty();
    }

    @Test
    void readiness_is_told_once_all_workloads_have_been_ready_and_with_the_same_write() {
        var one = written("exporter-0: \"on n2, held, epoch 1\"");
        assertThat(one.history().getFirst().start()).isEmpty();

        var both = written("exporter-0: \"on n2, held, epoch 1, ready, resource exporter\"");
        assertThat(both.history().getFirst()).returns(Optional.of(Duration.ofSeconds(20)), Decision::detection)
                .returns(Optional.of(Duration.ofSeconds(10)), Decision::stop)
                .returns(Optional.of(Duration.ofSeconds(60)), Decision::start)
                .returns(Optional.of(Duration.ofSeconds(90)), Decision::recovery);
    }

    /** What is written when the database has just become ready. */
    private static GroupRecord written(String exporter) {
        var state = Given.of("""
                group: {nodes: [n1, n2, n3], resources: [db, exporter]}
                record:
                  epoch: 1
                  claim: held n2
                  instances: ["db-0 on n2, resource db", "exporter-0 on n2, resource exporter"]
                pods:
                  db-0: "on n2, held, epoch 1, ready, resource db"
                """ + "  " + exporter.replace("epoch 1\"", "epoch 1, resource exporter\"") + "\n");
        var record = ((Recorded.Present) state.recorded()).record();
        var unready = record.withInstances(i -> new Instance(i.resource(), i.podUid(), i.pod(), i.node(), i.machine(),
                i.epoch(), i.state(), i.since(), Optional.empty(), i.restarts(), i.deletedAt(), i.bootAtDelete(),
                i.evidence())).decided(record.claim().get(), decided(Decision.Action.Failover, LEFT));
        var plan = Planner.plan(new GroupState(state.now(), state.downAfter(), state.declared(), 1,
                new Recorded.Present(unready, true), state.nodes(), state.pods(), state.workloads(),
                state.surroundings()));
        return ((Step.WriteRecord) plan.steps().getFirst()).next();
    }

    @Test
    void failovers_count_that_came_to_readiness_and_no_other_decision() {
        var ready = LEFT.readyAt(Given.NOW);
        var history = List.of(decided(Decision.Action.Failover, LEFT), decided(Decision.Action.Failover, ready),
                decided(Decision.Action.Failback, ready),
                decided(Decision.Action.Failover, Decision.Times.NONE.readyAt(Given.NOW)),
                decided(Decision.Action.Failover, LEFT.readyAt(Given.NOW.plusSeconds(60))));

        assertThat(Recovery.of(history, Duration.ofSeconds(90)))
                .returns(1, Recovery::met).returns(1, Recovery::missed)
                .returns(Optional.of(Duration.ofSeconds(90)), Recovery::last);
    }

    @Test
    void clocks_that_differ_make_no_negative_span() {
        var times = new Decision.Times(Optional.of(Given.NOW), Optional.of(Given.NOW.minusSeconds(5)), Optional.empty(),
                Optional.empty());

        assertThat(decided(Decision.Action.Failover, times).detection()).hasValue(Duration.ZERO);
    }
}
