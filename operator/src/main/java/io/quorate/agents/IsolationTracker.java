package io.quorate.agents;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Remembers what other agents have revealed about a node since its own agent last synced: that it has received votes, and that it has
 * lost a group's lease without reporting it. Such a node is isolated.
 *
 * <p>Not thread-safe: {@link AgentRegistry} guards it.
 */
final class IsolationTracker {

    /** How long a node counts as isolated. By then its Node Lease shows whether the node is lost or only its agent is down. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Supplier<Duration> clock;
    private final Map<String, Map<String, Duration>> isolationsByNode = new HashMap<>();
    /** By node and then by group UID, the nodes that have begun to vote for it. */
    private final Map<String, Map<String, Set<String>>> unreportedVotes = new HashMap<>();

    IsolationTracker(Supplier<Duration> clock) { this.clock = clock; }

    void recordSync(String node) {
        isolationsByNode.remove(node);
        unreportedVotes.remove(node);
    }

    void recordNewVote(String holder, String uid, String voter) {
        unreportedVotes.computeIfAbsent(holder, _ -> new HashMap<>()).computeIfAbsent(uid, _ -> new HashSet<>())
                .add(voter);
    }

    /** A node can be lost between its first votes and its next sync. */
    boolean hasUnreportedVote(String holder, String uid, String voter) {
        return unreportedVotes.getOrDefault(holder, Map.of()).getOrDefault(uid, Set.of()).contains(voter);
    }

    void recordIsolation(String node, String uid) {
        isolationsByNode.computeIfAbsent(node, _ -> new HashMap<>()).putIfAbsent(uid, clock.get());
    }

    Set<String> isolatedNodes(String uid) {
        return isolationsByNode.entrySet().stream().filter(e -> e.getValue().containsKey(uid))
                .filter(e -> clock.get().minus(e.getValue().get(uid)).compareTo(TIMEOUT) < 0).map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    void forget(String uid) {
        isolationsByNode.values().forEach(isolation -> isolation.remove(uid));
        unreportedVotes.values().forEach(byGroup -> byGroup.remove(uid));
    }
}
