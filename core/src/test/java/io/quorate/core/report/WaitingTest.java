package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingTest {

    private static final String TWO = """
            group: {nodes: [n1, n2, n3], resources: [db, "web after db"]}
            record: {epoch: 1, claim: %s, instances: ["db-0 on n1, resource db", "web-0 on n1, resource web"]}
            pods: {db-0: "on n1, held, epoch 1, ready, resource db", web-0: "on n1, held, epoch 1, ready, resource web"%s}
            """;

    @Test
    void nothing_waits_where_all_is_as_it_should_be() {
        assertThat(waiting("held n1", "")).isEmpty();
    }

    @Test
    void the_next_pod_waits_for_the_end_of_the_one_before() {
        assertThat(waiting("held n1", ", web-1: \"gated, resource web\""))
                .containsExactly("Start of web: The next pod waits for proof that web-0 on n1 stopped.");
    }

    @Test
    void a_pod_of_a_resource_that_there_is_not_says_so() {
        assertThat(waiting("held n1", ", log-0: \"gated, resource log\""))
                .containsExactly("Start of log: log-0 belongs to resource log, which is not listed in spec.resources.");
    }

    @Test
    void what_others_need_runs_until_they_have_stopped() {
        assertThat(waiting("released n1 because Cordoned", ""))
                .containsExactly("Stop of db: db-0 keeps running until the resources that depend on it have stopped.");
    }

    private static List<String> waiting(String claim, String pods) {
        return Waiting.of(Situation.of(Given.of(TWO.formatted(claim, pods)))).stream()
                .map(r -> r.what() + ": " + r.message()).toList();
    }
}
