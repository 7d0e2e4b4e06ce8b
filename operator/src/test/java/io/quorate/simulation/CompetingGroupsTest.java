package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.core.record.Claim;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompetingGroupsTest {

    private final HealthyCluster cluster = new HealthyCluster();

    private void start(String group, int cpus, String... nodes) {
        cluster.world.groups.declare(group,
                new ResourceGroupSpec(List.of(nodes), null, null, null, null, null, null, null, null, null,
                        null, null),
                true, Integer.toString(cpus));
        cluster.advance(30);
    }

    /** The node records list only the first group, so the others must be found elsewhere. */
    @ParameterizedTest
    @CsvSource({"n2, Unknown", "n3, True"})
    void a_next_owner_with_room_for_one_is_no_promise_if_another_group_of_the_node_lists_it(String othersNextOwner,
            String ready) {
        start("big", Kubelet.CPUS - 1, "n2", "n3", "n1");
        cluster.world.buy("n4");
        start("other", 1, "n1", othersNextOwner, "n4");

        start("db", 1, "n1", "n2", "n3");

        assertThat(cluster.world.server.groups.get("db").getStatus().conditions())
                .filteredOn(c -> c.getType().equals("ReadyToFailOver"))
                .extracting(Condition::getStatus).containsExactly(ready);
    }

    @ParameterizedTest
    @ValueSource(strings = {"podsBound", "statefulSet", "createDryRun"})
    void a_reservation_counts_although_a_read_keeps_failing(String read) {
        start("big", Kubelet.CPUS, "n2", "n3", "n1");
        start("db", 1, "n1", "n2", "n3");
        cluster.failing = read::equals;

        cluster.world.machines.get("n1").power(false);
        cluster.advance(90);

        assertThat(cluster.world.judge.record("db").held()).map(Claim::node).contains("n3");
    }
}
