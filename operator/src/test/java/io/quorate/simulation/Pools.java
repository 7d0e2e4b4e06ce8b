package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.FailoverKind;
import io.quorate.api.v1alpha1.FailoverSpec;
import io.quorate.api.v1alpha1.OwnersSpec;
import io.quorate.api.v1alpha1.QuorumRule;
import io.quorate.api.v1alpha1.QuorumSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.core.record.GroupRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Groups that select their owners by label, the changes of their pool, and the invariants of their owner lists. */
final class Pools {
    private static final String EXCLUDED = "excluded";
    private static final int MOST_NODES = 9;

    private final World world;
    /** By node, when its Node object was last seen missing. */
    private final Map<String, Long> deletedAt = new HashMap<>();

    Pools(World world) { this.world = world; }

    /** Returns the spec with a selector that matches all nodes, and without the settings that need fixed owners. */
    static ResourceGroupSpec selecting(ResourceGroupSpec spec, int count) {
        var failover = spec.failover();
        var constraints = spec.constraints();
        return new ResourceGroupSpec(null, spec.run(),
                new QuorumSpec(QuorumRule.Majority, null, null, spec.quorum().witness(), spec.quorum().onLoss(), null),
                null,
                new FailoverSpec(failover.policy() == FailoverKind.Never ? FailoverKind.NextInOrder : failover.policy(),
                        failover.gracePeriod(),
                        failover.notReadyFor(), failover.applicationFailures(), null, null,
                        failover.unhealthyConditions()),
                null, spec.fencing(), spec.resources(),
                constraints == null
                        ? null
                        : new ConstraintsSpec(constraints.startAfter(), List.of(), constraints.differentNode()),
                spec.priority(), null,
                new OwnersSpec(new LabelSelectorBuilder().addNewMatchExpression().withKey(EXCLUDED)
                        .withOperator("DoesNotExist").endMatchExpression()
                        .build(), count, null, "1m"));
    }

    /** Returns a group's spec with the owners that it has now as {@code nodes}. */
    ResourceGroupSpec effectiveSpec(String group) {
        var spec = world.server.groups.get(group).getSpec();
        return spec.owners() == null
                ? spec
                : new ResourceGroupSpec(world.judge.record(group).owners(), spec.run(), spec.quorum(), spec.startup(),
                        spec.failover(), spec.failback(),
                        spec.fencing(), spec.resources(), spec.constraints(), spec.priority(), spec.objectives(),
                        spec.owners());
    }

    /** A node joins, or the given one is cordoned, relabelled, or removed together with its machine. */
    void change(Machine machine, People people) {
        var node = machine.node;
        switch (world.random.nextInt(4)) {
            case 0 -> {
                if (world.machines.size() < MOST_NODES) {
                    var joined = world.buy("n" + (world.machines.size() + 1));
                    world.tell(() -> joined.node + " joins");
                }
            }
            case 1 -> {
                world.cordon(node, true);
                world.tell(() -> node + " is cordoned");
            }
            case 2 -> Optional.ofNullable(world.server.nodes.get(node)).ifPresent(object -> {
                var excluded = isExcluded(node);
                world.server.store(new NodeBuilder(object).editMetadata()
                        .withLabels(excluded ? Map.of() : Map.of(EXCLUDED, "")).endMetadata().build());
                world.tell(() -> node + (excluded ? " matches" : " no longer matches") + " the selector");
            });
            default -> {
                if (!people.declaredOffInVain(machine)) {
                    machine.power(false);
                    world.server.nodes.remove(node);
                    world.server.leases.remove(node);
                    world.tell(() -> node + " is removed from the pool");
                }
            }
        }
    }

    private boolean isExcluded(String node) {
        return Optional.ofNullable(world.server.nodes.get(node).getMetadata().getLabels()).orElse(Map.of())
                .containsKey(EXCLUDED);
    }

    /** Returns the nodes that could become owners once all faults have ended. */
    List<String> available() {
        return world.server.nodes.keySet().stream().filter(n -> world.machines.get(n).powered && !isExcluded(n))
                .toList();
    }

    void observe() {
        world.machines.keySet().stream().filter(n -> !world.server.nodes.containsKey(n))
                .forEach(n -> deletedAt.put(n, world.millis));
    }

    /** @param mayVote whether the operator could believe that a node was online */
    void checkChange(String group, GroupRecord before, GroupRecord next, Look look, Predicate<String> mayVote) {
        var removed = before.owners().stream().filter(n -> !next.owners().contains(n)).toList();
        var added = next.owners().stream().filter(n -> !before.owners().contains(n)).toList();
        Supplier<String> change = () -> group + " changes from " + before.owners() + " to " + next.owners();
        world.occurred.add(Fault.OWNER_REPLACED);
        Judge.hold(
                before.held().filter(c -> removed.contains(c.node())).isEmpty()
                        && before.unsettled(i -> removed.contains(i.node())).isEmpty(),
                () -> "8 (owners): " + change.get() + ", and loses a node that is in use");
        Judge.hold(!world.judge.paused(group), () -> "6 (paused): " + change.get());
        var quorum = world.server.groups.get(group).getSpec().quorum();
        Predicate<List<String>> quorate = list -> list.stream().filter(mayVote).count() >= Votes.needed(quorum, list);
        var recreated = !removed.isEmpty()
                && removed.stream().allMatch(n -> deletedAt.getOrDefault(n, -1L) >= look.startedAt());
        Judge.hold(
                quorate.test(next.owners())
                        && (recreated || quorate.test(before.owners()) && removed.size() <= 1 && added.size() <= 1),
                () -> "8 (owners): " + change.get() + " without quorum under both lists, or by more than one node");
    }
}
