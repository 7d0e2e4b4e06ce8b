package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JudgeTest {

    private static final String POOL = "owners: {count: 3, selector: {matchExpressions: [{key: spare, operator: DoesNotExist}]}}";

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    @Test
    void a_group_in_a_pool_may_write_only_the_records_of_its_owners() {
        cluster.start("db", POOL,
                1);
        world.buy("n4");
        cluster.start("web", "nodes: [n4, n3, n2]", 1);
        world.judge.writing = world.look(cluster.operator, "db");

        world.judge.recorded(world.server.maps.get("node-n3"));

        assertThatThrownBy(() -> world.judge.recorded(world.server.maps.get("node-n4")))
                .hasMessageContainingAll("5 (locality)", "n4");
    }

    @Test
    void the_status_commits_the_first_owners_while_the_record_cannot_be_created() {
        cluster.failing = "quorate-group-db"::equals;
        cluster.start("db", POOL, 1);
        assertThat(world.server.maps).doesNotContainKey("quorate-group-db");

        assertThat(world.judge.listed("db")).containsOnly("n1", "n2", "n3");

        IntStream.rangeClosed(4, 9).forEach(i -> world.buy("n" + i));
        cluster.advance(30);
        cluster.failing = _ -> false;
        cluster.advance(30);
        assertThat(world.judge.record("db").owners()).containsOnly("n1", "n2", "n3");
    }
}
