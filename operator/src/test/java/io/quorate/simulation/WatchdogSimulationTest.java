package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.record.Evidence;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import io.quorate.simulation.WatchdogPlot.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random schedules of a {@link WatchdogPlot}. All seeds are fixed. {@code -Dschedules} runs that many of each kind, starting at seed
 * {@code -Dfirst}. {@code -Dseed} prints the traces of one seed.
 */
@Tag(Tags.SEARCH)
class WatchdogSimulationTest {

    /** Enough for the groups to start before most faults. */
    private static final int FEWEST_EVENTS = 150;
    private static final int FIXED_SCHEDULES = 8;
    private static final int SCHEDULES_PER_SHARD = 20;
    private static final int SCHEDULES = Integer.getInteger("schedules",
            Boolean.getBoolean("quorate.full") ? 1000 : SCHEDULES_PER_SHARD * Shard.current().count());

    private record Outcome(World world, Optional<String> violation) {}

    @ParameterizedTest
    @EnumSource(names = {"FAULTS", "ORDERLY"})
    void invariants_hold_in_a_fixed_set_of_schedules(Kind kind) {
        var outcomes = LongStream.range(0, FIXED_SCHEDULES).parallel().mapToObj(seed -> run(kind, seed, false))
                .toList();

        assertThat(outcomes.stream().flatMap(outcome -> outcome.violation().stream())).isEmpty();
        assertThat(outcomes.stream().flatMap(outcome -> outcome.world().lateWrites.checkedEvidence().stream()))
                .contains(Evidence.Kind.SelfFenced, Evidence.Kind.StopProof);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAULTS", "ORDERLY"})
    @Tag(Tags.SHARDED)
    void invariants_hold_under_random_schedules(Kind kind) {
        var only = Optional.ofNullable(Long.getLong("seed"));
        var first = Long.getLong("first", FIXED_SCHEDULES);
        var seeds = only.map(List::of).orElseGet(() -> Shard.select("watchdog schedules of the kind " + kind,
                LongStream.range(first, first + SCHEDULES).boxed().toList()));

        assertThat(seeds.parallelStream().flatMap(seed -> run(kind, seed, only.isPresent()).violation().stream()))
                .isEmpty();
    }

    @Test
    void without_a_watchdog_a_self_fenced_node_writes_late() {
        assertThat(LongStream.range(0, 50).mapToObj(seed -> run(Kind.UNPROTECTED, seed, false).violation())
                .flatMap(Optional::stream).findFirst())
                .hasValueSatisfying(violation -> assertThat(violation).contains("no late write", "SelfFenced"));
    }

    private static Outcome run(Kind kind, long seed, boolean telling) {
        var schedule = new Schedule(seed, telling, world -> new WatchdogPlot(world, kind));
        try {
            schedule.run(FEWEST_EVENTS);
            return new Outcome(schedule.world, Optional.empty());
        } catch (AssertionError | RuntimeException e) {
            return new Outcome(schedule.world, Optional.of(kind + ", -Dseed=" + seed + ": " + e));
        } finally {
            schedule.world.story.forEach(System.out::println);
        }
    }
}
