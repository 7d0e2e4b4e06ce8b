package io.quorate.model;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The model checker TLC, in a process of its own for each run: it keeps its state in static fields. */
final class Tlc {

    /** Far beyond any run; a hung process must not hang the build. */
    private static final Duration LIMIT = Duration.ofHours(3);

    private static final Pattern STATES = Pattern.compile("([\\d,]+) distinct states found");
    private static final Pattern VIOLATED = Pattern
            .compile("Error: (?:Invariant (?=\\w+ is violated)|(?=Temporal propert.* violated))(\\w+)");

    /** TLC's classes as one run leaves them for the next. */
    private static final Path ARCHIVE = Path.of("target/tlc.jsa").toAbsolutePath();

    private Tlc() {}

    /**
     * What TLC said.
     *
     * @param complete whether every state within the bounds was seen and none was wrong
     * @param violated the invariant that does not hold; {@code trace} then says how it comes about
     */
    record Outcome(boolean complete, long states, Duration time, Optional<String> violated, String trace) {}

    /**
     * @param question its name, for the build's output
     * @param brief whether it will end within seconds: then nothing is gained by optimizing TLC while it runs
     * @throws IllegalStateException if TLC could not do its work; with all that it said
     */
    static Outcome run(String question, Model model, boolean brief, Path dir) {
        var outcome = run(model, brief, dir);
        System.out.printf("%s: %,d distinct states, %d s, %s%n", question, outcome.states(), outcome.time().toSeconds(),
                outcome.violated().map(i -> i + " is violated").orElse("all invariants hold"));
        return outcome;
    }

    private static Outcome run(Model model, boolean brief, Path dir) {
        try {
            for (var spec : Spec.FILES) {
                Files.copy(spec, dir.resolve(spec.getFileName()));
            }
            Files.writeString(dir.resolve(model.module() + ".cfg"), model.cfg());
            var out = dir.resolve("out.txt");
            var start = System.nanoTime();
            var tlc = new ProcessBuilder(java(), "-XX:TieredStopAtLevel=" + (brief ? 1 : 4),
                    "-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + ARCHIVE, "-Xmx3g", "-XX:+UseParallelGC",
                    "-Djava.io.tmpdir=" + dir, "-cp",
                    jar(), "tlc2.TLC", "-workers", "2", "-nowarning", "-metadir", dir.resolve("states").toString(),
                    model.module() + ".tla").directory(dir.toFile()).redirectErrorStream(true)
                    .redirectOutput(out.toFile()).start();
            try {
                if (!tlc.waitFor(LIMIT.toMinutes(), TimeUnit.MINUTES)) {
                    throw new IllegalStateException("TLC did not end within " + LIMIT + ": bound the model more");
                }
            } finally {
                tlc.destroyForcibly();
            }
            return outcome(Files.readString(out), Duration.ofNanos(System.nanoTime() - start));
        } catch (IOException | URISyntaxException | ClassNotFoundException e) {
            throw new IllegalStateException("TLC could not be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("TLC was interrupted", e);
        }
    }

    private static Outcome outcome(String said, Duration time) {
        var states = STATES.matcher(said).results().reduce((a, b) -> b).map(m -> m.group(1).replace(",", ""));
        var violated = VIOLATED.matcher(said).results().map((MatchResult m) -> m.group(1)).findFirst();
        var complete = said.contains("Model checking completed. No error has been found.");
        if (states.isEmpty() || !complete && violated.isEmpty()) {
            throw new IllegalStateException("TLC failed:\n" + said);
        }
        return new Outcome(complete, Long.parseLong(states.get()), time, violated, said);
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static String jar() throws ClassNotFoundException, URISyntaxException {
        var tlc = Class.forName("tlc2.TLC", false, Tlc.class.getClassLoader());
        return new File(tlc.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }
}
