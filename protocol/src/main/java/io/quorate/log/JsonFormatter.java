package io.quorate.log;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** An entry of the log as one line of JSON, in the words that collectors know. */
final class JsonFormatter extends Formatter {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<Level, String> LEVELS = Map.of(Level.SEVERE, "error", Level.WARNING, "warn", Level.INFO,
            "info");

    @Override
    public String format(LogRecord entry) {
        var line = JSON.createObjectNode().put("time", entry.getInstant().toString())
                .put("level", LEVELS.getOrDefault(entry.getLevel(), "debug")).put("logger", entry.getLoggerName())
                .put("message", formatMessage(entry));
        if (entry.getThrown() != null) {
            var trace = new StringWriter();
            entry.getThrown().printStackTrace(new PrintWriter(trace));
            line.put("error", trace.toString());
        }
        return line + "\n";
    }
}
