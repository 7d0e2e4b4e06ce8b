package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.agents.AgentReport;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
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

    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(8));
    private static final Map<String, AgentReport> AGENTS = agents("w1", "w2", "w3", "w4");
    static final String RUNNING = """
            group: {nodes: [w1, w2, w3]}
            record:
              epoch: 2
              claim: held w1
              instances:
              - db-0 on w1
            """;

    private static Map<String, AgentReport> agents(String... nodes) {
        return Stream.of(nodes).collect(Collectors.toMap(Function.identity(), AssignmentPlannerTest::agent));
    }

    private static AgentReport agent(String node, int number) {
        return new SyncRequest(number, "10.0.0." + node.charAt(1), 7412, "", List.of(), null).toReport(node,
                Duration.ZERO);
    }

    private static AgentReport agent(String node) {
        var number = node.charAt(1) - '0';
        return agent(node, number);
    }

    private static Map<String, Assignment> plan(String given, Map<String, AgentReport> agents,
            Optional<VotingConfig> previous) {
        var state = Given.of(given);
        return AssignmentPlanner.of(state.declared(), ((Recorded.Present) state.recorded()).record(), "secret", agents,
                previous,
                Optional.of(TIMING), 0);
    }

    private static Map<String, Assignment> plan(Declaration declared, GroupRecord record) {
        return AssignmentPlanner.of(declared, record, "secret", AGENTS, Optional.empty(), Optional.of(TIMING), 0);
    }

    private static Map<String, Assignment> plan(String given) {
        return plan(given, AGENTS, Optional.empty());
    }

    private static VotingConfig config(long epoch, String... voters) {
        return new VotingConfig(epoch, Stream.of(voters).map(v -> agent(v).member()).toList(), TIMING);
    }

    @Test
    void group_with_withdrawn_votes_gets_no_config() {
        assertThat(plan(RUNNING + "  votes: withdrawn").get("w1")).returns(Optional.empty(), Assignment::config)
                .returns(true, Assignment::withdrawn);
    }

    @Test
    void assignments_list_the_settled_epochs() {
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

        assertThat(plan(moved).get("w3").settledEpochs()).isEqualTo(Map.of(1L, "w2"));
    }

    @Test
    void active_node_gets_a_config_in_which_all_owners_vote() {
        var assignments = plan(RUNNING);

        assertThat(assignments).containsOnlyKeys("w1", "w2", "w3");
        assertThat(assignments.get("w1").config()).contains(config(2, "w1", "w2", "w3"));
        assertThat(assignments.get("w1").pods()).hasSize(1);
        assertThat(assignments.get("w1").peers()).containsOnlyKeys(agent("w1").member(), agent("w2").member(),
                agent("w3").member());
        assertThat(List.of(assignments.get("w2"), assignments.get("w3"))).allSatisfy(assignment -> {
            assertThat(assignment.epoch()).isEqualTo(2);
            assertThat(assignment.config()).isEmpty();
            assertThat(assignment.pods()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: [w1, w2]", "nodes: [w1, w2, w3], quorum: AtLeastOne",
            "nodes: [w1, w2, w3], onLoss: Freeze", "nodes: [w1, w2, w3, w4], witness: ControlPlane"})
    void group_that_may_run_without_a_majority_gets_no_config(String group) {
        var assignments = plan(RUNNING.replace("nodes: [w1, w2, w3]", group));

        assertThat(assignments.get("w1").config()).isEmpty();
        assertThat(assignments.get("w1").pods()).hasSize(1);
    }

    @Test
    void group_gets_no_config_if_an_owner_has_no_agent() {
        var assignments = plan(RUNNING, agents("w1", "w2", "w4"), Optional.empty());

        assertThat(assignments).containsOnlyKeys("w1", "w2");
        assertThat(assignments.get("w1").config()).isEmpty();
    }

    @Test
    void voters_do_not_change_within_an_epoch() {
        var previous = config(2, "w1", "w2", "w4");

        var assignments = plan(RUNNING, AGENTS, Optional.of(previous));

        assertThat(assignments).as("a former owner keeps voting").containsOnlyKeys("w1", "w2", "w3", "w4");
        assertThat(assignments.get("w1").config()).contains(previous);
        assertThat(plan(RUNNING, AGENTS, Optional.of(config(1, "w1", "w2", "w4"))).get("w1").config())
                .contains(config(2, "w1", "w2", "w3"));
    }

    @Test
    void owner_that_has_not_synced_keeps_its_identity_from_the_previous_config() {
        assertThat(plan(RUNNING, agents("w1", "w3"), Optional.of(config(1, "w1", "w2", "w3"))).get("w1").config())
                .contains(config(2, "w1", "w2", "w3"));
    }

    @Test
    void released_claim_keeps_its_config_until_its_pods_have_stopped() {
        var stopping = RUNNING.replace("held w1", "released w1 because QuorumLost");

        assertThat(plan(stopping).get("w1").config()).isPresent();
        assertThat(plan(stopping.replace("db-0 on w1", "db-0 on w1, stopped StopProof")).get("w1"))
                .satisfies(assignment -> assertThat(assignment.config()).isEmpty())
                .satisfies(assignment -> assertThat(assignment.pods()).isEqualTo(Set.of()));
    }

    @Test
    void node_that_has_lost_its_disk_becomes_a_voter_only_in_the_next_epoch() {
        var agents = new HashMap<>(AGENTS);
        agents.put("w3", agent("w3", 99));
        var previous = config(2, "w1", "w2", "w3");

        assertThat(plan(RUNNING, agents, Optional.of(previous)).get("w1").config()).contains(previous);
        assertThat(plan(RUNNING, agents, Optional.empty()).get("w1").config().orElseThrow().voters())
                .contains(new Member("w3", 99));
    }

    /** The active node may not have received the new config yet. */
    @Test
    void former_voter_keeps_its_assignment_until_the_new_config_is_recorded() {
        var state = Given.of(RUNNING.replace("w3]}", "w4]}"));
        var record = ((Recorded.Present) state.recorded()).record();
        var previous = new VotingRecord(1, Optional.of(config(1, "w1", "w2", "w3")), Set.of("db-0"));
        var current = new VotingRecord(2, Optional.of(config(2, "w1", "w2", "w4")), Set.of("db-0"));

        assertThat(plan(state.declared(), record.under(previous))).containsOnlyKeys("w1", "w2", "w3", "w4");
        assertThat(plan(state.declared(), record.under(current))).containsOnlyKeys("w1", "w2", "w4");
    }

    /** An operator that removes the agents must withdraw the config in the record first. */
    @Test
    void recorded_config_is_assigned_although_the_agents_are_being_removed() {
        var state = Given.of(RUNNING + "  votes: [db-0]");

        var assignments = AssignmentPlanner.of(state.declared(), ((Recorded.Present) state.recorded()).record(),
                "secret", AGENTS,
                Optional.empty(), Optional.empty(), 0);

        assertThat(assignments.get("w1").config()).contains(config(2, "w1", "w2", "w3"));
    }
}
