package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.ConditionType;
import java.util.List;
import org.junit.jupiter.api.Test;

class WellnessTest {

    private static final String OWNERS = "nodes: [n1, n2, n3], quorum: {rule: Majority, onLoss: Suspend}, failover: {policy: NextInOrder}";

    /** Started beside the cache, the group would keep the database from ever joining the cache again. */
    @Test
    void contradictory_constraints_stall_a_group_even_while_the_group_that_it_avoids_is_away() {
        var cluster = new HealthyCluster();
        var world = cluster.world;
        world.buy("n4");
        cluster.start("db", OWNERS.replace("n2, n3", "n4"), 1);
        cluster.start("cache", OWNERS + ", constraints: {sameNode: [{group: db, strength: Required}]}", 1);
        world.machines.get("n4").power(false);
        cluster.advance(60);
        assertThat(world.running("db")).isEmpty();
        assertThat(world.running("cache")).hasSize(1);

        cluster.start("web", OWNERS + ", constraints: {sameNode: [{group: cache, strength: Required}],"
                + " differentNode: [{group: db, strength: Required}]}", 1);

        assertThat(cluster.operator.report("web").condition(ConditionType.Stalled).reason())
                .isEqualTo(Reason.Contradiction);
        assertThat(new Wellness(world, cluster.operator).well("web")).isTrue();
        assertThat(world.exemptions).containsExactly(Exemption.CONSTRAINTS_CONTRADICT);
    }

    @Test
    void a_group_for_which_no_owner_has_room_is_stalled_until_somebody_makes_some() {
        var cluster = new HealthyCluster();
        var world = cluster.world;
        List.of("a", "b", "c").forEach(group -> cluster.start(group, OWNERS, Kubelet.CPUS));
        cluster.start("db", OWNERS, 1);
        cluster.advance(600);

        assertThat(world.running("db")).isEmpty();
        assertThat(cluster.operator.report("db").condition(ConditionType.Stalled).reason())
                .isEqualTo(Reason.NoEligibleOwner);
        assertThat(new Wellness(world, cluster.operator).well("db")).isTrue();

        world.groups.run("a", RunPolicy.Stopped);
        cluster.advance(90);
        assertThat(world.running("db")).hasSize(1);
    }
}
