package io.quorate.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each safety rule is taken out in turn, and some test must notice: first of all the one that has the changed class's
 * name. The table of who noticed what first is written to {@code target/mutants.txt}. {@code -Dmutant=REGEX}
 * selects rules by name.
 */
@Tag(Tags.SHARDED)
class MutantsTest {

    /** What may notice, the quickest first. */
    private static final List<Guard> GUARDS = List.of(new Guard("test of its name", MutantsTest::namesake),
            whole("corpus", "io.quorate.core.CorpusTest"),
            whole("heartbeat worlds", "io.quorate.observe.heartbeat.HeartbeatWorldsTest"),
            whole("small worlds", "io.quorate.core.SmallWorldsTest"),
            whole("simulation", "io.quorate.simulation.SimulationTest"));

    /**
     * Runs the searches' parallel streams. A request to the mock API server needs a thread of the common pool, so it would time
     * out while a search for another mutant occupied that pool, and its test would fail for no fault of its mutant.
     */
    private static final ForkJoinPool SEARCHES = new ForkJoinPool();

    private record Guard(String name, Watch watch) {}

    /** Says what is noticed of a mutant, if anything. */
    private interface Watch {
        Optional<String> noticed(ClassLoader classes, Mutant mutant) throws ReflectiveOperationException;
    }

    /**
     * @param guard who noticed; none if nobody did
     * @param word by what it was noticed, or what is wrong with the mutant
     */
    private record Verdict(Mutant mutant, Optional<Guard> guard, String word) {

        String line() {
            return "%-70s %s".formatted(mutant.rule(), guard.map(g -> g.name() + ": ").orElse("") + word);
        }
    }

    @Test
    void every_rule_that_is_taken_out_is_missed() throws Exception {
        var verdicts = each(taken(), MutantsTest::judge);

        Files.write(Path.of("target/mutants.txt"), verdicts.stream().map(Verdict::line).toList());
        for (var guard : GUARDS) {
            System.out.printf("mutants: %d of %d noticed by %s, if not by those before%n",
                    verdicts.stream().filter(v -> v.guard().filter(guard::equals).isPresent()).count(),
                    verdicts.size(), guard.name());
        }
        assertThat(verdicts).filteredOn(v -> v.guard().isEmpty()).extracting(Verdict::line).isEmpty();
        assertThat(each(witnesses(verdicts), MutantsTest::unfounded)).as("noticed though nothing is changed")
                .allSatisfy(noticed -> assertThat(noticed).isEmpty());
    }

    private static List<Mutant> taken() throws IOException {
        var names = Pattern.compile(System.getProperty("mutant", ""));
        var matching = Mutant.all().stream().filter(m -> names.matcher(m.rule()).find()).toList();
        assertThat(matching).as("mutants that match -Dmutant=%s", names).isNotEmpty();
        return Shard.select("mutants", matching);
    }

    /** One verdict of each test that noticed something. */
    private static List<Verdict> witnesses(List<Verdict> verdicts) {
        return List.copyOf(verdicts.stream().collect(Collectors.toMap(
                v -> v.guard().equals(Optional.of(GUARDS.getFirst())) ? v.mutant().className() : v.guard(), v -> v,
                (first, _) -> first)).values());
    }

    /** What the same test notices where nothing is changed: who cries always proves nothing. */
    private static Optional<String> unfounded(Verdict verdict) {
        try {
            var same = MutatedClasses.of(verdict.mutant().undone());
            return verdict.guard().orElseThrow().watch().noticed(same, verdict.mutant());
        } catch (IOException | ReflectiveOperationException e) {
            return Optional.of(e.toString());
        }
    }

    /** Uses threads of its own, because the code under test needs the common pool. */
    private static <T, R> List<R> each(List<T> all, Function<T, R> function) throws InterruptedException {
        try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            return threads.invokeAll(all.stream().<Callable<R>>map(one -> () -> function.apply(one)).toList())
                    .stream().map(Future::resultNow).toList();
        }
    }

    private static Verdict judge(Mutant mutant) {
        try {
            var classes = MutatedClasses.of(mutant);
            for (var guard : GUARDS) {
                var noticed = guard.watch().noticed(classes, mutant);
                if (noticed.isPresent()) {
                    return new Verdict(mutant, Optional.of(guard), noticed.get().lines().findFirst().orElse(""));
                }
            }
            return new Verdict(mutant, Optional.empty(), "SURVIVED");
        } catch (IOException | ReflectiveOperationException | IllegalStateException e) {
            return new Verdict(mutant, Optional.empty(), "INVALID " + e);
        }
    }

    private static Optional<String> namesake(ClassLoader classes, Mutant mutant) {
        return Namesake.noticed(classes, mutant.className());
    }

    /** A test of everything together, with a static method {@code noticed}. */
    @SuppressWarnings("unchecked")
    private static Guard whole(String name, String test) {
        return new Guard(name, (classes, mutant) -> {
            var method = classes.loadClass(test).getDeclaredMethod("noticed");
            method.setAccessible(true);
            Callable<Optional<String>> search = () -> {
                try {
                    return (Optional<String>) method.invoke(null);
                } catch (InvocationTargetException e) {
                    return Optional.of("throws " + e.getCause());
                }
            };
            return SEARCHES.submit(search).join();
        });
    }
}
