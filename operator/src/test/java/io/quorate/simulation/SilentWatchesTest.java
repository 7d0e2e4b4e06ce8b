package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import io.quorate.simulation.SimulatedInformers.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy in front of a dead API server keeps its watches open. Heartbeats, the hold and the grace period have their defaults. */
class SilentWatchesTest {
    private static final int TICKS_PER_HEARTBEAT = 5;
    /** Each exchange with an agent, a controller or a kubelet takes a tick of 2 s. */
    private static final int USUAL_SECONDS = 30;

    private static final int SUBSETS = 1 << Kind.values().length;
    /** Two ticks of the simulation for votes. A fence has more steps, each of which may wait for a tick. */
    private static final String CASES = """
            true,  3, 0,  4
            true,  6, 30, 4
            false, 6, 0,  20
            """;

    @ParameterizedTest(name = "votes: {0}, nodes: {1}, silent for {2} s before the power cut")
    @CsvSource(textBlock = CASES)
    void a_failover_needs_no_watch(boolean votes, int nodes, int lead, int maxDelay) {
        check(List.of(SUBSETS - 1, bit(Kind.LEASES), bit(Kind.PODS), bit(Kind.FENCES)),
                votes, nodes, lead, maxDelay);
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    @Tag(Tags.SHARDED)
    void any_subset_of_the_watches_may_be_silent(boolean votes, int nodes, int lead, int maxDelay) {
        check(Shard.select("subsets of silent watches", IntStream.range(0, SUBSETS).boxed().toList()), votes, nodes,
                lead, maxDelay);
    }

    /** The subsets, which are bit masks, take turns with the phases of the heartbeats. */
    private static void check(List<Integer> subsets, boolean votes, int nodes, int lead, int maxDelay) {
        var usual = IntStream.range(0, TICKS_PER_HEARTBEAT)
                .map(phase -> failoverSeconds(List.of(), votes, nodes, lead + 2 * phase, 0)).toArray();
        subsets.parallelStream().forEach(subset -> {
            var silent = Stream.of(Kind.values()).filter(kind -> (subset & bit(kind)) != 0).toList();
            var phase = subset % TICKS_PER_HEARTBEAT;
            assertThat(failoverSeconds(silent, votes, nodes, 2 * phase, lead)).as("without the watches %s", silent)
                    .isBetween(1, Math.min(usual[phase], USUAL_SECONDS) + maxDelay);
        });
    }

    private static int bit(Kind kind) { return 1 << List.of(Kind.values()).indexOf(kind); }

    private static int failoverSeconds(List<Kind> silent, boolean votes, int nodes, int calm, int lead) {
        var cluster = new HealthyCluster(1, Optional.of(LeaseTiming.DEFAULT_HOLD).filter(_ -> votes));
        IntStream.rangeClosed(4, nodes).forEach(i -> cluster.world.buy("n" + i));
        if (votes) {
            cluster.world.server.methods.clear();
        }
        cluster.start("db", "nodes: [n1, n2, n3]", 1);
        cluster.advance(calm);
        silent.forEach(kind -> cluster.operator.informers.stall(kind, Duration.ofHours(1)));
        cluster.advance(lead);

        cluster.world.machines.get("n1").power(false);
        var seconds = 0;
        for (; cluster.world.running("db").isEmpty() && seconds < 10 * USUAL_SECONDS; seconds += 2) {
            cluster.advance(2);
        }
        return seconds;
    }
}
