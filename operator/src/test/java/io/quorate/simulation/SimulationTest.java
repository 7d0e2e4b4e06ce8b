package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.sampling.Change;
import io.quorate.sampling.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random clusters, faults and orders of events: the invariants hold after each, and when the faults end all is well.
 * {@code mvn verify} runs fixed seeds; {@code -Pextended} runs other seeds at each commit. {@code -Dschedules=1000000} plays that many, from seed {@code -Dfirst} on;
 * {@code -Dseed} tells the story of one.
 */
@Tag(Tags.SEARCH)
class SimulationTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final int MOST = 20_000;
    private static final int SCHEDULES = Integer.getInteger("schedules", FULL ? MOST / 2 : 300);
    private static final int FIXED_SCHEDULES = 50;
    private static final int FIXED_POOL_SCHEDULES = 25;
    private static final int STRETCH = 200;

    /** By fault, in how many schedules it has occurred. */
    private final Map<Fault, Integer> occurred = new ConcurrentSkipListMap<>();

    @Test
    void invariants_hold_in_a_fixed_set_of_schedules() {
        assumeTrue(System.getProperty("seed") == null, "only one schedule was requested");
        assertThat(allBroken(0, FIXED_SCHEDULES)).isEmpty();
    }

    @Test
    void invariants_hold_in_a_fixed_set_of_schedules_with_node_pools() {
        assumeTrue(System.getProperty("seed") == null, "only one schedule was requested");

        assertThat(allBroken(-FIXED_POOL_SCHEDULES, FIXED_POOL_SCHEDULES)).isEmpty();
        assertThat(occurred).containsKey(Fault.OWNER_REPLACED);
    }

    @Test
    @Tag(Tags.EXTENDED)
    void invariants_hold_under_random_faults_and_schedules() {
        var seed = Long.getLong("seed");
        if (seed != null) {
            System.out.println(String.join("\n", story(seed)));
            assertThat(broken(seed)).isEmpty();
            return;
        }
        var broken = new ArrayList<String>();
        long first = Long.getLong("first", Change.ofThisBuild().number() * MOST);
        var done = 0;
        // What never occurs proves nothing: -Pfull waits for a fault that has not come yet.
        while (done < SCHEDULES || FULL && done < MOST && occurred.size() < Fault.values().length) {
            var began = System.nanoTime();
            var next = done < SCHEDULES ? Math.min(SCHEDULES - done, MOST) : STRETCH;
            broken.addAll(allBroken(first + done, next));
            // A third as many schedules have node pools. Their seeds are negative.
            broken.addAll(allBroken(-(first + done) - next / 3, next / 3));
            done += next;
            System.out.printf("simulation: %,d schedules from -Dfirst=%d on, %.0f a second on %d cores%n", done, first,
                    next * 1e9 / (System.nanoTime() - began), Runtime.getRuntime().availableProcessors());
        }
        System.out.println("simulation: schedules with " + occurred);
        assertThat(broken).isEmpty();
        if (FULL) {
            assertThat(occurred).containsKeys(Fault.values());
        }
    }

    /** Each is told at once, and the rest is played all the same: a run may take hours. */
    private List<String> allBroken(long from, int schedules) {
        return LongStream.range(from, from + schedules).parallel()
                .mapToObj(seed -> broken(seed, f -> occurred.merge(f, 1, Integer::sum))).flatMap(Optional::stream)
                .peek(System.out::println).toList();
    }

    /** What the pinned schedule or one of the first random schedules shows to be wrong. */
    static Optional<String> noticed() {
        return LateCacheTest.noticed().or(() -> LongStream.range(0, 200).parallel().mapToObj(SimulationTest::broken)
                .flatMap(Optional::stream).findAny());
    }

    /** What a schedule shows to be wrong, with its seed and how to have it told. */
    private static Optional<String> broken(long seed) {
        return broken(seed, f -> {});
    }

    private static Optional<String> broken(long seed, Consumer<Fault> occurred) {
        try {
            var schedule = new Schedule(seed, false);
            schedule.run();
            schedule.world.occurred.forEach(occurred);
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
