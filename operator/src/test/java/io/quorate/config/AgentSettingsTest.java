package io.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.voting.LeaseTiming;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentSettingsTest {

    private static LeaseTiming timing(String hold, String watchdog) {
        return AgentSettings
                .from(Map.of("QUORATE_AGENT_PORT", "8443", "QUORATE_AGENT_HOLD", hold, "QUORATE_AGENT_WATCHDOG_TIMEOUT",
                        watchdog), "quorate")
                .orElseThrow().timing();
    }

    @Test
    void there_is_a_watchdog_only_if_its_timeout_is_set() {
        assertThat(
                AgentSettings.from(Map.of("QUORATE_AGENT_PORT", "8443"), "quorate").orElseThrow().timing().watchdog())
                .isEmpty();
        assertThat(timing("6s", "7s").watchdog()).contains(Duration.ofSeconds(7));
    }

    @ParameterizedTest
    @CsvSource({"6s, soon, QUORATE_AGENT_WATCHDOG_TIMEOUT", "6s, 1s, QUORATE_AGENT_WATCHDOG_TIMEOUT",
            "6s, 1m, from 5s to 10s", "30s, 5s, at most 18s"})
    void a_wrong_timeout_stops_the_operator_at_its_start(String hold, String watchdog, String message) {
        assertThatThrownBy(() -> timing(hold, watchdog)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
