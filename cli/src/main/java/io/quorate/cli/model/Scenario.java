package io.quorate.cli.model;

import io.quorate.core.forecast.Outage;
import io.quorate.core.forecast.Outcome;
import java.util.List;

/**
 * One simulated outage.
 *
 * @param name its nodes, or its zone
 * @param groups the outcome for each group that lists one of its nodes, the worst first
 */
public record Scenario(String name, List<String> lost, List<String> drained, boolean safe, List<Outcome> groups) {

    public static Scenario of(String name, Outage outage, List<Outcome> groups) {
        return new Scenario(name, outage.lost().stream().sorted().toList(), outage.drained().stream().sorted().toList(),
                groups.stream().allMatch(outcome -> outcome.result().isSafe()), groups);
    }

    public long count(Outcome.Result result) {
        return groups.stream().filter(outcome -> outcome.result() == result).count();
    }
}
