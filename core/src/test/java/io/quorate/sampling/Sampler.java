package io.quorate.sampling;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Selects the cases of a long search that a build runs: those that a file of the {@link Change} affects, and one in nineteen of
 * the others. {@code -Pfull} runs all. A test that samples must have the tag {@link Tags#EXTENDED}, because {@code mvn verify}
 * runs the same tests on every commit.
 *
 * <p>
 * The commit's number and the case's name decide which case is due. So nineteen consecutive commits run every case, whereas
 * sampling by the commit's hash would miss a third of them. Nineteen is prime, so this also holds if only every second or third
 * commit is built.
 *
 * @param title what the build's output calls the search
 * @param command the Maven command that runs it
 * @param name a unique and stable name of a case
 * @param affectedBy whether a change of a file, given relative to the root of the repository, affects a case
 * @param limit the maximum number of affected cases to run; cases that are due always run
 */
public record Sampler<C>(String title, String command, Function<C, String> name, BiPredicate<C, String> affectedBy,
        int limit) {

    static final int PARTS = 19;

    /** For a search that one test class runs. */
    public Sampler(Class<?> test, Function<C, String> name, BiPredicate<C, String> affectedBy, int limit) {
        this(test.getSimpleName(), "mvn -pl " + Path.of("").toAbsolutePath().getFileName()
                + " -am verify -Dsurefire.failIfNoSpecifiedTests=false -Dtest=" + test.getSimpleName(), name,
                affectedBy, limit);
    }

    /** The cases to run, in the given order, possibly none. Prints why they were selected, and how to repeat the selection. */
    public List<C> from(Collection<C> all) {
        if (Boolean.getBoolean("quorate.fixed")) {
            throw new IllegalStateException(
                    title + " samples its cases, but mvn verify must run the same"
                            + " tests on every commit: give it the tag " + Tags.EXTENDED);
        }
        var sample = Boolean.getBoolean("quorate.full")
                ? new Sample<>(List.copyOf(all), title + " runs all " + all.size() + " cases")
                : from(all, Change.ofThisBuild());
        System.out.println(sample.line());
        return sample.cases();
    }

    record Sample<C>(List<C> cases, String line) {}

    Sample<C> from(Collection<C> all, Change change) {
        var split = all.stream().collect(Collectors
                .partitioningBy(c -> Math.floorMod(name.apply(c).hashCode() + change.number(), PARTS) == 0));
        var due = split.get(true);
        Predicate<C> changed = c -> change.files().stream().anyMatch(f -> affectedBy.test(c, f));
        var affected = new ArrayList<>(split.get(false).stream().filter(changed).toList());
        var more = Math.max(0, limit - due.stream().filter(changed).count());
        var count = affected.size();
        Collections.shuffle(affected, new SplittableRandom(change.number()));
        var selected = new HashSet<>(due);
        affected.stream().limit(more).forEach(selected::add);
        return new Sample<>(all.stream().filter(selected::contains).toList(),
                "%s runs %d of %d cases: %d due at %s, and %s affected by the changes since %s. To repeat this: %s"
                        .formatted(title, selected.size(), all.size(), due.size(), change.commit(),
                                count > more ? more + " of " + count : count, change.since(),
                                command + change.again()));
    }
}
