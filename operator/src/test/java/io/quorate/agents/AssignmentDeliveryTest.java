package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.GivenReports;
import io.quorate.core.agents.GroupReports;
import io.quorate.core.state.Recorded;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AssignmentDeliveryTest {

    /** Without the other agents, a new leader could not compute that config. */
    @Test
    void unrecorded_config_that_the_active_node_reports_is_assigned_again() throws InterruptedException {
        var state = Given.of(AssignmentPlannerTest.RUNNING.replace("w", "n"));
        var reported = GivenReports.ofRunningGroup("- {ago: 0s, from: n1, lease: true}").at(Duration.ZERO);
        var config = reported.reportedConfig().orElseThrow();
        var group = new GroupReports(reported.uid(), ((Recorded.Present) state.recorded()).record(), reported.watch(),
                reported.latest());
        var delivery = new AssignmentDelivery(_ -> "key", Optional.of(config.timing()));

        delivery.publish(state.declared(), group, Optional.empty());

        assertThat(delivery.slot("n1").await("", Duration.ZERO).assignments().get(group.uid()).config())
                .contains(config);
    }
}
