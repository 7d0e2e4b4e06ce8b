package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import org.junit.jupiter.api.Test;

class ReadyToFailOverTest {

    @Test
    void a_group_that_is_active_nowhere_cannot_fail_over() {
        assertThat(condition("group: {nodes: [n1, n2, n3]}").reason()).isEqualTo(Reason.NotActive);
    }

    @Test
    void with_a_vote_to_spare_and_a_successor_it_can() {
        var condition = condition("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "online, fenceable"}
                record: {epoch: 1, claim: held n1}
                """);
        assertThat(condition.answer()).isEqualTo(Answer.TRUE);
        assertThat(condition.message()).isEqualTo("If n1 fails, the group starts on n2 once n1 is fenced.");
    }

    @Test
    void without_a_vote_to_spare_no_loss_is_survived() {
        assertThat(condition("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n2: silent 60s}
                record: {epoch: 1, claim: held n1}
                """).message()).isEqualTo("The group would lose quorum if n1 or n3 failed.");
    }

    @Test
    void of_two_owners_none_may_be_lost_unless_the_control_plane_votes() {
        var two = "group: {nodes: [n1, n2], witness: %s, accepts: [Unfenced]}\nrecord: {epoch: 1, claim: held n1}\n";
        assertThat(condition(two.formatted("None")).reason()).isEqualTo(Reason.NoMargin);
        assertThat(condition(two.formatted("ControlPlane")).answer()).isEqualTo(Answer.TRUE);
    }

    @Test
    void without_quorum_there_is_none_to_lose() {
        assertThat(condition("""
                group: {nodes: [n1, n2, n3], onLoss: Freeze}
                nodes: {n2: silent 60s, n3: silent 60s}
                record: {epoch: 1, claim: held n1}
                """).reason()).isEqualTo(Reason.NotQuorate);
    }

    @Test
    void where_nobody_could_follow_it_says_why_of_each() {
        assertThat(condition("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n2: "online, cordoned", n3: "online, barrier no disk"}
                record: {epoch: 1, claim: held n1}
                """).message()).contains("n2 is cordoned", "n3 (no disk)");
    }

    @Test
    void without_anything_that_could_prove_the_stop_it_needs_a_person() {
        assertThat(condition("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: held n1}
                """)).returns(Reason.NoFencing, Condition::reason).returns(Answer.FALSE, Condition::answer)
                .returns("If n1 failed, an administrator would have to confirm that it is"
                        + " powered off. Create a FencingMethod that selects the node.", Condition::message);
        assertThat(condition("""
                group: {nodes: [n1, n2, n3], accepts: [OutOfService]}
                nodes: {n1: "online, fenceable"}
                record: {epoch: 1, claim: held n1}
                """).reason()).isEqualTo(Reason.NoFencing);
        assertThat(condition("""
                group: {nodes: [n1, n2, n3], accepts: [NodeDeleted]}
                record: {epoch: 1, claim: held n1}
                """).answer()).isEqualTo(Answer.TRUE);
    }

    /** The first node that is lost must not be the one that shows it. */
    @Test
    void a_method_that_could_not_be_used_or_waits_for_a_person_is_no_proof_to_come() {
        var text = """
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "online, %s"}
                record: {epoch: 1, claim: held n1}
                """;
        assertThat(condition(text.formatted("broken method"))).returns(Reason.NoFencing, Condition::reason)
                .extracting(Condition::message).asString().contains("is not Ready", "kubectl get fencingmethods");
        assertThat(condition(text.formatted("fenceable by a person"))).returns(Reason.NoFencing, Condition::reason)
                .extracting(Condition::message).asString().contains("needs manual confirmation");
    }

    @Test
    void while_people_work_on_it_nothing_is_moved() {
        assertThat(condition("""
                group: {nodes: [n1, n2, n3], run: Paused}
                nodes: {n1: "online, fenceable"}
                record: {epoch: 1, claim: held n1}
                """).reason()).isEqualTo(Reason.Paused);
    }

    private static Condition condition(String text) {
        return ReadyToFailOver.of(Situation.of(Given.of(text))).condition();
    }
}
