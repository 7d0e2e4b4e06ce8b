package io.quorate.simulation;

import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What nodes have halted for want of votes, and what has come of it. */
final class Halts {

    /** What an agent has said counts for that long. */
    private static final int LATELY = 30_000;

    /** How long the operator remembers that a node is isolated, plus one second for the drift of its clock. */
    private static final int ISOLATION_MILLIS = 121_000;

    private final World world;
    /** Pods that stand still, or did. */
    private final Set<String> halted = new HashSet<>();
    /** By node, when its agent was not to be heard last, or had halted something. */
    private final Map<String, Long> apartAt = new HashMap<>();
    /** By group, the node on which it is proven stopped by votes alone. */
    private final Map<String, String> sealed = new HashMap<>();

    Halts(World world) {
        this.world = world;
    }

    /** After every event. */
    void look() {
        if (!world.agents.installed()) {
            return;
        }
        for (var machine : world.machines.values()) {
            if (!machine.hasAgent() || !machine.talks()) {
                apartAt.put(machine.node, world.millis);
            }
            machine.permitted().forEach(c -> {
                if (machine.halts(c, world.millis)) {
                    halted.add(c.uid);
                    apartAt.put(machine.node, world.millis);
                } else if (halted.contains(c.uid)) {
                    world.occurred.add(Fault.HALTED_FOR_A_WHILE);
                }
            });
        }
    }

    /** Whether an operator may have heard that a node has lost its groups' votes, though its Lease is renewed. */
    boolean apart(String node, Look look) {
        var last = apartAt.getOrDefault(node, Long.MIN_VALUE);
        // A former leader keeps the reports that it received last, until they and the isolation derived from them expire.
        return last >= look.startedAt() - LATELY || !look.operator().equals(world.agents.leader())
                && world.agents.ledAt(look.operator()).filter(ledAt -> last >= ledAt - LATELY
                        && ledAt >= look.startedAt() - LATELY - ISOLATION_MILLIS).isPresent();
    }

    void stopped(String group, Instance instance) {
        if (instance.evidence().filter(e -> e.kind() == Evidence.Kind.SelfFenced).isPresent()) {
            sealed.put(group, instance.node());
        }
    }

    void claimed(String group, Claim claim) {
        var before = sealed.remove(group);
        if (before != null && !before.equals(claim.node())) {
            world.occurred.add(Fault.SELF_FENCED);
        }
    }
}
