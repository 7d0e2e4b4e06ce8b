package io.quorate;

import io.javaoperatorsdk.operator.api.monitoring.AggregatedMetrics;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** JOSDK's reconcile metrics, {@code operator_sdk_*}, with a number of series that depends on neither objects nor retries. */
final class ReconcileMetrics {

    private static final double[] BUCKET_NANOS = LongStream.of(5, 25, 100, 250, 1_000, 2_500, 10_000, 30_000)
            .mapToDouble(millis -> (double) Duration.ofMillis(millis).toNanos()).toArray();

    /** Filters JOSDK's meters and forwards them to the global registry. It is shared by the successive operators of one process. */
    private static final MeterRegistry REGISTRY = registry();

    private ReconcileMetrics() {}

    /** JOSDK has only one metrics hook. The returned one records the metrics, and then calls the given listener. */
    static Metrics with(Metrics listener) {
        return new AggregatedMetrics(List.of(MicrometerMetrics.withoutPerResourceMetrics(REGISTRY), listener));
    }

    private static MeterRegistry registry() {
        var registry = new CompositeMeterRegistry();
        registry.config()
                // A gauge stays bound to the operator that registered it first, so it would be stale after a loss of leadership.
                .meterFilter(MeterFilter.deny(id -> id.getType() == Meter.Type.GAUGE))
                // Retries are unlimited, and each attempt number would create a series.
                .meterFilter(MeterFilter.ignoreTags("reconciliations.retries.number", "reconciliations.retries.last"))
                .meterFilter(new FixedBuckets());
        return registry.add(io.micrometer.core.instrument.Metrics.globalRegistry);
    }

    /** Replaces the dozens of buckets and the client-side percentiles that JOSDK requests for each timer. */
    private static final class FixedBuckets implements MeterFilter {

        @Override
        public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
            return DistributionStatisticConfig.builder().percentilesHistogram(false).percentiles()
                    .serviceLevelObjectives(BUCKET_NANOS).build().merge(config);
        }
    }
}
