package io.quorate.simulation;

import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.observe.heartbeat.Heartbeats;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Fences that succeeded though the machine was not switched off. What runs on there beside its successor is their fault, as
 * long as nothing is heard of that boot: nobody can know. What is let through once it is heard of is the operator's.
 */
final class FalseFences {

    private final World world;
    /** Pods that count as stopped for the sake of such a fence. */
    private final Set<String> blamed = new HashSet<>();

    FalseFences(World world) {
        this.world = world;
    }

    boolean blamed(String uid) { return blamed.contains(uid); }

    /** Nodes of which an operator has heard in spite of such a fence. */
    Set<String> knownTo(Heartbeats heartbeats) {
        return world.machines.values().stream().filter(m -> m.fencedInVain && world.server.nodes.containsKey(m.node))
                .map(m -> m.node).filter(n -> heartbeats.of(n).isAlive(SimulatedOperator.DOWN_AFTER))
                .collect(Collectors.toSet());
    }

    /** Whether whoever writes had heard of it when the look began, and has not found it silent since. */
    private boolean heardOf(Machine machine) {
        var look = world.judge.writing;
        return look != null && !machine.replaced && world.server.nodes.containsKey(machine.node)
                && look.fencedInVain().contains(machine.node)
                && look.foundSilent().getOrDefault(machine.node, 0L) < look.startedAt();
    }

    /** Whether a fence is to blame that this counts as stopped, though it runs or will. */
    boolean excuse(Instance stopped) {
        var uid = stopped.podUid();
        return blamed.contains(uid)
                || stopped.evidence().filter(e -> e.kind() == Evidence.Kind.NodeFenced).isPresent()
                        && world.everywhere().anyMatch(m -> m.fencedInVain && m.has(uid) && !heardOf(m))
                        && blamed.add(uid);
    }

    /** Nothing new is let through while a boot is heard of that was said to have ended, and its pod is there to tell. */
    void claimed(String group) {
        world.machines.values().stream().filter(m -> m.fencedInVain && heardOf(m))
                .forEach(m -> m.containers.values().stream().filter(c -> c.group.equals(group) && blamed(c.uid))
                        .forEach(c -> Judge.hold(world.server.pods.values().stream()
                                .noneMatch(p -> p.getMetadata().getUid().equals(c.uid)),
                                () -> "1 (at most one): " + group + " is claimed anew while " + c.uid + " runs on "
                                        + m.node + ", which is heard of whatever a fence says")));
    }

    /** Whether no fence is believed of which the very boot is heard. */
    boolean refuted() {
        return world.server.fences.values().stream().noneMatch(f -> f.getStatus() != null
                && f.getStatus().conditions().stream()
                        .anyMatch(c -> c.getType().equals("Succeeded") && c.getStatus().equals("True"))
                && world.machines.get(f.getSpec().node()).talks()
                && world.machines.get(f.getSpec().node()).bootId().equals(f.getSpec().bootId()));
    }
}
