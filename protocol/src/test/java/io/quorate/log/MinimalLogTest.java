package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MinimalLogTest {

    private static String logged(Map<String, String> env) {
        var bytes = new ByteArrayOutputStream();
        var log = MinimalLog.from(env, new PrintStream(bytes, false, StandardCharsets.US_ASCII));
        log.warn("Froze\né");
        log.error("Failed");
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void each_record_is_one_line_of_utf8_whatever_the_charset_of_the_stream() {
        assertThat(logged(Map.of())).isEqualTo("WARN Froze\\né\nERROR Failed\n");
    }

    @Test
    void records_below_the_level_are_dropped() {
        assertThat(logged(Map.of("QUORATE_LOG_LEVEL", "error"))).isEqualTo("ERROR Failed\n");
    }

    @Test
    void an_invalid_level_is_reported_and_logging_continues() {
        assertThat(logged(Map.of("QUORATE_LOG_LEVEL", "loud")))
                .startsWith("ERROR QUORATE_LOG_LEVEL=loud is not a log level")
                .endsWith(logged(Map.of()));
    }
}
