package io.quorate.simulation;

import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.spec.Declaration;

/** The counterpart of {@code AgentCoordinator} in a simulated operator. */
record SimulatedLeader(World world, AgentRegistry registry, WorkQueue queue,
        SimulatedInformers informers) implements AgentSyncHandler.Leader {

    @Override
    public boolean isDeleted(String name, String uid) {
        return world.server.groups.values().stream().noneMatch(g -> g.getMetadata().getUid().equals(uid));
    }

    @Override
    public void onAgentSync(boolean firstSync) { world.agents.onAgentSync(); }

    @Override
    public void enqueue(Declaration group) { queue.add(group.name()); }

    @Override
    public void onFreeze(Declaration group, String node) { world.tell(() -> group.name() + " was frozen on " + node); }

    @Override
    public void onAgentAvailable(String node) { informers.onCandidate(node); }
}
