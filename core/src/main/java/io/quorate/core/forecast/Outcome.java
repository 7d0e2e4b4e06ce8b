package io.quorate.core.forecast;

import java.util.List;

/**
 * What an {@link Outage} would do to one group, once everything has settled.
 *
 * @param group namespace and name
 * @param from the node on which the group is active now, or an empty text
 * @param to the nodes of which it would take one. There are several if that depends on which group is faster
 * @param why full sentences
 */
public record Outcome(String group, Result result, String from, List<String> to, String why) {

    /** The results, the worst first. */
    public enum Result {
        NeedsPerson, StaysDown, BlocksDrain, Unknown, Moves, RunsOn, NotRunning;

        /** Returns whether the outage is harmless for the group. */
        public boolean isSafe() {
            return compareTo(Moves) >= 0;
        }
    }

    public Outcome {
        to = List.copyOf(to);
    }
}
