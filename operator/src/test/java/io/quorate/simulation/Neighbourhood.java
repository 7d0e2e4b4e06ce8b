package io.quorate.simulation;

import io.quorate.api.v1alpha1.AfterGroupSpec;
import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.Strength;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.NodeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What groups that share a node owe each other: room, and to keep apart. */
final class Neighbourhood {

    private static final long THOUSANDTHS = 1000;

    private final World world;
    /** What each group had been allotted when it was claimed; one whose pod comes later, or asks for more, has more. */
    private final Map<String, Long> claimed = new HashMap<>();

    Neighbourhood(World world) {
        this.world = world;
    }

    /** Two groups that decide at once must not both count on the same room, or both believe that they keep apart. */
    void claimed(String group, GroupRecord next, Optional<NodeRecord> node) {
        var claim = next.held().orElseThrow();
        var there = node.stream().flatMap(r -> r.allocations().stream()).filter(a -> holds(name(a), claim.node())
                || name(a).equals(group)).toList();
        if (Judge.adopted(next) || there.stream().anyMatch(a -> Judge.adopted(world.judge.record(name(a))))) {
            // What ran already is taken as it is.
            return;
        }
        var own = there.stream().filter(a -> name(a).equals(group)).mapToLong(Neighbourhood::cpu).sum();
        claimed.put(group, own);
        var all = there.stream().mapToLong(a -> later(group, a, there)
                ? Math.min(claimed.getOrDefault(name(a), cpu(a)), cpu(a))
                : cpu(a)).sum();
        Judge.hold(own == 0 || all <= Kubelet.CPUS * THOUSANDTHS, () -> "1 (room): " + group + " is claimed for "
                + claim.node() + ", where " + all + " of " + Kubelet.CPUS * THOUSANDTHS + " are allotted: " + there);
        var spec = world.server.groups.get(group).getSpec();
        there.stream().map(Neighbourhood::name).filter(g -> !g.equals(group)).forEach(
                g -> Judge.hold(!apart(group, spec, g), () -> "1 (apart): " + group + " is claimed for " + claim.node()
                        + " beside " + g));
    }

    /** Whether another's allocation was written after the group's own: what it has grown by was not there to be seen. */
    private static boolean later(String group, Allocation other, List<Allocation> inOrder) {
        var names = inOrder.stream().map(Neighbourhood::name).toList();
        return names.indexOf(name(other)) > names.indexOf(group);
    }

    static String name(Allocation allocation) { return allocation.group().split("/")[1]; }

    private static long cpu(Allocation allocation) { return allocation.requests().getOrDefault("cpu", 0L); }

    private boolean holds(String group, String node) {
        return world.server.groups.containsKey(group)
                && world.judge.record(group).held().filter(c -> c.node().equals(node)).isPresent();
    }

    /** Whether one of the two does not want the other beside it. */
    boolean apart(String group, ResourceGroupSpec spec, String other) {
        var declared = world.server.groups.get(other);
        return required(spec, ConstraintsSpec::differentNode).contains(other)
                || declared != null && required(declared.getSpec(), ConstraintsSpec::differentNode).contains(group);
    }

    private static List<String> required(ResourceGroupSpec spec, Function<ConstraintsSpec, List<NeighbourSpec>> kind) {
        return Optional.ofNullable(spec.constraints()).map(kind).orElse(List.of()).stream()
                .filter(c -> c.strength() != Strength.Preferred).map(NeighbourSpec::group).toList();
    }

    /** Whether another group must, or must not, be on the node of this one. */
    boolean isPlacementTarget(String group) {
        return world.server.groups.values().stream().map(g -> g.getSpec())
                .anyMatch(s -> required(s, ConstraintsSpec::sameNode).contains(group)
                        || required(s, ConstraintsSpec::differentNode).contains(group));
    }

    /** Whether the groups that must share a node with this one have no node in common, or must also be kept apart. */
    boolean unsatisfiable(String group) {
        var together = new ArrayList<>(List.of(group));
        var specs = new ArrayList<ResourceGroupSpec>();
        for (var i = 0; i < together.size(); i++) {
            Optional.ofNullable(world.server.groups.get(together.get(i))).ifPresent(g -> {
                specs.add(world.pools.effectiveSpec(g.getMetadata().getName()));
                required(g.getSpec(), ConstraintsSpec::sameNode).stream().filter(n -> !together.contains(n))
                        .forEach(together::add);
            });
        }
        return specs.stream().flatMap(s -> required(s, ConstraintsSpec::differentNode).stream())
                .anyMatch(together::contains)
                || specs.size() > 1 && specs.getFirst().nodes().stream()
                        .noneMatch(n -> specs.stream().allMatch(s -> s.nodes().contains(n)));
    }

    /** Whether nobody keeps the group from this node, and all that it follows are there. */
    boolean beside(String group, ResourceGroupSpec spec, String node) {
        return required(spec, ConstraintsSpec::sameNode).stream().allMatch(g -> holds(g, node))
                && world.server.groups.keySet().stream().filter(g -> !g.equals(group))
                        .noneMatch(g -> apart(group, spec, g) && there(g, node));
    }

    private boolean there(String group, String node) {
        return holds(group, node) || world.judge.record(group).unsettled().stream()
                .anyMatch(i -> i.node().equals(node));
    }

    /** Whether the node has room for all of the group's workloads, beside what others have there. */
    boolean room(String group, String node) {
        var asked = cpus(group);
        var bound = world.server.podsBoundNow(node).stream().map(p -> p.getMetadata().getOwnerReferences().getFirst()
                .getName()).toList();
        var taken = world.controllers.templates.entrySet().stream().filter(t -> !t.getValue().group().equals(group))
                .filter(t -> bound.contains(t.getKey()) || there(t.getValue().group(), node))
                .mapToInt(t -> t.getValue().cpus()).sum();
        return asked == 0 || asked + taken <= Kubelet.CPUS;
    }

    /** The CPUs that all of the group's workloads request. */
    int cpus(String group) {
        return world.controllers.templates.values().stream().filter(t -> t.group().equals(group))
                .mapToInt(Controllers.Template::cpus).sum();
    }

    /** The groups without which this one does not start. */
    Stream<String> prerequisites(String group) {
        var spec = world.server.groups.get(group).getSpec();
        return Stream.concat(required(spec, ConstraintsSpec::sameNode).stream(), Optional.ofNullable(spec.constraints())
                .map(ConstraintsSpec::startAfter).orElse(List.of()).stream().map(AfterGroupSpec::group));
    }
}
