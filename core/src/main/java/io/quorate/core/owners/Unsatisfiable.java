package io.quorate.core.owners;

import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Constraint.Kind;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Surroundings.Other;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What no order of events can satisfy: groups that wait for each other, and groups that must be on one node of which one
 * refuses another, or that have no owner in common.
 */
public final class Unsatisfiable {

    private static final String REMEDY = ". Remove one of these constraints from spec.constraints.";

    private Unsatisfiable() {}

    /** Why the group can never start, as its constraints and those of the others are. */
    public static Optional<String> why(GroupState state) {
        if (state.declared().constraints().isEmpty()) {
            return Optional.empty();
        }
        return circle(state, List.of(state.declared().key()))
                .map(c -> "The group can never start because its constraints form a cycle: "
                        + String.join(" waits for ", c) + REMEDY)
                .or(() -> together(state));
    }

    /** A way from the group back to itself, by those that each waits for. */
    private static Optional<List<String>> circle(GroupState state, List<String> way) {
        for (var next : constraints(state, way.getLast()).filter(Constraint::waits).map(Constraint::group).toList()) {
            var longer = Stream.concat(way.stream(), Stream.of(next)).toList();
            var found = next.equals(way.getFirst())
                    ? Optional.of(longer)
                    : way.contains(next) ? Optional.<List<String>>empty() : circle(state, longer);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> together(GroupState state) {
        var one = one(state);
        if (one.size() == 1) {
            return Optional.empty();
        }
        var others = one.stream().skip(1).collect(Collectors.joining(" and "));
        for (var group : one) {
            var refused = constraints(state, group).filter(c -> c.kind() == Kind.DIFFERENT_NODE && c.required())
                    .map(Constraint::group).filter(one::contains).findFirst();
            if (refused.isPresent()) {
                return Optional.of("The group must run on the same node as " + others + ", but " + group
                        + " must not share a node with "
                        + refused.get() + REMEDY);
            }
        }
        return common(state, one).isEmpty()
                ? Optional.of("The group must run on the same node as " + others
                        + ", but these groups have no owner in common. Add a common node to spec.nodes of each group.")
                : Optional.empty();
    }

    /** The group, and all that must be on one node with it since it, or one of them, must be where another is. */
    private static Set<String> one(GroupState state) {
        var one = new LinkedHashSet<String>();
        var next = new ArrayList<>(List.of(state.declared().key()));
        while (!next.isEmpty()) {
            var group = next.removeFirst();
            if (one.add(group)) {
                constraints(state, group).filter(c -> c.kind() == Kind.SAME_NODE && c.required())
                        .map(Constraint::group).forEach(next::add);
            }
        }
        return one;
    }

    private static Set<String> common(GroupState state, Set<String> groups) {
        var common = new HashSet<>(state.declared().hosts());
        groups.stream().map(state.surroundings()::other).filter(Other::exists)
                .forEach(o -> common.retainAll(o.nodes()));
        return common;
    }

    private static Stream<Constraint> constraints(GroupState state, String group) {
        return group.equals(state.declared().key())
                ? state.declared().constraints().stream()
                : state.surroundings().other(group).constraints().stream();
    }
}
