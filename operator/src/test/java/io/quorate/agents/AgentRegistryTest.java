package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.agents.LatestReports;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentRegistryTest {

    private static final String GROUP = "group-uid";
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(8));
    private static final VotingConfig CONFIG = new VotingConfig(2,
            Stream.of(1, 2, 3).map(n -> new Member("w" + n, n)).toList(), TIMING);

    private Duration now = Duration.ZERO;
    private final AgentRegistry registry = new AgentRegistry(uid -> "key of " + uid, Optional.of(TIMING), () -> now);

    /** Reads the observations and records a plan that used them, as the reconcile loop does. */
    private AgentObservations reconcile(String given) {
        var state = read(given);
        registry.recordPlan(state);
        return state.agents();
    }

    private GroupState read(String given) {
        var state = Given.of(given);
        var observations = registry.observations(state.declared(), ((Recorded.Present) state.recorded()).record());
        return state.with(state.surroundings().withTestimony(observations));
    }

    private void sync(int node) { sync(node, List.of()); }

    private List<Declaration> sync(int node, List<SyncRequest.GroupState> groups) {
        now = now.plusMillis(1);
        return registry.recordSync("w" + node, new SyncRequest(node, "10.0.0." + node, 7412, "", groups, null));
    }

    private static SyncRequest.GroupState holderState(boolean leaseHeld, String... guardedPods) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(CONFIG), leaseHeld,
                Set.of(guardedPods),
                Set.of(), "w1", 0, true, Set.of());
    }

    /** The active node still has its lease, but no majority responds. */
    private static SyncRequest.GroupState partitionedHolderState() {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(CONFIG), true, Set.of("db-0"),
                Set.of(), "w1", 0, false, Set.of());
    }

    private static SyncRequest.GroupState voterState(boolean free, long sealedEpoch) {
        return voterState(2, free ? "" : "w1", sealedEpoch);
    }

    private static SyncRequest.GroupState voterState(long epoch, String node, long sealedEpoch) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", epoch, null, false, Set.of(), Set.of(), node,
                sealedEpoch,
                null, Set.of());
    }

    private LongPollSlot.Snapshot assignmentsOf(int node) throws InterruptedException {
        return registry.await("w" + node, "", Duration.ZERO);
    }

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

    @Test
    void group_is_assigned_only_to_its_own_nodes() throws InterruptedException {
        Stream.of(1, 2, 3, 4).forEach(this::sync);
        var other = assignmentsOf(4);
        reconcile(AssignmentPlannerTest.RUNNING);

        assertThat(assignmentsOf(1).assignments().get(GROUP).config()).contains(CONFIG);
        assertThat(assignmentsOf(2).assignments().get(GROUP).config()).isEmpty();
        assertThat(assignmentsOf(2).assignments().get(GROUP).key()).isEqualTo("key of " + GROUP);
        assertThat(assignmentsOf(4)).isEqualTo(other);

        var before = assignmentsOf(1);
        reconcile(AssignmentPlannerTest.RUNNING);
        assertThat(assignmentsOf(1)).as("nothing has changed").isEqualTo(before);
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
    void assignment_is_removed_when_the_node_leaves_the_group_or_the_group_is_deleted() throws InterruptedException {
        Stream.of(1, 2, 3, 4).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        reconcile(AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}").replace("epoch: 2", "epoch: 3"));
        assertThat(assignmentsOf(3).assignments()).isEmpty();
        assertThat(assignmentsOf(4).assignments()).containsOnlyKeys(GROUP);

        registry.removeGroup(GROUP);
        assertThat(assignmentsOf(1).assignments()).isEmpty();
        assertThat(assignmentsOf(4).assignments()).isEmpty();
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

    /** Otherwise the voters would report to the operator only after the poll timeout of 20 s. */
    @Test
    void long_polls_of_the_voters_end_when_the_active_node_loses_contact() throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::sync);
        reconcile(AssignmentPlannerTest.RUNNING);
        now = now.plusSeconds(20);
        var knownVersion = assignmentsOf(2).version();
        var poller = Thread.ofPlatform().daemon().start(() -> longPoll("w2", knownVersion));
        Awaitility.await().until(() -> poller.getState() == Thread.State.TIMED_WAITING);

        sync(1, List.of(partitionedHolderState()));

        Awaitility.await().until(() -> !poller.isAlive());
    }

    /** w3 reported a free vote before the active node had requested it, while w2 had granted its vote. */
    @Test
    void long_poll_of_a_voter_with_a_stale_free_vote_ends_when_another_vote_becomes_free() throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::sync);
        var withVotes = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        reconcile(withVotes);
        sync(3, List.of(voterState(true, 0)));
        sync(2, List.of(voterState(false, 0)));
        now = now.plusSeconds(20);
        sync(1, List.of(holderState(true, "db-0")));
        var knownVersion = assignmentsOf(3).version();
        var poller = Thread.ofPlatform().daemon().start(() -> longPoll("w3", knownVersion));
        Awaitility.await().until(() -> poller.getState() == Thread.State.TIMED_WAITING);

        sync(2, List.of(voterState(true, 0)));

        Awaitility.await().until(() -> !poller.isAlive());
    }

    @Test
    void former_owner_that_still_votes_syncs_every_second_during_a_suspected_partition() {
        reconcile(AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}"));
        sync(3, List.of(voterState(false, 0)));
        sync(1, List.of(partitionedHolderState()));

        assertThat(registry.pollTimeout("w3", Duration.ofSeconds(20))).hasSeconds(1);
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

    @Test
    void only_voters_of_a_group_with_a_suspected_partition_sync_every_second() {
        var maxWait = Duration.ofSeconds(20);
        reconcile(AssignmentPlannerTest.RUNNING);
        assertThat(registry.pollTimeout("w2", maxWait)).as("the startup grace period").hasSeconds(10);
        now = now.plusMinutes(1);
        sync(1, List.of(partitionedHolderState()));
        assertThat(registry.pollTimeout("w2", maxWait)).hasSeconds(1);
        assertThat(registry.pollTimeout("w4", maxWait)).isEqualTo(maxWait);

        now = now.plusMinutes(1);
        assertThat(registry.pollTimeout("w2", maxWait)).as("the suspicion has timed out").isEqualTo(maxWait);
    }

    private LongPollSlot.Snapshot longPoll(String node, String knownVersion) {
        try {
            return registry.await(node, knownVersion, Duration.ofDays(1));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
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

    @Test
    void suspected_partition_expires_even_if_no_agent_polls() {
        reconcile(AssignmentPlannerTest.RUNNING);
        sync(1, List.of(partitionedHolderState()));
        sync(2);
        sync(1, List.of(partitionedHolderState()));
        now = now.plusMinutes(5);
        sync(1, List.of(partitionedHolderState()));

        assertThat(reconcile(AssignmentPlannerTest.RUNNING).voters().withdrawal()).isEmpty();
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

    @Test
    void long_poll_returns_when_the_assignments_change() throws InterruptedException {
        sync(1);
        var knownVersion = assignmentsOf(1).version();
        var next = CompletableFuture.supplyAsync(() -> longPoll("w1", knownVersion));

        reconcile(AssignmentPlannerTest.RUNNING);

        assertThat(next.join().assignments()).containsOnlyKeys(GROUP);
    }
}
