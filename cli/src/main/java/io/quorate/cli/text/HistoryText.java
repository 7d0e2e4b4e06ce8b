package io.quorate.cli.text;

import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.PhasesStatus;
import io.quorate.cli.text.Terminal.Style;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The output of {@code history}. */
public record HistoryText(Terminal terminal) {

    public void print(List<HistoryEntry> history) {
        var table = new Table(List.of("TIME", "EPOCH", "ACTION", "FROM", "TO", "CAUSE", "PROOF", "DETECT", "STOP",
                "FENCE", "START", "TOTAL"));
        for (var entry : history) {
            var phases = Objects.requireNonNullElse(entry.duration(), new PhasesStatus(null, null, null, null, null));
            table.add(Style.PLAIN,
                    Arrays.asList(time(entry), String.valueOf(entry.epoch()), entry.action(), entry.from(), entry.to(),
                            entry.reason(), entry.evidence(),
                            phases.detect(), phases.stop(), phases.fence(), phases.start(), phases.total()));
        }
        table.print(terminal);
    }

    static String time(HistoryEntry entry) {
        return Instant.parse(entry.time()).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
