package io.quorate.observe.policy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates and describes Kubernetes label selectors. */
public final class LabelSelectors {
    private LabelSelectors() {}

    /** @param labels may be null */
    public static boolean matches(LabelSelector selector, Map<String, String> labels) {
        return requirements(selector).allMatch(r -> r.meets(Objects.requireNonNullElse(labels, Map.of())));
    }

    static String describe(LabelSelector selector) {
        return requirements(selector).map(Selection::words).sorted().collect(Collectors.joining(","));
    }

    private static Stream<Selection> requirements(LabelSelector selector) {
        return Stream.concat(
                Optional.ofNullable(selector.getMatchLabels()).orElse(Map.of()).entrySet().stream()
                        .map(label -> new Selection(label.getKey(), "In", List.of(label.getValue()))),
                Optional.ofNullable(selector.getMatchExpressions()).orElse(List.of()).stream()
                        .map(e -> new Selection(e.getKey(), e.getOperator(), e.getValues())));
    }
}
