package io.quorate.simulation;

import io.quorate.api.v1alpha1.ResourceGroupStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the periodic reconciliation has nothing to do. Once the caches have caught up and the work queue is empty, a
 * group without a requeue must have no steps left and a current status. Otherwise one of its inputs changed without
 * triggering it, and a real cluster would have waited five minutes.
 */
final class LostTriggers {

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
        var after = status(group);
        Judge.hold(before.equals(after) || readsUnwatchedInput(group) || awaitsSilence(after),
                () -> "6 (progress): only the periodic reconciliation updates the status of " + group + " from "
                        + before
                        + " to " + after);
    }

    /**
     * Free capacity depends on the pods of other groups, which are polled only while a group waits for capacity. And an
     * operator that the agents have not found yet receives no reports that could trigger it.
     */
    private boolean readsUnwatchedInput(String group) {
        return world.controllers.templates.values().stream().anyMatch(t -> t.group().equals(group) && t.cpus() > 0)
                || world.agents.installed() && !world.agents.leader().equals(operator.name);
    }

    /** A node that was lost just after its first heartbeats is unproven, until its silence triggers the group within the grace period. */
    private boolean awaitsSilence(List<String> status) {
        return world.machines.values().stream().anyMatch(m -> !m.powered && status.contains(m.node + " Unproven"));
    }

    /** The conditions and owners of the status, without their messages. */
    private List<String> status(String group) {
        var status = Optional.ofNullable(world.server.groups.get(group).getStatus());
        var conditions = status.map(ResourceGroupStatus::conditions).orElse(List.of()).stream()
                .map(c -> c.getType() + "=" + c.getStatus() + " " + c.getReason());
        var owners = status.map(ResourceGroupStatus::owners).orElse(List.of()).stream()
                .map(o -> o.node() + " " + o.reason());
        return Stream.concat(conditions, owners).toList();
    }
}
