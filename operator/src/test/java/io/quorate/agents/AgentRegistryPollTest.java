package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What the agents' long polls return, and when. */
class AgentRegistryPollTest extends AgentRegistryFixture {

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
    void former_voter_that_no_longer_knows_the_group_keeps_its_long_poll_during_a_suspected_partition() {
        reconcile(AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}"));
        sync(3);
        sync(1, List.of(partitionedHolderState()));

        assertThat(registry.pollTimeout("w2", Duration.ofSeconds(5))).hasSeconds(1);
        assertThat(registry.pollTimeout("w3", Duration.ofSeconds(5))).hasSeconds(5);
    }

    @Test
    void former_owner_that_still_votes_syncs_every_second_during_a_suspected_partition() {
        reconcile(AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}"));
        sync(3, List.of(voterState(false, 0)));
        sync(1, List.of(partitionedHolderState()));

        assertThat(registry.pollTimeout("w3", Duration.ofSeconds(20))).hasSeconds(1);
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
    void long_poll_returns_when_the_assignments_change() throws InterruptedException {
        sync(1);
        var knownVersion = assignmentsOf(1).version();
        var next = CompletableFuture.supplyAsync(() -> longPoll("w1", knownVersion));

        reconcile(AssignmentPlannerTest.RUNNING);

        assertThat(next.join().assignments()).containsOnlyKeys(GROUP);
    }

    private LongPollSlot.Snapshot longPoll(String node, String knownVersion) {
        try {
            return registry.await(node, knownVersion, Duration.ofDays(1));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
