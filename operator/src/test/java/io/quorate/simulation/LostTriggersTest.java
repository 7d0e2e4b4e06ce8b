package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows which outdated fields {@link LostTriggers} accepts, for a group that requests CPU. */
class LostTriggersTest {

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;
    private final LostTriggers triggers = new LostTriggers(world, cluster.operator);

    @BeforeEach
    void startGroup() {
        cluster.start("db", "nodes: [n1, n2, n3], quorum: {rule: Majority}", 1);
        cluster.advance(60);
    }

    @Test
    void a_cordon_that_triggered_nothing_is_found() {
        world.cordon("n2", true);
        cluster.operator.informers.deliver(true);

        assertThatThrownBy(() -> triggers.check("db")).hasMessageContaining("field=n2, from=Eligible, to=Cordoned");
    }

    @ParameterizedTest
    @CsvSource({"NoRoom, UNWATCHED_CAPACITY", "Unproven, SILENCE_PENDING"})
    void a_standby_explains_only_its_own_entry_and_the_outlook(String reason, Exemption exemption) {
        world.machines.get("n2").power(false);

        triggers.compare("db", Map.of("n2", "Eligible", "ReadyToFailOver", "True SuccessorReady"),
                Map.of("n2", reason, "ReadyToFailOver", "False NoSuccessor"));

        assertThat(world.exemptions).containsExactly(exemption);
        assertThatThrownBy(
                () -> triggers.compare("db", Map.of("n2", "Eligible", "n3", "Eligible", "Ready", "False Starting"),
                        Map.of("n2", reason, "n3", "Unproven", "Ready", "True Active")))
                .hasMessageContainingAll("field=n3", "field=Ready").hasMessageNotContaining("field=n2");
    }
}
