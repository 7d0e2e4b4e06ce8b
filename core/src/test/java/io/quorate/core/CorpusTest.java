package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.fence.FencePlanner;
import io.quorate.sampling.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The specification by example: one folder for each situation, {@code given.yaml} and what follows from it,
 * {@code then.yaml}. With {@code -Dcorpus.write=true} the latter are written anew: the change is then read as a diff.
 */
class CorpusTest {

    private static final Path CORPUS = Path.of(System.getProperty("corpus", Checkout.CORPUS.toString()));

    @TestFactory
    Stream<DynamicTest> situations() throws IOException {
        return folders().stream().map(folder -> DynamicTest.dynamicTest(CORPUS.relativize(folder).toString(),
                folder.toUri(), () -> check(folder)));
    }

    private static List<Path> folders() throws IOException {
        try (var files = Files.find(CORPUS, 3, (path, _) -> path.endsWith("given.yaml"))) {
            return files.map(Path::getParent).sorted().toList();
        }
    }

    /**
     * A situation from which something else follows than expected: any, and soonest found in mixed order, for what one
     * notices its neighbours do too.
     */
    static Optional<String> noticed() throws IOException {
        var folders = new ArrayList<>(folders());
        Collections.shuffle(folders, new Random(0));
        for (var folder : folders) {
            if (!Files.readString(folder.resolve("then.yaml")).equals(found(folder))) {
                return Optional.of(CORPUS.relativize(folder).toString());
            }
        }
        return Optional.empty();
    }

    private static String found(Path folder) throws IOException {
        var root = Given.tree(Files.readString(folder.resolve("given.yaml")));
        if (GivenFence.told(root)) {
            return Then.of(FencePlanner.plan(GivenFence.read(root)));
        }
        var given = Given.read(root);
        var plan = Planner.plan(given);
        Invariants.check(given, plan);
        return Then.of(plan);
    }

    private static void check(Path folder) {
        try {
            var found = found(folder);
            var expected = folder.resolve("then.yaml");
            if (Boolean.getBoolean("corpus.write")) {
                Files.writeString(expected, found);
            }
            assertThat(expected).as("what is expected; write it with -Dcorpus.write=true and read it").exists();
            assertThat(found).isEqualTo(Files.readString(expected));
        } catch (IOException e) {
            throw new UncheckedIOException(folder.toString(), e);
        }
    }
}
