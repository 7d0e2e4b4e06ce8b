package io.quorate.cli.text;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.GroupView.Health;
import io.quorate.cli.text.Terminal.Style;
import io.quorate.core.reason.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The output of {@code status}. */
public record StatusText(Terminal terminal, boolean wide) {

    /** The messages of more groups would push the table off the screen. */
    private static final int MAX_MESSAGES = 5;

    public void print(ClusterView cluster) {
        terminal.println(Style.BOLD, summary(cluster.groups()));
        terminal.println("");
        table(cluster.groups()).print(terminal);
        var troubled = cluster.groups().stream()
                .filter(group -> group.health().compareTo(Health.NotReady) <= 0 && !group.ready().message().isEmpty())
                .toList();
        if (!troubled.isEmpty() && !wide) {
            terminal.println("");
            troubled.stream().limit(MAX_MESSAGES)
                    .forEach(group -> terminal.println(group.key() + ": " + group.ready().message()));
        }
        cluster.groups().stream().filter(group -> group.health().compareTo(Health.AtRisk) <= 0).findFirst()
                .ifPresent(worst -> {
                    terminal.println("");
                    terminal.println("Next: kubectl quorate explain " + worst.name() + " -n " + worst.namespace());
                });
    }

    /** Appends the rows that have changed, as {@code kubectl get -w} does. */
    public void printChanges(ClusterView before, ClusterView after) {
        var known = before.groups().stream().map(this::row).collect(Collectors.toSet());
        table(after.groups()).print(terminal,
                index -> index > 0 && !known.contains(row(after.groups().get(index - 1))));
        var keys = after.groups().stream().map(GroupView::key).collect(Collectors.toSet());
        before.groups().stream().filter(group -> !keys.contains(group.key()))
                .forEach(group -> terminal.println(group.key() + "  Deleted"));
    }

    private static String summary(List<GroupView> groups) {
        var counts = groups.stream()
                .collect(Collectors.groupingBy(GroupView::health, TreeMap::new, Collectors.counting()));
        return groups.size() + (groups.size() == 1 ? " group" : " groups") + (groups.isEmpty() ? "" : ": ")
                + counts.entrySet().stream().map(count -> count.getValue() + switch (count.getKey()) {
                    case NeedsPerson -> count.getValue() == 1 ? " needs a person" : " need a person";
                    case NotReady -> " not ready";
                    case AtRisk -> " at risk";
                    case Ready -> " ready";
                    case Idle -> " idle";
                }).collect(Collectors.joining(", "));
    }

    private Table table(List<GroupView> groups) {
        var header = new ArrayList<>(
                List.of("GROUP", "STATE", "VOTES", "OWNERS (* active, ~ claimed, > next, ! lost)", "FAILOVER"));
        if (wide) {
            header.addAll(List.of("EPOCH", "MESSAGE"));
        }
        var table = new Table(header);
        groups.forEach(group -> table.add(style(group), row(group)));
        return table;
    }

    private List<String> row(GroupView group) {
        var owners = group.owners().stream()
                .map(owner -> activeMark(group, owner)
                        + (owner.node().equals(group.nextNode()) ? ">" : "")
                        + (owner.vote() == OwnerStatus.Vote.Missing ? "!" : "") + owner.node())
                .collect(Collectors.joining(" "));
        var row = new ArrayList<>(
                List.of(group.key(),
                        group.state()
                                + (group.health() != Health.NeedsPerson ? "" : group.running() ? ", running" : ", down")
                                + (group.stale() && !group.state().equals("New") ? " (stale)" : ""),
                        group.votes(), owners,
                        switch (group.health()) {
                            case NeedsPerson -> group.ready().reason();
                            case Ready -> "ready";
                            case NotReady, AtRisk -> group.failover().holds() ? "ready" : group.failover().reason();
                            case Idle -> "";
                        }));
        if (wide) {
            row.addAll(List.of(Long.toString(group.epoch()),
                    (group.ready().hasReason(Reason.Active) ? group.failover() : group.ready()).message()));
        }
        return row;
    }

    private static String activeMark(GroupView group, OwnerStatus owner) {
        if (!owner.node().equals(group.activeNode())) {
            return "";
        }
        return group.running() ? "*" : "~";
    }

    static Style style(GroupView group) {
        return switch (group.health()) {
            case NeedsPerson, NotReady -> Style.BAD;
            case AtRisk -> Style.WARNING;
            case Ready -> Style.PLAIN;
            case Idle -> Style.DIM;
        };
    }
}
