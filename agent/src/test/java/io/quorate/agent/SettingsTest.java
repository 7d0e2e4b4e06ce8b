package io.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    private static final Map<String, String> REQUIRED = Map.of("QUORATE_NODE", "w1", "QUORATE_ADDRESS", "10.0.0.1");

    @Test
    void only_the_node_and_its_address_are_required() {
        var settings = Settings.from(REQUIRED);

        assertThat(settings.node()).isEqualTo("w1");
        assertThat(settings.address().getPort()).isEqualTo(7412);
        assertThat(settings.stateDirectory()).isEqualTo(Path.of("/var/lib/quorate"));
        assertThat(settings.shutdownTimeout()).isEqualTo(Duration.ofSeconds(30));
    }

    @ParameterizedTest
    @CsvSource({"QUORATE_NODE,'',spec.nodeName", "QUORATE_ADDRESS,'',status.hostIP",
            "QUORATE_ADDRESS,w1.example.org,status.hostIP", "QUORATE_PORT,65536,65535", "QUORATE_PORT,-1,65535",
            "QUORATE_PATIENCE,20s,86400", "QUORATE_FOLDER,quorate,/var/lib/quorate"})
    void an_invalid_variable_is_reported_with_its_value_and_the_remedy(String name, String value, String remedy) {
        var env = new HashMap<>(REQUIRED);
        env.put(name, value);

        assertThatThrownBy(() -> Settings.from(env)).hasMessageContainingAll(name + "=" + value, remedy);
    }
}
