package io.quorate.observe;

import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Surroundings.Rival;
import io.quorate.observe.policy.Declarations;
import io.quorate.port.ApiReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Groups of a higher priority that the loss of a node makes move as well: the record of that node still tells what it
 * allotted to them. Each is one read, and only while the group itself has to move.
 */
final class Rivals {

    /**
     * How long their room is kept, from when the group itself could move: the evidence mostly comes for all of a node
     * at once. Who has not moved by then waits for something that may never come.
     */
    static final Duration KEPT = Duration.ofMinutes(5);

    private final ApiReader api;

    Rivals(ApiReader api) {
        this.api = api;
    }

    List<Rival> of(Declaration declared, GroupRecord record, Collection<ObservedNode> nodes, Instant now) {
        var records = nodes.stream().filter(n -> declared.nodes().contains(n.name())).flatMap(n -> n.record().stream())
                .collect(Collectors.toMap(NodeRecord::node, r -> r));
        var lost = records.values().stream().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN)
                .filter(r -> free(record, r, now).plus(KEPT).isAfter(now)).toList();
        var settled = record.held().map(Claim::node).filter(n -> lost.stream().noneMatch(r -> r.node().equals(n)));
        var rivals = new HashMap<String, Rival>();
        if (settled.isPresent()) {
            return List.of();
        }
        for (var from : lost) {
            from.allocations().stream().filter(a -> !a.groupUid().equals(declared.uid()) && !a.requests().isEmpty())
                    .forEach(a -> rival(a, from.node(), declared, records).ifPresent(r -> rivals.put(r.group(), r)));
        }
        return List.copyOf(rivals.values());
    }

    /**
     * Since when the group could move: its own instances there are proven stopped, if it had any. While it still holds its
     * claim there, it waits for a place before it has any of them stopped.
     */
    private static Instant free(GroupRecord record, NodeRecord lost, Instant now) {
        if (record.held().filter(c -> c.node().equals(lost.node())).isPresent()) {
            return lost.since();
        }
        var own = record.instances().stream().filter(i -> i.node().equals(lost.node())).toList();
        return own.stream().allMatch(Instance::settled)
                ? own.stream().flatMap(i -> i.evidence().stream()).map(Evidence::time).max(Instant::compareTo)
                        .orElse(lost.since())
                : now;
    }

    private Optional<Rival> rival(Allocation allocation, String from, Declaration declared,
            Map<String, NodeRecord> records) {
        var names = allocation.group().split("/", 2);
        var group = api.group(names[0], names[1])
                .filter(g -> g.getSpec() != null)
                .filter(g -> g.getMetadata().getUid().equals(allocation.groupUid()));
        return group.map(Declarations::of).filter(r -> r.priority() > declared.priority())
                .filter(r -> moves(group.get(), r, from)).flatMap(r -> next(r, records))
                .map(node -> new Rival(allocation.group(), node, allocation.requests()));
    }

    /** Whether it has to leave that node, and may. */
    private static boolean moves(ResourceGroup group, Declaration rival, String from) {
        var elsewhere = Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::activeNode)
                .filter(n -> !n.equals(from)).isPresent();
        return !elsewhere && rival.run() == Declaration.Run.ALWAYS
                && rival.failover().kind() != FailoverPolicy.Kind.NEVER && !group.holds("Active")
                && group.condition("Quorate").filter(c -> c.getStatus().equals("False")).isEmpty()
                // Who only waits for the evidence has it when this group has.
                && group.condition("Stalled").stream().noneMatch(c -> c.getStatus().equals("True")
                        && !Reason.FenceNeeded.matches(c.getReason()));
    }

    /** The first of its owners that is not down, if both groups list it: of others nothing is known here. */
    private static Optional<String> next(Declaration rival, Map<String, NodeRecord> records) {
        return rival.nodes().stream()
                .filter(n -> !records.containsKey(n) || records.get(n).recovery() == NodeRecord.Recovery.UP).findFirst()
                .filter(records::containsKey);
    }
}
