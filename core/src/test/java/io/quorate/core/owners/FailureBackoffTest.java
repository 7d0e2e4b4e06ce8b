package io.quorate.core.owners;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureBackoffTest {

    private static final String RUNS = """
            group: {nodes: [n1, n2, n3]}
            record: {epoch: 9, claim: held n2, history: [%s], instances: [db-0 on n2]}
            pods: {db-0: "on n2, held, epoch 9, ready"}
            """;

    /** Failures a minute apart, the last one just now; how long what runs is not stopped for that node. */
    @ParameterizedTest
    @CsvSource({"1,1h", "2,2h", "3,4h", "4,8h", "5,16h", "6,24h", "7,24h"})
    void with_each_failure_the_node_is_tried_later(int failures, String wait) {
        var s = situation(IntStream.range(0, failures)
                .mapToObj(i -> 9 - i + " from n1 to n2 because StartTimeout " + i + "m ago")
                .collect(Collectors.joining(", ")));

        assertThat(FailureBackoff.of(s.state(), s.record(), "n1", "").orElseThrow().until())
                .contains(Given.NOW.plus(Given.span(wait)));
        assertThat(FailureBackoff.of(s.state(), s.record(), "n3", "")).isEmpty();
    }

    @Test
    void a_node_that_was_left_for_another_reason_has_not_failed() {
        var s = situation("9 from n1 to n2 because NodeSilent 1m ago");

        assertThat(FailureBackoff.of(s.state(), s.record(), "n1", "")).isEmpty();
    }

    @Test
    void after_its_time_it_is_a_node_like_any_other() {
        var s = situation("9 from n1 to n2 because StartTimeout 60m ago");

        assertThat(FailureBackoff.of(s.state(), s.record(), "n1", "")).isEmpty();
    }

    private static Situation situation(String history) { return Situation.of(Given.of(RUNS.formatted(history))); }
}
