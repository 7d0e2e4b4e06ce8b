package io.quorate.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.QuorumStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports the status of groups and FencingMethods as gauges. A healthy group has one series, for its active node.
 */
public final class StatusGauges {

    private final MultiGauge groups;
    private final MultiGauge problems;
    private final MultiGauge spare;
    private final MultiGauge methods;
    private final MultiGauge activeNodes;
    private final MultiGauge heldPods;
    private final MultiGauge failing;

    public StatusGauges(MeterRegistry registry) {
        groups = MultiGauge.builder("quorate.groups")
                .description("Number of groups, by the status and reason of their Ready condition.")
                .register(registry);
        problems = MultiGauge.builder("quorate.group.problem")
                .description("The value is 1 for each condition of a group that indicates a problem.")
                .register(registry);
        spare = MultiGauge.builder("quorate.group.spare.owners")
                .description("Number of additional owners that a group can lose and still have quorum."
                        + " Reported only while an owner is missing.")
                .register(registry);
        activeNodes = MultiGauge.builder("quorate.group.active.node")
                .description("The value is 1 for the node on which the group holds its claim.").register(registry);
        failing = MultiGauge.builder("quorate.group.reconcile.failing")
                .description("The value is 1 while no reconciliation of the group has succeeded for 20 seconds.")
                .register(registry);
        heldPods = MultiGauge.builder("quorate.group.held.pods")
                .description("Number of gated pods that the group does not start. Reported only while there are any.")
                .register(registry);
        methods = MultiGauge.builder("quorate.fencing.method.ready")
                .description("The value is 1 if the FencingMethod is ready, and 0 otherwise.").register(registry);
    }

    /** Replaces all series with those of the given objects. */
    public void update(Collection<ResourceGroup> allGroups, Collection<FencingMethod> allMethods) {
        groups.register(allGroups.stream().map(StatusGauges::readinessTags).collect(Collectors.groupingBy(t -> t,
                Collectors.counting())).entrySet()
                .stream().<MultiGauge.Row<?>>map(e -> MultiGauge.Row.of(e.getKey(), e.getValue())).toList(), true);
        replace(problems, allGroups, g -> problems(g)
                .map(c -> MultiGauge.Row.of(groupTags(g).and("condition", c.getType(), "reason", c.getReason()), 1)));
        replace(spare, allGroups, g -> margin(g).stream().map(m -> MultiGauge.Row.of(groupTags(g), m)));
        replace(activeNodes, allGroups, g -> status(g).map(ResourceGroupStatus::activeNode).stream()
                .map(node -> MultiGauge.Row.of(groupTags(g).and("node", node), 1)));
        replace(heldPods, allGroups, g -> status(g).map(ResourceGroupStatus::heldPods).stream()
                .map(pods -> MultiGauge.Row.of(groupTags(g), pods.size())));
        methods.register(allMethods.stream().<MultiGauge.Row<?>>map(m -> MultiGauge.Row
                .of(Tags.of("method", m.getMetadata().getName()), isReady(m) ? 1 : 0)).toList(), true);
    }

    /** Replaces the series of the groups that cannot be reconciled. Their status may not show that, if it cannot be written. */
    public void updateFailing(Collection<ResourceGroup> failingGroups) {
        replace(failing, failingGroups, g -> Stream.of(MultiGauge.Row.of(groupTags(g), 1)));
    }

    private static <T> void replace(MultiGauge gauge, Collection<T> all, Function<T, Stream<MultiGauge.Row<?>>> rows) {
        gauge.register(all.stream().flatMap(rows).toList(), true);
    }

    private static boolean isReady(FencingMethod method) {
        return Optional.ofNullable(method.getStatus()).stream().flatMap(s -> s.conditions().stream())
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
    }

    private static Tags readinessTags(ResourceGroup group) {
        var ready = group.condition("Ready");
        return Tags.of("ready", ready.map(Condition::getStatus).orElse("Unknown"), "reason",
                ready.map(Condition::getReason).orElse(""));
    }

    private static Tags groupTags(ResourceGroup group) {
        return Tags.of("namespace", group.getMetadata().getNamespace(), "group", group.getMetadata().getName());
    }

    /** Returns the conditions that indicate a problem. ReadyToFailOver counts only for an active group. */
    private static Stream<Condition> problems(ResourceGroup group) {
        var active = group.holds("Active");
        return group.conditions().stream().filter(c -> switch (c.getType()) {
            case "Ready", "Quorate", Names.OWNERS_SELECTED -> !c.getStatus().equals("True");
            case Names.DRAIN_PROTECTED -> Reason.DrainWebhookUnreachable.matches(c.getReason());
            case "Stalled" -> c.getStatus().equals("True");
            case "ReadyToFailOver" ->
                active && (c.getStatus().equals("False") || Reason.PodRefused.matches(c.getReason()));
            default -> false;
        });
    }

    private static Optional<Integer> margin(ResourceGroup group) {
        return status(group).map(ResourceGroupStatus::quorum)
                .filter(q -> !Objects.equals(q.online(), q.of())).map(QuorumStatus::margin);
    }

    private static Optional<ResourceGroupStatus> status(ResourceGroup group) {
        return Optional.ofNullable(group.getStatus());
    }
}
