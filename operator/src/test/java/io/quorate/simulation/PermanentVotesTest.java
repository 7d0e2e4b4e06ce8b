package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.core.record.Claim;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that finds no successor leaves permanent votes behind. Once an agent is back, the group must be able to fail over again. */
class PermanentVotesTest {

    @ParameterizedTest(name = "with a reboot: {0}")
    @ValueSource(booleans = {false, true})
    void the_group_fails_over_by_votes_after_its_agent_has_returned(boolean reboot) {
        var cluster = new HealthyCluster(3, true);
        var world = cluster.world;
        world.server.methods.clear();
        world.groups.declare("db", Serialization.unmarshal("nodes: [n1, n2, n3]", ResourceGroupSpec.class), true, "1");
        cluster.advance(60);
        var active = world.machines.get("n1");
        assertThat(world.judge.record("db").currentConfig()).isPresent();

        active.agent.beginShutdown(Duration.ofSeconds(20));
        world.away(4);
        assertThat(world.machines.get("n2").disk.voterStates.values()).singleElement()
                .matches(state -> state.vote().isPermanent());
        if (reboot) {
            active.power(false);
            active.power(true);
        }
        world.agents.heal(active);
        cluster.advance(120);
        assertThat(world.judge.record("db").held()).map(Claim::node).contains("n1");
        active.power(false);
        cluster.advance(120);

        assertThat(world.running("db")).hasSize(1);
    }
}
