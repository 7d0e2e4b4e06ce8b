package io.quorate.cli.text;

import java.time.Duration;

/** Shows on stderr how far a long task is: in place on a terminal, and otherwise as a line every few seconds. */
public final class Progress implements AutoCloseable {

    private final Terminal terminal;
    private final Duration interval;
    private long shownAt = System.nanoTime();

    public Progress(Terminal terminal) {
        this.terminal = terminal;
        interval = terminal.interactive() ? Duration.ofMillis(200) : Duration.ofSeconds(3);
    }

    public void show(String text) {
        if (System.nanoTime() - shownAt >= interval.toNanos()) {
            shownAt = System.nanoTime();
            terminal.err().print(terminal.interactive() ? "\r\033[K" + text : text + System.lineSeparator());
            terminal.err().flush();
        }
    }

    @Override
    public void close() {
        if (terminal.interactive()) {
            terminal.err().print("\r\033[K");
            terminal.err().flush();
        }
    }
}
