package io.quorate.core.owners;

import io.quorate.core.fence.FenceTaint;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.Sentences;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Preference;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Refusal.Lasts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Who comes next: the owners in the user's order, each with why it could or could not become active, and the choice. */
public final class Succession {

    /** A node that is avoided no longer than this is worth waiting for. */
    private static final Duration SHORT = Duration.ofMinutes(5);

    private Succession() {}

    static List<Owner> of(GroupState state, GroupRecord record, List<String> list) {
        var owners = new ArrayList<Owner>();
        var asked = Capacity.askedNext(state);
        for (var name : list) {
            owners.add(owner(state, record, state.node(name), asked));
        }
        return UnhealthyNodes.applyTo(List.copyOf(owners), state, record);
    }

    private static Owner owner(GroupState state, GroupRecord record, ObservedNode node, Map<String, Long> asked) {
        var standing = state.standing(node.name());
        if (standing != NodeHealth.ONLINE) {
            return impossible(node, false,
                    Refusal.on(node.name(), standing.reason(), standing.describe(node.name()) + boot(node)));
        }
        if (record.held().filter(c -> c.node().equals(node.name())).isPresent()) {
            var bar = remediated(node).map(u -> u.refusal(node.name())).orElse(node.cordoned()
                    ? Refusal.on(node.name(), Reason.Cordoned, "Node " + node.name()
                            + " is cordoned. Running pods stay there; once they are drained"
                            + " or deleted, the group starts on another owner.")
                    : Refusal.on(node.name(), Reason.Claimed,
                            deaf(state, node).orElseGet(() -> Sentences.join(slow(node), overridden(state, node)))));
            return new Owner(node.name(), true, Owner.TakeOver.ACTIVE, bar.reason(), bar.message());
        }
        if (state.declared().votesOnly(node.name())) {
            return impossible(node, true, Refusal.on(node.name(), Reason.VotesOnly,
                    "Node " + node.name() + " is in spec.quorum.voters, so it never runs the group."));
        }
        return bar(state, record, node, asked).map(b -> impossible(node, true, b))
                .or(() -> FlappingBackoff.of(state, node.name(), "").map(f -> new Owner(node.name(), true,
                        Owner.TakeOver.READY, f.reason(), f.message())))
                .orElse(new Owner(node.name(), true, Owner.TakeOver.READY, Reason.Eligible, slow(node)));
    }

    private static String overridden(GroupState state, ObservedNode node) {
        if (node.room().preference().unmet() == 0) {
            return "";
        }
        return "Node " + node.name() + " does not match all of the pod's preferred node affinity, but "
                + (state.declared().pool().isPresent()
                        ? "a running group is not moved for that."
                        : "the order of spec.nodes takes precedence.");
    }

    private static String slow(ObservedNode node) {
        return node.heartbeat().slow()
                ? "The kubelet of " + node.name()
                        + " renews its Lease less often than every 10s, so detecting a failure"
                        + " of this node takes longer than spec.failover.gracePeriod."
                : "";
    }

    /** What is against an online owner: what stays, before what passes by itself. */
    private static Optional<Refusal> bar(GroupState state, GroupRecord record, ObservedNode node,
            Map<String, Long> asked) {
        var bars = new ArrayList<Refusal>();
        Consumer<Refusal> bar = bars::add;
        unfit(state, node).map(u -> u.refusal(node.name())).ifPresent(bar);
        avoided(state, record, node).ifPresent(bar);
        Relocations.bar(state, node).ifPresent(bar);
        Startup.bar(state, record, node).ifPresent(bar);
        stays(state, record, node).ifPresent(bar);
        barrier(node).ifPresent(bar);
        agentless(state, node).ifPresent(bar);
        Constraints.bar(state, node).ifPresent(bar);
        Capacity.bar(state, node, asked).ifPresent(bar);
        return bars.isEmpty()
                ? Optional.empty()
                : Lists.find(bars, Refusal::lasting).or(() -> Optional.of(bars.getFirst()));
    }

    /** Why nothing may be started on an online node, claimed or not. */
    public static Optional<Unfit> unfit(GroupState state, ObservedNode node) {
        return down(state, node).or(() -> remediated(node)).or(() -> cordoned(node)).or(() -> outOfService(node))
                .or(() -> fenced(node));
    }

    /** The group may wait longer before it believes in a loss; it is no reason to start on a node that is down. */
    private static Optional<Unfit> down(GroupState state, ObservedNode node) {
        return node.silent(state.downAfter())
                ? Optional.of(new Unfit(ReleaseReason.NodeSilent,
                        "Node " + node.name() + " has missed heartbeats, but its grace period has not expired yet."
                                + boot(node)))
                : Optional.empty();
    }

    private static Optional<Unfit> cordoned(ObservedNode node) {
        return node.cordoned()
                ? Optional.of(new Unfit(ReleaseReason.Cordoned,
                        "Node " + node.name()
                                + " is cordoned: it counts toward quorum, but the group does not start there."))
                : Optional.empty();
    }

    private static Optional<Unfit> outOfService(ObservedNode node) {
        return switch (node.outOfService()) {
            case ABSENT -> Optional.empty();
            case OWN ->
                Optional.of(new Unfit(ReleaseReason.OutOfService, "Node " + node.name()
                        + " was fenced and has the taint node.kubernetes.io/out-of-service. " + (node.leftOut()
                                ? "It still sends heartbeats from the boot that was fenced. "
                                        + FenceTaint.byHand(node.name())
                                : "Quorate removes the taint once the node has rebooted and its volumes are detached.")));
            case UNCONTRADICTED, CONTRADICTED -> Optional.of(new Unfit(ReleaseReason.OutOfService,
                    "Node " + node.name() + " has the taint node.kubernetes.io/out-of-service."
                            + " Remove the taint once the node is healthy again."));
        };
    }

    private static Optional<Unfit> remediated(ObservedNode node) {
        return node.remediation().map(r -> new Unfit(ReleaseReason.Remediation,
                "Node " + node.name() + " is about to be rebooted or powered off by " + r
                        + ". It becomes eligible again once that object is deleted."));
    }

    private static Optional<Unfit> fenced(ObservedNode node) {
        var asked = node.record()
                .filter(r -> !r.fencedBoot().isEmpty() && r.fencedBoot().equals(node.machine().bootId()));
        return node.fencedNow().map(ObservedFence::name).or(() -> asked.map(NodeRecord::fencedBoot))
                .map(f -> new Unfit(ReleaseReason.Fenced,
                        "Node " + node.name() + " has a fence for its current boot (" + f
                                + "). It becomes eligible again after a reboot."));
    }

    private static Optional<Refusal> avoided(GroupState state, GroupRecord record, ObservedNode node) {
        return Relocations.tries(state, record, node.name())
                ? Optional.empty()
                : Lists.find(record.avoided(), a -> a.node().equals(node.name()) && a.until().isAfter(state.now()))
                        .map(a -> new Refusal("Start on " + node.name(), Reason.Avoided,
                                "Node " + node.name() + " is avoided until " + a.until() + Sentences.detail(a.reason())
                                        + ".",
                                a.until().isAfter(state.now().plus(SHORT)) ? Lasts.UNTIL_CHANGED : Lasts.FOR_A_WHILE,
                                Optional.of(a.until())));
    }

    /** Under {@code Never} the group waits for the node that it was active on. */
    private static Optional<Refusal> stays(GroupState state, GroupRecord record, ObservedNode node) {
        var last = record.claim().map(Claim::node);
        return state.declared().failover().kind() == FailoverPolicy.Kind.NEVER && !Startup.next(record)
                && last.filter(state.declared().hosts()::contains).filter(n -> !n.equals(node.name())).isPresent()
                && !Relocations.target(state, node.name())
                        ? Optional
                                .of(Refusal.on(node.name(), Reason.FailoverNever, "Node " + node.name()
                                        + " is excluded: the failover policy is Never, so the group waits for "
                                        + last.get() + "."))
                        : Optional.empty();
    }

    /** What starts there would wait for its agent. */
    private static Optional<Refusal> agentless(GroupState state, ObservedNode node) {
        var testimony = state.agents();
        return state.surroundings().podHasAgentVolume()
                && testimony.availability().unavailable().containsKey(node.name())
                        ? Optional.of(Refusal.passing("Start on " + node.name(), Reason.NoAgent, deaf(state, node)
                                .orElse("The agent on " + node.name()
                                        + " does not report to the operator. Check the pods of the DaemonSet quorate-agent.")))
                        : Optional.empty();
    }

    private static Optional<String> deaf(GroupState state, ObservedNode node) {
        return Optional.ofNullable(state.agents().availability().unavailable().get(node.name()))
                .filter(trouble -> !trouble.isEmpty())
                .map(trouble -> "The agent on " + node.name() + " cannot accept assignments" + Sentences.detail(trouble)
                        + ".");
    }

    /** Why the scheduler would refuse the node. */
    public static Optional<Refusal> barrier(ObservedNode node) {
        return Lists.find(node.room().barriers(), _ -> true)
                .map(b -> b.lasting()
                        ? Refusal.on(node.name(), Reason.NotSchedulable, unschedulable(node, b.why()))
                        : Refusal.passing("Start on " + node.name(), Reason.NotSchedulable,
                                unschedulable(node, b.why())));
    }

    private static String unschedulable(ObservedNode node, String why) {
        return "The group's pods cannot be scheduled on " + node.name() + Sentences.detail(why) + ".";
    }

    /**
     * The owner to become active, of those that can: as a relocation asks, then one that no fence may yet switch off,
     * then one that does not flap, then one where the group has not failed lately, then one without a
     * {@code PreferNoSchedule} taint, then with the fewest preferred constraints not kept, then in a pool as the pod prefers, then by policy.
     */
    static Optional<String> choice(GroupState state, GroupRecord record, List<Owner> owners) {
        var ready = Lists.filter(owners, o -> o.takeOver() == Owner.TakeOver.READY);
        return ready.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Collections.min(ready, Comparator.comparing(Owner::node, preference(state, record))).node());
    }

    static Comparator<String> preference(GroupState state, GroupRecord record) {
        var goingBack = record.held().isEmpty()
                && record.claim().filter(c -> c.left().filter(ReleaseReason.Failback::equals).isPresent()).isPresent();
        var leastLoaded = state.declared().failover().kind() == FailoverPolicy.Kind.LEAST_LOADED
                && !Startup.next(record) && !goingBack;
        return Comparator.<String>comparingInt(n -> Relocations.target(state, n) ? 0 : 1)
                .thenComparingInt(n -> state.node(n).struck().isPresent() ? 1 : 0)
                .thenComparingInt(n -> FlappingBackoff.of(state, n, "").isPresent() ? 1 : 0)
                .thenComparingInt(n -> FailureBackoff.of(state, record, n, "").isPresent() ? 1 : 0)
                .thenComparingInt(n -> state.node(n).room().softTaints().isEmpty() ? 0 : 1)
                .thenComparingInt(n -> Constraints.unkept(state, state.node(n)))
                .thenComparing(n -> podPreference(state, n))
                .thenComparingInt(n -> leastLoaded ? state.node(n).room().load() : 0);

    }

    /** The order of {@code spec.nodes} is the user's own, and so outranks what the pod prefers. */
    private static Preference podPreference(GroupState state, String node) {
        return state.declared().pool().isPresent() ? state.node(node).room().preference() : Preference.MET;
    }

    /** Why a group that is to start does not start on an earlier owner that could take it as well. */
    public static List<Refusal> passedOver(Situation s) {
        if (s.record().held().isPresent() || s.successor().isEmpty()) {
            return List.of();
        }
        var chosen = s.successor().get();
        var earlier = s.owners().subList(0, s.list().indexOf(chosen));
        return Lists.filter(earlier, o -> o.takeOver() == Owner.TakeOver.READY).stream()
                .map(o -> passedOver(s.state(), s.record(), o.node(), chosen)).toList();
    }

    private static Refusal passedOver(GroupState state, GroupRecord record, String node, String chosen) {
        var what = "Start on " + node;
        if (Relocations.target(state, chosen)) {
            return Refusal.of(what, Reason.Relocation, "A Relocation requests " + chosen + ".");
        }
        var struck = struck(state, node, what);
        if (struck.isPresent() && state.node(chosen).struck().isEmpty()) {
            return struck.get();
        }
        var flapping = FlappingBackoff.of(state, node, what);
        if (flapping.isPresent() && FlappingBackoff.of(state, chosen, what).isEmpty()) {
            return flapping.get();
        }
        var setback = FailureBackoff.of(state, record, node, what);
        if (setback.isPresent() && FailureBackoff.of(state, record, chosen, what).isEmpty()) {
            return setback.get();
        }
        var softTaint = softTaint(state, node, what);
        if (softTaint.isPresent() && softTaint(state, chosen, what).isEmpty()) {
            return softTaint.get();
        }
        if (Constraints.unkept(state, state.node(chosen)) < Constraints.unkept(state, state.node(node))) {
            return Refusal.of(what, Reason.LessPreferred,
                    "Node " + chosen + " satisfies more of the preferred constraints.");
        }
        if (podPreference(state, chosen).isBetterThan(podPreference(state, node))) {
            return Refusal.of(what, Reason.LessPreferred,
                    "Node " + chosen + " satisfies more of the pod's preferences.");
        }
        return Refusal.of(what, Reason.MoreLoaded,
                "Other pods request " + percent(state, node) + " of " + node + " and "
                        + percent(state, chosen) + " of " + chosen + ".");
    }

    /** Returns why other owners are preferred if the node has a {@code PreferNoSchedule} taint. */
    public static Optional<Refusal> softTaint(GroupState state, String node, String what) {
        return Lists.find(state.node(node).room().softTaints(), _ -> true)
                .map(taint -> Refusal.passing(what, Reason.LessPreferred,
                        "Node " + node + " has the taint " + taint + ", so other owners are preferred."));
    }

    /** Why nothing is started there while another owner can serve. */
    public static Optional<Refusal> struck(GroupState state, String node, String what) {
        return state.node(node).struck().map(f -> Refusal.of(what, Reason.FenceUnderWay,
                "NodeFence " + f.name() + " is still in progress and may power off " + node + "."));
    }

    private static String percent(GroupState state, String node) {
        return Math.round(state.node(node).room().load() / 10.0) + " %";
    }

    private static String boot(ObservedNode node) {
        return node.exists() && !node.machine().bootId().isEmpty()
                ? " Its boot ID is " + node.machine().bootId() + "."
                : "";
    }

    private static Owner impossible(ObservedNode node, boolean counted, Refusal bar) {
        return new Owner(node.name(), counted,
                bar.lasting() ? Owner.TakeOver.IMPOSSIBLE : Owner.TakeOver.DELAYED, bar.reason(), bar.message());
    }
}
