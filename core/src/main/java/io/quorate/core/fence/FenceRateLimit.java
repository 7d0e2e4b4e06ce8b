package io.quorate.core.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Slows fencing down where many nodes of one zone are lost together: to switch them all off at once is seldom what
 * helps. It delays the beginning of fences, the least important ones most; what has begun, and evidence, it does not touch.
 */
public final class FenceRateLimit {

    public static final Duration WINDOW = Duration.ofMinutes(1);
    /** Small zones are not held back: two nodes may really be lost at once. */
    private static final int FEWEST = 2;

    private FenceRateLimit() {}

    /**
     * A node for which a fence is asked.
     *
     * @param refused whether an attempt has had its turn already, and the API server did not let it begin
     * @param priority the highest of the groups that ask
     */
    public record Waiting(String node, boolean refused, int priority, Instant since) {}

    /**
     * Why the fence of a node does not begin yet; empty if it may.
     *
     * @param zone for people
     * @param nodes how many the zone has
     * @param share how many of them may be fenced within a minute, in percent
     * @param begun how long ago the first fence of each node of the zone began within {@link #WINDOW}
     * @param waiting nodes of the zone for which a fence is asked that is not decided
     */
    public static Optional<String> of(String node, String zone, int nodes, int share, Map<String, Duration> begun,
            List<Waiting> waiting) {
        var recent = begun.keySet().stream().filter(n -> begun.get(n).compareTo(WINDOW) < 0)
                .sorted(Comparator.<String, Duration>comparing(begun::get).reversed()
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        var allowed = Math.max(FEWEST, (nodes * share + 99) / 100);
        var order = waiting.stream().filter(w -> !recent.contains(w.node()))
                .sorted(Comparator.comparing(Waiting::refused)
                        .thenComparing(Comparator.comparingInt(Waiting::priority).reversed())
                        .thenComparing(Waiting::since).thenComparing(Waiting::node))
                .map(Waiting::node).toList();
        // Those that began at the same moment did not see one another: then the first of them go on.
        var ahead = recent.contains(node)
                ? recent.indexOf(node)
                : recent.size() + Math.max(0, order.indexOf(node));
        return ahead < allowed
                ? Optional.empty()
                : Optional.of("Fencing is rate limited: at most " + allowed + " of the " + nodes + " nodes of " + zone
                        + " may be fenced per minute. This fence waits for its turn.");
    }
}
