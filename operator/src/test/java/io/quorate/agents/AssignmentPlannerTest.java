package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssignmentPlannerTest {

    private static final LeaseTiming TERMS = LeaseTiming.of(Duration.ofSeconds(8));
    private static final Map<String, AssignmentPlanner.Agent> AGENTS = agents("w1", "w2", "w3", "w4");
    static final String RUNNING = """
            group: {nodes: [w1, w2, w3]}
            record:
              epoch: 2
              claim: held w1
              instances:
              - db-0 on w1
            """;

    private static Map<String, AssignmentPlanner.Agent> agents(String... nodes) {
        return Stream.of(nodes).collect(Collectors.toMap(Function.identity(), AssignmentPlannerTest::agent));
    }

    private static AssignmentPlanner.Agent agent(String node) {
        var number = node.charAt(1) - '0';
        return new AssignmentPlanner.Agent(new Member(node, number),
                new InetSocketAddress(InetAddress.ofLiteral("10.0.0." + number), 7412));
    }

    private static Map<String, Assignment> told(String given, Map<String, AssignmentPlanner.Agent> agents,
            Optional<VotingConfig> before) {
        var state = Given.of(given);
        return AssignmentPlanner.of(state.declared(), ((Recorded.Present) state.recorded()).record(), "secret", agents,
                before,
                Optional.of(TERMS), 0);
    }

    private static Map<String, Assignment> told(Declaration declared, GroupRecord record) {
        return AssignmentPlanner.of(declared, record, "secret", AGENTS, Optional.empty(), Optional.of(TERMS), 0);
    }

    private static Map<String, Assignment> told(String given) {
        return told(given, AGENTS, Optional.empty());
    }

    private static VotingConfig licence(long epoch, String... voters) {
        return new VotingConfig(epoch, Stream.of(voters).map(v -> agent(v).member()).toList(), TERMS);
    }

    @Test
    void a_group_whose_votes_were_withdrawn_runs_without_others() {
        assertThat(told(RUNNING + "  votes: withdrawn").get("w1")).returns(Optional.empty(), Assignment::config)
                .returns(true, Assignment::withdrawn);
    }

    @Test
    void voters_are_told_where_nothing_runs_any_more() {
        var moved = """
                group: {nodes: [w1, w2, w3]}
                record:
                  epoch: 4
                  claim: held w1
                  instances:
                  - db-0 on w1
                  - db-1 on w3, epoch 3
                  history: [4 to w1 1m ago, 3 to w3 2m ago, 1 to w2 3m ago]
                """;

        assertThat(told(moved).get("w3").settledEpochs()).isEqualTo(Map.of(1L, "w2"));
    }

    @Test
    void the_active_node_runs_the_group_by_the_votes_of_all_owners() {
        var told = told(RUNNING);

        assertThat(told).containsOnlyKeys("w1", "w2", "w3");
        assertThat(told.get("w1").config()).contains(licence(2, "w1", "w2", "w3"));
        assertThat(told.get("w1").pods()).hasSize(1);
        assertThat(told.get("w1").peers()).containsOnlyKeys(agent("w1").member(), agent("w2").member(),
                agent("w3").member());
        assertThat(List.of(told.get("w2"), told.get("w3"))).allSatisfy(d -> {
            assertThat(d.epoch()).isEqualTo(2);
            assertThat(d.config()).isEmpty();
            assertThat(d.pods()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: [w1, w2]", "nodes: [w1, w2, w3], quorum: AtLeastOne",
            "nodes: [w1, w2, w3], onLoss: Freeze", "nodes: [w1, w2, w3, w4], witness: ControlPlane"})
    void what_is_to_run_on_without_a_majority_runs_without_votes(String group) {
        var told = told(RUNNING.replace("nodes: [w1, w2, w3]", group));

        assertThat(told.get("w1").config()).isEmpty();
        assertThat(told.get("w1").pods()).hasSize(1);
    }

    @Test
    void an_owner_without_an_agent_leaves_the_group_as_it_would_be_without_agents() {
        var told = told(RUNNING, agents("w1", "w2", "w4"), Optional.empty());

        assertThat(told).containsOnlyKeys("w1", "w2");
        assertThat(told.get("w1").config()).isEmpty();
    }

    @Test
    void while_an_epoch_lasts_nobody_else_gets_a_vote() {
        var before = licence(2, "w1", "w2", "w4");

        var told = told(RUNNING, AGENTS, Optional.of(before));

        assertThat(told).as("who was an owner votes on").containsOnlyKeys("w1", "w2", "w3", "w4");
        assertThat(told.get("w1").config()).contains(before);
        assertThat(told(RUNNING, AGENTS, Optional.of(licence(1, "w1", "w2", "w4"))).get("w1").config())
                .contains(licence(2, "w1", "w2", "w3"));
    }

    @Test
    void who_was_never_heard_by_this_operator_votes_as_it_did_before() {
        assertThat(told(RUNNING, agents("w1", "w3"), Optional.of(licence(1, "w1", "w2", "w3"))).get("w1").config())
                .contains(licence(2, "w1", "w2", "w3"));
    }

    @Test
    void what_stops_runs_by_votes_until_it_has_stopped() {
        var stops = RUNNING.replace("held w1", "released w1 because QuorumLost");

        assertThat(told(stops).get("w1").config()).isPresent();
        assertThat(told(stops.replace("db-0 on w1", "db-0 on w1, stopped StopProof")).get("w1"))
                .satisfies(d -> assertThat(d.config()).isEmpty())
                .satisfies(d -> assertThat(d.pods()).isEqualTo(Set.of()));
    }

    @Test
    void a_node_that_has_lost_its_disk_is_somebody_else_and_has_no_vote_until_the_next_epoch() {
        var agents = new HashMap<>(AGENTS);
        agents.put("w3", new AssignmentPlanner.Agent(new Member("w3", 99), agent("w3").address()));
        var before = licence(2, "w1", "w2", "w3");

        assertThat(told(RUNNING, agents, Optional.of(before)).get("w1").config()).contains(before);
        assertThat(told(RUNNING, agents, Optional.empty()).get("w1").config().orElseThrow().voters())
                .contains(new Member("w3", 99));
    }

    /** The active node may not have heard yet that others are to vote. */
    @Test
    void who_voted_first_is_told_until_the_active_node_has_the_votes_of_others() {
        var state = Given.of(RUNNING.replace("w3]}", "w4]}"));
        var record = ((Recorded.Present) state.recorded()).record();
        var before = new VotingRecord(1, Optional.of(licence(1, "w1", "w2", "w3")), Set.of("db-0"));
        var now = new VotingRecord(2, Optional.of(licence(2, "w1", "w2", "w4")), Set.of("db-0"));

        assertThat(told(state.declared(), record.under(before))).containsOnlyKeys("w1", "w2", "w3", "w4");
        assertThat(told(state.declared(), record.under(now))).containsOnlyKeys("w1", "w2", "w4");
    }
}
