package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.api.v1alpha1.FailoverSpec;
import io.quorate.api.v1alpha1.OnLoss;
import io.quorate.api.v1alpha1.QuorumSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.observe.policy.Declarations;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted scenarios for a group that selects its owners by label. */
class NodePoolCostTest {
    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    @BeforeEach
    void startGroup() {
        var defaults = new ResourceGroupSpec(null, null, new QuorumSpec(null, null, null, null, OnLoss.Suspend, null),
                null,
                new FailoverSpec(null, "20s", null, null, null, null, null), null, null, null, null, null, null, null);
        world.groups.declare("db", Pools.selecting(defaults, 3), true, "1");
        world.power.makeReliable();
        cluster.advance(30);
        assertThat(world.running("db")).hasSize(1);
    }

    @Test
    void a_node_that_joins_a_cluster_of_a_thousand_does_not_even_wake_a_complete_group() {
        var template = world.server.nodes.get("n1");
        IntStream.range(4, 1000).forEach(i -> world.server
                .store(new NodeBuilder(template).editMetadata().withName("other-" + i).endMetadata().build()));
        cluster.advance(4);
        cluster.reads.clear();
        cluster.writes.clear();

        world.buy("n4");
        world.pass(30, List.of(cluster.operator), true);

        assertThat(cluster.operator.queue.isDue("db")).isFalse();
        cluster.advance(2);
        assertThat(cluster.reads).isEmpty();
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void a_replacement_in_a_large_pool_reads_only_a_few_candidates() {
        IntStream.rangeClosed(4, 100).forEach(i -> world.buy("n" + i));
        cluster.advance(30);
        var standby = standby();
        cluster.reads.clear();
        cluster.writes.clear();

        world.cordon(standby, true);
        cluster.advance(6);

        assertThat(world.judge.record("db").owners()).hasSize(3).doesNotContain(standby);
        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(4);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(35);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void the_active_node_loses_power_after_this_many_writes_of_a_replacement(int writes) {
        world.buy("n4");
        cluster.advance(30);
        var active = world.machines.get(world.judge.record("db").held().orElseThrow().node());
        var standby = standby();
        cluster.writes.clear();
        cluster.failing = _ -> {
            var due = active.powered && cluster.writes.size() >= writes;
            if (due) {
                active.power(false);
            }
            return due;
        };

        world.cordon(standby, true);
        cluster.advance(90);

        assertThat(active.powered).isFalse();
        assertThat(world.running("db")).hasSize(1);
        assertThat(world.judge.record("db").owners()).contains("n4").doesNotContain(standby);
    }

    @Test
    void the_status_lists_the_owners_before_the_first_pod_can_run() {
        world.groups.declare("new", world.server.groups.get("db").getSpec(), true, "0");
        // The operator is cut off as soon as it may open the gate.
        cluster.failing = _ -> shownEpoch("new") > 0;

        cluster.advance(10);

        assertThat(shownEpoch("new")).isOne();
        assertThat(world.server.groups.get("new").getStatus().owners()).hasSize(3);
    }

    @Test
    void the_status_lists_a_new_owner_before_the_next_pod_can_run() {
        world.buy("n4");
        cluster.advance(30);
        world.groups.run("db", RunPolicy.Stopped);
        cluster.advance(30);
        // The operator is cut off between the replacement and its status.
        cluster.failing = _ -> world.judge.record("db").owners().contains("n4");
        world.cordon(standby(), true);
        cluster.advance(2);

        cluster.failing = _ -> shownEpoch("db") > 1;
        world.groups.run("db", RunPolicy.Always);
        cluster.advance(20);

        assertThat(shownEpoch("db")).isEqualTo(2);
        assertThat(Declarations.owners(world.server.groups.get("db"))).contains("n4");
    }

    private long shownEpoch(String group) {
        return Optional.ofNullable(world.server.groups.get(group).getStatus()).map(s -> s.epoch()).orElse(0L);
    }

    private String standby() { return world.judge.record("db").owners().getLast(); }
}
