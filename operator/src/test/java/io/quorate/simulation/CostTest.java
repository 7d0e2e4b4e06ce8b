package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.ResourceGroupSpec;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bounds the number of API requests that the operator makes for one group. A failure lists the requests. */
class CostTest {

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    @BeforeEach
    void startGroup() {
        world.groups.declare("db", new ResourceGroupSpec(List.of("n1", "n2", "n3"), null, null, null, null, null, null,
                null, null, null, null, null), true, "1");
        cluster.advance(30);
        assertThat(world.running("db")).hasSize(1);
    }

    /** Five of the reads are dry runs and their input, which the groups of a namespace share or take turns with. */
    @Test
    void starting_a_group() {
        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(12);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(20);
    }

    /** The periodic reconciliation reads the inputs that have no watch, such as other pods and the admission dry run. */
    @Test
    void an_idle_group_over_ten_minutes() {
        resetCounts();
        cluster.advance(600);
        assertThat(cluster.writes).isEmpty();
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(9);
    }

    @Test
    void a_failover_with_fencing_by_a_job() {
        resetCounts();
        world.machines.get("n1").power(false);
        cluster.advance(60);
        assertThat(world.running("db")).hasSize(1);
        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(24);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(53);
    }

    private void resetCounts() {
        cluster.reads.clear();
        cluster.writes.clear();
    }
}
