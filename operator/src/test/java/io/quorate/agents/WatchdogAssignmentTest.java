package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers which groups get a config with a watchdog, and what their node's assignment contains. */
class WatchdogAssignmentTest {

    private static final LeaseTiming PLAIN = LeaseTiming.of(Duration.ofSeconds(8));
    private static final LeaseTiming WATCHED = PLAIN.withWatchdog(Duration.ofSeconds(5));
    private static final NodeStorage WITH_WATCHDOG = new NodeStorage(Optional.of(""), Map.of(), Map.of());
    private static final String STARTING = AssignmentPlannerTest.RUNNING
            + "agents: [awaited]\npods: {db-0: 'gated, held'}\n";
    private static final String SHARED = "shared: {db-0: volume data has the access mode ReadWriteMany}\n";

    private final AgentRegistry registry = new AgentRegistry(uid -> "key", Optional.of(WATCHED), () -> Duration.ZERO);

    private Assignment plan(String given, NodeStorage storage) throws InterruptedException {
        for (var node = 1; node <= 3; node++) {
            registry.recordSync("w" + node,
                    new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(), null).withStorage(storage));
        }
        registry.recordPlan(Given.of(given));
        return registry.await("w1", "", Duration.ZERO).assignments().values().iterator().next();
    }

    @Test
    void a_group_with_a_shared_volume_gets_the_watchdog_in_its_first_config() throws InterruptedException {
        assertThat(plan(STARTING + SHARED, WITH_WATCHDOG).config().map(VotingConfig::timing)).contains(WATCHED);
    }

    @Test
    void any_other_group_keeps_its_short_lock() throws InterruptedException {
        assertThat(plan(STARTING, WITH_WATCHDOG).config().map(VotingConfig::timing)).contains(PLAIN);
    }

    @Test
    void an_agent_without_a_watchdog_gets_none() throws InterruptedException {
        assertThat(plan(STARTING + SHARED, NodeStorage.NONE).config().map(VotingConfig::timing)).contains(PLAIN);
    }

    @Test
    void a_node_that_is_no_longer_an_owner_learns_that_its_claim_has_ended() throws InterruptedException {
        var left = plan("""
                group: {nodes: [w2, w3, w4]}
                record: {epoch: 2, claim: released w1 because OwnerRemoved, votes: {pods: [], watchdog: 5}}
                """, WITH_WATCHDOG);

        assertThat(left.config()).isEmpty();
    }

    @Test
    void the_node_learns_that_its_kubelet_has_stopped_the_pod_although_the_record_is_unchanged()
            throws InterruptedException {
        assertThat(plan(STARTING + SHARED, WITH_WATCHDOG).stoppedPods()).isEmpty();

        var stopped = STARTING.replace("gated, held", "on w1, held, epoch 2, deleted, failed by kubelet") + SHARED;

        assertThat(plan(stopped, WITH_WATCHDOG).stoppedPods()).containsExactly("db-0");
    }
}
