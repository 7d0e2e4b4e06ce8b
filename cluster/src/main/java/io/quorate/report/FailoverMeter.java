package io.quorate.report;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.record.Decision;
import io.quorate.core.report.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts how long failovers took, each once: when a group's status tells for the first time that it is over. */
final class FailoverMeter {

    private static final Duration[] BOUNDS = Stream.of(5, 10, 20, 30, 60, 120, 300, 600).map(Duration::ofSeconds)
            .toArray(Duration[]::new);

    private FailoverMeter() {}

    /** @param group as it was before the report was written */
    static void count(Report report, ResourceGroup group) {
        // Without a status before there is nothing to tell what was counted by another operator.
        var told = Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::history);
        if (told.isEmpty()) {
            return;
        }
        report.history().stream().limit(StatusView.SHOWN)
                .filter(d -> d.action() == Decision.Action.Failover && d.recovery().isPresent())
                .filter(d -> !over(told.get(), d.epoch())).forEach(d -> {
                    took("detect", d.detection());
                    took("stop", d.stop());
                    took("fence", d.fence());
                    took("start", d.start());
                    took("total", d.recovery());
                    if (report.recovery().filter(r -> r.late(d.recovery().get())).isPresent()) {
                        Metrics.counter("quorate.failovers.late", "namespace", group.getMetadata().getNamespace(),
                                "group", group.getMetadata().getName()).increment();
                    }
                });
    }

    private static boolean over(List<HistoryEntry> told, long epoch) {
        return told.stream().anyMatch(h -> h.epoch() == epoch && h.duration() != null && h.duration().total() != null);
    }

    private static void took(String phase, Optional<Duration> span) {
        span.ifPresent(s -> Timer.builder("quorate.failover").description("How long failovers took, by phase")
                .tag("phase", phase).serviceLevelObjectives(BOUNDS).register(Metrics.globalRegistry).record(s));
    }
}
