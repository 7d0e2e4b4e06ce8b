package io.quorate.core.agents;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What an agent reports about its votes for the sake of the status. No proof rests on it. The component names are JSON keys of the sync
 * request, and each may be missing.
 *
 * @param permanent the UIDs of the groups in which this node has given a vote that never expires
 * @param lossyPeers the nodes whose responses to this node's vote requests are lost again and again
 * @param lastGrantAgeMillis by group UID, how long ago this node last granted a vote that is free now. Unknown after a restart
 * @param sealsDespiteError whether the agent's error concerns only the pods of its own node
 */
public record VoteHealth(Set<String> permanent, Set<String> lossyPeers, Map<String, Long> lastGrantAgeMillis,
        Boolean sealsDespiteError) {
    public static final VoteHealth NONE = new VoteHealth(Set.of(), Set.of(), Map.of(), false);

    public VoteHealth {
        permanent = permanent == null ? Set.of() : Set.copyOf(permanent);
        lossyPeers = lossyPeers == null ? Set.of() : Set.copyOf(lossyPeers);
        lastGrantAgeMillis = lastGrantAgeMillis == null ? Map.of() : Map.copyOf(lastGrantAgeMillis);
        sealsDespiteError = Objects.requireNonNullElse(sealsDespiteError, false);
    }
}
