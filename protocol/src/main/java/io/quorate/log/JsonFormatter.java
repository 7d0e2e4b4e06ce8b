package io.quorate.log;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/** Formats a record as one line of JSON, with the keys time, level, logger, message and, for a stack trace, error. */
final class JsonFormatter extends Formatter {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public String format(LogRecord entry) {
        var json = JSON.createObjectNode().put("time", entry.getInstant().toString())
                .put("level", LogLevel.of(entry.getLevel()).label()).put("logger", entry.getLoggerName())
                .put("message", formatMessage(entry));
        if (entry.getThrown() != null) {
            json.put("error", LogLine.stackTrace(entry.getThrown()));
        }
        // Jackson escapes only the characters below U+0020.
        return LogLine.of(json.toString());
    }
}
