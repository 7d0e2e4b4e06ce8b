package io.quorate.core.rules;

import io.quorate.core.owners.FlappingBackoff;
import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Fencing;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the records of the group's owners true, and of the nodes that left its list with an instance in doubt: up or
 * down, boot, and whether a group still needs the record.
 */
public final class NodeUpkeep {

    private static final Duration VACATED = Duration.ofSeconds(30);

    private NodeUpkeep() {}

    public static List<Step> steps(Situation s) {
        // A pool's first list can change until it is committed, and nothing would remove the group from the nodes that it drops.
        var owners = new LinkedHashSet<>(s.declared().pool().isEmpty() ? s.declared().nodes() : List.<String>of());
        owners.addAll(s.state().committed());
        var gone = gone(s);
        var steps = new ArrayList<Step>();
        owners.forEach(n -> step(s, s.state().node(n), s.declared().lists(n), gone).ifPresent(steps::add));
        inDoubt(s, s.record().unsettled(i -> !owners.contains(i.node())))
                .forEach(n -> step(s, s.state().node(n), false, gone).ifPresent(steps::add));
        return steps;
    }

    /** All that a deleted group still keeps true: what the proof rests on that holds its deletion. */
    public static List<Step> doubtful(Situation s) {
        var gone = gone(s);
        return inDoubt(s, s.record().unsettled()).stream().map(s.state()::node)
                .flatMap(n -> step(s, n, false, gone).stream()).toList();
    }

    /** Nodes of these instances, of which there is a record. */
    private static Set<String> inDoubt(Situation s, List<Instance> instances) {
        var nodes = new LinkedHashSet<String>();
        instances.forEach(i -> s.node(i.node()).flatMap(ObservedNode::record).ifPresent(r -> nodes.add(i.node())));
        return nodes;
    }

    private static Optional<Step> step(Situation s, ObservedNode node, boolean owner, Set<String> gone) {
        var standing = node.standing(s.state().downAfter());
        if (node.record().isEmpty() && (standing.undecided() || !node.exists())) {
            return Optional.empty();
        }
        var before = node.record().orElse(new NodeRecord(node.name(), "", NodeRecord.Recovery.DOWN, "", "", "",
                s.state().now(), List.of(), List.of(), List.of()));
        var recovery = standing.undecided()
                ? before.recovery()
                : standing == NodeHealth.ONLINE ? NodeRecord.Recovery.UP : NodeRecord.Recovery.DOWN;
        var boot = node.exists() ? node.machine().bootId() : before.bootId();
        var key = s.declared().key();
        var next = new NodeRecord(node.name(), node.exists() ? node.machine().nodeUid() : before.nodeUid(), recovery,
                boot, contradicted(node, before), fenced(s, node, boot, before) ? boot : "",
                since(s, node, recovery, boot, before), losses(s, recovery, boot, before),
                gone.isEmpty() ? before.groups() : Lists.filter(before.groups(), g -> !gone.contains(g)),
                Lists.filter(before.allocations(), a -> !gone(s, key, gone, a)));
        if (needsEntry(s, node, owner, next)) {
            next = next.listedBy(key);
        }
        return next.equals(before)
                ? Optional.empty()
                : Optional.of(new Step.WriteNodeRecord(next, next.allocations().equals(before.allocations())
                        ? node.name() + " is " + recovery.name().toLowerCase(Locale.ROOT)
                        : "releasing the capacity that a deleted group had reserved"));
    }

    /**
     * Returns whether the group adds itself to the record's groups. Any entry or reservation keeps the record from being garbage-collected
     * with its Node, so an owner usually relies on another group's. It needs its own where it depends on the record of a deleted Node.
     */
    private static boolean needsEntry(Situation s, ObservedNode node, boolean owner, NodeRecord record) {
        var inDoubt = Lists.any(s.record().unsettled(), i -> i.node().equals(node.name()))
                && record.allocationOf(s.declared().uid()).isEmpty();
        return inDoubt || owner && (record.groups().isEmpty() || !node.exists() || s.declared().pool().isPresent());
    }

    /** Known not to exist; a group about which nothing is known may. */
    private static Set<String> gone(Situation s) {
        var gone = new HashSet<String>();
        s.state().surroundings().others().forEach((group, other) -> {
            if (!other.exists()) {
                gone.add(group);
            }
        });
        return gone;
    }

    /** Left behind by a group that is gone, or by an earlier one of this name. */
    private static boolean gone(Situation s, String key, Set<String> gone, Allocation allocation) {
        return allocation.group().equals(key)
                ? !allocation.groupUid().equals(s.declared().uid())
                : gone.contains(allocation.group());
    }

    /** A fence that was never asked for after all, or came to nothing, keeps nobody away from a node that answers. */
    private static boolean fenced(Situation s, ObservedNode node, String boot, NodeRecord before) {
        return boot.equals(before.fencedBoot()) && (node.fencedNow().isPresent() || Fencing.wanted(s, node)
                || node.standing(s.state().downAfter()) != NodeHealth.ONLINE);
    }

    private static String contradicted(ObservedNode node, NodeRecord before) {
        return switch (node.outOfService()) {
            case CONTRADICTED -> node.machine().bootId();
            case ABSENT, OWN -> "";
            case UNCONTRADICTED -> before.contradictedBoot();
        };
    }

    private static List<Instant> losses(Situation s, NodeRecord.Recovery recovery, String boot, NodeRecord before) {
        var lost = before.recovery() == NodeRecord.Recovery.UP
                && (recovery == NodeRecord.Recovery.DOWN || !boot.equals(before.bootId()));
        return lost ? FlappingBackoff.with(before.losses(), s.state().now()) : before.losses();
    }

    /** A node that has booted anew has been up since then: that is what a soak time is counted from. */
    private static Instant since(Situation s, ObservedNode node, NodeRecord.Recovery recovery, String boot,
            NodeRecord before) {
        var same = node.record().isPresent() && recovery == before.recovery() && boot.equals(before.bootId());
        return same ? before.since() : s.state().now();
    }

    /** Allocations that no claim of the group backs any more, and the mark of the group on nodes that left its list. */
    public static List<Step> withdrawals(Situation s) {
        return withdrawals(s, s.state().nodes().keySet(), n -> s.declared().lists(n) || s.list().contains(n));
    }

    /** All that says of these nodes that they are the group's. */
    static List<Step> farewell(Situation s, Collection<String> leaving) {
        return withdrawals(s, leaving, n -> false);
    }

    private static List<Step> withdrawals(Situation s, Collection<String> nodes, Predicate<String> listed) {
        var steps = new ArrayList<Step>();
        for (var name : nodes) {
            s.state().node(name).record().filter(r -> !s.record().uses(r.node()) && !moves(s, r))
                    .flatMap(r -> withdrawal(s, r, listed.test(r.node()))).ifPresent(steps::add);
        }
        return steps;
    }

    /** What a lost or drained node had allotted tells others whose room to leave free elsewhere, until the group has moved. */
    private static boolean moves(Situation s, NodeRecord lost) {
        return (lost.recovery() == NodeRecord.Recovery.DOWN || isVacated(s, lost.node())) && s.record().held().isEmpty()
                && s.quorum().yes()
                && s.declared().lists(lost.node()) && s.declared().run() == Declaration.Run.ALWAYS;
    }

    /**
     * Returns whether the group has just left the node in a drain or for lack of votes. Others may still start on such a node, so its
     * allocation there must not last.
     */
    private static boolean isVacated(Situation s, String node) {
        return s.record().claim().filter(claim -> claim.node().equals(node)).flatMap(Claim::left)
                .filter(why -> why == ReleaseReason.Cordoned || why == ReleaseReason.NodeSilent).isPresent()
                && s.state().now().isBefore(s.record().lastChange().plus(VACATED));
    }

    /**
     * Room for a claim that is not made after all must not keep others away. The epoch is given up in the group's record
     * first, so that the claim of a slower operator fails; then the room is withdrawn.
     */
    public static List<Step> givenUp(Situation s) {
        var steps = givenUp(s, s.state().nodes().keySet());
        return steps.isEmpty() || maySkipEpoch(s) ? steps : List.of();
    }

    /** A higher epoch would end the lease of a terminating pod, and so risk a reset of its node. */
    static boolean maySkipEpoch(Situation s) {
        return !Lists.any(s.record().unsettled(), i -> LateWrites.usesWatchdog(s, i));
    }

    /** The same for room on some nodes. */
    static List<Step> givenUp(Situation s, Collection<String> nodes) {
        var kept = s.record().held().isEmpty() && Lists.any(List.copyOf(nodes),
                n -> s.state().node(n).record().flatMap(r -> r.allocationOf(s.declared().uid()))
                        .filter(a -> a.epoch() > s.record().epoch()).isPresent());
        return kept
                ? List.of(new Step.WriteRecord(s.record().giveUp(),
                        Change.GivenUp,
                        "The group skips epoch " + (s.record().epoch() + 1)
                                + ": it reserved capacity but claimed no node."))
                : List.of();
    }

    private static Optional<Step> withdrawal(Situation s, NodeRecord record, boolean listed) {
        var uid = s.declared().uid();
        var backed = record.allocationOf(uid).filter(a -> a.epoch() > s.record().epoch()).isPresent();
        var kept = backed ? record : record.withdraw(uid);
        var next = listed ? kept : kept.unlistedBy(s.declared().key());
        return next.equals(record)
                ? Optional.empty()
                : Optional.of(new Step.WriteNodeRecord(next,
                        listed ? "the node is no longer claimed" : "the node is no longer an owner"));
    }
}
