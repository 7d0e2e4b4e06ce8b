package io.quorate.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.QuorumStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports the status of groups and FencingMethods as gauges. A group has series of its own only while it has a problem, which
 * keeps the number of series small.
 */
public final class StatusGauges {

    private final MultiGauge groups;
    private final MultiGauge problems;
    private final MultiGauge spare;
    private final MultiGauge methods;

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
        methods = MultiGauge.builder("quorate.fencing.method.ready")
                .description("The value is 1 if the FencingMethod is ready, and 0 otherwise.").register(registry);
    }

    /** Replaces all series with those of the given objects. */
    public void update(Collection<ResourceGroup> allGroups, Collection<FencingMethod> allMethods) {
        groups.register(allGroups.stream().map(StatusGauges::readinessTags).collect(Collectors.groupingBy(t -> t,
                Collectors.counting())).entrySet()
                .stream().<MultiGauge.Row<?>>map(e -> MultiGauge.Row.of(e.getKey(), e.getValue())).toList(), true);
        problems.register(allGroups.stream().<MultiGauge.Row<?>>flatMap(g -> problems(g).map(c -> MultiGauge.Row
                .of(groupTags(g).and("condition", c.getType(), "reason", c.getReason()), 1))).toList(), true);
        spare.register(allGroups.stream().<MultiGauge.Row<?>>flatMap(g -> margin(g).stream()
                .map(m -> MultiGauge.Row.of(groupTags(g), m))).toList(), true);
        methods.register(allMethods.stream().<MultiGauge.Row<?>>map(m -> MultiGauge.Row
                .of(Tags.of("method", m.getMetadata().getName()), isReady(m) ? 1 : 0)).toList(), true);
    }

    private static boolean isReady(FencingMethod method) {
        return Optional.ofNullable(method.getStatus()).stream().flatMap(s -> s.conditions().stream())
                .anyMatch(c -> is(c, "Ready", "True"));
    }

    private static Tags readinessTags(ResourceGroup group) {
        var ready = conditions(group).filter(c -> c.getType().equals("Ready")).findFirst();
        return Tags.of("ready", ready.map(Condition::getStatus).orElse("Unknown"), "reason",
                ready.map(Condition::getReason).orElse(""));
    }

    private static Tags groupTags(ResourceGroup group) {
        return Tags.of("namespace", group.getMetadata().getNamespace(), "group", group.getMetadata().getName());
    }

    /** Returns the conditions that indicate a problem. ReadyToFailOver counts only for an active group. */
    private static Stream<Condition> problems(ResourceGroup group) {
        var active = conditions(group).anyMatch(c -> is(c, "Active", "True"));
        return conditions(group).filter(c -> switch (c.getType()) {
            case "Ready", "Quorate" -> !c.getStatus().equals("True");
            case "Stalled" -> c.getStatus().equals("True");
            case "ReadyToFailOver" -> active && c.getStatus().equals("False");
            default -> false;
        });
    }

    private static boolean is(Condition condition, String type, String status) {
        return condition.getType().equals(type) && condition.getStatus().equals(status);
    }

    private static Optional<Integer> margin(ResourceGroup group) {
        return status(group).map(ResourceGroupStatus::quorum)
                .filter(q -> !Objects.equals(q.online(), q.of())).map(QuorumStatus::margin);
    }

    private static Stream<Condition> conditions(ResourceGroup group) {
        return status(group).map(ResourceGroupStatus::conditions).orElse(List.of()).stream();
    }

    private static Optional<ResourceGroupStatus> status(ResourceGroup group) {
        return Optional.ofNullable(group.getStatus());
    }
}
