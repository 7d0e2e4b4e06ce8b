package io.quorate.simulation;

import io.quorate.core.voting.VotingConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Any cluster, any groups and every fault. A person helps with the recovery. */
final class MixedPlot implements Plot {

    private final World world;
    private final Random random;
    private final People people;
    private final boolean pooled;

    /** @param pooled whether there are groups with {@code spec.owners}, in a pool that changes */
    MixedPlot(World world, boolean pooled) {
        this.world = world;
        this.pooled = pooled;
        random = world.random;
        people = new People(world);
    }

    @Override
    public int operators() { return 2; }

    @Override
    public void populate() {
        if (random.nextBoolean()) {
            world.agents.enable();
        }
        var size = random.nextInt(20);
        var nodes = size == 0 ? 9 : size < 10 ? 5 : fewest() + random.nextInt(3);
        var groups = size == 0 ? 12 : size < 10 ? 4 : 1 + random.nextInt(2);
        IntStream.rangeClosed(1, pooled ? Math.max(4, nodes) : nodes).forEach(i -> world.buy("n" + i));
        if (random.nextBoolean()) {
            world.power.install();
        }
        var wishes = new Wishes(random, !world.server.methods.isEmpty(), world.agents.enabled());
        IntStream.rangeClosed(1, groups).forEach(i -> declare("g" + i, wishes));
    }

    /** Two nodes have no votes. */
    private int fewest() {
        return world.agents.enabled() && random.nextInt(5) > 0 ? VotingConfig.MIN_VOTERS : 2;
    }

    private void declare(String name, Wishes wishes) {
        var owners = new ArrayList<>(world.machines.keySet());
        Collections.shuffle(owners, random);
        var some = owners.subList(0, Math.min(owners.size(), fewest() + random.nextInt(4)));
        var listed = wishes.spec(List.copyOf(some), List.copyOf(world.server.groups.keySet()));
        var spec = pooled && random.nextInt(4) > 0 ? Pools.selecting(listed, random.nextInt(4) == 0 ? 4 : 3) : listed;
        var cpu = wishes.cpu();
        var stateful = random.nextBoolean();
        world.groups.declare(name, spec, stateful, cpu);
        world.tell(() -> name + ", " + (stateful ? "a StatefulSet" : "a Deployment")
                + (cpu.isEmpty() ? "" : " that asks for " + cpu + " of each node's " + Kubelet.CPUS) + ", is declared: "
                + spec);
    }

    @Override
    public boolean play(int dice, Supplier<Machine> target) {
        if (pooled && dice < 6) {
            world.pools.change(target.get(), people);
        } else if (dice < 71 || dice > 91) {
            return false;
        } else if (dice < 85) {
            if (world.agents.enabled() && random.nextInt(3) == 0) {
                var machine = target.get();
                world.agents.injectFault(machine, !people.declaredOffInVain(machine));
            } else {
                people.machine(target.get());
            }
        } else {
            people.workload(random.nextInt(18));
        }
        return true;
    }

    @Override
    public void disturbVotes(Machine machine) { world.agents.partitionBriefly(machine); }

    @Override
    public void recover(SimulatedOperator operator) { new Recovery(world, people, operator).run(); }
}
