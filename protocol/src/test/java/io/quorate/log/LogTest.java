package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LogTest {

    @Test
    void an_entry_is_one_line_of_json_whatever_it_says() throws Exception {
        var entry = new LogRecord(Level.WARNING, "shop/db: \"gone\"\nor {0}?");
        entry.setLoggerName("io.quorate.Retried");
        entry.setInstant(Instant.parse("2026-12-01T03:00:00.5Z"));
        entry.setThrown(new IllegalStateException("why"));

        var line = new JsonFormatter().format(entry);

        assertThat(line).endsWith("}\n").containsOnlyOnce("\n");
        var read = new ObjectMapper().readTree(line);
        assertThat(read.path("error").asText()).startsWith("java.lang.IllegalStateException: why");
        assertThat(read.propertyStream().map(f -> f.getKey() + "=" + f.getValue().asText()).limit(4)).containsExactly(
                "time=2026-12-01T03:00:00.500Z", "level=warn", "logger=io.quorate.Retried",
                "message=shop/db: \"gone\"\nor {0}?");
    }

    @Test
    void an_unknown_format_is_named() {
        assertThatThrownBy(() -> Log.begin(Map.of("QUORATE_LOG_FORMAT", "xml")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("QUORATE_LOG_FORMAT=xml is unknown; write text or json");
    }
}
