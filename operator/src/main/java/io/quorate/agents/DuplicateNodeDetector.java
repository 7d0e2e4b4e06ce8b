package io.quorate.agents;

import io.quorate.core.voting.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds two machines that live under one node's name. The one that runs a group speaks for the node, or else the one that was there
 * first: if they took turns, each question would give its groups other voters.
 * A new agent counts at once, as most replace one that never asks again.
 */
final class DuplicateNodeDetector {

    private static final Comparator<Presence> PRECEDENCE = Comparator.comparing((Presence p) -> !p.runsPods())
            .thenComparing(Presence::since);

    /** @param since when it began to ask without a break */
    private record Presence(String address, boolean runsPods, Duration since, Duration lastSync) {

        boolean overlaps(Presence other) { return lastSync.compareTo(other.since) > 0 && other.lastSync.compareTo(since) >= 0; }
    }

    /**
     * @param preferred whether the one that asks speaks for the node
     * @param message who they are, and what would help
     */
    record Duplicate(boolean preferred, String message) {}

    private final Supplier<Duration> clock;
    /** By node, who has asked lately. */
    private final Map<String, Map<Member, Presence>> recentAgents = new HashMap<>();

    DuplicateNodeDetector(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /**
     * Empty unless another agent of that node is known to live at the same time.
     *
     * @param runs whether it has started a pod of a group
     */
    Optional<Duplicate> recordSync(Member agent, String address, boolean runs) {
        var now = clock.get();
        var all = recentAgents.computeIfAbsent(agent.node(), _ -> new HashMap<>());
        all.values().removeIf(p -> now.minus(p.lastSync()).compareTo(PeerConnectivity.SYNC_TIMEOUT) >= 0);
        var own = new Presence(address, runs, Optional.ofNullable(all.remove(agent)).map(Presence::since).orElse(now),
                now);
        var other = all.values().stream().filter(p -> p.overlaps(own)).min(PRECEDENCE);
        all.put(agent, own);
        return other.map(o -> new Duplicate(PRECEDENCE.compare(own, o) <= 0, "the machines " + address + " and " + o.address()
                + " are both called " + agent.node() + "; switch one off, or give it another name"));
    }
}
