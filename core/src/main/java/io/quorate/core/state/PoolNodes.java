package io.quorate.core.state;

import java.util.Map;
import java.util.OptionalLong;

/**
 * What a group that selects its owners by label knows about its pool.
 *
 * @param nodes the group's existing nodes, and a few other nodes of the pool if it needs a new owner
 * @param matching how many nodes match the selector. Known only while the group needs a new owner
 * @param latestEpoch the highest epoch of the group that any agent in the cluster reports. Known only while the group has no quorum,
 *     and once the agents have had time to connect
 */
public record PoolNodes(Map<String, PoolNode> nodes, int matching, OptionalLong latestEpoch) {
    /** The value for a group with {@code spec.nodes}. */
    public static final PoolNodes NONE = new PoolNodes(Map.of(), 0, OptionalLong.empty());

    /**
     * @param domain the value of the label {@code spreadBy}, or empty
     * @param leaving whether the Node is being deleted, or an autoscaler is about to remove it
     */
    public record PoolNode(boolean matches, String domain, boolean leaving, Agents.Presence agent) {}

    public PoolNodes {
        nodes = Map.copyOf(nodes);
    }
}
