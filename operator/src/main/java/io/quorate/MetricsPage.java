package io.quorate;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.report.StatusGauges;
import io.quorate.version.Version;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Renders {@code /metrics}: the meters of Micrometer's global registry, and gauges computed from the objects' statuses at each scrape. */
final class MetricsPage {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final StatusGauges statuses = new StatusGauges(registry);
    private final MultiGauge packetLoss = MultiGauge.builder("quorate.group.packet.loss")
            .description("The value is 1 for each owner to which the active node of the group keeps losing packets.")
            .register(registry);
    private final LeadershipLoop operators;

    MetricsPage(LeadershipLoop operators) {
        this.operators = operators;
        Gauge.builder("quorate.leader", operators, o -> o.leads() ? 1 : 0)
                .description("1 on the replica that is the leader, otherwise 0").register(registry);
        TimeGauge.builder("quorate.api.contact.age", operators, TimeUnit.MILLISECONDS, LeadershipLoop::sinceContact)
                .description("Time since the last response from the API server").register(registry);
        Gauge.builder("quorate.build.info", () -> 1).tag("version", Version.NUMBER)
                .description("Always 1; the label is the version of the operator").register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        Metrics.addRegistry(registry);
    }

    // Synchronized because each scrape replaces the status gauges, and a concurrent scrape would miss some of them.
    synchronized String text() {
        var operator = operators.operator();
        statuses.update(operator.map(QuorateOperator::groups).orElse(List.of()),
                operator.map(QuorateOperator::fencingMethods).orElse(List.of()));
        statuses.updateFailing(operator.map(QuorateOperator::failingGroups).orElse(List.of()));
        packetLoss
                .register(operator.flatMap(QuorateOperator::agents).stream()
                        .flatMap(leader -> leader.registry().lossyGroups().stream()).<MultiGauge.Row<?>>flatMap(
                                lossy -> lossy.peers().stream()
                                        .map(peer -> MultiGauge.Row.of(Tags.of("namespace", lossy.group().namespace(),
                                                "group", lossy.group().name(), "node", lossy.node(), "peer", peer), 1)))
                        .toList(), true);
        return registry.scrape();
    }
}
