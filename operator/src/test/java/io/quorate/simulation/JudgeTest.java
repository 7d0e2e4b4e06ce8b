package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JudgeTest {

    @Test
    void a_group_in_a_pool_may_write_only_the_records_of_its_owners() {
        var cluster = new HealthyCluster();
        var world = cluster.world;
        cluster.start("db", "owners: {count: 3, selector: {matchExpressions: [{key: spare, operator: DoesNotExist}]}}",
                1);
        world.buy("n4");
        cluster.start("web", "nodes: [n4, n3, n2]", 1);
        world.judge.writing = world.look(cluster.operator, "db");

        world.judge.recorded(world.server.maps.get("node-n3"));

        assertThatThrownBy(() -> world.judge.recorded(world.server.maps.get("node-n4")))
                .hasMessageContainingAll("5 (locality)", "n4");
    }
}
