package io.quorate.observe.policy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.owners.Quorum;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Surroundings.Readiness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Evaluates the rule {@code SufficientResources} for every set of online owners that the decision may ask about. */
public final class QuorumTable {

    /** Matches {@code labels['key']} and {@code labels.key}. */
    private static final Pattern LABEL_ACCESS = Pattern.compile("labels(?:\\[\\s*['\"]([^'\"]+)['\"]|\\.(\\w+))");

    private final Expressions expressions = new Expressions(Expressions.Variable.ONLINE);

    /** The same state, with the answers; unchanged for a group of another rule. */
    public GroupState answered(GroupState state, ResourceGroup group, Map<String, Node> nodes) {
        var questions = Quorum.questions(state);
        if (questions.isEmpty()) {
            return state;
        }
        var expression = group.getSpec().quorum().expression();
        var verdicts = new HashMap<Set<String>, Readiness>();
        var problems = new TreeSet<String>();
        for (var online : questions.keySet()) {
            try {
                var yes = expressions.holds(expression, owners(online, nodes));
                verdicts.put(online,
                        new Readiness(yes, "spec.quorum.expression is " + (yes ? "satisfied" : "not satisfied")));
            } catch (Expressions.Invalid | Expressions.Unanswered e) {
                if (questions.get(online)) {
                    problems.add("spec.quorum.expression cannot be evaluated: "
                            + missingLabel(expression, e.getMessage(), online, nodes).orElse(e.getMessage())
                            + "; until you correct the expression, quorum neither starts nor stops the group");
                }
            }
        }
        return state.with(state.surroundings().answering(verdicts, problems.stream().findFirst()));
    }

    /** Explains an error that is about a label. The library's message has only the key. */
    private static Optional<String> missingLabel(String expression, String error, Set<String> online,
            Map<String, Node> nodes) {
        return LABEL_ACCESS.matcher(expression).results()
                .map(access -> Objects.requireNonNullElse(access.group(1), access.group(2)))
                .filter(key -> error.equals(key) || error.contains("'" + key + "'")).findFirst()
                .flatMap(key -> online.stream().sorted().map(nodes::get).filter(Objects::nonNull)
                        .filter(node -> !labels(node).containsKey(key)).findFirst()
                        .map(node -> "node " + node.getMetadata().getName() + " has no label " + key
                                + "; label the node, or test for the label first, as in '" + key
                                + "' in o.labels && ..."));
    }

    private static Map<String, String> labels(Node node) {
        return Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
    }

    private static List<Map<String, Object>> owners(Set<String> online, Map<String, Node> nodes) {
        return online.stream().sorted().map(nodes::get).filter(Objects::nonNull).map(QuorumTable::owner).toList();
    }

    private static Map<String, Object> owner(Node node) {
        var allocatable = new HashMap<String, Double>();
        Optional.ofNullable(node.getStatus()).map(s -> s.getAllocatable()).orElse(Map.of())
                .forEach((what, amount) -> allocatable.put(what, Quantity.getAmountInBytes(amount).doubleValue()));
        return Map.of("name", node.getMetadata().getName(), "labels", labels(node), "allocatable", allocatable);
    }
}
