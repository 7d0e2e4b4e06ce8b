package io.quorate.report;

import io.micrometer.core.instrument.Counter;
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

/** Records the duration of each failover exactly once: when the group's status first shows it as completed. */
final class FailoverMeter {

    private static final Duration[] BUCKETS = Stream.of(5, 10, 20, 30, 60, 120, 300, 600).map(Duration::ofSeconds)
            .toArray(Duration[]::new);

    private FailoverMeter() {}

    /** @param group the group with its status from before the report was written */
    static void count(Report report, ResourceGroup group) {
        // Without a previous status it is unknown which failovers another replica has already counted.
        var previousHistory = Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::history);
        if (previousHistory.isEmpty()) {
            return;
        }
        report.history().stream().limit(StatusView.SHOWN)
                .filter(d -> d.action() == Decision.Action.Failover && d.recovery().isPresent())
                .filter(d -> !isCompleted(previousHistory.get(), d.epoch())).forEach(d -> {
                    recordPhase("detect", d.detection());
                    recordPhase("stop", d.stop());
                    recordPhase("fence", d.fence());
                    recordPhase("start", d.start());
                    recordPhase("total", d.recovery());
                    if (report.recovery().filter(r -> r.late(d.recovery().get())).isPresent()) {
                        Counter.builder("quorate.failovers.late")
                                .description(
                                        "Number of failovers that took longer than the group's recovery objective.")
                                .tags("namespace", group.getMetadata().getNamespace(), "group",
                                        group.getMetadata().getName())
                                .register(Metrics.globalRegistry).increment();
                    }
                });
    }

    private static boolean isCompleted(List<HistoryEntry> previousHistory, long epoch) {
        return previousHistory.stream()
                .anyMatch(h -> h.epoch() == epoch && h.duration() != null && h.duration().total() != null);
    }

    private static void recordPhase(String phase, Optional<Duration> duration) {
        duration.ifPresent(s -> Timer.builder("quorate.failover")
                .description("Duration of completed failovers, by phase.")
                .tag("phase", phase).serviceLevelObjectives(BUCKETS).register(Metrics.globalRegistry).record(s));
    }
}
