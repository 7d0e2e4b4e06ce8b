package io.quorate.simulation;

import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.simulation.Placement.Occupant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides from the simulated cluster how other groups affect where a group can go while it fails over. */
final class PlacementHistory {

    private final World world;
    private final String lostNode;
    /** The placement before the loss, and after each round since. */
    private final List<Placement> placements = new ArrayList<>();

    PlacementHistory(World world, String lostNode) {
        this.world = world;
        this.lostNode = lostNode;
        observe();
    }

    void observe() { placements.add(Placement.of(world)); }

    /** Whether a group that was not on the lost node has moved to the node, and this group no longer fits there. */
    boolean bystanderTook(String group, String node) {
        var before = placements.getFirst();
        var now = placements.getLast();
        return now.others(group, node).filter(o -> !before.has(o.group(), node) && !before.has(o.group(), lostNode))
                .anyMatch(o -> o.cpus() > 0 && lacksCapacity(now, group, node)
                        || world.neighbourhood.apart(group, spec(group), o.group()));
    }

    /** Includes the capacity that is kept for the lost node's groups of a higher priority. */
    private boolean lacksCapacity(Placement placement, String group, String node) {
        var rivals = placements.getFirst().others(group, lostNode)
                .filter(o -> world.judge.record(o.group()).owners().contains(node) && !placement.has(o.group(), node)
                        && priority(o.group()) > priority(group));
        var taken = Stream.concat(placement.others(group, node), rivals).mapToInt(Occupant::cpus).sum();
        var requested = world.neighbourhood.cpus(group);
        return requested > 0 && requested + taken > Kubelet.CPUS;
    }

    private int priority(String group) { return Objects.requireNonNullElse(spec(group).priority(), 0); }

    private ResourceGroupSpec spec(String group) { return world.server.groups.get(group).getSpec(); }
}
