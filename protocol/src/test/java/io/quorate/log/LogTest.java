package io.quorate.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("replaces stderr and the logging configuration of the JVM")
class LogTest {

    private static final String UNSAFE = "a\nb\rc\td\u001be\u007ff\u0085g\u2028h\u2029i";
    private static final String ESCAPED = "a\\nb\\rc\\td\\u001Be\\u007Ff\\u0085g\\u2028h\\u2029i";

    private final Logger logger = Logger.getLogger("io.quorate.Example");
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private final PrintStream originalStderr = System.err;
    private final Thread.UncaughtExceptionHandler originalHandler = Thread.getDefaultUncaughtExceptionHandler();

    /** In a container without a locale, the JVM encodes stderr as ASCII. */
    @BeforeEach
    void captureStderr() {
        System.setErr(new PrintStream(stderr, true, US_ASCII));
    }

    @AfterEach
    void restore() throws IOException {
        System.setErr(originalStderr);
        Thread.setDefaultUncaughtExceptionHandler(originalHandler);
        LogManager.getLogManager().readConfiguration();
    }

    @Test
    void a_json_record_is_one_line_with_fixed_keys() throws Exception {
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
    void a_text_record_has_time_level_logger_and_message() {
        Log.configure(Map.of());

        logger.warning("shop/db: example");

        assertThat(output()).matches(
                "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}[+-]\\d{4} WARN io.quorate.Example - shop/db: example\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void control_characters_and_line_separators_are_escaped(String format) {
        Log.configure(Map.of("QUORATE_LOG_FORMAT", format));

        logger.info(UNSAFE);

        assertThat(output()).contains(ESCAPED).containsOnlyOnce("\n");
    }

    @Test
    void a_json_parser_restores_the_escaped_characters() throws IOException {
        Log.configure(Map.of("QUORATE_LOG_FORMAT", "json"));

        logger.info(UNSAFE);

        assertThat(new ObjectMapper().readTree(output()).path("message").asText()).isEqualTo(UNSAFE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void a_stack_trace_stays_on_the_line_of_its_record(String format) {
        Log.configure(Map.of("QUORATE_LOG_FORMAT", format));

        logger.log(Level.SEVERE, "failed", new IllegalStateException("outer", new IOException("inner")));

        assertThat(output()).containsOnlyOnce("\n").contains(
                "IllegalStateException: outer\\n\\tat io.quorate.log.LogTest",
                "Caused by: java.io.IOException: inner");
    }

    @Test
    void an_uncaught_exception_is_one_record() throws InterruptedException {
        Log.configure(Map.of());

        Thread.ofPlatform().name("worker").start(() -> {
            throw new IllegalStateException("bug");
        }).join();

        assertThat(output()).containsOnlyOnce("\n").contains(" ERROR ", "thread worker", "IllegalStateException: bug");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void the_log_is_utf_8_in_an_ascii_locale(String format) {
        Log.configure(Map.of("QUORATE_LOG_FORMAT", format));

        logger.info("Europe/Zürich");

        assertThat(output()).contains("Europe/Zürich");
    }

    @ParameterizedTest
    @CsvSource({"debug, DEBUG INFO WARN ERROR", "info, INFO WARN ERROR", ", INFO WARN ERROR", "warn, WARN ERROR",
            "error, ERROR"})
    void the_level_selects_the_records(String level, String expected) {
        Log.configure(level == null ? Map.of() : Map.of("QUORATE_LOG_LEVEL", level));

        logAtEveryLevel(logger);

        assertThat(levels()).containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.fabric8.kubernetes.client.http.HttpLoggingInterceptor",
            "io.javaoperatorsdk.operator.Operator",
            "io.netty.handler.ssl.SslHandler", "io.grpc.internal.ServerImpl", "com.sun.net.httpserver",
            "jdk.event.security"})
    void debug_does_not_apply_to_libraries_which_would_log_credentials(String library) {
        Log.configure(Map.of("QUORATE_LOG_LEVEL", "debug"));

        logAtEveryLevel(Logger.getLogger(library));

        assertThat(levels()).containsExactly("INFO", "WARN", "ERROR");
    }

    @Test
    void error_also_applies_to_a_library_that_has_its_own_level() {
        Log.configure(Map.of("QUORATE_LOG_LEVEL", "error"));

        logAtEveryLevel(Logger.getLogger("io.grpc.netty.NettyServer"));

        assertThat(levels()).containsExactly("ERROR");
    }

    @Test
    void an_unknown_format_is_rejected() {
        assertThatThrownBy(() -> Log.configure(Map.of("QUORATE_LOG_FORMAT", "xml")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("QUORATE_LOG_FORMAT=xml is not a log format; use text or json");
    }

    @Test
    void an_unknown_level_is_rejected() {
        assertThatThrownBy(() -> Log.configure(Map.of("QUORATE_LOG_LEVEL", "trace")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("QUORATE_LOG_LEVEL=trace is not a log level; use debug, info, warn or error");
    }

    @Test
    void a_startup_error_is_one_line_of_utf_8() {
        Log.printStartupError("quorate: QUORATE_NAMESPACE=Zürich\nsecond line");

        assertThat(output()).isEqualTo("quorate: QUORATE_NAMESPACE=Zürich\\nsecond line\n");
    }

    private static void logAtEveryLevel(Logger logger) {
        Stream.of(Level.FINEST, Level.FINE, Level.INFO, Level.WARNING, Level.SEVERE)
                .forEach(l -> logger.log(l, "example"));
    }

    private Stream<String> levels() { return output().lines().map(line -> line.split(" ", 3)[1]); }

    private String output() { return stderr.toString(UTF_8); }
}
