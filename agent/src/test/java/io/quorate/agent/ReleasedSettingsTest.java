package io.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the agent still reads every released environment variable. */
class ReleasedSettingsTest {

    private static final Map<String, String> REQUIRED = Map.of("QUORATE_NODE", "worker-1", "QUORATE_ADDRESS",
            "127.0.0.1");

    static List<String> variables() throws IOException {
        return Files.readAllLines(ReleasedAgentSamples.DIRECTORY.resolve("environment.txt"));
    }

    @ParameterizedTest
    @MethodSource("variables")
    void each_released_variable_changes_the_settings(String variable) {
        var environment = new HashMap<>(REQUIRED);
        environment.put(variable, switch (variable) {
            case "QUORATE_NODE" -> "worker-2";
            case "QUORATE_ADDRESS" -> "127.0.0.2";
            case "QUORATE_OPERATOR" -> "https://127.0.0.1:8443/agents";
            case "QUORATE_PORT", "QUORATE_PATIENCE" -> "7500";
            default -> "/other";
        });

        assertThat(Settings.from(environment)).isNotEqualTo(Settings.from(REQUIRED));
    }
}
