package io.quorate.simulation;

import io.quorate.api.v1alpha1.ResourceGroupStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that the periodic reconciliation has nothing to do. Once the caches have caught up and the work queue is empty, a
 * group without a requeue must have no steps left and a current status. Otherwise one of its inputs changed without
 * triggering it, and a real cluster would have waited five minutes.
 */
final class LostTriggers {

    /** The conditions that describe what could happen next, and so depend on every owner. */
    private static final Set<String> OUTLOOK = Set.of("ReadyToFailOver", "OwnersSelected");

    private record Change(String field, String from, String to) {

        boolean isBetween(String one, String other) { return Set.of(from, to).equals(Set.of(one, other)); }
    }

    private final World world;
    private final SimulatedOperator operator;

    LostTriggers(World world, SimulatedOperator operator) {
        this.world = world;
        this.operator = operator;
    }

    void check(String group) {
        if (operator.queue.hasRequeue(group)) {
            return;
        }
        var before = status(group);
        operator.resync(group);
        Judge.hold(!operator.hasPendingSteps(group),
                () -> "6 (progress): only the periodic reconciliation would do this for "
                        + group + ": " + operator.pending(group));
        compare(group, before, status(group));
    }

    /** Fails unless an input that triggers nothing by design explains each field that has changed. */
    void compare(String group, Map<String, String> before, Map<String, String> after) {
        var changes = Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct()
                .map(field -> new Change(field, before.getOrDefault(field, ""), after.getOrDefault(field, "")))
                .filter(change -> !change.from().equals(change.to())).toList();
        var unexplained = new ArrayList<>(changes);
        for (var change : changes) {
            exemption(group, change).ifPresent(exemption -> {
                world.exemptions.add(exemption);
                unexplained.removeIf(other -> other.equals(change) || followsFrom(group, other, change));
            });
        }
        Judge.hold(unexplained.isEmpty(), () -> "6 (progress): only the periodic reconciliation updates "
                + unexplained + " in the status of " + group + ", which is now " + after);
    }

    private Optional<Exemption> exemption(String group, Change change) {
        if (world.neighbourhood.cpus(group) > 0 && (change.isBetween("NoRoom", "Eligible")
                || change.isBetween("NoRoom", "Flapping")
                || change.isBetween("True SuccessorReady", "Unknown NotVerified"))) {
            return Optional.of(Exemption.UNWATCHED_CAPACITY);
        }
        if (world.agents.installed() && !world.agents.leader().equals(operator.name)
                && (change.to().equals("NoAgent") || OUTLOOK.contains(change.field()))) {
            return Optional.of(Exemption.NO_AGENT_REPORTS);
        }
        return Optional.of(Exemption.SILENCE_PENDING)
                .filter(_ -> change.to().equals("Unproven") && !world.machines.get(change.field()).powered);
    }

    /** A standby affects only the outlook, as long as the group runs elsewhere and has its quorum. */
    private boolean followsFrom(String group, Change condition, Change owner) {
        return isOwner(owner) && !isOwner(condition) && (OUTLOOK.contains(condition.field()) || !runsWithQuorum(group));
    }

    private boolean isOwner(Change change) { return world.machines.containsKey(change.field()); }

    private boolean runsWithQuorum(String group) {
        var record = world.judge.record(group);
        var online = record.owners().stream().filter(node -> world.machines.get(node).powered).toList();
        return record.held().filter(claim -> online.contains(claim.node())).isPresent()
                && online.size() >= Votes.needed(world.server.groups.get(group).getSpec().quorum(), record.owners());
    }

    /** The status and reason of each condition by type, and the reason of each owner by node. */
    private Map<String, String> status(String group) {
        var status = Optional.ofNullable(world.server.groups.get(group).getStatus());
        var fields = new TreeMap<String, String>();
        status.map(ResourceGroupStatus::conditions).orElse(List.of())
                .forEach(c -> fields.put(c.getType(), c.getStatus() + " " + c.getReason()));
        status.map(ResourceGroupStatus::owners).orElse(List.of()).forEach(o -> fields.put(o.node(), o.reason()));
        return fields;
    }
}
