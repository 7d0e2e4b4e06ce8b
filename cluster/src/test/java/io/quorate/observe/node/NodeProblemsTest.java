package io.quorate.observe.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.api.v1alpha1.UnhealthyConditionSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeProblemsTest {

    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");

    @ParameterizedTest
    @CsvSource({"StorageLost, 29, true", "StorageLost, 30, false", "DiskPressure, 1, false"})
    void a_listed_condition_that_has_cleared_counts_as_changed_for_half_an_hour(String type, int minutes,
            boolean changed) {
        var problems = new NodeProblems(List.of(new UnhealthyConditionSpec("StorageLost", "True", "30s")));
        var node = new NodeBuilder().withNewStatus().addNewCondition().withType(type).withStatus("False")
                .withLastTransitionTime(NOW.minus(Duration.ofMinutes(minutes)).toString()).endCondition().endStatus()
                .build();

        assertThat(problems.on(node)).isEmpty();
        assertThat(problems.hasChanged(node, NOW)).isEqualTo(changed);
    }
}
