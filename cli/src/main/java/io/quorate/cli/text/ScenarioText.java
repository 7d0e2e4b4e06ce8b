package io.quorate.cli.text;

import io.quorate.cli.model.Scenario;
import io.quorate.cli.text.Terminal.Style;
import io.quorate.core.forecast.Outcome;
import io.quorate.core.forecast.Outcome.Result;
import java.util.List;
import java.util.stream.Stream;

/** The output of {@code simulate}. */
public record ScenarioText(Terminal terminal, boolean wide) {

    /** Of more scenarios, the harmless ones are only counted. */
    private static final int MAX_ROWS = 50;
    private static final int MAX_NAMES = 3;

    public void print(Scenario scenario) {
        if (scenario.groups().isEmpty()) {
            terminal.println("No group lists " + scenario.name() + ".");
            return;
        }
        var table = new Table(List.of("GROUP", "RESULT", "WHY"));
        scenario.groups()
                .forEach(outcome -> table.add(
                        outcome.result() == Result.Unknown
                                ? Style.WARNING
                                : outcome.result().isSafe() ? Style.PLAIN : Style.BAD,
                        List.of(outcome.group(), result(outcome), outcome.why())));
        table.print(terminal);
    }

    private static String result(Outcome outcome) {
        return switch (outcome.result()) {
            case NeedsPerson -> "needs a person";
            case StaysDown -> "stays down";
            case BlocksDrain -> "blocks the drain";
            case Unknown -> "unknown";
            case Moves -> "moves to " + String.join(" or ", outcome.to());
            case RunsOn -> "stays on " + outcome.from();
            case NotRunning -> "not running";
        };
    }

    /** Prints one row for each scenario, the harmful ones first. */
    public void printSummary(List<Scenario> scenarios) {
        var table = new Table(List.of("LOST", "MOVE", "STAY DOWN", "NEED A PERSON", "UNKNOWN", "GROUPS AT RISK"));
        var harmful = scenarios.stream().filter(scenario -> !scenario.safe()).toList();
        var shown = Stream
                .concat(harmful.stream(),
                        scenarios.stream()
                                .filter(scenario -> scenario.safe() && (wide || scenarios.size() <= MAX_ROWS)))
                .toList();
        shown.forEach(scenario -> table.add(scenario.safe() ? Style.PLAIN : Style.BAD,
                Stream.of(scenario.name(), scenario.count(Result.Moves), scenario.count(Result.StaysDown),
                        scenario.count(Result.NeedsPerson), scenario.count(Result.Unknown), atRisk(scenario))
                        .map(Object::toString).toList()));
        if (!shown.isEmpty()) {
            table.print(terminal);
            terminal.println("");
        }
        terminal.println(harmful.isEmpty() ? Style.GOOD : Style.BOLD,
                "Every group survives " + (scenarios.size() - harmful.size()) + " of " + scenarios.size() + " outages."
                        + (shown.size() < scenarios.size() ? " Add -o wide to list those too." : ""));
        harmful.stream().findFirst().ifPresent(
                worst -> terminal.println("Next: kubectl quorate simulate --lose " + String.join(",", worst.lost())));
    }

    private String atRisk(Scenario scenario) {
        var names = scenario.groups().stream().filter(outcome -> !outcome.result().isSafe()).map(Outcome::group)
                .toList();
        return wide || names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
    }
}
