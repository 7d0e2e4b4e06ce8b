package io.quorate.simulation;

import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.spec.Declaration;

/** What agents and groups have to do with each other in one operator. */
record SimulatedLeader(World world, AgentRegistry registry, WorkQueue queue) implements AgentSyncHandler.Leader {

    @Override
    public boolean isDeleted(String name, String uid) {
        return world.server.groups.values().stream().noneMatch(g -> g.getMetadata().getUid().equals(uid));
    }

    @Override
    public void onAgentSync(boolean begins) { world.agents.heard(); }

    @Override
    public void enqueue(Declaration group) { queue.add(group.name()); }
}
