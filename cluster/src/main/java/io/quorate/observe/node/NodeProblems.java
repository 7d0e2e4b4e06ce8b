package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.quorate.api.v1alpha1.FailoverSpec;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.UnhealthyConditionSpec;
import io.quorate.core.state.NodeProblem;
import io.quorate.observe.policy.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Matches a node's conditions against a group's {@code spec.failover.unhealthyConditions}. */
public record NodeProblems(List<UnhealthyConditionSpec> listed) {

    private static final Duration SOAK_TIME = Duration.ofMinutes(30);

    public static NodeProblems of(ResourceGroup group) {
        return new NodeProblems(Optional.ofNullable(group.getSpec().failover()).map(FailoverSpec::unhealthyConditions)
                .orElse(List.of()));
    }

    /** Returns the listed condition for which the group would leave the node first. */
    public Optional<NodeProblem> on(Node node) {
        return listed.stream().flatMap(spec -> conditions(node)
                .filter(c -> c.getType().equals(spec.type())
                        && Objects.requireNonNullElse(spec.status(), "True").equals(c.getStatus()))
                .map(c -> new NodeProblem(c.getType() + "=" + c.getStatus(),
                        Optional.ofNullable(c.getLastTransitionTime()).map(Instant::parse).orElse(Instant.EPOCH)
                                .plus(Durations.parse(Objects.requireNonNullElse(spec.duration(), "30s"))))))
                .min(Comparator.comparing(NodeProblem::leaveAt));
    }

    /** Returns whether a listed condition has changed lately, and so may be flapping. */
    public boolean hasChanged(Node node, Instant now) {
        return conditions(node).filter(c -> listed.stream().anyMatch(spec -> spec.type().equals(c.getType())))
                .flatMap(c -> Stream.ofNullable(c.getLastTransitionTime())).map(Instant::parse)
                .anyMatch(now.minus(SOAK_TIME)::isBefore);
    }

    /** Returns the part of a node's conditions that {@link #on} may read. */
    public static Set<List<String>> inputs(Node node) {
        return conditions(node).filter(c -> !c.getType().equals("Ready"))
                .map(c -> Arrays.asList(c.getType(), c.getStatus())).collect(Collectors.toSet());
    }

    private static Stream<NodeCondition> conditions(Node node) {
        return Stream.ofNullable(node.getStatus()).flatMap(status -> status.getConditions().stream());
    }
}
