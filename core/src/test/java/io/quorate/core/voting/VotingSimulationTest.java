package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class VotingSimulationTest {

    private static final long STORIES = Boolean.getBoolean("quorate.full") ? 2000 : 100;

    @Test
    void at_most_one_node_runs_the_group_and_in_the_end_one_does() {
        assertThat(LongStream.range(0, STORIES).boxed().flatMap(
                seed -> new VotingSimulation(seed).run().stream().map(w -> "story " + seed + ": " + w)).findFirst())
                .isEmpty();
    }
}
