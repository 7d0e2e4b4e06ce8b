package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Line;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.fixture.Wire;
import io.quorate.e2e.fixture.Wire.State;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What lies between the operator and its API server fails, while the nodes and the group are well. */
@OnCluster
@Sharded
class NetworkTest {

    /** More than the group's grace period. */
    private static final Duration LONG = Duration.ofSeconds(13);
    private static final Duration SHORT = Duration.ofSeconds(4);

    @Test
    void watches_that_fall_silent_without_an_error_lose_no_node_and_hide_none(Scene scene) {
        try (var wire = new Wire(scene.plane())) {
            active(scene, wire);
            var mark = scene.plane().audit().mark();

            wire.be(State.SILENT);
            // Several grace periods, in which only reads and lists of the Leases show that the nodes are alive.
            scene.awaitRenewals(20);

            assertUndisturbed(scene, mark);
            scene.node(1).crash();
            scene.awaitReason("Stalled", "FenceNeeded");
            scene.declareOff(1);
            scene.awaitActive(2);
        }
    }

    @Test
    void an_api_server_that_takes_two_seconds_for_each_answer_loses_no_node(Scene scene) {
        try (var wire = new Wire(scene.plane())) {
            active(scene, wire);
            var mark = scene.plane().audit().mark();

            wire.be(State.SLOW);
            scene.awaitRenewals(4);

            assertUndisturbed(scene, mark);
        }
    }

    @Test
    void an_operator_that_is_cut_off_declares_nobody_lost_when_it_is_back(Scene scene) {
        try (var wire = new Wire(scene.plane())) {
            var operator = active(scene, wire);
            var mark = scene.plane().audit().mark();

            wire.be(State.CUT);
            scene.until("cut off for longer than a node may be silent",
                    s -> operator.sinceContact().compareTo(LONG) > 0);
            wire.be(State.SOUND);
            scene.until("it sees again", s -> operator.sinceContact().compareTo(SHORT) < 0);
            scene.awaitRenewals(2);

            assertUndisturbed(scene, mark);
            scene.node(1).crash();
            scene.awaitReason("Stalled", "FenceNeeded");
            scene.declareOff(1);
            scene.awaitActive(2);
        }
    }

    @Test
    void connections_that_die_without_a_word_are_given_up(Scene scene) {
        try (var line = new Line(scene.plane())) {
            scene.create(GROUP, STATEFUL_SET);
            var operator = scene.operatorOver(line);
            scene.awaitActive(1);
            scene.awaitRest();
            var mark = scene.plane().audit().mark();

            line.die();
            scene.awaitRenewals(4);
            scene.until("it asks anew", s -> operator.sinceContact().compareTo(SHORT) < 0);

            assertUndisturbed(scene, mark);
            scene.create(Scene.as("second", GROUP), Scene.as("second", STATEFUL_SET));
            scene.awaitActive("second", 1);
        }
    }

    private static TestOperator active(Scene scene, Wire wire) {
        scene.create(GROUP, STATEFUL_SET);
        var operator = scene.operatorOver(wire);
        scene.awaitActive(1);
        scene.until("all votes are counted", s -> s.group().getStatus().quorum().summary().equals("3/3"));
        scene.awaitRest();
        return operator;
    }

    /** Neither the group nor the record of any node was touched. */
    private static void assertUndisturbed(Scene scene, long mark) {
        scene.awaitActive(1);
        assertThat(scene.written(mark).filter(w -> Set.of("pods", "configmaps").contains(w.resource())
                && !w.name().equals("cluster"))).isEmpty();
    }
}
