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

    private static final Comparator<Presence> RANK = Comparator.comparing((Presence p) -> !p.runs())
            .thenComparing(Presence::since);

    /** @param since when it began to ask without a break */
    private record Presence(String address, boolean runs, Duration since, Duration last) {

        boolean beside(Presence other) { return last.compareTo(other.since) > 0 && other.last.compareTo(since) >= 0; }
    }

    /**
     * @param first whether the one that asks speaks for the node
     * @param words who they are, and what would help
     */
    record Clash(boolean first, String words) {}

    private final Supplier<Duration> clock;
    /** By node, who has asked lately. */
    private final Map<String, Map<Member, Presence>> present = new HashMap<>();

    DuplicateNodeDetector(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /**
     * Empty unless another agent of that node is known to live at the same time.
     *
     * @param runs whether it has started a pod of a group
     */
    Optional<Clash> asks(Member agent, String address, boolean runs) {
        var now = clock.get();
        var all = present.computeIfAbsent(agent.node(), _ -> new HashMap<>());
        all.values().removeIf(p -> now.minus(p.last()).compareTo(PeerConnectivity.LATELY) >= 0);
        var own = new Presence(address, runs, Optional.ofNullable(all.remove(agent)).map(Presence::since).orElse(now),
                now);
        var other = all.values().stream().filter(p -> p.beside(own)).min(RANK);
        all.put(agent, own);
        return other.map(o -> new Clash(RANK.compare(own, o) <= 0, "the machines " + address + " and " + o.address()
                + " are both called " + agent.node() + "; switch one off, or give it another name"));
    }
}
