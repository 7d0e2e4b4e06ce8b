package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.agents.VoteHealth;
import io.quorate.wire.SyncRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AgentRegistryHealthTest extends AgentRegistryFixture {
    private static final String RUNNING = AssignmentPlannerTest.RUNNING + "  votes: [db-0]";

    @Test
    void agents_that_stop_syncing_trigger_their_group_once_within_30_seconds() {
        List.of(1, 2, 3).forEach(this::sync);
        reconcile(RUNNING);
        now = now.plusSeconds(21);
        List.of(1, 2).forEach(this::sync);
        assertThat(registry.pollTimeouts()).isEmpty();

        now = now.plusSeconds(7);

        assertThat(registry.pollTimeouts()).hasSize(1);
        assertThat(registry.pollTimeouts()).isEmpty();
        assertThat(reconcile(RUNNING).seal().obstacles()).containsOnlyKeys("w3");
    }

    @Test
    void a_vote_without_expiry_is_observed_once_a_voter_reports_it() {
        List.of(1, 2, 3).forEach(this::sync);
        assertThat(reconcile(RUNNING).seal().permanentVotes()).isFalse();

        registry.recordSync("w2", new SyncRequest(2, "10.0.0.2", 7412, "", List.of(), null, Set.of(),
                new VoteHealth(Set.of(GROUP), Set.of(), Map.of(), false)));

        assertThat(reconcile(RUNNING).seal().permanentVotes()).isTrue();
    }

    @Test
    void packet_loss_concerns_the_groups_that_the_node_runs_with_that_peer() {
        reconcile(RUNNING);
        reportLoss(2, "w3");
        reportLoss(1, "w9");
        assertThat(registry.lossyGroups()).isEmpty();

        reportLoss(1, "w3");

        assertThat(registry.lossyGroups()).singleElement().extracting(LossyGroup::message).asString()
                .contains("between w1 and w3", "spec.awayFrom: w1");
    }

    private void reportLoss(int node, String peer) {
        registry.recordSync("w" + node, new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(), null, Set.of(),
                new VoteHealth(Set.of(), Set.of(peer), Map.of(), false)));
    }
}
