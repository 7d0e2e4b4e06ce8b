package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Agents;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.PoolNodes;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses the key {@code pool} of a corpus case. Unless it says otherwise, each existing node matches and has an agent. */
final class GivenPool {
    private GivenPool() {}

    /** The lists {@code unmatched}, {@code leaving} and {@code agentless}; {@code zones} by node; {@code latestEpoch}, or {@code unknown}. */
    static PoolNodes read(JsonNode pool, Declaration declared, Map<String, ObservedNode> nodes) {
        Given.only(pool, Set.of("unmatched", "leaving", "agentless", "zones", "latestEpoch"));
        if (declared.pool().isEmpty()) {
            return PoolNodes.NONE;
        }
        var facts = nodes.values().stream().filter(ObservedNode::exists).map(ObservedNode::name)
                .collect(Collectors.toMap(n -> n,
                        n -> new PoolNodes.PoolNode(!Given.texts(pool.path("unmatched")).contains(n),
                                pool.path("zones").path(n).asText(),
                                Given.texts(pool.path("leaving")).contains(n),
                                Given.texts(pool.path("agentless")).contains(n)
                                        ? Agents.Presence.MISSING
                                        : Agents.Presence.CONNECTED)));
        return new PoolNodes(facts, (int) facts.values().stream().filter(PoolNodes.PoolNode::matches).count(),
                pool.path("latestEpoch").isTextual()
                        ? OptionalLong.empty()
                        : OptionalLong.of(pool.path("latestEpoch").asLong()));
    }
}
