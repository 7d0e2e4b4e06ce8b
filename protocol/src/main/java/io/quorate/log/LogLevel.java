package io.quorate.log;

import java.util.Locale;
import java.util.logging.Level;
import java.util.stream.Stream;

/** The values of {@code QUORATE_LOG_LEVEL}, most severe first, and the java.util.logging levels that SLF4J maps them to. */
enum LogLevel {
    ERROR, WARN, INFO, DEBUG;

    /** @throws IllegalArgumentException if the value is not the label of a level */
    static LogLevel parse(String value) {
        return Stream.of(values()).filter(level -> level.label().equals(value)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "QUORATE_LOG_LEVEL=" + value + " is not a log level; use debug, info, warn or error"));
    }

    /** Returns the most severe level whose threshold the given one reaches, or {@code DEBUG} if it reaches none. */
    static LogLevel of(Level level) {
        return Stream.of(values()).filter(l -> level.intValue() >= l.threshold().intValue()).findFirst().orElse(DEBUG);
    }

    Level threshold() {
        return switch (this) {
            case ERROR -> Level.SEVERE;
            case WARN -> Level.WARNING;
            case INFO -> Level.INFO;
            case DEBUG -> Level.FINE;
        };
    }

    /** The name in the environment variable and in JSON records. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
