package io.quorate.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** What a process of Quorate logs, on stderr: lines for people, or JSON for a collector. */
public final class Log {

    private Log() {}

    /** @throws IllegalArgumentException if {@code QUORATE_LOG_FORMAT} is unknown */
    public static void begin(Map<String, String> env) {
        var format = env.getOrDefault("QUORATE_LOG_FORMAT", "text");
        if (!format.equals("text") && !format.equals("json")) {
            throw new IllegalArgumentException("QUORATE_LOG_FORMAT=" + format + " is unknown; write text or json");
        }
        try (var settings = Log.class.getResourceAsStream("logging.properties")) {
            LogManager.getLogManager().readConfiguration(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (format.equals("json")) {
            Stream.of(Logger.getLogger("").getHandlers()).forEach(h -> h.setFormatter(new JsonFormatter()));
        }
    }
}
