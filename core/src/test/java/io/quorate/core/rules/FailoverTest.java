package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import org.junit.jupiter.api.Test;

class FailoverTest {

    private static final String ACTIVE = """
            group: {nodes: [n1, n2, n3]%s}
            nodes: {n1: "%s"}
            record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
            pods: {db-0: "on n1, held, epoch 1, ready"}
            """;

    private static final String ALONE = ACTIVE.replace("nodes: {",
            "nodes: {n2: 'online, cordoned', n3: 'online, cordoned', ");

    @Test
    void a_node_that_serves_or_may_yet_is_not_left_and_nothing_is_said_of_it() {
        assertThat(refusal(ACTIVE, "online")).isEmpty();
        assertThat(refusal(ACTIVE, "not-ready 5s")).isEmpty();
    }

    @Test
    void a_lost_node_is_left_only_where_its_stop_can_be_proven() {
        assertThat(refusal(ACTIVE, "silent 60s, fenceable")).isEmpty();
        assertThat(refusal(ACTIVE, "silent 60s")).contains("Failover from n1: EvidenceMissing", "confirm-stopped n1");
        assertThat(refusal(ACTIVE, "missing")).contains("Failover from n1: EvidenceMissing", "no Node object n1");
    }

    @Test
    void a_node_that_is_not_ready_is_left_only_where_it_can_be_fenced() {
        assertThat(refusal(ACTIVE, "not-ready 60s, fenceable")).isEmpty();
        assertThat(refusal(ACTIVE, "not-ready 60s")).contains("Failover from n1: EvidenceMissing", "power off n1");
    }

    @Test
    void no_node_is_left_where_nobody_could_follow() {
        assertThat(refusal(ALONE, "silent 60s, fenceable")).contains("Failover from n1: NoEligibleOwner",
                "Node n2 is cordoned");
    }

    @Test
    void a_node_that_is_no_owner_any_more_is_left_if_somebody_can_follow() {
        assertThat(refusal(ACTIVE.replace("on n1", "on n9").replace("held n1", "held n9"), "online")).isEmpty();
        assertThat(refusal(ALONE.replace("on n1", "on n9").replace("held n1", "held n9"), "online, cordoned"))
                .contains("Failover from n9: NoEligibleOwner", "n9 is no longer in spec.nodes", "Node n2 is cordoned");
    }

    @Test
    void who_is_not_to_move_at_all_is_told_that_alone() {
        var s = Situation.of(Given.of(ACTIVE.formatted(", run: Paused", "silent 60s")));
        assertThat(Failover.refusal(s)).isEmpty();
    }

    private static String refusal(String text, String node) {
        return Failover.refusal(Situation.of(Given.of(text.formatted("", node))))
                .map(r -> r.what() + ": " + r.reason() + " " + r.message()).orElse("");
    }
}
