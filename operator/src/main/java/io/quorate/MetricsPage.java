package io.quorate;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.report.StatusGauges;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What Prometheus reads: what was counted since the start, and how all stands now. */
final class MetricsPage {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final StatusGauges statuses = new StatusGauges(registry);
    private final LeadershipLoop operators;

    MetricsPage(LeadershipLoop operators) {
        this.operators = operators;
        Gauge.builder("quorate.leader", operators, o -> o.leads() ? 1 : 0)
                .description("1 on the replica that looks after groups").register(registry);
        TimeGauge.builder("quorate.api.contact.age", operators, TimeUnit.MILLISECONDS, LeadershipLoop::sinceContact)
                .description("Since the API server answered last").register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        Metrics.addRegistry(registry);
    }

    // Two who ask at the same time would find rows missing that are just being replaced.
    synchronized String text() {
        var operator = operators.operator();
        statuses.update(operator.map(QuorateOperator::groups).orElse(List.of()),
                operator.map(QuorateOperator::fencingMethods).orElse(List.of()));
        return registry.scrape();
    }
}
