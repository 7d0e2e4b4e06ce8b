package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The active node w1 has confirmed the config of a new epoch, and has not reported a lease yet. */
class FirstVotesTest {

    private final GroupState state = Given.of(AssignmentPlannerTest.RUNNING + "  votes: [db-0]");
    private final String uid = state.declared().uid();
    private final GroupRecord record = ((Recorded.Present) state.recorded()).record();

    private Duration now = Duration.ZERO;
    private final AgentRegistry registry = new AgentRegistry(name -> "key of " + name,
            Optional.of(LeaseTiming.of(Duration.ofSeconds(8))), () -> now);

    @BeforeEach
    void beginTheEpoch() {
        registry.recordPlan(state);
        holderReportsNoLease();
        othersVoteFor("");
    }

    @Test
    void node_that_has_no_votes_yet_is_not_isolated() {
        assertThat(isolatedNodes()).isEmpty();
    }

    @Test
    void node_is_isolated_when_its_first_votes_expire_before_it_reports_them() {
        othersVoteFor("w1");
        assertThat(isolatedNodes()).isEmpty();

        othersVoteFor("");
        assertThat(isolatedNodes()).containsExactly("w1");
    }

    @Test
    void node_that_has_synced_since_its_first_votes_is_not_isolated() {
        othersVoteFor("w1");
        holderReportsNoLease();
        othersVoteFor("w1");
        othersVoteFor("");

        assertThat(isolatedNodes()).isEmpty();
    }

    @Test
    void node_is_not_isolated_while_only_the_first_of_four_other_voters_has_voted() {
        var five = Given
                .of(AssignmentPlannerTest.RUNNING.replace("w1, w2, w3", "w1, w2, w3, w4, w5") + "  votes: [db-0]");
        var ofFive = ((Recorded.Present) five.recorded()).record();
        var config = ofFive.mandate().flatMap(VotingRecord::config).orElseThrow();
        assertThat(config.voters()).hasSize(5);
        registry.recordPlan(five);
        sync(5, null, "");
        sync(1, VotingConfigJson.of(config), "");
        othersVoteFor("");
        sync(4, null, "");

        sync(5, null, "w1");
        assertThat(registry.observations(state.declared(), ofFive).availability().isolatedNodes()).isEmpty();

        sync(5, null, "");
        assertThat(registry.observations(state.declared(), ofFive).availability().isolatedNodes())
                .containsExactly("w1");
    }

    private void holderReportsNoLease() {
        sync(1, VotingConfigJson.of(record.mandate().flatMap(VotingRecord::config).orElseThrow()), "");
    }

    private void othersVoteFor(String holder) {
        sync(2, null, holder);
        sync(3, null, holder);
    }

    private void sync(int node, VotingConfigJson config, String votedFor) {
        now = now.plusMillis(1);
        var group = new SyncRequest.GroupState(uid, "shop/orders-db", 2, config, false, Set.of(), Set.of(), votedFor, 0,
                null, Set.of());
        var _ = registry.recordSync("w" + node,
                new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(group), null));
    }

    private Set<String> isolatedNodes() {
        return registry.observations(state.declared(), record).availability().isolatedNodes();
    }
}
