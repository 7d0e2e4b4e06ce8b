package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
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
    private static final LeaseTiming TERMS = LeaseTiming.of(Duration.ofSeconds(8));
    private static final VotingConfig LICENCE = new VotingConfig(2,
            Stream.of(1, 2, 3).map(n -> new Member("w" + n, n)).toList(), TERMS);

    private Duration now = Duration.ZERO;
    private final AgentRegistry book = new AgentRegistry(uid -> "key of " + uid, Optional.of(TERMS), () -> now);

    private void seen(String given) {
        var state = Given.of(given);
        book.updateGroup(state.declared(), ((Recorded.Present) state.recorded()).record());
    }

    private void heard(int node) { heard(node, List.of()); }

    private List<Declaration> heard(int node, List<SyncRequest.GroupState> knows) {
        now = now.plusMillis(1);
        return book.recordSync("w" + node, new SyncRequest(node, "10.0.0." + node, 7412, "", knows, null));
    }

    private static SyncRequest.GroupState runs(boolean held, String... guards) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(LICENCE), held, Set.of(guards),
                Set.of(), "w1", 0, true);
    }

    /** It still has its votes, and the others answer no more. */
    private static SyncRequest.GroupState cut() {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(LICENCE), true, Set.of("db-0"),
                Set.of(), "w1", 0, false);
    }

    private static SyncRequest.GroupState votes(boolean free, long sealed) {
        return votes(2, free ? "" : "w1", sealed);
    }

    private static SyncRequest.GroupState votes(long epoch, String node, long sealed) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", epoch, null, false, Set.of(), Set.of(), node, sealed,
                null);
    }

    private AgentObservations said(String given) {
        return book.observations(GROUP, ((Recorded.Present) Given.of(given).recorded()).record());
    }

    private LongPollSlot.Snapshot told(int node) throws InterruptedException {
        return book.await("w" + node, "", Duration.ZERO);
    }

    @Test
    void a_group_is_told_to_its_own_nodes_once_their_agents_are_heard() throws InterruptedException {
        Stream.of(1, 2, 3, 4).forEach(this::heard);
        var other = told(4);
        seen(AssignmentPlannerTest.RUNNING);

        assertThat(told(1).assignments().get(GROUP).config()).contains(LICENCE);
        assertThat(told(2).assignments().get(GROUP).config()).isEmpty();
        assertThat(told(2).assignments().get(GROUP).key()).isEqualTo("key of " + GROUP);
        assertThat(told(4)).isEqualTo(other);

        var before = told(1);
        seen(AssignmentPlannerTest.RUNNING);
        assertThat(told(1)).as("nothing has changed").isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_new_operator_learns_from_the_active_node_by_whose_votes_a_group_runs(boolean seenFirst)
            throws InterruptedException {
        if (seenFirst) {
            seen(AssignmentPlannerTest.RUNNING);
        }
        heard(2);
        heard(1, List.of(runs(true)));
        if (!seenFirst) {
            seen(AssignmentPlannerTest.RUNNING);
        }

        assertThat(told(1).assignments().get(GROUP).config()).as("the third owner's agent is not heard yet")
                .contains(LICENCE);
    }

    @Test
    void who_has_nothing_to_do_with_a_group_any_more_forgets_it() throws InterruptedException {
        Stream.of(1, 2, 3, 4).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        seen(AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}").replace("epoch: 2", "epoch: 3"));
        assertThat(told(3).assignments()).isEmpty();
        assertThat(told(4).assignments()).containsOnlyKeys(GROUP);

        book.removeGroup(GROUP);
        assertThat(told(1).assignments()).isEmpty();
        assertThat(told(4).assignments()).isEmpty();
    }

    /** A firewall must not halt what is healthy; where nodes are off, it is not the firewall. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_group_whose_nodes_reach_the_operator_and_not_each_other_goes_on_without_votes(int there)
            throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            heard(4, List.of(runs(false)));
            heard(1, List.of(runs(false)));
            IntStream.rangeClosed(2, there).forEach(n -> heard(n, List.of(votes(true, 0))));
            now = now.plusSeconds(20);
        }

        assertThat(said(AssignmentPlannerTest.RUNNING).withdrawal())
                .isEqualTo(Optional.of(AgentObservations.Withdrawal.PEERS_UNREACHABLE).filter(_ -> there > 1));
        assertThat(told(1).assignments().get(GROUP).config()).as("that is written down first").contains(LICENCE);

        seen(AssignmentPlannerTest.RUNNING + "  votes: withdrawn");
        assertThat(told(1).assignments().get(GROUP)).returns(true, Assignment::withdrawn)
                .returns(Optional.empty(), Assignment::config)
                .satisfies(d -> assertThat(d.pods()).isNotEmpty());

        seen(AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3"));
        assertThat(told(1).assignments().get(GROUP).config()).isPresent();
    }

    /** Else the operator would hear of them after 20 s. */
    @Test
    void who_waits_for_news_asks_again_at_once_when_a_group_loses_the_others() throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        now = now.plusSeconds(20);
        var known = told(2).version();
        var waits = Thread.ofPlatform().daemon().start(() -> awaitNews("w2", known));
        Awaitility.await().until(() -> waits.getState() == Thread.State.TIMED_WAITING);

        heard(1, List.of(cut()));

        Awaitility.await().until(() -> !waits.isAlive());
    }

    /** One voted for the active node, and the other had not been asked yet. */
    @Test
    void who_said_too_early_that_its_vote_is_free_says_it_again_once_another_is_free() throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        heard(3, List.of(votes(true, 0)));
        heard(2, List.of(votes(false, 0)));
        now = now.plusSeconds(20);
        heard(1, List.of(runs(true, "db-0")));
        var known = told(3).version();
        var waits = Thread.ofPlatform().daemon().start(() -> awaitNews("w3", known));
        Awaitility.await().until(() -> waits.getState() == Thread.State.TIMED_WAITING);

        heard(2, List.of(votes(true, 0)));

        Awaitility.await().until(() -> !waits.isAlive());
    }

    /** Else they would be asked again and again. */
    @Test
    void while_the_active_node_has_no_votes_nobody_says_too_early_that_its_vote_is_free() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING + "  votes: [db-0]");
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));

        heard(1, List.of(runs(false, "db-0")));
        assertThat(book.staleFreeVoters(GROUP)).isEmpty();
        heard(1, List.of(runs(true, "db-0")));
        assertThat(book.staleFreeVoters(GROUP)).extracting(Member::node).containsExactly("w2", "w3");
    }

    private LongPollSlot.Snapshot awaitNews(String node, String known) {
        try {
            return book.await(node, known, Duration.ofDays(1));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** As where its disk is full, or an operator of another version tells it what it can't read. */
    @Test
    void what_waits_for_an_agent_starts_on_no_node_whose_agent_takes_no_orders() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        said(AssignmentPlannerTest.RUNNING);

        assertThat(book.recordSync("w2", new SyncRequest(2, "10.0.0.2", 7412, "", List.of(runs(false)),
                "/var/lib/quorate is full"))).as("also a group that runs is told").isNotEmpty();
        assertThat(said(AssignmentPlannerTest.RUNNING).unavailableAgents()).isEqualTo(Map.of("w2", "/var/lib/quorate is full"));

        heard(2);
        assertThat(said(AssignmentPlannerTest.RUNNING).unavailableAgents()).isEmpty();
    }

    /** A port was opened, or agents are to stay after all. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void votes_that_were_withdrawn_count_again_under_a_new_epoch_once_the_nodes_reach_each_other(boolean reach) {
        Stream.of(1, 2, 3).forEach(this::heard);
        var without = AssignmentPlannerTest.RUNNING + "  votes: withdrawn";
        seen(without);
        heard(1, List.of(new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, null, false, Set.of(), Set.of(), "", 0,
                reach)));

        assertThat(said(without).votersOutdated()).isEqualTo(reach);
    }

    /** Whatever kept votes away, be it a full disk, may still be there. */
    @Test
    void votes_that_did_not_arrive_are_tried_again_after_a_while() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            heard(1, List.of(runs(false)));
            Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));
            now = now.plusSeconds(10);
        }
        var without = AssignmentPlannerTest.RUNNING + "  votes: withdrawn";
        seen(without);
        assertThat(said(without).votersOutdated()).isFalse();

        now = now.plusMinutes(10);
        heard(1, List.of(runs(false)));
        heard(2);

        assertThat(said(without).votersOutdated()).isTrue();
    }

    /** As after a restored backup: the operator knows nothing of what runs elsewhere, and the others do. */
    @Test
    void a_group_whose_votes_another_node_has_waits_for_them() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        for (var i = 0; i < 6; i++) {
            heard(1, List.of(runs(false)));
            Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(7, "w3", 0))));
            now = now.plusSeconds(20);
        }

        assertThat(said(AssignmentPlannerTest.RUNNING)).returns(Optional.empty(), AgentObservations::withdrawal).returns(
                7L,
                AgentObservations::newerEpoch);
    }

    @Test
    void what_the_active_node_says_that_it_halts_is_looked_at_once() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);

        assertThat(heard(2, List.of(runs(true, "db-0")))).as("it is to run elsewhere").isEmpty();
        assertThat(heard(1, List.of(runs(true, "db-0")))).extracting(Declaration::uid).containsExactly(GROUP);

        assertThat(said(AssignmentPlannerTest.RUNNING).guarded())
                .contains(new VotingRecord(2, Optional.of(LICENCE), Set.of("db-0")));
        assertThat(heard(1, List.of(runs(true, "db-0")))).isEmpty();
    }

    /** Two of three: so many the active node would need. */
    @Test
    void once_enough_nodes_are_free_they_are_asked_to_seal_and_believed_when_they_have() throws InterruptedException {
        Stream.of(1, 2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        heard(2, List.of(votes(true, 0)));
        assertThat(said(voted).sealableConfig()).isEmpty();
        heard(3, List.of(votes(true, 0)));
        assertThat(said(voted).sealableConfig()).contains(LICENCE);
        assertThat(said(voted).sealRequested()).isFalse();

        book.seal(GROUP, LICENCE);

        assertThat(said(voted).sealRequested()).isTrue();
        assertThat(told(2).assignments().get(GROUP).epochToSeal()).isEqualTo(2);
        heard(2, List.of(votes(true, 2)));
        book.recordSync("w3", new SyncRequest(99, "10.0.0.3", 7412, "", List.of(votes(true, 2)), null));
        assertThat(said(voted).sealedConfig()).as("the third has lost its disk").isEmpty();
        heard(3, List.of(votes(true, 1)));
        assertThat(said(voted).sealedConfig()).as("it has sealed an earlier epoch").isEmpty();
        heard(3, List.of(votes(true, 2)));
        assertThat(said(voted).sealedConfig()).contains(LICENCE);

        seen(voted.replace("db-0 on w1", "db-0 on w1, stopped SelfFenced"));
        assertThat(told(2).assignments().get(GROUP).epochToSeal()).as("nothing is left to prove").isZero();
    }

    @Test
    void votes_are_outdated_once_other_nodes_could_vote() {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        heard(1, List.of(runs(true, "db-0")));
        assertThat(said(AssignmentPlannerTest.RUNNING).votersOutdated()).isFalse();

        var changed = AssignmentPlannerTest.RUNNING.replace("w3]}", "w4]}");
        seen(changed);
        assertThat(said(changed).votersOutdated()).as("the agent of the new one is not heard yet").isFalse();
        heard(4);
        assertThat(said(changed).votersOutdated()).isTrue();
    }

    /** Else it would be halted when those are lost that voted before. */
    @ParameterizedTest
    @ValueSource(strings = {"w2]}", "w2, w3], onLoss: Freeze}"})
    void votes_are_outdated_once_a_group_is_to_run_without(String declared) {
        Stream.of(1, 2, 3).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        heard(1, List.of(runs(true, "db-0")));

        var changed = AssignmentPlannerTest.RUNNING.replace("w2, w3]}", declared);
        seen(changed);
        assertThat(said(changed).votersOutdated()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void votes_are_outdated_once_a_voter_has_lost_its_disk_even_if_another_is_lost(boolean lost) {
        Stream.of(1, 2, 3).filter(n -> n != 2 || !lost).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        heard(1, List.of(runs(true, "db-0")));

        book.recordSync("w3", new SyncRequest(99, "10.0.0.3", 7412, "", List.of(), null));

        assertThat(said(AssignmentPlannerTest.RUNNING).votersOutdated()).isTrue();
    }

    /** One that lives says that it has lost its votes, and its voters are free only after that. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_node_is_apart_if_its_votes_are_gone_and_it_does_not_say_so(boolean silent) {
        Stream.of(2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        heard(1, List.of(runs(true, "db-0")));
        heard(2, List.of(votes(true, 0)));
        assertThat(said(voted).isolatedNodes()).isEmpty();
        if (!silent) {
            heard(1, List.of(runs(false, "db-0")));
        }
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));
        assertThat(said(voted).isolatedNodes()).isEqualTo(silent ? Set.of("w1") : Set.of());

        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        seen(moved);
        assertThat(said(moved).isolatedNodes()).as("it does not come back with a later claim")
                .isEqualTo(silent ? Set.of("w1") : Set.of());
        heard(1);
        assertThat(said(moved).isolatedNodes()).isEmpty();
    }

    /** Its agent may never come back, and its kubelet is well. */
    @Test
    void a_node_is_apart_only_until_its_lease_tells_whether_it_is_lost() {
        Stream.of(1, 2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        heard(1, List.of(runs(true, "db-0")));
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));
        assertThat(said(voted).isolatedNodes()).containsExactly("w1");
        var moved = AssignmentPlannerTest.RUNNING.replace("epoch: 2", "epoch: 3").replace("held w1", "held w2");
        seen(moved);
        assertThat(said(moved).isolatedNodes()).containsExactly("w1");

        now = now.plusSeconds(120);

        assertThat(said(moved).isolatedNodes()).isEmpty();
    }

    /** Once it has votes, what the voters said before that says nothing. */
    @Test
    void a_node_that_has_just_got_its_votes_is_not_apart() {
        Stream.of(1, 2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));

        heard(1, List.of(runs(true, "db-0")));

        assertThat(said(voted).isolatedNodes()).isEmpty();
    }

    /** Without them, or without hearing of it, it would be halted. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void no_new_epoch_is_due_while_the_active_node_or_most_that_are_to_vote_are_silent(int there) {
        Stream.of(1, 2, 3, 4, 5).forEach(this::heard);
        seen(AssignmentPlannerTest.RUNNING);
        heard(1, List.of(runs(true, "db-0")));
        var changed = AssignmentPlannerTest.RUNNING.replace("w2, w3]}", "w4, w5]}");
        seen(changed);
        assertThat(said(changed).votersOutdated()).isTrue();

        now = now.plusSeconds(30);
        heard(there, there == 1 ? List.of(runs(true, "db-0")) : List.of());
        if (there == 4) {
            heard(5);
        }

        assertThat(said(changed).votersOutdated()).isFalse();
    }

    /** The node that ran it may be that of the last operator. */
    @Test
    void a_new_operator_gives_the_active_node_time_to_be_heard() {
        Stream.of(2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));
        assertThat(said(voted).isolatedNodes()).isEmpty();

        now = now.plusSeconds(10);

        assertThat(heard(2, List.of(votes(true, 0)))).as("it is looked at anew").isNotEmpty();
        assertThat(said(voted).isolatedNodes()).containsExactly("w1");
    }

    /** Where enough are silent nobody knows whether they still vote. */
    @Test
    void who_was_not_heard_for_long_counts_as_free_no_more() {
        Stream.of(1, 2, 3).forEach(this::heard);
        var voted = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";
        seen(voted);
        Stream.of(2, 3).forEach(n -> heard(n, List.of(votes(true, 0))));

        now = now.plusSeconds(30);

        assertThat(said(voted).sealableConfig()).isEmpty();
    }

    @Test
    void an_agent_waits_until_there_is_something_new() throws InterruptedException {
        heard(1);
        var known = told(1).version();
        var next = CompletableFuture.supplyAsync(() -> awaitNews("w1", known));

        seen(AssignmentPlannerTest.RUNNING);

        assertThat(next.join().assignments()).containsOnlyKeys(GROUP);
    }
}
