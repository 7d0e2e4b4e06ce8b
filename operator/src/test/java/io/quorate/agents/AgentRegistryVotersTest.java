package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.AgentObservations;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When votes are withdrawn or resumed, and when the voters change. */
class AgentRegistryVotersTest extends AgentRegistryFixture {

    @Test
    void revoked_votes_are_not_withdrawn_and_only_the_holders_own_seal_shows_that_it_lives() {
        var guarded = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(guarded);
        sync(1, List.of(holderState(true, "db-0")));
        assertThat(reconcile(guarded).lease().held()).isTrue();

        registry.seal(GROUP, CONFIG);
        for (var i = 0; i < 6; i++) {
            sync(1, List.of(holderState(false, "db-0")));
            Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 2))));
            now = now.plusSeconds(20);
        }
        assertThat(reconcile(guarded).voters().withdrawal()).isEmpty();
        assertThat(reconcile(guarded).lease().sealedConfig()).contains(CONFIG);
        assertThat(reconcile(guarded).lease().sealedByHolder()).isFalse();

        sync(1, List.of(voterState(true, 2)));
        assertThat(reconcile(guarded).lease().sealedByHolder()).isTrue();
    }

    /** A firewall must not stop a healthy group. If the voters do not sync either, the cause is not a firewall. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void votes_are_withdrawn_when_agents_reach_the_operator_but_not_each_other(int connectedAgents)
            throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            sync(4, List.of(holderState(false)));
            sync(1, List.of(holderState(false)));
            IntStream.rangeClosed(2, connectedAgents).forEach(n -> sync(n, List.of(voterState(true, 0))));
            now = now.plusSeconds(20);
        }

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().withdrawal())
                .isEqualTo(
                        Optional.of(AgentObservations.Withdrawal.PEERS_UNREACHABLE).filter(_ -> connectedAgents > 1));
        assertThat(assignmentsOf(1).assignments().get(GROUP).config()).as("the withdrawal must be recorded first")
                .contains(CONFIG);

        reconcile(AssignmentPlannerTest.RUNNING + "  votes: withdrawn");
        assertThat(assignmentsOf(1).assignments().get(GROUP)).returns(true, Assignment::withdrawn)
                .returns(Optional.empty(), Assignment::config)
                .satisfies(d -> assertThat(d.pods()).isNotEmpty());

        reconcile(AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3"));
        assertThat(assignmentsOf(1).assignments().get(GROUP).config()).isPresent();
    }

    /** For example, the UDP port was opened, or {@code agent.leaving} was unset. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withdrawn_votes_resume_under_a_new_epoch_when_the_peers_are_reachable(boolean reachable) {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withdrawn = AssignmentPlannerTest.RUNNING + "  votes: withdrawn";
        reconcile(withdrawn);
        sync(1, List.of(new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, null, false, Set.of(), Set.of(), "", 0,
                reachable, Set.of())));

        assertThat(reconcile(withdrawn).voters().outdated()).isEqualTo(reachable);
    }

    /** The cause of the withdrawal, such as a full disk, may persist. */
    @Test
    void withdrawn_votes_are_retried_after_a_backoff() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            sync(1, List.of(holderState(false)));
            Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
            now = now.plusSeconds(10);
        }
        var withdrawn = AssignmentPlannerTest.RUNNING + "  votes: withdrawn";
        reconcile(withdrawn);
        assertThat(reconcile(withdrawn).voters().outdated()).isFalse();

        now = now.plusMinutes(10);
        sync(1, List.of(holderState(false)));
        sync(2);

        assertThat(reconcile(withdrawn).voters().outdated()).isTrue();
    }

    /** After a restore from backup, the voters know of a holder that the operator does not know. */
    @Test
    void votes_are_not_withdrawn_while_another_node_holds_them() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            sync(1, List.of(holderState(false)));
            Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(7, "w3", 0))));
            now = now.plusSeconds(20);
        }

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters())
                .returns(Optional.empty(), AgentObservations.Voters::withdrawal)
                .returns(7L, AgentObservations.Voters::newerEpoch);
    }

    @Test
    void voters_are_outdated_when_the_owners_change_and_have_agents() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(holderState(true, "db-0")));
        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().outdated()).isFalse();

        var changed = AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}");
        reconcile(changed);
        assertThat(reconcile(changed).voters().outdated()).as("the new owner's agent has not synced yet").isFalse();
        sync(4);
        assertThat(reconcile(changed).voters().outdated()).isTrue();
    }

    /** Otherwise losing the old voters would still make the active node self-fence. */
    @ParameterizedTest
    @ValueSource(strings = {"w2]}", "w2, w3], onLoss: Freeze}"})
    void voters_are_outdated_when_the_spec_no_longer_allows_votes(String declared) {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(holderState(true, "db-0")));

        var changed = AssignmentPlannerTest.RUNNING.replace("w2, w3]}", declared);
        reconcile(changed);
        assertThat(reconcile(changed).voters().outdated()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void voters_are_outdated_when_one_has_lost_its_disk_even_if_another_is_down(boolean lost) {
        Stream.of(1, 2, 3).filter(n -> n != 2 || !lost).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(holderState(true, "db-0")));

        registry.recordSync("w3", new SyncRequest(99, "10.0.0.3", 7412, "", List.of(), null));

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().outdated()).isTrue();
    }

    /** The active node would self-fence if it missed the new epoch, or if the new voters did not respond. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void voters_are_not_outdated_while_the_active_node_or_most_new_voters_do_not_sync(int syncingNode) {
        Stream.of(1, 2, 3, 4, 5).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(holderState(true, "db-0")));
        var changed = AssignmentPlannerTest.RUNNING.replace("w2, w3]}", "w4, w5]}");
        reconcile(changed);
        assertThat(reconcile(changed).voters().outdated()).isTrue();

        now = now.plusSeconds(30);
        sync(syncingNode, syncingNode == 1 ? List.of(holderState(true, "db-0")) : List.of());
        if (syncingNode == 4) {
            sync(5);
        }

        assertThat(reconcile(changed).voters().outdated()).isFalse();
    }
}
