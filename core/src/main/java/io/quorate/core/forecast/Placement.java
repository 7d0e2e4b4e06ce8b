package io.quorate.core.forecast;

import io.quorate.core.forecast.Outcome.Result;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Surroundings.Other;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds out where the groups of one outage end up. They fail over concurrently, and the order in which they claim capacity is mostly
 * a race. So instead of playing one order, this class computes each group's reach: the nodes on which it could end up in any order.
 * A group moves for certain if one of those nodes has room for it even when all others that could go there have done so. Groups whose
 * node is certain are placed, and the others are evaluated again.
 */
final class Placement {

    /** @param obstacle why the group might stay down, although it could reach these nodes */
    private record Reach(List<String> nodes, Optional<String> obstacle) {

        static final Reach NONE = new Reach(List.of(), Optional.empty());
    }

    private final Map<String, Impact> impacts = new TreeMap<>();
    private final Map<String, Outcome> decided = new TreeMap<>();
    /** The groups that look for a node, each with its state once it has left the old one. */
    private final Map<String, GroupState> open = new TreeMap<>();
    private final List<Occupant> placed = new ArrayList<>();
    private final List<Occupant> released = new ArrayList<>();
    private final Map<String, Reach> reach = new HashMap<>();

    Placement(List<Impact> affected) {
        for (var group : affected) {
            impacts.put(group.key(), group);
            group.withoutMove().ifPresentOrElse(outcome -> decided.put(group.key(), outcome),
                    () -> open.put(group.key(), group.vacated()));
            group.released().ifPresent(released::add);
        }
    }

    Collection<Outcome> outcomes() {
        openGroups().stream().filter(Impact::needsPerson)
                .forEach(group -> decide(options(group).isEmpty()
                        ? nowhere(group)
                        : group.outcome(Result.NeedsPerson, options(group),
                                Sentences.join("Nothing can prove the stop, so an administrator has to confirm that "
                                        + group.from() + " is off.", group.startObstacle().orElse("")))));
        for (var certain = certainOutcomes(); !certain.isEmpty(); certain = certainOutcomes()) {
            certain.forEach(this::decide);
        }
        openGroups().forEach(group -> decided.put(group.key(), outcome(group)));
        return decided.values();
    }

    private List<Impact> openGroups() { return open.keySet().stream().map(impacts::get).toList(); }

    private void decide(Outcome outcome) {
        open.remove(outcome.group());
        decided.put(outcome.group(), outcome);
        if (outcome.result() == Result.Moves) {
            placed.add(impacts.get(outcome.group()).on(outcome.to().getFirst()));
        }
    }

    /** Computes the reach of all open groups, as a least fixed point: a group goes past a node only if another may have taken it. */
    private List<Outcome> certainOutcomes() {
        reach.clear();
        for (var changed = true; changed;) {
            changed = false;
            for (var group : openGroups()) {
                var next = reachOf(group);
                changed |= !next.equals(reach.put(group.key(), next));
            }
        }
        return openGroups().stream()
                .filter(group -> options(group).isEmpty()
                        || reach(group).nodes().size() == 1 && reach(group).obstacle().isEmpty())
                .map(this::outcome).toList();
    }

    private Reach reach(Impact group) { return reach.getOrDefault(group.key(), Reach.NONE); }

    private Outcome outcome(Impact group) {
        var own = reach(group);
        if (options(group).isEmpty()) {
            return nowhere(group);
        }
        return own.obstacle().map(why -> group.outcome(Result.Unknown, own.nodes(), why))
                .orElseGet(() -> group.outcome(Result.Moves, own.nodes(), group.proof().orElseThrow()));
    }

    private Outcome nowhere(Impact group) {
        var then = situation(group, List.of(), Optional.empty());
        var refusal = StartBlockers.afterwards(then);
        var why = refusal.filter(r -> r.reason() != Reason.NoEligibleOwner).map(Refusal::message)
                .orElseGet(() -> Sentences.join("No other owner can take over" + takers(group) + ".",
                        StartBlockers.barred(Lists.filter(then.owners(), o -> !o.node().equals(group.from())))));
        if (group.isInDoubt()) {
            return group.outcome(Result.Unknown, List.of(), group.risk().orElseThrow());
        }
        if (group.blocksDrain() && placed.isEmpty()) {
            return group.outcome(Result.BlocksDrain, List.of(), why);
        }
        return group.mayGetNewOwner()
                ? group.outcome(Result.Unknown, List.of(),
                        Sentences.join(why, "It stays down unless its pool has another node."))
                : group.outcome(Result.StaysDown, List.of(), why);
    }

    /** Names the groups that move to this group's nodes. */
    private String takers(Impact group) {
        var arrivals = Lists.filter(placed, occupant -> group.remainingHosts().contains(occupant.node()));
        return arrivals.isEmpty() ? "" : " after the move of " + names(arrivals);
    }

    private Reach reachOf(Impact group) {
        var options = options(group);
        var leaders = leaders(group);
        if (!leaders.isEmpty()) {
            return new Reach(
                    Lists.filter(options,
                            node -> leaders.stream().allMatch(leader -> reach(leader).nodes().contains(node))),
                    Optional.of("It must run on the same node as " + leaders.getFirst().key()
                            + ", whose node is not certain."));
        }
        var competitors = options.stream().flatMap(node -> competitors(group, node).stream()).toList();
        var safeThroughout = eligible(group,
                Stream.concat(competitors.stream(), temporary(group, competitors).stream()).toList(), Optional.empty());
        var firstSafe = Lists.find(options, safeThroughout::contains)
                .filter(_ -> group.risk().isEmpty() && !choiceDependsOnOrder(group));
        var nodes = options.subList(0, firstSafe.map(node -> options.indexOf(node) + 1).orElse(options.size()));
        var safeInTheEnd = eligible(group, competitors, Optional.empty());
        return new Reach(nodes,
                group.risk().or(() -> dependency(group))
                        .or(() -> Lists.any(nodes, safeInTheEnd::contains)
                                ? Optional.empty()
                                : Optional.of("It competes for " + String.join(", ", nodes) + " with "
                                        + names(competitors) + ", and the faster group wins.")));
    }

    private static String names(List<Occupant> groups) {
        var names = groups.stream().map(occupant -> occupant.allocation().group()).distinct().sorted().toList();
        return names.size() <= 3
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, 2)) + " and " + (names.size() - 2) + " more";
    }

    /** Returns the nodes that the group could take if no open group got in its way, in its order of preference. */
    private List<String> options(Impact group) {
        if (group.isInDoubt()) {
            return group.remainingHosts();
        }
        return leaders(group).isEmpty()
                ? eligible(group, List.of(), Optional.empty())
                : Lists.filter(group.remainingHosts(),
                        node -> eligible(group, List.of(), Optional.of(node)).contains(node));
    }

    private List<String> eligible(Impact group, List<Occupant> others, Optional<String> leadersOn) {
        var then = situation(group, others, leadersOn);
        return StartBlockers.afterwards(then).isPresent() ? List.of() : then.successors();
    }

    /** Returns the open groups that this one has to follow. */
    private List<Impact> leaders(Impact group) {
        return group.declared().constraints().stream()
                .filter(c -> c.kind() == Constraint.Kind.SAME_NODE && c.required())
                .map(Constraint::group).filter(open::containsKey).map(impacts::get).toList();
    }

    /** Returns why a group that this one waits for might or might not be there. */
    private Optional<String> dependency(Impact group) {
        return group.declared().constraints().stream().filter(Constraint::waits).map(Constraint::group)
                .filter(impacts::containsKey).map(impacts::get)
                .filter(other -> open.containsKey(other.key())
                        ? reach(other).obstacle().isPresent()
                        : !isCertainFor(group, other))
                .findFirst()
                .map(other -> "It depends on " + other.key() + ", which might not be running at that moment.");
    }

    /** A group that goes down at another time than this one may still look healthy when this one starts. */
    private boolean isCertainFor(Impact group, Impact other) {
        var result = decided.get(other.key()).result();
        return result.isSafe() || result != Result.Unknown && other.failsBefore(group);
    }

    private boolean choiceDependsOnOrder(Impact group) {
        return group.declared().failover().kind() == FailoverPolicy.Kind.LEAST_LOADED
                && open.size() + placed.size() + released.size() > 1
                || Lists.any(group.declared().constraints(), c -> !c.required() && changesNode(c.group()));
    }

    private boolean changesNode(String key) {
        return open.containsKey(key) || decided.containsKey(key) && decided.get(key).result() != Result.RunsOn;
    }

    /** Returns the open groups that could claim the node before this one. */
    private List<Occupant> competitors(Impact group, String node) {
        var others = Lists.filter(openGroups(),
                other -> !other.equals(group) && reach(other).nodes().contains(node) && !waitsFor(other, group));
        var yielding = Lists.filter(others, other -> group.outranks(other, node));
        // They leave room for this group, which helps only if nobody else can take that room.
        var keepsRoom = others.stream().allMatch(
                other -> yielding.contains(other) || yielding.stream().allMatch(lower -> other.outranks(lower, node)));
        return others.stream()
                .map(other -> keepsRoom && yielding.contains(other) ? other.on(node).weightless() : other.on(node))
                .toList();
    }

    private static boolean waitsFor(Impact follower, Impact leader) {
        return Lists.any(follower.declared().constraints(), c -> c.waits() && c.group().equals(leader.key())
                && (c.kind() == Constraint.Kind.SAME_NODE || leader.failsBefore(follower)));
    }

    /** Returns what is in the way only at first: groups that are being suspended, and capacity that is left for higher priorities. */
    private List<Occupant> temporary(Impact group, List<Occupant> competitors) {
        var reserved = impacts.values().stream()
                .filter(other -> other.declared().priority() > group.declared().priority())
                .flatMap(other -> other.reservedNode().map(other::on).stream())
                .filter(o -> !competitors.contains(o) && !placed.contains(o));
        return Stream.concat(released.stream(), reserved).toList();
    }

    /** @param leadersOn where to assume the open groups that this one has to follow */
    private Situation situation(Impact group, List<Occupant> others, Optional<String> leadersOn) {
        var state = open.get(group.key());
        var nodes = new HashMap<>(state.nodes());
        released.forEach(o -> nodes.computeIfPresent(o.node(), (_, node) -> o.removeFrom(node)));
        Stream.concat(placed.stream(), others.stream())
                .forEach(o -> nodes.computeIfPresent(o.node(), (_, node) -> o.addTo(node)));
        var groups = new HashMap<>(state.surroundings().others());
        groups.replaceAll((key, other) -> afterwards(group, key, other, leadersOn));
        return Situation.of(state.withNodes(nodes).with(state.surroundings().withOthers(groups)));
    }

    /** Returns another group as this one will see it. Where that is not certain, it is assumed to run. */
    private Other afterwards(Impact group, String key, Other now, Optional<String> leadersOn) {
        if (open.containsKey(key)) {
            return now.on(leadersOn.filter(_ -> leaders(group).contains(impacts.get(key))), true);
        }
        if (!decided.containsKey(key) || !isCertainFor(group, impacts.get(key))) {
            return now;
        }
        var outcome = decided.get(key);
        return outcome.result() == Result.Moves
                ? now.on(Optional.of(outcome.to().getFirst()), true)
                : outcome.result().isSafe() ? now : now.on(Optional.empty(), false);
    }
}
