package io.quorate.core.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.GivenFence;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.fence.FenceState.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What is decided of a fence is told in the corpus, {@code fence/}. */
class FencePlannerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                          | ipmi 1 Running for 59s             | true
            {}                          | ipmi 1 Running for 60s             | false
            {}                          | ipmi 1 TimedOut 9s ago             | false
            {node: unproven}            | ipmi 1 Running for 9s              | false
            {node: anew, urgent: true}  | ipmi 1 Running for 9s              | false
            {node: heard}               | ipmi 1 Running for 9s              | false
            {node: heard, urgent: true} | ipmi 1 Running for 9s              | true
            {awaited: false}            | ipmi 1 Running for 9s              | false
            {begun: 3 of 10}            | ipmi 1 Running for 9s              | false
            {other: n1.a}               | ipmi 1 Running for 9s              | false
            {known: 9s}                 | ipmi 1 Running for 0s              | true
            {known: 9s, beside: [u2]}   | ipmi 1 Running for 5s              | false
            {known: 10s, beside: [u2]}  | ipmi 1 Running for 0s              | true
            """)
    void what_was_written_is_begun_only_while_it_is_called_for(String fence, String attempt, boolean begins) {
        assertThat(FencePlanner.begins(GivenFence.of(fence), GivenFence.attempt(attempt))).isEqualTo(begins);
    }

    /** Else the node would be switched off once more for them. */
    @Test
    void an_attempt_that_has_not_begun_serves_who_has_asked_meanwhile() {
        var both = List.of("u2", "u3");
        var state = GivenFence.of("{known: 3s, beside: [u2, u3], attempts: [ipmi 1 Running for 2s]}");
        var plan = FencePlanner.plan(state);

        assertThat(plan.attempts()).singleElement().isEqualTo(state.attempts().getFirst().serving(both, state.now()));
        assertThat(FencePlanner.begins(state, plan.attempts().getFirst())).as("more may come").isFalse();
        assertThat(FencePlanner.begins(state, plan.attempts().getFirst().lasting(Duration.ofSeconds(1)))).isTrue();
    }

    /** All that wait would else begin at once when the API server lets them. */
    @Test
    void one_that_was_refused_is_not_tried_against_the_brake() {
        assertThat(FencePlanner.begins(GivenFence.of("begun: 3 of 10"),
                GivenFence.attempt("ipmi 1 Running for 9s: no webhook"))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void what_was_refuted_once_is_believed_only_after_another_boot(Presence node) {
        for (var said : new String[]{"attested: alice 0s ago", "attempts: [ipmi 1 Succeeded 0s ago]"}) {
            var plan = FencePlanner.plan(GivenFence
                    .of("{node: %s, refuted: it was heard of, %s}".formatted(node.name().toLowerCase(Locale.ROOT),
                            said)));

            assertThat(plan.verdict().orElseThrow().good()).isEqualTo(node == Presence.ANEW);
            assertThat(plan.verdict().filter(Verdict.Contradicted::equals).isPresent())
                    .isEqualTo(node != Presence.ANEW);
        }
    }
}
