package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.ResourceGroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShortHoldTest {

    /** The votes end before the next heartbeat is due. Without a read of the Lease, the kubelet would seem to have outlived them. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 6, 8})
    void a_seal_proves_the_stop_before_the_next_heartbeat_is_overdue(int secondsIntoInterval) {
        var cluster = new HealthyCluster(1, Optional.of(Duration.ofSeconds(3)));
        cluster.world.groups.declare("db",
                new ResourceGroupSpec(List.of("n1", "n2", "n3"), null, null, null, null, null, null, null,
                        null, null, null, null),
                true, "1");
        cluster.advance(30 + secondsIntoInterval);

        cluster.world.machines.get("n1").power(false);
        cluster.advance(10);

        assertThat(cluster.world.judge.record("db").unsettled()).noneMatch(instance -> instance.node().equals("n1"));
    }
}
