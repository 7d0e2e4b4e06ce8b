package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.SyncRequest;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node counts as isolated because it has lost its lease without reporting it. */
class AgentRegistryIsolationTest extends AgentRegistryFixture {

    /** A connected agent reports the loss of its lease before the voters' locks expire. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void node_is_isolated_when_it_loses_its_lease_without_reporting_it(boolean silent) {
        Stream.of(2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        sync(1, List.of(holderState(true, "db-0")));
        sync(2, List.of(voterState(true, 0)));
        assertThat(reconcile(withVotes).availability().isolatedNodes()).isEmpty();
        if (!silent) {
            sync(1, List.of(holderState(false, "db-0")));
        }
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        assertThat(reconcile(withVotes).availability().isolatedNodes()).isEqualTo(silent ? Set.of("w1") : Set.of());

        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        reconcile(moved);
        assertThat(reconcile(moved).availability().isolatedNodes()).as("a later claim does not end the isolation")
                .isEqualTo(silent ? Set.of("w1") : Set.of());
        sync(1);
        assertThat(reconcile(moved).availability().isolatedNodes()).isEmpty();
    }

    /** The agent may stay down although the node's kubelet is healthy. */
    @Test
    void isolation_ends_after_a_timeout() {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        sync(1, List.of(holderState(true, "db-0")));
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        assertThat(reconcile(withVotes).availability().isolatedNodes()).containsExactly("w1");
        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        reconcile(moved);
        assertThat(reconcile(moved).availability().isolatedNodes()).containsExactly("w1");

        now = now.plusSeconds(120);

        assertThat(reconcile(moved).availability().isolatedNodes()).isEmpty();
    }

    @Test
    void second_isolation_of_a_node_that_never_synced_has_its_own_timeout() {
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        reconcile(moved);
        for (var isolation = 1; isolation <= 2; isolation++) {
            now = now.plusSeconds(120);
            assertThat(reconcile(moved).availability().isolatedNodes()).isEmpty();
            Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
            reconcile(withVotes);

            assertThat(reconcile(moved).availability().isolatedNodes()).containsExactly("w1");
        }
    }

    /** Free votes that were reported before the node got its lease are stale. */
    @Test
    void node_that_has_just_obtained_its_lease_is_not_isolated() {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));

        sync(1, List.of(holderState(true, "db-0")));

        assertThat(reconcile(withVotes).availability().isolatedNodes()).isEmpty();
    }

    /** The active node's agent may still be looking for the new leader. */
    @Test
    void new_operator_waits_for_the_startup_grace_period_before_it_reports_isolation() {
        Stream.of(2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        assertThat(reconcile(withVotes).availability().isolatedNodes()).isEmpty();

        now = now.plusSeconds(10);

        assertThat(sync(2, List.of(voterState(true, 0)))).as("the group is enqueued").isNotEmpty();
        assertThat(reconcile(withVotes).availability().isolatedNodes()).containsExactly("w1");
    }

    @Test
    void isolation_times_out_for_each_group_separately() {
        now = now.plusSeconds(10);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        var inOther = new SyncRequest.GroupState("other-uid", "shop/other", 2, null, false, Set.of(), Set.of(), "", 0,
                null, Set.of());
        Stream.of(2, 3).forEach(n -> sync(n, List.of(inOther)));
        assertThat(reconcile(withVotes.replace("{nodes", "{uid: other-uid, nodes")).availability().isolatedNodes())
                .containsExactly("w1");

        now = now.plusMinutes(2);
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        reconcile(withVotes);

        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        assertThat(reconcile(moved).availability().isolatedNodes()).containsExactly("w1");
    }
}
