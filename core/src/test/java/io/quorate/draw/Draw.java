package io.quorate.draw;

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
 * A long search that plays a part of its cases in each build: those that concern a file of the {@link Change}, and one in
 * nineteen of the others. {@code -Pfull} plays all.
 *
 * <p>
 * Which of the others is drawn by the commit's number and the case's name, and not by the commit's hash: so it is certain
 * that all are played within nineteen commits in a row, and drawing by a hash would leave out every third of them. As
 * nineteen is a prime number, it is as certain where only each second or third commit is built.
 *
 * @param test runs the search
 * @param name tells a case from all others, and stays
 * @param concerns whether a file has to do with a case; given from the root of the repository on
 * @param limit so many of those that concern the change are enough; of those that are due anyway all are played
 */
public record Draw<C>(Class<?> test, Function<C, String> name, BiPredicate<C, String> concerns, int limit) {

    static final int PARTS = 19;

    /** What is to be played, in the order given, and may be nothing; one line of the build's output says why, and how to play it again. */
    public List<C> from(Collection<C> all) {
        var drawn = Boolean.getBoolean("quorate.full")
                ? new Drawn<>(List.copyOf(all), test.getSimpleName() + " plays all " + all.size() + " cases")
                : from(all, Change.ofThisBuild());
        System.out.println(drawn.line());
        return drawn.cases();
    }

    record Drawn<C>(List<C> cases, String line) {}

    Drawn<C> from(Collection<C> all, Change change) {
        var split = all.stream().collect(Collectors
                .partitioningBy(c -> Math.floorMod(name.apply(c).hashCode() + change.number(), PARTS) == 0));
        var due = split.get(true);
        Predicate<C> changed = c -> change.files().stream().anyMatch(f -> concerns.test(c, f));
        var concerned = new ArrayList<>(split.get(false).stream().filter(changed).toList());
        var more = Math.max(0, limit - due.stream().filter(changed).count());
        var count = concerned.size();
        Collections.shuffle(concerned, new SplittableRandom(change.number()));
        var played = new HashSet<>(due);
        concerned.stream().limit(more).forEach(played::add);
        return new Drawn<>(all.stream().filter(played::contains).toList(),
                "%s plays %d of %d cases: %d drawn for %s, and %s that concern what has changed since %s. The same again: %s"
                        .formatted(test.getSimpleName(), played.size(), all.size(), due.size(), change.commit(),
                                count > more ? more + " of " + count : count, change.since(), again(change)));
    }

    private String again(Change change) {
        return "mvn -pl " + Path.of("").toAbsolutePath().getFileName()
                + " -am verify -Dsurefire.failIfNoSpecifiedTests=false -Dtest=" + test.getSimpleName() + change.again();
    }
}
