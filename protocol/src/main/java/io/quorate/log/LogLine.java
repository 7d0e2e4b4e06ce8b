package io.quorate.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HexFormat;

/**
 * Turns text into exactly one line. Messages quote fields that users write, so an unescaped line break would let a user forge a log
 * record, and an escape character would reach the terminal that displays the log.
 */
final class LogLine {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private LogLine() {}

    /** Escapes control characters and Unicode line and paragraph separators as JSON does, and appends a newline. */
    static String of(String text) {
        var line = new StringBuilder(text.length() + 1);
        for (int i = 0; i < text.length(); i++) {
            var c = text.charAt(i);
            switch (c) {
                case '\n' -> line.append("\\n");
                case '\r' -> line.append("\\r");
                case '\t' -> line.append("\\t");
                default -> {
                    if (needsEscape(c)) {
                        line.append("\\u").append(HEX.toHexDigits(c));
                    } else {
                        line.append(c);
                    }
                }
            }
        }
        return line.append('\n').toString();
    }

    /** Returns the stack trace with its causes, not yet escaped. */
    static String stackTrace(Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    private static boolean needsEscape(char c) {
        var type = Character.getType(c);
        return type == Character.CONTROL || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
    }
}
