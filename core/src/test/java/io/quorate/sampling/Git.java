package io.quorate.sampling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions to git about the repository that a folder belongs to. */
record Git(Path folder) {

    /** A commit's hash: short, and long enough to stay the only one. */
    String commit(String name) {
        return line("rev-parse", "--short=12", "--verify", name + "^{commit}");
    }

    String line(String... question) { return lines(question).getFirst(); }

    List<String> lines(String... question) {
        return run(question)
                .orElseThrow(() -> new IllegalArgumentException("git does not know: " + String.join(" ", question)));
    }

    /** Nothing if git is missing, or fails. */
    Optional<List<String>> run(String... question) {
        var git = new ProcessBuilder(Stream.concat(Stream.of("git", "-c", "core.quotePath=false"), Stream.of(question))
                .toList()).directory(folder.toAbsolutePath().toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        // A hook that builds has some, and they hold for its own folder.
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        try {
            var process = git.start();
            try (var said = process.inputReader()) {
                var lines = said.lines().toList();
                return process.waitFor() == 0 ? Optional.of(lines) : Optional.empty();
            }
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
