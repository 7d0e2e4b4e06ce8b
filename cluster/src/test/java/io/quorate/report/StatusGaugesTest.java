package io.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.fixture.Manifests;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StatusGaugesTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final StatusGauges gauges = new StatusGauges(registry);

    private static ResourceGroup group(String name, int online, String... conditions) {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: %s}
                spec: {nodes: [w1, w2, w3]}
                status:
                  quorum: {rule: Majority, online: %d, of: 3, needed: 2, margin: %d, summary: %d/3}
                  conditions: [%s]
                """.formatted(name, online, Math.max(0, online - 2), online, List.of(conditions).stream()
                .map(c -> "{type: %s, status: '%s', reason: %s}".formatted((Object[]) c.split(" ")))
                .collect(Collectors.joining(", "))), ResourceGroup.class);
    }

    private static ResourceGroup healthy(String name) {
        return group(name, 3, "Ready True Active", "Quorate True Majority", "Active True InstancesReady",
                "Stalled False Working", "ReadyToFailOver True SuccessorReady");
    }

    private List<String> series() {
        return registry.getMeters().stream()
                .map(m -> m.getId().getName() + m.getId().getTags().stream().map(t -> " " + t.getValue())
                        .collect(Collectors.joining()) + " = " + value(m))
                .sorted().toList();
    }

    private static int value(Meter meter) { return (int) meter.measure().iterator().next().getValue(); }

    @Test
    void a_group_has_its_own_series_only_while_it_has_a_problem() {
        gauges.update(
                List.of(healthy("a"), healthy("b"), group("db", 2, "Ready False FenceNeeded", "Quorate True Majority",
                        "Active Unknown NodeSilent", "Stalled True FenceNeeded", "ReadyToFailOver False NoMargin")),
                List.of());

        assertThat(series()).containsExactly(
                "quorate.group.problem Ready db shop FenceNeeded = 1",
                "quorate.group.problem Stalled db shop FenceNeeded = 1",
                "quorate.group.spare.owners db shop = 0",
                "quorate.groups False FenceNeeded = 1",
                "quorate.groups True Active = 2");

        gauges.update(List.of(healthy("a"), healthy("db")), List.of());

        assertThat(series()).containsExactly("quorate.groups True Active = 2");
    }

    @Test
    void a_group_without_a_status_is_counted_as_unknown() {
        var withoutStatus = healthy("a");
        withoutStatus.setStatus(null);

        gauges.update(List.of(withoutStatus), List.of());

        assertThat(series()).containsExactly("quorate.groups Unknown  = 1");
    }

    @Test
    void being_unable_to_fail_over_is_a_problem_only_for_an_active_group() {
        gauges.update(List.of(
                group("db", 3, "Ready True Active", "Active True InstancesReady", "ReadyToFailOver False NoFencing"),
                group("off", 3, "Ready True Stopped", "Active False Stopped", "ReadyToFailOver False NotActive")),
                List.of());

        assertThat(series()).contains("quorate.group.problem ReadyToFailOver db shop NoFencing = 1")
                .noneMatch(s -> s.contains(" off "));
    }

    @Test
    void a_fencing_method_is_ready_only_if_its_condition_is_true() {
        var method = """
                apiVersion: quorate.io/v1alpha1
                kind: FencingMethod
                metadata: {name: %s}
                spec: {type: Person}
                """;
        gauges.update(List.of(), List.of(
                Manifests.read(method.formatted("ipmi") + "status: {conditions: [{type: Ready, status: 'True'}]}",
                        FencingMethod.class),
                Manifests.read(method.formatted("new"), FencingMethod.class)));

        assertThat(series()).containsExactly("quorate.fencing.method.ready ipmi = 1",
                "quorate.fencing.method.ready new = 0");
    }

    @Test
    void a_group_reports_its_node_and_its_held_pods() {
        gauges.update(List.of(Manifests.read("""
                metadata: {namespace: shop, name: db}
                status: {activeNode: w2, heldPods: [{pod: backup-1}]}
                """, ResourceGroup.class)), List.of());

        assertThat(series()).contains("quorate.group.active.node db shop w2 = 1",
                "quorate.group.held.pods db shop = 1");
    }
}
