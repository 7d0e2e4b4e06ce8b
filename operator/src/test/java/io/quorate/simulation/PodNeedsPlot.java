package io.quorate.simulation;

import io.quorate.simulation.PodNeeds.GroupFault;
import io.quorate.simulation.PodNeeds.NodeFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The usual faults, and in between those of {@link PodNeeds}. All are repaired before the recovery. */
final class PodNeedsPlot implements Plot {

    private final World world;
    private final PodNeeds needs;
    private final Plot usual;
    private final List<String> groups = new ArrayList<>();

    PodNeedsPlot(World world, boolean pooled) {
        this.world = world;
        needs = world.controllers.needs;
        usual = new MixedPlot(world, pooled);
    }

    @Override
    public int operators() { return usual.operators(); }

    @Override
    public void populate() {
        needs.enabled = true;
        usual.populate();
        groups.addAll(world.server.groups.keySet());
        groups.forEach(needs::restore);
    }

    @Override
    public boolean play(int dice, Supplier<Machine> target) {
        var random = world.random;
        if (dice < 95) {
            return usual.play(dice, target);
        }
        var node = target.get().node;
        var group = groups.get(random.nextInt(groups.size()));
        switch (random.nextInt(4)) {
            case 0 -> needs.inject(group, List.of(GroupFault.values()).get(random.nextInt(GroupFault.values().length)));
            case 1 -> {
                needs.restore(group);
                needs.repair(node);
            }
            default -> needs.inject(node, List.of(NodeFault.values()).get(random.nextInt(NodeFault.values().length)));
        }
        world.tell(() -> "what pods need changes for " + group + " or on " + node + ", which has " + needs.fault(node));
        return true;
    }

    @Override
    public void disturbVotes(Machine machine) { usual.disturbVotes(machine); }

    @Override
    public void recover(SimulatedOperator operator) {
        groups.forEach(needs::restore);
        world.machines.keySet().forEach(needs::repair);
        usual.recover(operator);
    }
}
