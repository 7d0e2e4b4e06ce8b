package io.quorate.agent.host;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects the messages of one check, and logs those that the previous check did not produce. Logging comes after the check, so a
 * blocked stderr cannot delay what that check does. Not thread-safe.
 */
public final class RepeatFilter implements Consumer<String> {

    private final Consumer<String> log;
    private final List<String> current = new ArrayList<>();
    private List<String> previous = List.of();

    public RepeatFilter(Consumer<String> log) {
        this.log = log;
    }

    @Override
    public void accept(String message) { current.add(message); }

    /** Ends a check. */
    public void flush() {
        for (var message : current) {
            if (!previous.contains(message)) {
                log.accept(message);
            }
        }
        previous = List.copyOf(current);
        current.clear();
    }
}
