package io.quorate.simulation;

import io.quorate.agents.AgentRegistry;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.OptionalLong;

/** An operator's view of the agents. It is empty once they are uninstalled, because the chart then restarts the operator. */
record RemovableAgents(NodeAgents agents, AgentRegistry registry) implements Agents {

    private Agents source() { return agents.enabled() ? registry : NONE; }

    @Override
    public AgentObservations observations(Declaration declared, GroupRecord record) {
        return source().observations(declared, record);
    }

    @Override
    public void seal(String groupUid, VotingConfig config) { source().seal(groupUid, config); }

    @Override
    public Duration now() { return registry.now(); }

    @Override
    public boolean offersWatchdog() { return source().offersWatchdog(); }

    @Override
    public Presence presence(String node) { return source().presence(node); }

    @Override
    public OptionalLong latestEpoch(String groupUid) { return source().latestEpoch(groupUid); }
}
