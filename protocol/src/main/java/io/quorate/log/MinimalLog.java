package io.quorate.log;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A log for the guard, whose heap has no room for java.util.logging. Like {@link Log}, it honours {@code QUORATE_LOG_LEVEL} and writes
 * each record as one line of UTF-8. A record has only a level and a message; the container runtime adds the time.
 */
public final class MinimalLog {

    private final LogLevel threshold;
    private final PrintStream out;

    private MinimalLog(LogLevel threshold, PrintStream out) {
        this.threshold = threshold;
        this.out = out;
    }

    /** Logs an invalid level and falls back to {@code info}, because a log setting must not stop the guard. */
    public static MinimalLog from(Map<String, String> env, PrintStream out) {
        try {
            return new MinimalLog(LogLevel.parse(env.getOrDefault("QUORATE_LOG_LEVEL", "info")), out);
        } catch (IllegalArgumentException e) {
            var log = new MinimalLog(LogLevel.INFO, out);
            log.error(e.getMessage() + ". Using the level info");
            return log;
        }
    }

    public void warn(String message) { write(LogLevel.WARN, message); }

    public void error(String message) { write(LogLevel.ERROR, message); }

    private void write(LogLevel level, String message) {
        if (level.compareTo(threshold) <= 0) {
            out.writeBytes(LogLine.of(level + " " + message).getBytes(StandardCharsets.UTF_8));
            out.flush();
        }
    }
}
