package io.quorate.core.report;

import io.quorate.core.record.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How long failovers took, of those that the record still knows, and how long the group's owner wants them to take at most.
 *
 * @param took the last one first
 */
public record Recovery(Duration wanted, List<Duration> took) {

    public Recovery {
        took = List.copyOf(took);
    }

    static Recovery of(List<Decision> history, Duration wanted) {
        return new Recovery(wanted, history.stream().filter(d -> d.action() == Decision.Action.Failover)
                .flatMap(d -> d.recovery().stream()).toList());
    }

    public boolean late(Duration one) { return one.compareTo(wanted) > 0; }

    public int missed() { return Math.toIntExact(took.stream().filter(this::late).count()); }

    public int met() { return took.size() - missed(); }

    public Optional<Duration> last() { return took.stream().findFirst(); }
}
