package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that at most one of three nodes runs the group, in every interleaving that {@link VotingWorld} reaches. */
@Tag(Tags.SEARCH)
class VotingWorldsTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final int MAX_STATES = FULL ? 1_000_000 : 15_000;
    /** A hold of two ticks, so that a delayed vote counts for less time than a prompt one. */
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(2), Duration.ofSeconds(2));

    /**
     * Covers traces of up to about ten steps, and longer ones with {@code -Pfull}. {@code VotingModelTest} searches the
     * TLA+ model completely.
     */
    @Test
    void at_most_one_node_runs_the_group_and_none_under_a_sealed_epoch() {
        var search = VotingWorld.search(TIMING, MAX_STATES);

        System.out.printf("voting worlds: %,d%n", search.states());
        assertThat(search.violations()).isEmpty();
        assertThat(search.states()).isGreaterThanOrEqualTo(MAX_STATES);
    }
}
