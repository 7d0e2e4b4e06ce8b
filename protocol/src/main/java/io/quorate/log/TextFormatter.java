package io.quorate.log;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/** Formats a record as one line of text: time, level, logger, message, and the stack trace if there is one. */
final class TextFormatter extends Formatter {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT)
            .withZone(ZoneId.systemDefault());

    @Override
    public String format(LogRecord entry) {
        var trace = entry.getThrown() == null ? "" : " - " + LogLine.stackTrace(entry.getThrown()).stripTrailing();
        return LogLine.of(TIME.format(entry.getInstant()) + " " + LogLevel.of(entry.getLevel()) + " "
                + entry.getLoggerName() + " - " + formatMessage(entry) + trace);
    }
}
