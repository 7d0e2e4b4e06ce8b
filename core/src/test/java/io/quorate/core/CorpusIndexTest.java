package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the corpus's README and its generated index. {@code -Dcorpus.write=true} regenerates the index. */
class CorpusIndexTest {

    private static final Path CORPUS = Path.of("src/test/resources/corpus");
    private static final Path README = CORPUS.resolve("README.md");
    private static final Path INDEX = CORPUS.resolve("INDEX.md");
    private static final String HEADER = """
            # Index of the corpus

            `CorpusIndexTest` generates this file; do not edit it. [The README](README.md) explains the IDs.

            | ID | Statement or failure mode | Situations | End-to-end tests |
            |---|---|---|---|
            """;
    private static final Pattern PROVES = Pattern.compile("(?m)^proves: \\[(.*)]$");
    /** A row of the README: ID, statement, other tests. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([PIABC]\\d+) \\| ([^|]*) \\|([^|]*)\\|$");
    private static final Path END_TO_END = Path.of("../e2e/src/test/java/io/quorate/e2e");
    private static final Pattern PLAYED = Pattern.compile("void (([abc]\\d+)_\\w+)\\(");
    private static final Pattern TEST = Pattern.compile("`(\\w+Test)`");

    @Test
    void each_statement_names_the_situations_that_prove_it() throws IOException {
        var proven = proven();
        var played = played();
        var found = Files.readString(README);

        var expected = HEADER + ROW.matcher(found).results()
                .map(row -> "| %s | %s | %s | %s |".formatted(row.group(1), row.group(2), all(proven, row.group(1)),
                        all(played, row.group(1))) + "\n")
                .collect(Collectors.joining());

        if (Boolean.getBoolean("corpus.write")) {
            Files.writeString(INDEX, expected);
        }
        assertThat(Files.readString(INDEX)).isEqualTo(expected);
        assertThat(rows(found)).as("what has no row of its own").containsAll(proven.keySet());
    }

    @Test
    void what_no_situation_proves_is_proven_by_a_test_or_said_not_to_be() throws IOException {
        var proven = proven();
        assertThat(ROW.matcher(Files.readString(README)).results()
                .filter(row -> !proven.containsKey(row.group(1)) && row.group(3).isBlank()).map(row -> row.group(1)))
                .isEmpty();
    }

    @Test
    void tests_that_are_named_exist() throws IOException {
        try (var files = Files.walk(Path.of(".."))) {
            var tests = files.map(f -> f.getFileName().toString()).filter(f -> f.endsWith("Test.java"))
                    .map(f -> f.replace(".java", "")).collect(Collectors.toSet());
            assertThat(TEST.matcher(Files.readString(README)).results().map(m -> m.group(1))).isNotEmpty()
                    .allMatch(tests::contains);
        }
    }

    @Test
    void every_way_in_which_it_breaks_is_played_where_it_can_happen() throws IOException {
        var played = played();
        assertThat(ROW.matcher(Files.readString(README)).results().filter(row -> row.group(1).matches("[ABC]\\d+"))
                .filter(row -> !played.containsKey(row.group(1)) && !row.group(3).contains("`docs/")
                        && !row.group(3).contains("`ModelTest`"))
                .map(row -> row.group(1))).isEmpty();
    }

    private static String all(Map<String, TreeSet<String>> by, String name) {
        return String.join(", ", by.getOrDefault(name, new TreeSet<>()));
    }

    /** By name of what breaks, the end-to-end tests whose names begin with it. */
    private static Map<String, TreeSet<String>> played() throws IOException {
        var played = new TreeMap<String, TreeSet<String>>();
        try (var files = Files.walk(END_TO_END)) {
            for (var file : files.filter(f -> f.toString().endsWith("Test.java")).toList()) {
                PLAYED.matcher(Files.readString(file)).results()
                        .forEach(m -> played.computeIfAbsent(m.group(2).toUpperCase(Locale.ROOT), _ -> new TreeSet<>())
                                .add("`" + file.getFileName().toString().replace(".java", "") + "." + m.group(1)
                                        + "`"));
            }
        }
        return played;
    }

    private static TreeSet<String> rows(String text) {
        return ROW.matcher(text).results().map(row -> row.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** By statement, the situations that say that they prove it. */
    private static Map<String, TreeSet<String>> proven() throws IOException {
        var proven = new TreeMap<String, TreeSet<String>>();
        try (var files = Files.find(CORPUS, 3, (path, _) -> path.endsWith("given.yaml"))) {
            for (var file : files.toList()) {
                PROVES.matcher(Files.readString(file)).results().map((MatchResult m) -> m.group(1))
                        .flatMap(names -> Arrays.stream(names.split(",\\s*"))).filter(Predicate.not(String::isBlank))
                        .forEach(name -> proven.computeIfAbsent(name, n -> new TreeSet<>())
                                .add("`" + CORPUS.relativize(file.getParent()) + "`"));
            }
        }
        return proven;
    }
}
