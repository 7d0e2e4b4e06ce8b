package io.quorate.observe;

import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Surroundings.Rival;
import io.quorate.observe.policy.Declarations;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the groups of a higher priority that have to leave a node together with this one, or because the node is down. The node's record still
 * has their allocations. Nothing is read unless the group itself has to move.
 *
 * @param groups returns a group by its namespace and name
 */
record Rivals(BiFunction<String, String, Optional<ResourceGroup>> groups) {

    /** How long capacity is reserved, from when this group could move. A rival that has not moved by then may never do so. */
    static final Duration KEPT = Duration.ofMinutes(5);
    /** The same for a rival that still reports that it runs. Its status may lag, but a cordon need not be followed by a drain. */
    static final Duration KEPT_WHILE_ACTIVE = Duration.ofMinutes(1);

    List<Rival> of(Declaration declared, GroupRecord record, Collection<ObservedNode> nodes, Instant now, Depth depth) {
        var owners = nodes.stream().filter(node -> declared.lists(node.name()) && node.record().isPresent())
                .collect(Collectors.toMap(ObservedNode::name, node -> node));
        var vacated = owners.values().stream().filter(node -> isDown(node) || isLeft(node, record))
                .filter(node -> movableSince(record, node, now).plus(KEPT).isAfter(now)).toList();
        if (depth == Depth.ROUTINE && record.held()
                .filter(claim -> vacated.stream().noneMatch(node -> node.name().equals(claim.node()))).isPresent()) {
            return List.of();
        }
        var rivals = new HashMap<String, Rival>();
        for (var from : vacated) {
            var recent = movableSince(record, from, now).plus(KEPT_WHILE_ACTIVE).isAfter(now);
            from.record().orElseThrow().allocations().stream()
                    .filter(a -> !a.groupUid().equals(declared.uid()) && !a.requests().isEmpty())
                    .forEach(a -> group(a).filter(group -> Declarations.of(group).priority() > declared.priority())
                            .filter(group -> (recent || !group.holds("Active")) && moves(group, from.name()))
                            .flatMap(group -> next(group, from.name(), owners))
                            .ifPresent(node -> rivals.put(a.group(), new Rival(a.group(), node, a.requests()))));
        }
        return List.copyOf(rivals.values());
    }

    private static boolean isDown(ObservedNode node) {
        return node.record().orElseThrow().recovery() == NodeRecord.Recovery.DOWN;
    }

    /** Returns whether the node is the group's own and is being drained, or has lost the group's votes. Its record may say that it is up. */
    private static boolean isLeft(ObservedNode node, GroupRecord record) {
        return record.claim().filter(claim -> claim.node().equals(node.name()))
                .filter(claim -> node.cordoned() || claim.left().equals(Optional.of(ReleaseReason.NodeSilent)))
                .isPresent();
    }

    /** Returns when the group's own instances on the node were proven stopped. While it holds a claim on a node that is down, it stops none. */
    private static Instant movableSince(GroupRecord record, ObservedNode node, Instant now) {
        var since = isDown(node) ? node.record().orElseThrow().since() : record.since();
        if (isDown(node) && record.held().filter(c -> c.node().equals(node.name())).isPresent()) {
            return since;
        }
        var own = record.instances().stream().filter(i -> i.node().equals(node.name())).toList();
        return own.stream().allMatch(Instance::settled)
                ? own.stream().flatMap(i -> i.evidence().stream()).map(Evidence::time).max(Instant::compareTo)
                        .orElse(since)
                : now;
    }

    private Optional<ResourceGroup> group(Allocation allocation) {
        var names = allocation.group().split("/", 2);
        return groups.apply(names[0], names[1]).filter(g -> g.getSpec() != null)
                .filter(g -> g.getMetadata().getUid().equals(allocation.groupUid()));
    }

    /** Returns whether the group has yet to leave that node, and may. */
    private static boolean moves(ResourceGroup group, String from) {
        var rival = Declarations.of(group);
        var elsewhere = Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::activeNode)
                .filter(n -> !n.equals(from)).isPresent();
        return !elsewhere && rival.run() == Declaration.Run.ALWAYS
                && rival.failover().kind() != FailoverPolicy.Kind.NEVER
                && group.condition("Quorate").filter(c -> c.getStatus().equals("False")).isEmpty()
                // A group that only waits for evidence gets it together with this one.
                && group.condition("Stalled").stream()
                        .noneMatch(c -> c.getStatus().equals("True") && !Reason.FenceNeeded.matches(c.getReason()));
    }

    /** Returns the node to which the rival goes, if this group lists it too and the rival has no allocation there yet. */
    private static Optional<String> next(ResourceGroup group, String from, Map<String, ObservedNode> owners) {
        var rival = Declarations.of(group);
        // The order of a pool's owners says nothing about its choice.
        var announced = rival.pool().map(_ -> group.getStatus()).map(ResourceGroupStatus::nextNode);
        return Stream.concat(announced.stream(), rival.hosts().stream())
                .filter(name -> !name.equals(from)
                        && (!owners.containsKey(name) || (!isDown(owners.get(name)) && !owners.get(name).cordoned())))
                .findFirst()
                .filter(name -> owners.containsKey(name)
                        && owners.get(name).record().orElseThrow().allocationOf(rival.uid()).isEmpty());
    }
}
