package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.quorate.observe.policy.Selection;
import io.quorate.observe.workload.PodReading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The required node affinity of a pod or a volume. A node must match one of the terms. */
record NodeTerms(List<Term> terms) {

    private static final String NAME_FIELD = "metadata.name";

    /** Requirements on a node's labels and on its name, which must all be met. */
    record Term(List<Selection> labels, List<Selection> fields) {

        static Term of(NodeSelectorTerm term) {
            return new Term(selections(term.getMatchExpressions()), selections(term.getMatchFields()));
        }

        boolean matches(Node node) {
            var nodeLabels = Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
            return labels.stream().allMatch(s -> s.meets(nodeLabels))
                    && fields.stream().allMatch(s -> s.meets(Map.of(NAME_FIELD, node.getMetadata().getName())));
        }

        /** Opening the gate appends the pin to each term. */
        Term withoutPin() {
            return !fields.isEmpty() && fields.getLast().operator().equals("In")
                    ? new Term(labels, fields.subList(0, fields.size() - 1))
                    : this;
        }

        String describe() {
            return Stream.concat(labels.stream(), fields.stream()).map(Selection::words)
                    .collect(Collectors.joining(" and "));
        }
    }

    static NodeTerms of(NodeSelector selector) {
        return new NodeTerms(selector.getNodeSelectorTerms().stream()
                .map(Term::of).toList());
    }

    static Optional<NodeTerms> of(PodSpec spec) {
        return Optional.ofNullable(spec.getAffinity()).map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution).map(NodeTerms::of);
    }

    /** Returns the pod's own terms. A pod with an epoch is also pinned to its current node, which the next pod will not be. */
    static Optional<NodeTerms> withoutPin(Pod pod) {
        return of(pod.getSpec()).map(all -> PodReading.epoch(pod).isPresent()
                ? new NodeTerms(all.terms().stream().map(Term::withoutPin).toList())
                : all);
    }

    boolean match(Node node) {
        return terms.stream().anyMatch(term -> term.matches(node));
    }

    String describe() {
        return terms.stream().map(Term::describe).collect(Collectors.joining(" or "));
    }

    private static List<Selection> selections(List<NodeSelectorRequirement> requirements) {
        return requirements.stream().map(r -> new Selection(r.getKey(), r.getOperator(), r.getValues())).toList();
    }
}
