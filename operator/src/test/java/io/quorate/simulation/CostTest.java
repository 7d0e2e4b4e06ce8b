package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.ResourceGroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Bounds the number of API requests that the operator makes for one group. A failure lists the requests. Events and the group's finalizer
 * are not counted. The pods request resources, so the owners' pods are listed too. A tick lasts as long as a live pass may, so a group
 * reads its inputs again more often than on a real API server.
 */
class CostTest {

    private HealthyCluster cluster = new HealthyCluster();

    private void start(String group) {
        resetCounts();
        cluster.world.groups.declare(group,
                new ResourceGroupSpec(List.of("n1", "n2", "n3"), null, null, null, null, null, null, null,
                        null, null, null, null),
                true, "1");
        cluster.advance(30);
        assertThat(cluster.world.running(group)).hasSize(1);
    }

    /** Three writes create the node records. Five reads are dry runs and their input, which the groups of a namespace share. */
    @Test
    void starting_the_first_group_of_its_nodes_and_namespace() {
        start("db");

        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(12);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(17);
    }

    @Test
    void starting_another_group() {
        start("db");

        start("queue");

        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(9);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(11);
    }

    /** The periodic reconciliation reads the inputs that have no watch, such as other pods and the admission dry run. */
    @Test
    void an_idle_group_over_ten_minutes() {
        start("db");
        resetCounts();

        cluster.advance(600);

        assertThat(cluster.writes).isEmpty();
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(9);
    }

    @Test
    void a_failover_with_fencing_by_a_job() {
        start("db");

        failOver();

        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(24);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(44);
    }

    @Test
    void a_failover_by_votes() {
        cluster = new HealthyCluster(1, Optional.of(Duration.ofSeconds(6)));
        start("db");

        failOver();

        assertThat(cluster.writes).hasSizeLessThanOrEqualTo(19);
        assertThat(cluster.reads).hasSizeLessThanOrEqualTo(39);
    }

    private void failOver() {
        resetCounts();
        cluster.world.machines.get("n1").power(false);
        cluster.advance(60);
        assertThat(cluster.world.running("db")).hasSize(1);
    }

    private void resetCounts() {
        cluster.reads.clear();
        cluster.writes.clear();
    }
}
