package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks {@code Watchdog.tla} with TLC. */
@Tag(Tags.SHARDED)
class WatchdogModelTest {

    private static final int HOLD = 1;
    private static final int TIMEOUT = 1;
    private static final Map<String, Model> SAFE = new TreeMap<>(
            Map.of("a lock of two timeouts", withMargin(2 * TIMEOUT),
                    "a lock of three timeouts, and a guard that stalls", withMargin(3 * TIMEOUT)
                            .without(List.of("assumed: the guard does not stall between its check and the feed"))));
    private static final Map<String, Model> VIOLATED = violated();

    @TempDir
    Path dir;

    /** @param ticks by which the lock exceeds the hold */
    private static Model withMargin(int ticks) {
        return new Model("Watchdog", "SPECIFICATION Spec", Map.of("Hold", Integer.toString(HOLD), "Timeout",
                Integer.toString(TIMEOUT), "Lock", Integer.toString(HOLD + ticks), "Broken", "{}"),
                List.of("NoLateWrite"));
    }

    /** Removes each rule and each assumption of the model in turn. */
    private static Map<String, Model> violated() {
        var safe = withMargin(2 * TIMEOUT);
        var models = new TreeMap<>(Map.of("a shorter lock", withMargin(2 * TIMEOUT - 1), "a flushed node is left",
                safe.checking("NeverLeftAfterFlush"), "a node is watched again after a reboot",
                safe.checking("NeverLeftAfterSecondFlush")));
        Pattern.compile("On\\(\"(.*?)\"\\)").matcher(Spec.read(Path.of("src/test/tla/Watchdog.tla")).text()).results()
                .map(match -> match.group(1)).forEach(rule -> models.put(rule, safe.without(List.of(rule))));
        return models;
    }

    static List<String> safeModels() { return Shard.select("safe watchdog models", List.copyOf(SAFE.keySet())); }

    static List<String> violatedModels() {
        return Shard.select("watchdog models with a violation", List.copyOf(VIOLATED.keySet()));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("safeModels")
    void the_old_node_writes_nothing_once_its_stop_is_proven(String name) {
        var outcome = Tlc.run(name, SAFE.get(name), true, dir);

        assertThat(outcome.violated()).as(outcome.trace()).isEmpty();
        assertThat(outcome.complete()).isTrue();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("violatedModels")
    void the_model_checker_finds_the_expected_violation(String name) {
        assertThat(Tlc.run(name, VIOLATED.get(name), true, dir).violated()).isPresent();
    }
}
