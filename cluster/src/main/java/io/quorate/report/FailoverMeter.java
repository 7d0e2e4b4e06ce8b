package io.quorate.report;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.Decision;
import io.quorate.core.report.Report;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the duration of each failover exactly once: when the group's status first shows it as completed. */
final class FailoverMeter {

    private static final Duration[] BUCKETS = Stream.of(5, 10, 20, 30, 60, 120, 300, 600).map(Duration::ofSeconds)
            .toArray(Duration[]::new);

    private FailoverMeter() {}

    /** @param group the group with its status from before the report was written */
    static void count(Report report, ResourceGroup group) {
        CompletedMoves.since(group, report).stream().filter(d -> d.action() == Decision.Action.Failover).forEach(d -> {
            Counter.builder("quorate.group.failovers").description("Number of completed failovers of the group.")
                    .tags("namespace", group.getMetadata().getNamespace(), "group", group.getMetadata().getName())
                    .register(Metrics.globalRegistry).increment();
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

    private static void recordPhase(String phase, Optional<Duration> duration) {
        duration.ifPresent(s -> Timer.builder("quorate.failover")
                .description("Duration of completed failovers, by phase.")
                .tag("phase", phase).serviceLevelObjectives(BUCKETS).register(Metrics.globalRegistry).record(s));
    }
}
