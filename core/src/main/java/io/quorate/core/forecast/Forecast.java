package io.quorate.core.forecast;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Predicts the outcomes of outages. The cost of one depends on the groups that list its nodes, not on the size of the cluster. */
public final class Forecast {

    private final Map<String, List<Baseline>> byNode = new TreeMap<>();
    private final Predicate<Set<String>> controlPlaneSurvives;

    /** @param controlPlaneSurvives whether the API server outlives the loss of these nodes */
    public Forecast(Collection<Baseline> groups, Predicate<Set<String>> controlPlaneSurvives) {
        this.controlPlaneSurvives = controlPlaneSurvives;
        for (var group : groups) {
            group.state().nodes().keySet()
                    .forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(group));
        }
    }

    /** Returns the nodes that at least one group lists, sorted. */
    public List<String> nodes() {
        return List.copyOf(byNode.keySet());
    }

    /** Returns the outcome for each group that lists a node of the outage, the worst first. */
    public List<Outcome> of(Outage outage) {
        var affected = new TreeMap<String, Baseline>();
        Stream.concat(outage.lost().stream(), outage.drained().stream())
                .flatMap(node -> byNode.getOrDefault(node, List.of()).stream())
                .forEach(group -> affected.put(group.key(), group));
        var apiSurvives = controlPlaneSurvives.test(outage.lost());
        var impacts = affected.values().stream().map(group -> new Impact(group, outage, apiSurvives)).toList();
        return new Placement(impacts).outcomes().stream()
                .sorted(Comparator.comparing(Outcome::result).thenComparing(Outcome::group)).toList();
    }
}
