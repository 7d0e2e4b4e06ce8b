package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.Strength;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Pinned schedules in which an informer cache lags behind the API server. They are scripted because a seed yields another
 * schedule after almost every change to the operator. Each ends well before the periodic reconciliation is due.
 */
class LateCacheTest {

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    @Test
    void a_group_follows_another_whose_move_reaches_the_cache_late() {
        moveBehindStalledCache();
    }

    private void moveBehindStalledCache() {
        declare("db", null);
        declare("cache", new ConstraintsSpec(null, List.of(new NeighbourSpec("db", Strength.Required)), null));
        cluster.advance(40);
        assertThat(nodesOf("cache")).containsExactly("n1");

        cluster.operator.informers.stall(SimulatedInformers.Kind.GROUPS, Duration.ofSeconds(60));
        world.server.ask("db", "n2", null, 3600);
        cluster.advance(50);
        assertThat(nodesOf("db")).containsExactly("n2");
        assertThat(nodesOf("cache")).as("nodes of cache while the informer lags").containsExactly("n1");

        cluster.advance(50);
        assertThat(nodesOf("cache")).as("nodes of cache after the informer has caught up").containsExactly("n2");
    }

    /** Runs the schedule for {@code MutantsTest}, and returns its failure. */
    static Optional<String> noticed() {
        try {
            new LateCacheTest().moveBehindStalledCache();
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of("pinned schedule: " + e.getMessage().strip());
        }
    }

    private void declare(String name, ConstraintsSpec constraints) {
        world.groups.declare(name, new ResourceGroupSpec(List.of("n1", "n2", "n3"), null, null, null, null, null, null,
                null, constraints, null, null, null), true, "1");
    }

    private List<String> nodesOf(String group) {
        return world.machines.values().stream()
                .filter(m -> m.running(world.millis).anyMatch(c -> c.group.equals(group))).map(m -> m.node).toList();
    }
}
