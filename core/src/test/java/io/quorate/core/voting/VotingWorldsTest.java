package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever three nodes do in whatever order, at most one of them runs the group. */
@Tag("search")
class VotingWorldsTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final int MANY = FULL ? 1_000_000 : 15_000;
    /** A vote that comes late counts for less. */
    private static final LeaseTiming TERMS = new LeaseTiming(Duration.ofSeconds(2), Duration.ofSeconds(2));

    /** The shortest stories, of up to some ten steps; under {@code -Pfull} more. {@code VotingModelTest} tells all. */
    @Test
    void at_most_one_node_runs_the_group_and_none_under_a_sealed_epoch() {
        var search = VotingWorld.search(TERMS, MANY);

        System.out.printf("voting worlds: %,d%n", search.states());
        assertThat(search.violations()).isEmpty();
        assertThat(search.states()).isGreaterThanOrEqualTo(MANY);
    }
}
