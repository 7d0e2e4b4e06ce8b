package io.quorate.simulation;

import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Tracks which nodes have frozen the cgroups of pods after losing their votes, and which failovers followed. */
final class SelfFencingTracker {

    /** How long the operator relies on an agent's last report. */
    private static final int REPORT_LIFETIME_MILLIS = 30_000;

    /** How long the operator remembers that a node is isolated, plus one second for the drift of its clock. */
    private static final int ISOLATION_MILLIS = 121_000;

    private final World world;
    /** The UIDs of the pods whose cgroups are or were frozen. */
    private final Set<String> frozenPods = new HashSet<>();
    /** By node, the last time at which its agent was unreachable or had frozen a cgroup. */
    private final Map<String, Long> lastIsolatedAt = new HashMap<>();
    /** By group, the node on which an instance was proven stopped by votes alone. */
    private final Map<String, String> selfFencedOn = new HashMap<>();
    /** By group, when its latest claim was made. */
    private final Map<String, Long> claimedAt = new HashMap<>();

    SelfFencingTracker(World world) {
        this.world = world;
    }

    /** Call this after every event. */
    void update() {
        if (!world.agents.installed()) {
            return;
        }
        for (var machine : world.machines.values()) {
            if (!machine.hasAgent() || !machine.talks()) {
                lastIsolatedAt.put(machine.node, world.millis);
            }
            machine.permitted().forEach(c -> {
                if (machine.halts(c, world.millis)) {
                    frozenPods.add(c.uid);
                    lastIsolatedAt.put(machine.node, world.millis);
                } else if (frozenPods.contains(c.uid)) {
                    world.occurred.add(Fault.HALTED_FOR_A_WHILE);
                }
            });
        }
    }

    /** Whether the operator had reason to believe that the node lost its votes, although its Lease may be renewed. */
    boolean mayAppearIsolated(String node, Look look) {
        var last = lastIsolatedAt.getOrDefault(node, Long.MIN_VALUE);
        // A former leader keeps the reports that it received last, until they and the isolation derived from them expire.
        return last >= look.startedAt() - REPORT_LIFETIME_MILLIS || !look.operator().equals(world.agents.leader())
                && world.agents.ledAt(look.operator()).filter(ledAt -> last >= ledAt - REPORT_LIFETIME_MILLIS
                        && ledAt >= look.startedAt() - REPORT_LIFETIME_MILLIS - ISOLATION_MILLIS).isPresent();
    }

    /**
     * Whether the claimed node lost its votes under this claim, and the claim's epoch is sealed. A seal is final, so it
     * ends the claim however late the operator acts on it, even if the node has returned or been replaced.
     */
    boolean isSealedAfterIsolation(String group, GroupRecord record, Claim claim) {
        return lastIsolatedAt.getOrDefault(claim.node(), Long.MIN_VALUE) >= claimedAt.getOrDefault(group, 0L)
                && record.instances().stream().anyMatch(i -> i.epoch() == claim.epoch() && isSelfFenced(i));
    }

    private static boolean isSelfFenced(Instance instance) {
        return instance.evidence().filter(e -> e.kind() == Evidence.Kind.SelfFenced).isPresent();
    }

    void onStopped(String group, Instance instance) {
        if (isSelfFenced(instance)) {
            selfFencedOn.put(group, instance.node());
        }
    }

    void onClaimed(String group, Claim claim) {
        claimedAt.put(group, world.millis);
        var before = selfFencedOn.remove(group);
        if (before != null && !before.equals(claim.node())) {
            world.occurred.add(Fault.SELF_FENCED);
        }
    }
}
