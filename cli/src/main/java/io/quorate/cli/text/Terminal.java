package io.quorate.cli.text;

import java.io.PrintWriter;

/**
 * Where a command's output goes.
 *
 * @param interactive whether it is a terminal that can be redrawn
 */
public record Terminal(PrintWriter out, PrintWriter err, boolean interactive, boolean colour) {

    /** Colour never carries information that the text does not. */
    public enum Style {
        PLAIN(0), BOLD(1), DIM(2), BAD(31), GOOD(32), WARNING(33);

        private final int code;

        Style(int code) { this.code = code; }
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 there is again no console unless the output is a terminal.
    public static Terminal of(PrintWriter out, PrintWriter err) {
        var interactive = System.console() != null && System.console().isTerminal()
                && !"dumb".equals(System.getenv("TERM"));
        return new Terminal(out, err, interactive,
                interactive && System.getenv().getOrDefault("NO_COLOR", "").isEmpty());
    }

    public void println(String text) { println(Style.PLAIN, text); }

    public void println(Style style, String text) { out.println(paint(style, text)); }

    public void warn(String text) { err.println(paint(Style.WARNING, "Warning: " + text)); }

    public void clear() { out.print("\033[H\033[2J"); }

    String paint(Style style, String text) {
        return colour && style != Style.PLAIN
                ? "\033[" + style.code + "m" + printable(text) + "\033[0m"
                : printable(text);
    }

    /** Text from the cluster must not move the cursor, start a new line or reverse the writing direction. */
    public static String printable(String text) {
        var chars = text.toCharArray();
        for (var i = 0; i < chars.length; i++) {
            if (Character.isISOControl(chars[i]) || Character.getType(chars[i]) == Character.FORMAT) {
                chars[i] = ' ';
            }
        }
        return new String(chars);
    }
}
