package io.quorate.simulation;

import io.quorate.agents.AgentRegistry;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.voting.VotingConfig;

/** What an operator hears of agents. Once they are taken away it is nothing, as the chart starts operators anew then. */
record Hearsay(NodeAgents agents, AgentRegistry book) implements Agents {

    private Agents source() { return agents.planned() ? book : NONE; }

    @Override
    public AgentObservations observations(String groupUid, GroupRecord record) {
        return source().observations(groupUid, record);
    }

    @Override
    public void seal(String groupUid, VotingConfig licence) { source().seal(groupUid, licence); }
}
