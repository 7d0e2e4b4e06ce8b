package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Constraint.Kind;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Surroundings.Other;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What groups ask of each other. Who is on a node is read from the node's record, under whose version the allocation is
 * then written: of two groups that decide at the same time one is refused and decides again.
 */
public final class Constraints {

    private Constraints() {}

    /** Whether another group must be ready first. */
    public static Optional<Refusal> startAfter(GroupState state) {
        if (state.declared().constraints().isEmpty()) {
            return Optional.empty();
        }
        return of(state, Kind.START_AFTER).filter(c -> !other(state, c).ready()).findFirst()
                .map(c -> other(state, c).exists()
                        ? Refusal.passing("Start", Reason.WaitsForGroup,
                                "The group starts after group " + c.group() + ", which is not active and ready yet.")
                        : Refusal.of("Start", Reason.WaitsForGroup, "The group starts after group " + c.group()
                                + ", which does not exist. Create that group, or remove the constraint."));
    }

    /** Why not on this owner, for the sake of a required constraint. */
    static Optional<Refusal> bar(GroupState state, ObservedNode node) {
        return broken(state, node).or(() -> kept(state, node));
    }

    private static Optional<Refusal> broken(GroupState state, ObservedNode node) {
        if (state.declared().constraints().isEmpty()) {
            return Optional.empty();
        }
        return Stream.concat(of(state, Kind.SAME_NODE), of(state, Kind.DIFFERENT_NODE)).filter(Constraint::required)
                .filter(c -> !keeps(state, c, node)).findFirst().map(c -> switch (c.kind()) {
                    case SAME_NODE ->
                        Refusal.on(node.name(), Reason.NotWithGroup, "Node " + node.name()
                                + " is excluded: the group must run on the same node as " + c.group() + ", which "
                                + (other(state, c).exists()
                                        ? "is " + other(state, c).node().map(n -> "on " + n).orElse("not active") + "."
                                        : "does not exist. Create that group, or remove the constraint."));
                    case DIFFERENT_NODE, START_AFTER -> Refusal.on(node.name(), Reason.GroupIsThere,
                            "Node " + node.name() + " is excluded: the group must not share a node with " + c.group()
                                    + (other(state, c).node().isPresent()
                                            ? ", which is active there."
                                            : ", which has reserved capacity there."));
                });
    }

    /** Another group that is there wants to be apart from this one. */
    private static Optional<Refusal> kept(GroupState state, ObservedNode node) {
        return Lists.find(against(state, node), g -> true)
                .map(g -> Refusal.on(node.name(), Reason.GroupIsThere, "Node " + node.name() + " is excluded: " + g
                        + " is there and must not share a node with this group."));
    }

    /** A plain loop that keeps nothing: a node may carry a hundred groups, and each is looked at in each plan. */
    private static List<String> against(GroupState state, ObservedNode node) {
        var key = state.declared().key();
        var uid = state.declared().uid();
        var against = new ArrayList<String>();
        for (var there : node.record().map(NodeRecord::allocations).orElse(List.of())) {
            if (there.apart().contains(key) && !there.groupUid().equals(uid)) {
                against.add(there.group());
            }
        }
        return against;
    }

    /** Preferred constraints that this node does not keep; fewer is better. */
    public static int unkept(GroupState state, ObservedNode node) {
        if (state.declared().constraints().isEmpty()) {
            return 0;
        }
        return (int) Stream.concat(of(state, Kind.SAME_NODE), of(state, Kind.DIFFERENT_NODE))
                .filter(c -> !c.required()).filter(c -> !keeps(state, c, node)).count();
    }

    /** Why the group must leave the node it is active on; of two that must be apart the lesser one goes. */
    public static Optional<ReleaseReason> leave(GroupState state, ObservedNode node) {
        var follows = Lists.any(state.declared().constraints(), c -> c.kind() == Kind.SAME_NODE && c.required()
                && other(state, c).node().filter(n -> !n.equals(node.name())).isPresent());
        if (follows) {
            return Optional.of(ReleaseReason.FollowsGroup);
        }
        var apart = new ArrayList<>(apart(state));
        apart.addAll(against(state, node));
        return Lists.any(apart,
                g -> other(state, g).node().filter(node.name()::equals).isPresent() && lesser(state, g))
                        ? Optional.of(ReleaseReason.GroupIsThere)
                        : Optional.empty();
    }

    private static boolean lesser(GroupState state, String group) {
        var own = state.declared();
        var priority = other(state, group).priority();
        return priority == own.priority() ? group.compareTo(own.key()) < 0 : priority > own.priority();
    }

    /** Groups that this one does not want beside it: told in its allocation. */
    public static List<String> apart(GroupState state) {
        if (state.declared().constraints().isEmpty()) {
            return List.of();
        }
        return of(state, Kind.DIFFERENT_NODE).filter(Constraint::required).map(Constraint::group).sorted().toList();
    }

    private static boolean keeps(GroupState state, Constraint constraint, ObservedNode node) {
        var there = other(state, constraint).node().filter(node.name()::equals).isPresent();
        return switch (constraint.kind()) {
            case SAME_NODE -> there;
            case DIFFERENT_NODE ->
                !there && others(state, node).noneMatch(a -> a.group().equals(constraint.group()));
            case START_AFTER -> true;
        };
    }

    private static Stream<Allocation> others(GroupState state, ObservedNode node) {
        return node.record().stream().flatMap(r -> r.allocations().stream())
                .filter(a -> !a.groupUid().equals(state.declared().uid()));
    }

    private static Stream<Constraint> of(GroupState state, Kind kind) {
        return state.declared().constraints().stream().filter(c -> c.kind() == kind);
    }

    private static Other other(GroupState state, Constraint constraint) { return other(state, constraint.group()); }

    private static Other other(GroupState state, String group) { return state.surroundings().other(group); }
}
