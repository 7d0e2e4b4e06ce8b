package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Tags;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SEARCH)
class VotingSimulationTest {

    private static final long RUNS = Boolean.getBoolean("quorate.full") ? 2000 : 100;

    @Test
    void at_most_one_node_runs_the_group_and_one_does_after_recovery() {
        assertThat(LongStream.range(0, RUNS).boxed().flatMap(
                seed -> new VotingSimulation(seed).run().stream().map(violation -> "seed " + seed + ": " + violation))
                .findFirst())
                .isEmpty();
    }
}
