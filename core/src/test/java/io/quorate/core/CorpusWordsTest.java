package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.record.Evidence;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.FailbackPolicy;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.spec.StartupPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The corpus leaves nothing out: each policy is declared in a situation, and each text of the decision is said in one. */
class CorpusWordsTest {

    private static final Path CORPUS = Path.of("src/test/resources/corpus");
    private static final Path CORE = Path.of("src/main/java/io/quorate/core");
    private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
    /**
     * Said of a pod at the gate, see ReportTest; the others are words that nobody is told.
     */
    private static final Set<String> ELSEWHERE = Set.of("Gated", "Online", "memory|ephemeral-storage|hugepages-.*");

    @Test
    void there_are_at_least_two_hundred_situations() {
        assertThat(given()).hasSizeGreaterThanOrEqualTo(200);
    }

    @Test
    void each_text_is_said_in_a_situation() {
        var said = files(CORPUS, "then.yaml").map(f -> text(f).replace("\\\"", "\""))
                .collect(Collectors.joining());
        // Votes have no situations yet: what they say is said of settings. A forecast is about several groups: see ForecastTest.
        var sources = files(CORE, ".java").filter(f -> !f.startsWith(CORE.resolve("reason")))
                .filter(f -> !f.startsWith(CORE.resolve("voting")) && !f.startsWith(CORE.resolve("forecast"))).toList();
        assertThat(sources).hasSizeGreaterThan(80);
        assertThat(sources.stream().flatMap(f -> TEXT.matcher(withQuotedReasons(bare(text(f)))).results())
                .map(m -> m.group(1).replace("\\\"", "\"").strip()).filter(t -> t.length() > 3)
                .filter(t -> !ELSEWHERE.contains(t)).filter(t -> !says(said, t)))
                .as("no then.yaml says this").isEmpty();
    }

    /** In whole words: {@code NotGated} does not say {@code Gated}. */
    private static boolean says(String said, String text) {
        for (var at = said.indexOf(text); at >= 0; at = said.indexOf(text, at + 1)) {
            if (ends(said, at) && ends(said, at + text.length())) {
                return true;
            }
        }
        return false;
    }

    /** Whether no word goes on there. */
    private static boolean ends(String text, int at) {
        return at == 0 || at == text.length() || !word(text.charAt(at - 1)) || !word(text.charAt(at));
    }

    private static boolean word(char letter) { return letter == '_' || Character.isLetterOrDigit(letter); }

    @Test
    void each_value_of_a_policy_is_declared_in_a_situation() {
        each(Declaration.Run.class, d -> Stream.of(d.run()));
        each(QuorumPolicy.Rule.class, d -> Stream.of(d.quorum().rule()));
        each(QuorumPolicy.OnLoss.class, d -> Stream.of(d.quorum().onLoss()));
        each(StartupPolicy.Kind.class, d -> Stream.of(d.startup().kind()));
        each(FailoverPolicy.Kind.class, d -> Stream.of(d.failover().kind()));
        each(Constraint.Kind.class, d -> d.constraints().stream().filter(Constraint::required).map(Constraint::kind));
        assertThat(given().stream().flatMap(d -> d.fencing().accepts().stream()))
                .contains(Arrays.stream(Evidence.Kind.values()).filter(k -> !k.always()).toArray(Evidence.Kind[]::new));
        assertThat(given()).extracting(d -> d.quorum().witness()).contains(true, false);
        assertThat(given()).extracting(Declaration::failback).extracting(FailbackPolicy::automatic)
                .contains(true, false);
        assertThat(given().stream().flatMap(d -> d.constraints().stream()).filter(c -> !c.required())
                .map(Constraint::kind)).contains(Constraint.Kind.SAME_NODE, Constraint.Kind.DIFFERENT_NODE);
    }

    private static <E extends Enum<E>> void each(Class<E> policy, Function<Declaration, Stream<E>> declared) {
        assertThat(given().stream().flatMap(declared)).contains(policy.getEnumConstants());
    }

    private static List<Declaration> given() {
        return files(CORPUS, "given.yaml").map(f -> Given.tree(text(f))).filter(root -> !GivenFence.told(root))
                .map(root -> Given.read(root).declared()).toList();
    }

    private static Stream<Path> files(Path folder, String name) {
        try (var files = Files.walk(folder)) {
            return files.filter(f -> f.toString().endsWith(name)).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each reason that a source file uses must occur in the corpus, like its texts. */
    private static String withQuotedReasons(String source) {
        return source.replaceAll("\\bReason\\.(?!Severity)([A-Z]\\w+)", "\"$1\"");
    }

    /** Without comments. */
    private static String bare(String source) {
        return source.replaceAll("(?s)/\\*.*?\\*/", "").replaceAll("(?m)//.*$", "");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
