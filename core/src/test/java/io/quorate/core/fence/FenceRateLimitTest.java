package io.quorate.core.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.fence.FenceRateLimit.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FenceRateLimitTest {

    private static final Instant NOW = Instant.parse("2026-11-24T03:00:00Z");

    @Test
    void of_ten_nodes_three_are_fenced_within_a_minute() {
        assertThat(held("d", 10, begun(2), waiting("d", 0))).isEmpty();
        assertThat(held("d", 10, begun(3), waiting("d", 0)))
                .contains("Fencing is rate limited: at most 3 of the 10 nodes of zone a may"
                        + " be fenced per minute. This fence waits for its turn.");
    }

    @Test
    void a_minute_later_the_next_ones_come() {
        assertThat(held("d", 10, Map.of("a", Duration.ofSeconds(60), "b", Duration.ofSeconds(59), "c", Duration.ZERO),
                waiting("d", 0))).isEmpty();
    }

    @Test
    void two_are_always_let_through() {
        assertThat(held("b", 3, begun(1), waiting("b", 0))).isEmpty();
        assertThat(held("c", 3, begun(2), waiting("c", 0))).isPresent();
    }

    @Test
    void the_highest_priority_is_first_and_then_who_has_waited_longest() {
        var all = List.of(new Waiting("late", false, 0, NOW), new Waiting("early", false, 0, NOW.minusSeconds(5)),
                new Waiting("high", false, 7, NOW));

        assertThat(held("high", 4, begun(0), all)).isEmpty();
        assertThat(held("early", 4, begun(0), all)).isEmpty();
        assertThat(held("late", 4, begun(0), all)).isPresent();
    }

    /** Else those behind them would wait for a webhook that does not concern them. */
    @Test
    void who_was_refused_comes_last() {
        var all = List.of(new Waiting("refused", true, 7, NOW.minusSeconds(90)), new Waiting("x", false, 0, NOW),
                new Waiting("y", false, 0, NOW));

        assertThat(held("y", 4, begun(0), all)).isEmpty();
        assertThat(held("refused", 4, begun(0), all)).isPresent();
    }

    @Test
    void what_has_begun_goes_on_and_does_not_wait_in_line() {
        assertThat(held("a", 4, begun(2), waiting("a", 0))).isEmpty();
        assertThat(held("z", 4, begun(1),
                List.of(new Waiting("a", false, 9, NOW.minusSeconds(9)), new Waiting("z", false, 0, NOW))))
                .isEmpty();
    }

    @Test
    void of_those_that_began_at_the_same_moment_no_more_go_on() {
        var begun = Map.of("a", Duration.ofSeconds(1), "b", Duration.ZERO, "c", Duration.ZERO);

        assertThat(held("a", 4, begun, List.of())).isEmpty();
        assertThat(held("b", 4, begun, List.of())).isEmpty();
        assertThat(held("c", 4, begun, List.of())).isPresent();
    }

    @Test
    void all_may_be_let_through() {
        assertThat(FenceRateLimit.of("d", "zone a", 4, 100, begun(3), waiting("d", 0))).isEmpty();
    }

    private static Optional<String> held(String node, int nodes, Map<String, Duration> begun, List<Waiting> waiting) {
        return FenceRateLimit.of(node, "zone a", nodes, 30, begun, waiting);
    }

    /** Nodes a, b, c, ... */
    private static Map<String, Duration> begun(int number) {
        return IntStream.range(0, number).boxed().collect(Collectors.toMap(i -> "" + (char) ('a' + i),
                i -> Duration.ofSeconds(10 + i)));
    }

    private static List<Waiting> waiting(String node, int priority) {
        return List.of(new Waiting(node, false, priority, NOW));
    }
}
