package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.agents.LatestReports;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.wire.SyncRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the planner learns from the agents' reports, and which groups a report triggers. */
class AgentRegistryTest extends AgentRegistryFixture {

    @Test
    void votes_are_revocable_only_while_enough_other_agents_of_this_version_are_connected() {
        var guarded = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(guarded);
        for (var node : List.of(1, 2, 3)) {
            assertThat(reconcile(guarded).seal().revocable()).isFalse();
            sync(node, List.of(voterState(false, 0)));
            assertThat(reconcile(guarded).seal().revocable()).as("an agent of 0.1.0").isFalse();
            registry.recordSync("w" + node,
                    new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(voterState(false, 0)), null, Set.of()));
        }
        assertThat(reconcile(guarded).seal().revocable()).isTrue();

        now = now.plus(LatestReports.SYNC_TIMEOUT);
        assertThat(reconcile(guarded).seal().revocable()).isFalse();
    }

    @Test
    void former_standby_waits_for_the_first_sync_of_the_other_voters_for_a_limited_time() {
        var guarded = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        now = now.plusHours(1);
        assertThat(reconcile(guarded).seal().votersConnecting()).isTrue();
        sync(2, List.of(voterState(false, 0)));
        assertThat(reconcile(guarded).seal().votersConnecting()).isTrue();

        now = now.plus(LatestReports.SYNC_TIMEOUT);
        assertThat(reconcile(guarded).seal().votersConnecting()).isFalse();
    }

    @Test
    void new_leader_does_not_wait_for_the_agent_of_the_active_node() {
        Stream.of(2, 3).forEach(node -> sync(node, List.of(voterState(false, 0))));

        assertThat(reconcile(AssignmentPlannerTest.RUNNING + "  votes: [db-0]").seal().votersConnecting()).isFalse();
    }

    @Test
    void each_freeze_is_reported_once() {
        reconcile(AssignmentPlannerTest.RUNNING);
        var reported = Stream.of(3, 3, 4, 4, null, 1).map(thaws -> {
            var request = new SyncRequest(1, "10.0.0.1", 7412, "",
                    List.of(new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, null, false,
                            Set.of(), Set.of(), "", 0, null, Set.of(), thaws, Set.of(), Set.of())),
                    null);
            var thawed = registry.thawedGroups("w1", request);
            registry.recordSync("w1", request);
            return thawed.size();
        });

        assertThat(reported).as("a baseline, a freeze, a restart of the agent, and a freeze").containsExactly(0, 0, 1,
                0, 0, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void new_operator_learns_the_voting_config_from_the_active_node(boolean reconciledFirst)
            throws InterruptedException {
        if (reconciledFirst) {
            reconcile(AssignmentPlannerTest.RUNNING);
        }
        sync(2);
        sync(1, List.of(holderState(true)));
        if (!reconciledFirst) {
            reconcile(AssignmentPlannerTest.RUNNING);
        }

        assertThat(assignmentsOf(1).assignments().get(GROUP).config()).as("the third owner's agent has not synced yet")
                .contains(CONFIG);
    }

    @Test
    void reading_starts_no_timer_and_consumes_no_trigger() {
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        read(withVotes);
        now = now.plusHours(1);
        assertThat(reconcile(withVotes).seal().votersConnecting()).isTrue();

        sync(2);
        read(withVotes);
        assertThat(sync(2, List.of())).hasSize(1);
    }

    /** The sync compares the observations under the previous record, in which w2 is not the active node. */
    @Test
    void report_that_arrives_while_a_new_record_is_planned_triggers_the_group() {
        var enqueued = new ArrayList<Declaration>();
        registry.onOutdatedPlan(enqueued::add);
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        var moved = read(AssignmentPlannerTest.RUNNING.replace("held w1", "held w2"));
        assertThat(sync(2, List.of(holderState(true)))).isEmpty();

        registry.recordPlan(moved);

        assertThat(enqueued).containsExactly(moved.declared());
    }

    /** For example, its disk is full, or it cannot parse the assignments from an operator of another version. */
    @Test
    void agent_that_reports_an_error_is_unavailable() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);

        assertThat(registry.recordSync("w2", new SyncRequest(2, "10.0.0.2", 7412, "", List.of(holderState(false)),
                "/var/lib/quorate is full"))).as("a running group is enqueued too").isNotEmpty();
        assertThat(reconcile(AssignmentPlannerTest.RUNNING).availability().unavailable())
                .isEqualTo(Map.of("w2", "/var/lib/quorate is full"));

        sync(2);
        assertThat(reconcile(AssignmentPlannerTest.RUNNING).availability().unavailable()).isEmpty();
    }

    /** A new leader plans a running group before all agents have found it, and reports the missing ones in the status. */
    @Test
    void running_group_is_reconciled_when_its_missing_agent_syncs() {
        Stream.of(1, 2).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        assertThat(reconcile(AssignmentPlannerTest.RUNNING).availability().unavailable()).containsOnlyKeys("w3");

        assertThat(sync(3, List.of())).extracting(Declaration::uid).containsExactly(GROUP);
    }

    @Test
    void running_group_is_reconciled_when_one_of_its_agents_stops_syncing() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        assertThat(reconcile(AssignmentPlannerTest.RUNNING).availability().unavailable()).isEmpty();

        now = now.plusSeconds(20);
        sync(1);
        assertThat(sync(2, List.of(voterState(false, 0)))).isEmpty();
        now = now.plusSeconds(20);
        assertThat(sync(2, List.of(voterState(false, 0)))).extracting(Declaration::uid).containsExactly(GROUP);
    }

    @Test
    void newly_guarded_pods_trigger_one_reconciliation() {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);

        assertThat(sync(2, List.of(holderState(true, "db-0")))).as("w2 is not the active node").isEmpty();
        assertThat(sync(1, List.of(holderState(true, "db-0")))).extracting(Declaration::uid).containsExactly(GROUP);

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).pods().guarded())
                .contains(new VotingRecord(2, Optional.of(CONFIG), Set.of("db-0")));
        assertThat(sync(1, List.of(holderState(true, "db-0")))).isEmpty();
    }

    /** Two of three voters are a seal quorum. */
    @Test
    void epoch_is_sealable_when_enough_votes_are_free_and_sealed_when_enough_voters_confirm()
            throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        sync(2, List.of(voterState(true, 0)));
        assertThat(reconcile(withVotes).lease().sealableConfig()).isEmpty();
        sync(3, List.of(voterState(true, 0)));
        assertThat(reconcile(withVotes).lease().sealableConfig()).contains(CONFIG);
        assertThat(reconcile(withVotes).seal().requested()).isFalse();

        registry.seal(GROUP, CONFIG);

        assertThat(reconcile(withVotes).seal().requested()).isTrue();
        assertThat(assignmentsOf(2).assignments().get(GROUP).epochToSeal()).isEqualTo(2);
        sync(2, List.of(voterState(true, 2)));
        registry.recordSync("w3", new SyncRequest(99, "10.0.0.3", 7412, "", List.of(voterState(true, 2)), null));
        assertThat(reconcile(withVotes).lease().sealedConfig()).as("the third has lost its disk").isEmpty();
        sync(3, List.of(voterState(true, 1)));
        assertThat(reconcile(withVotes).lease().sealedConfig()).as("it has sealed an earlier epoch").isEmpty();
        sync(3, List.of(voterState(true, 2)));
        assertThat(reconcile(withVotes).lease().sealedConfig()).contains(CONFIG);

        reconcile(withVotes.replace("db-0 on w1", "db-0 on w1, stopped SelfFenced"));
        assertThat(assignmentsOf(2).assignments().get(GROUP).epochToSeal()).as("nothing is left to prove").isZero();
    }

    @Test
    void newer_reports_decide_whether_the_lease_is_held_or_free() {
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        sync(1, List.of(holderState(true, "db-0")));
        assertThat(reconcile(withVotes).lease().held()).isTrue();
        assertThat(reconcile(withVotes).lease().sealableConfig()).isEmpty();

        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));
        assertThat(reconcile(withVotes).lease().held()).isFalse();
        assertThat(reconcile(withVotes).lease().sealableConfig()).contains(CONFIG);
    }

    @Test
    void first_plan_of_a_new_leader_knows_that_the_group_uses_votes() {
        Stream.of(1, 2, 3).forEach(this::sync);

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().freshConfig()).contains(CONFIG);
    }

    @Test
    void new_leader_does_not_wait_for_a_voter_that_has_lost_its_disk() {
        sync(2);
        registry.recordSync("w3", new SyncRequest(99, "10.0.0.3", 7412, "", List.of(), null));

        assertThat(reconcile(AssignmentPlannerTest.RUNNING + "  votes: [db-0]").seal().votersConnecting()).isFalse();
    }

    /** The origin of {@link System#nanoTime} is arbitrary. */
    @Test
    void voters_that_never_synced_do_not_count_as_connected_at_a_negative_time() {
        now = Duration.ofHours(-1);
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(partitionedHolderState()));
        now = now.plusSeconds(1);
        sync(1, List.of(partitionedHolderState()));

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().withdrawal()).isEmpty();
    }

    /** A voter that does not sync may have granted its vote since its last report. */
    @Test
    void free_vote_does_not_count_after_the_sync_timeout() {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        Stream.of(2, 3).forEach(n -> sync(n, List.of(voterState(true, 0))));

        now = now.plusSeconds(30);

        assertThat(reconcile(withVotes).lease().sealableConfig()).isEmpty();
    }
}
