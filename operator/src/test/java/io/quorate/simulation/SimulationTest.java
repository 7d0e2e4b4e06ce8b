package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random clusters, faults and orders of events: the invariants hold after each, and when the faults end all is well.
 * All seeds are fixed. {@code -Dschedules=1000000} runs that many, starting at seed {@code -Dfirst}. {@code -Dseed} prints the trace of one.
 */
@Tag(Tags.SEARCH)
class SimulationTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final int MOST = 20_000;
    private static final int SCHEDULES_PER_SHARD = 300;
    private static final int SCHEDULES = Integer.getInteger("schedules",
            FULL ? MOST / 2 : SCHEDULES_PER_SHARD * Shard.current().count());
    private static final int FIXED_SCHEDULES = 50;
    private static final int FIXED_POOL_SCHEDULES = 25;
    private static final int STRETCH = 200;

    /** By fault, in how many schedules it has occurred. */
    private final Map<Fault, Integer> occurred = new ConcurrentSkipListMap<>();
    private final Map<Exemption, Integer> exempted = new ConcurrentSkipListMap<>();

    @Test
    void invariants_hold_in_a_fixed_set_of_schedules() {
        assumeTrue(System.getProperty("seed") == null, "only one schedule was requested");
        assertThat(allBroken(range(0, FIXED_SCHEDULES))).isEmpty();
    }

    @Test
    void invariants_hold_in_a_fixed_set_of_schedules_with_node_pools() {
        assumeTrue(System.getProperty("seed") == null, "only one schedule was requested");

        assertThat(allBroken(range(-FIXED_POOL_SCHEDULES, FIXED_POOL_SCHEDULES))).isEmpty();
        assertThat(occurred).containsKey(Fault.OWNER_REPLACED);
    }

    @Test
    @Tag(Tags.SHARDED)
    void invariants_hold_under_random_faults_and_schedules() {
        var seed = Long.getLong("seed");
        if (seed != null) {
            System.out.println(String.join("\n", story(seed)));
            assertThat(broken(seed)).isEmpty();
            return;
        }
        var seeds = Shard.select("simulated schedules", seeds(Long.getLong("first", 0), SCHEDULES));
        var began = System.nanoTime();
        var broken = allBroken(seeds);
        System.out.printf("simulation: %.0f schedules a second on %d cores, with %s%n",
                seeds.size() * 1e9 / (System.nanoTime() - began), Runtime.getRuntime().availableProcessors(), occurred);
        System.out.println("simulation: schedules with an exemption from a check: " + exempted);
        assertThat(broken).isEmpty();
    }

    /** A fault that never occurs is not tested. The seeds of one shard may miss a rare fault, so this is a case of its own. */
    @Test
    @Tag(Tags.SHARDED)
    void every_fault_occurs_in_some_schedule() {
        assumeTrue(FULL && Shard.current().number() == 1, "only the first shard of -Pfull checks this");

        for (var first = 0; first < MOST && occurred.size() < Fault.values().length; first += STRETCH) {
            assertThat(allBroken(seeds(first, STRETCH))).isEmpty();
        }
        assertThat(occurred).containsKeys(Fault.values());
    }

    /** Returns consecutive seeds, and a third as many negative ones, whose schedules have node pools. */
    private static List<Long> seeds(long first, int count) {
        return Stream.concat(range(first, count).stream(), range(-first - count / 3, count / 3).stream()).toList();
    }

    private static List<Long> range(long first, int count) {
        return LongStream.range(first, first + count).boxed().toList();
    }

    /** Each is told at once, and the rest is played all the same: a run may take hours. */
    private List<String> allBroken(List<Long> seeds) {
        return seeds.parallelStream()
                .map(seed -> broken(seed, this::count)).flatMap(Optional::stream)
                .peek(System.out::println).toList();
    }

    private void count(World world) {
        world.occurred.forEach(fault -> occurred.merge(fault, 1, Integer::sum));
        world.exemptions.forEach(exemption -> exempted.merge(exemption, 1, Integer::sum));
    }

    /** What the pinned schedule or one of the first random schedules shows to be wrong. */
    static Optional<String> noticed() {
        return LateCacheTest.noticed().or(() -> LongStream.range(0, 200).parallel().mapToObj(SimulationTest::broken)
                .flatMap(Optional::stream).findAny());
    }

    /** What a schedule shows to be wrong, with its seed and how to have it told. */
    private static Optional<String> broken(long seed) {
        return broken(seed, _ -> {});
    }

    private static Optional<String> broken(long seed, Consumer<World> onSuccess) {
        try {
            var schedule = new Schedule(seed, false);
            schedule.run();
            onSuccess.accept(schedule.world);
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of("seed " + seed + ", " + (e instanceof AssertionError ? e.getMessage() : e.toString())
                    + "; its story: mvn -pl operator -am test -Dtest=SimulationTest"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dseed=" + seed);
        }
    }

    private static List<String> story(long seed) {
        var schedule = new Schedule(seed, true);
        try {
            schedule.run();
        } catch (AssertionError | RuntimeException e) {
            schedule.world.tell(() -> "BROKEN: " + e.getMessage());
        }
        return schedule.world.story;
    }

    @Test
    void same_seed_same_story() { assertThat(story(7)).isEqualTo(story(7)); }
}
