package io.quorate.simulation;

import io.quorate.api.v1alpha1.FailbackKind;
import io.quorate.core.record.Decision;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.record.NodeRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Powers off a node on which a group is {@code ReadyToFailOver}, and checks that each such group starts where it said. */
final class FailoverPromise {

    private static final int ROUNDS = 60;

    private final World world;
    private final SimulatedOperator operator;
    private final Runnable round;
    private final Instant promisedAt;
    /** The nodes whose agent is not connected to the operator at the time of the promises. */
    private final List<String> withoutAgent;

    /** @param round advances the time by a few seconds, and reconciles */
    FailoverPromise(World world, SimulatedOperator operator, Runnable round) {
        this.world = world;
        this.operator = operator;
        this.round = round;
        promisedAt = operator.clock.instant();
        withoutAgent = world.machines.values().stream()
                .filter(m -> world.agents.installed() && !(m.hasAgent() && m.agent.isConnectedTo(operator)))
                .map(m -> m.node).toList();
    }

    void check() {
        // The periodic reconciliation brings the free capacity up to date.
        List.copyOf(world.server.groups.keySet()).forEach(operator::resync);
        var promises = new TreeMap<String, Report>();
        world.server.groups.keySet().stream()
                .filter(g -> operator.report(g).condition(ConditionType.ReadyToFailOver).answer() == Report.Answer.TRUE)
                // A group with a long grace period may still count a node that is off.
                .filter(g -> operator.report(g).owners().stream()
                        .noneMatch(o -> o.counted() && !world.machines.get(o.node()).powered))
                .forEach(g -> promises.put(g, operator.report(g)));
        if (promises.isEmpty()) {
            return;
        }
        var node = promises.firstEntry().getValue().activeNode().orElseThrow();
        promises.values().removeIf(report -> !report.activeNode().orElseThrow().equals(node));
        world.tell(() -> node + " loses power, and " + promises.keySet() + " have promised to fail over");
        world.occurred.add(Fault.PROMISED_FAILOVER);
        world.power.makeReliable();
        world.machines.get(node).power(false);
        var pending = new TreeSet<>(promises.keySet());
        var others = new PlacementHistory(world, node);
        var displaced = new HashSet<String>();
        for (var left = ROUNDS; left > 0 && !pending.isEmpty(); left--) {
            round.run();
            world.tell(world::words);
            others.observe();
            for (var group : pending) {
                // A group that fails back from another node just now can take the place that a promise counted on.
                if (others.bystanderTook(group, promises.get(group).nextNode().orElseThrow())
                        || world.neighbourhood.prerequisites(group).anyMatch(displaced::contains)) {
                    displaced.add(group);
                    world.exemptions.add(Exemption.PROMISED_NODE_TAKEN);
                }
            }
            pending.removeAll(displaced);
            pending.removeIf(group -> hasStartedElsewhere(group, node, promises.get(group), others));
        }
        Judge.hold(pending.isEmpty(),
                () -> "6 (progress): " + pending.first() + " promised '" + message(promises.get(pending.first()))
                        + "', but reports " + operator.report(pending.first()).condition(ConditionType.Ready));
    }

    private boolean hasStartedElsewhere(String group, String lost, Report promise, PlacementHistory others) {
        var running = world.machines.values().stream()
                .filter(m -> !m.node.equals(lost) && m.running(world.millis).anyMatch(c -> c.group.equals(group)))
                .map(m -> m.node).findFirst();
        running.filter(_ -> !running.equals(promise.nextNode()))
                .ifPresent(chosen -> checkOtherChoice(group, chosen, promise, others));
        return running.isPresent();
    }

    private void checkOtherChoice(String group, String chosen, Report promise, PlacementHistory others) {
        if (withoutAgent.contains(chosen)) {
            world.exemptions.add(Exemption.AGENT_RETURNED);
            return;
        }
        if (hasFlappingEnded(chosen)) {
            world.exemptions.add(Exemption.FLAPPING_ENDED);
            return;
        }
        if (hasFailedBack(group, promise.activeNode().orElseThrow(), chosen)) {
            world.exemptions.add(Exemption.FAILBACK_BEGAN);
            return;
        }
        // The cluster must justify the choice, and the promise must have warned of it.
        Judge.hold(
                others.favour(group, chosen, promise.nextNode().orElseThrow())
                        && message(promise).contains("may choose another owner"),
                () -> "6 (progress): " + group + " promised '" + message(promise) + "', but runs on " + chosen);
        world.exemptions.add(Exemption.OTHER_GROUPS_CHANGED_CHOICE);
    }

    /** The spec must ask for this move, and the record must show that it was the reason. */
    private boolean hasFailedBack(String group, String lost, String chosen) {
        var spec = world.pools.effectiveSpec(group);
        return spec.failback() != null && spec.failback().policy() == FailbackKind.Automatic
                && spec.nodes().contains(chosen) && spec.nodes().indexOf(chosen) < spec.nodes().indexOf(lost)
                && world.judge.record(group).history().getFirst().action() == Decision.Action.Failback;
    }

    /** A node ranks last for five minutes after its third loss, and for twice as long after each further one. */
    private boolean hasFlappingEnded(String node) {
        return NodeRecords.parse(world.server.maps.get("node-" + node)).map(NodeRecord::losses)
                .filter(losses -> losses.size() >= 3)
                .map(losses -> losses.getLast().plus(Duration.ofMinutes(5L << (losses.size() - 3))))
                .filter(end -> end.isAfter(promisedAt) && !end.isAfter(operator.clock.instant())).isPresent();
    }

    private static String message(Report report) {
        return report.condition(ConditionType.ReadyToFailOver).message();
    }
}
