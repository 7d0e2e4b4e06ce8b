package io.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the agent still reads every released environment variable. */
class ReleasedSettingsTest {

    private static final Map<String, String> BASELINE = Map.of("QUORATE_NODE", "worker-1", "QUORATE_ADDRESS",
            "127.0.0.3", "QUORATE_OPERATOR", "https://quorate-agents.quorate-system.svc/agents");

    static Set<String> variables() throws IOException {
        var variables = new TreeSet<String>();
        for (var release : List.of(ReleasedAgentSamples.DIRECTORY, ReleasedAgentSamples.WITH_PAIR_KEYS)) {
            variables.addAll(Files.readAllLines(release.resolve("environment.txt")));
        }
        return variables;
    }

    @ParameterizedTest
    @MethodSource("variables")
    void each_released_variable_changes_the_settings(String variable) throws IOException {
        var environment = new HashMap<>(BASELINE);
        environment.put(variable, switch (variable) {
            case "QUORATE_NODE" -> "worker-2";
            case "QUORATE_ADDRESS", "QUORATE_AGENTS_SERVICE_HOST" -> "127.0.0.2";
            case "QUORATE_INTERFACE" -> NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress()).getName();
            case "QUORATE_OPERATOR" -> "https://127.0.0.1:8443/agents";
            case "QUORATE_PORT", "QUORATE_PATIENCE" -> "7500";
            default -> "/other";
        });

        assertThat(Settings.from(environment)).isNotEqualTo(Settings.from(BASELINE));
    }
}
