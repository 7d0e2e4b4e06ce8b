package io.quorate.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** Configures the log of the operator and the agent: one line of UTF-8 per record, on stderr, as text or JSON. */
public final class Log {

    /** The parent of Quorate's own loggers. The log manager references loggers weakly, so this field preserves its level. */
    private static final Logger QUORATE = Logger.getLogger("io.quorate");

    private Log() {}

    /**
     * Applies {@code QUORATE_LOG_FORMAT} and {@code QUORATE_LOG_LEVEL}, and sends uncaught exceptions to the log.
     *
     * <p>
     * The level {@code debug} applies to Quorate's own loggers only. Libraries stay at {@code info}, because their debug output
     * includes HTTP headers and whole objects, and with them tokens and Secrets.
     *
     * @throws IllegalArgumentException if a variable is invalid; the message names the variable, its value and the valid values
     */
    public static void configure(Map<String, String> env) {
        var formatter = formatter(env.getOrDefault("QUORATE_LOG_FORMAT", "text"));
        var level = LogLevel.parse(env.getOrDefault("QUORATE_LOG_LEVEL", "info")).threshold();
        var handler = new ConsoleHandler();
        try (var libraryLevels = Log.class.getResourceAsStream("logging.properties")) {
            LogManager.getLogManager().readConfiguration(libraryLevels);
            handler.setEncoding(UTF_8.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        handler.setFormatter(formatter);
        handler.setLevel(level);
        Logger.getLogger("").addHandler(handler);
        QUORATE.setLevel(level);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> QUORATE.log(Level.SEVERE, "Uncaught exception in thread " + thread.getName(), e));
    }

    /** Prints why the process cannot start, as one line of UTF-8 on stderr. This also works if {@link #configure} has failed. */
    public static void printStartupError(String message) {
        System.err.writeBytes(LogLine.of(message).getBytes(UTF_8));
        System.err.flush();
    }

    private static Formatter formatter(String format) {
        return switch (format) {
            case "text" -> new TextFormatter();
            case "json" -> new JsonFormatter();
            default -> throw new IllegalArgumentException(
                    "QUORATE_LOG_FORMAT=" + format + " is not a log format; use text or json");
        };
    }
}
