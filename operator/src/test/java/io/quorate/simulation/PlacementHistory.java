package io.quorate.simulation;

import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.FailoverKind;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.simulation.Placement.Occupant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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

    /** Whether the placement of other groups gave the group a reason to take one node instead of the promised one. */
    boolean favour(String group, String chosen, String promised) {
        return wasVacated(group, chosen) || isLessLoaded(group, chosen, promised)
                || placements.stream().anyMatch(p -> lacksCapacity(p, group, promised)
                        || p.others(group, promised).anyMatch(o -> avoids(group, o.group()))
                        || p.others(group, chosen).anyMatch(o -> follows(group, o.group())))
                || departed(group, promised).anyMatch(other -> follows(group, other));
    }

    private boolean wasVacated(String group, String node) {
        return departed(group, node)
                .anyMatch(other -> avoids(group, other) || lacksCapacity(placements.getFirst(), group, node));
    }

    private Stream<String> departed(String group, String node) {
        return placements.getFirst().others(group, node).map(Occupant::group)
                .filter(other -> placements.stream().anyMatch(p -> !p.has(other, node)));
    }

    /** The moment of the choice is unknown, so this compares the lowest load of one node with the highest of the other. */
    private boolean isLessLoaded(String group, String chosen, String promised) {
        var lowest = placements.stream().mapToInt(p -> p.others(group, chosen).mapToInt(Occupant::boundCpus).sum())
                .min().orElseThrow();
        var highest = placements.stream().mapToInt(p -> p.others(group, promised).mapToInt(Occupant::cpus).sum()).max()
                .orElseThrow();
        var owners = world.judge.record(group).owners();
        var failover = spec(group).failover();
        return failover != null && failover.policy() == FailoverKind.LeastLoaded
                && (lowest < highest || lowest == highest && owners.indexOf(chosen) < owners.indexOf(promised));
    }

    private boolean avoids(String group, String other) {
        return names(group, ConstraintsSpec::differentNode, other)
                || world.neighbourhood.apart(group, spec(group), other);
    }

    private boolean follows(String group, String other) { return names(group, ConstraintsSpec::sameNode, other); }

    private boolean names(String group, Function<ConstraintsSpec, List<NeighbourSpec>> kind, String other) {
        return Optional.ofNullable(spec(group).constraints()).map(kind).orElse(List.of()).stream()
                .anyMatch(constraint -> constraint.group().equals(other));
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
