package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.core.record.Claim;
import io.quorate.record.NodeRecords;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what {@link FailoverPromise} accepts and rejects. A cordon that the check does not know of stands for a wrong choice. */
class FailoverPromiseTest {

    private static final String DB = "nodes: [n1, n2, n3]";
    private static final String LEAST_LOADED = DB + ", failover: {policy: LeastLoaded}";
    private static final String AVOIDS_WEB = DB + ", constraints: {differentNode: [{group: web, strength: Preferred}]}";

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    @Test
    void a_kept_promise_needs_no_exemption() {
        cluster.start("db", DB, 1);

        check(cluster, () -> {});

        assertThat(world.judge.record("db").held()).map(Claim::node).contains("n2");
        assertThat(world.exemptions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"4 | {}", "1 | {differentNode: [{group: db}]}"})
    void a_bystander_that_leaves_no_place_excuses_another_node(int cpus, String constraints) {
        cluster.start("db", DB, 1);
        cluster.start("web", "nodes: [n3, n2], constraints: " + constraints, cpus);

        check(cluster, () -> world.server.ask("web", "n2", null, 3600));
        cluster.advance(90);

        assertThat(world.exemptions).containsExactly(Exemption.PROMISED_NODE_TAKEN);
        assertThat(world.judge.record("db").held()).map(Claim::node).contains("n3");
    }

    @Test
    void a_bystander_that_leaves_enough_capacity_excuses_nothing() {
        cluster.start("db", DB, 1);
        cluster.start("web", "nodes: [n3, n2]", 3);

        assertThatThrownBy(() -> check(cluster, () -> {
            world.server.ask("web", "n2", null, 3600);
            cluster.advance(16);
            assertThat(Placement.of(world).has("web", "n2")).isTrue();
            world.cordon("n2", true);
        })).hasMessageContaining("but runs on n3");
    }

    @ParameterizedTest
    @ValueSource(strings = {LEAST_LOADED, AVOIDS_WEB})
    void a_group_that_arrives_first_may_change_the_choice(String spec) {
        cluster.start("db", spec, 1);
        cluster.start("web", "nodes: [n3, n2]", 1);

        check(cluster, () -> world.server.ask("web", "n2", null, 3600));

        assertThat(world.exemptions).containsExactly(Exemption.OTHER_GROUPS_CHANGED_CHOICE);
    }

    @Test
    void a_group_that_vacates_a_preferred_node_may_change_the_choice() {
        cluster.start("db", DB, 1);
        cluster.start("web", "nodes: [n2, n3]", 4);

        check(cluster, () -> world.groups.run("web", RunPolicy.Stopped));

        assertThat(world.exemptions).containsExactly(Exemption.OTHER_GROUPS_CHANGED_CHOICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {LEAST_LOADED, AVOIDS_WEB})
    void the_warning_in_the_promise_alone_excuses_nothing(String spec) {
        cluster.start("db", spec, 1);
        cluster.start("web", "nodes: [n3, n2]", 1);

        assertThatThrownBy(() -> check(cluster, () -> world.cordon("n2", true)))
                .hasMessageContainingAll("may choose another owner", "but runs on n3");
    }

    @Test
    void an_agent_that_returns_may_change_the_choice() {
        var withAgents = new HealthyCluster(1, true);
        withAgents.start("db", DB, 1);
        var preferred = withAgents.world.machines.get("n2");
        preferred.agent = null;
        preferred.agentFrom = Long.MAX_VALUE;
        withAgents.advance(60);

        check(withAgents, () -> withAgents.world.agents.heal(preferred));

        assertThat(withAgents.world.exemptions).containsExactly(Exemption.AGENT_RETURNED);
    }

    @Test
    void a_node_that_stops_counting_as_flapping_may_change_the_choice() {
        cluster.start("db", DB, 1);
        for (var losses = 0; losses < 3; losses++) {
            world.machines.get("n2").power(false);
            cluster.advance(40);
            world.machines.get("n2").power(true);
            cluster.advance(40);
        }
        var lastLoss = NodeRecords.parse(world.server.maps.get("node-n2")).orElseThrow().losses().getLast();
        cluster.advance(295 - (int) lastLoss.until(cluster.operator.clock.instant()).toSeconds());
        assertThat(cluster.operator.report("db").nextNode()).contains("n3");

        check(cluster, () -> {});

        assertThat(world.judge.record("db").held()).map(Claim::node).contains("n2");
        assertThat(world.exemptions).containsExactly(Exemption.FLAPPING_ENDED);
    }

    @Test
    void a_failback_that_falls_due_before_the_loss_is_noticed_may_change_the_choice() {
        world.machines.get("n1").power(false);
        cluster.advance(40);
        cluster.start("db", LEAST_LOADED + ", failback: {policy: Automatic, soakTime: 40s}", 1);
        world.machines.get("n1").power(true);
        cluster.start("web", "nodes: [n1, n3]", 1);
        cluster.advance(6);
        assertThat(cluster.operator.report("db").nextNode()).contains("n3");

        check(cluster, () -> {});

        assertThat(world.judge.record("db").held()).map(Claim::node).contains("n1");
        assertThat(world.exemptions).containsExactly(Exemption.FAILBACK_BEGAN);
    }

    /** @param afterLoss runs once, right after the node has lost power */
    private static void check(HealthyCluster cluster, Runnable afterLoss) {
        var first = new AtomicBoolean(true);
        new FailoverPromise(cluster.world, cluster.operator, () -> {
            if (first.getAndSet(false)) {
                afterLoss.run();
            }
            cluster.advance(6);
        }).check();
    }
}
