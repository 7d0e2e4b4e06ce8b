package io.quorate.agents;

import io.quorate.core.agents.LatestReports;
import io.quorate.core.voting.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects two machines whose agents sync under the same node name. The agent that runs a group's pod represents the
 * node, or else the one that synced first. If the two alternated, every sync would change the voters of the node's
 * groups.
 *
 * <p>A new agent is accepted immediately, because it usually replaces one that never syncs again. Two agents count as
 * duplicates only once their syncs interleave.
 */
final class DuplicateNodeDetector {

    private static final Comparator<Presence> PRECEDENCE = Comparator.comparing((Presence p) -> !p.runsPods())
            .thenComparing(Presence::since);

    /**
     * An agent that has synced recently.
     *
     * @param since the start of its current, uninterrupted series of syncs
     */
    private record Presence(String address, boolean runsPods, Duration since, Duration lastSync) {

        boolean overlaps(Presence other) {
            return lastSync.compareTo(other.since) > 0 && other.lastSync.compareTo(since) >= 0;
        }
    }

    /**
     * A conflict between two agents.
     *
     * @param preferred whether the agent that is syncing represents the node
     * @param message names both machines and the remedy, for users
     */
    record Duplicate(boolean preferred, String message) {}

    private final Supplier<Duration> clock;
    /** The agents that have synced recently, by node name. */
    private final Map<String, Map<Member, Presence>> recentAgents = new HashMap<>();

    DuplicateNodeDetector(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /**
     * Records a sync, and returns the conflict if another agent with the same node name is alive at the same time.
     *
     * @param runsPods whether the agent has started a pod of a group
     */
    Optional<Duplicate> recordSync(Member agent, String address, boolean runsPods) {
        var now = clock.get();
        var agents = recentAgents.computeIfAbsent(agent.node(), _ -> new HashMap<>());
        agents.values().removeIf(p -> now.minus(p.lastSync()).compareTo(LatestReports.SYNC_TIMEOUT) >= 0);
        var own = new Presence(address, runsPods,
                Optional.ofNullable(agents.remove(agent)).map(Presence::since).orElse(now),
                now);
        var other = agents.values().stream().filter(p -> p.overlaps(own)).min(PRECEDENCE);
        agents.put(agent, own);
        return other.map(o -> new Duplicate(PRECEDENCE.compare(own, o) <= 0,
                "The machines " + address + " and " + o.address() + " both use the node name " + agent.node()
                        + ". No pod that needs votes starts on this node until you power off or rename one of them"));
    }
}
