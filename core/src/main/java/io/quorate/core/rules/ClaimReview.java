package io.quorate.core.rules;

import io.quorate.core.owners.Constraints;
import io.quorate.core.owners.Relocations;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Startup;
import io.quorate.core.owners.Succession;
import io.quorate.core.owners.Unfit;
import io.quorate.core.owners.UnhealthyNodes;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import java.util.Optional;

/**
 * Whether the held claim stays. To release it starts nothing: what runs under it is then stopped, and the next claim
 * waits until that is proven.
 */
public final class ClaimReview {

    public static final String BARE = "No controller would recreate the pod."
            + " Run it under a StatefulSet, Deployment or Job.";

    private ClaimReview() {}

    public static GroupRecord next(Situation s) {
        var record = s.record();
        if (record.held().isEmpty()) {
            return record;
        }
        var claim = record.held().get();
        var over = s.halt();
        if (over.isPresent()) {
            return release(s, over.get());
        }
        if (sealed(s, claim)) {
            return release(s, ReleaseReason.NodeSilent);
        }
        if (!s.quorum().yes()) {
            return record;
        }
        if (OwnerChange.refusal(s).isPresent()) {
            // Nobody could follow: what runs goes on, or may return.
            return record;
        }
        if (Adoption.node(s).isPresent()) {
            // Something else runs in its place, alone: it gets a claim of its own.
            return release(s, ReleaseReason.RunsAlready);
        }
        var node = s.state().node(claim.node());
        var lost = Failover.due(s, node);
        if (lost.isPresent()) {
            return Failover.bar(s, node).isPresent() ? record : release(s, lost.get());
        }
        return s.online(claim.node()) ? online(s, claim, node) : record;
    }

    /** No pod can run in a sealed epoch. The record does not show the seal if a kubelet proved the stop first. */
    private static boolean sealed(Situation s, Claim claim) {
        return s.state().agents().lease().sealedConfig().filter(config -> config.epoch() == claim.epoch()).isPresent()
                || Lists.any(s.record().instances(), i -> i.epoch() == claim.epoch()
                        && i.evidence().filter(e -> e.kind() == Evidence.Kind.SelfFenced).isPresent());
    }

    /** Whether nothing has come as far as a node. */
    static boolean idle(Situation s) {
        return !Lists.any(s.record().unsettled(), i -> !s.revocable(i));
    }

    /** Whether what was let through can start elsewhere instead: nothing of it has started, and all of it is made anew. */
    static boolean movable(Situation s) {
        return idle(s) && !Lists.any(s.record().unsettled(), i -> s.bare(i.resource()));
    }

    private static GroupRecord release(Situation s, ReleaseReason why) {
        return s.record().release(why, s.state().now());
    }

    private static GroupRecord online(Situation s, Claim claim, ObservedNode node) {
        var record = s.record();
        if (!node.machine().sameMachine(claim.machine())) {
            return idle(s) || survivesReplacement(s) ? release(s, ReleaseReason.MachineReplaced) : record;
        }
        var unfit = movable(s)
                // The scheduler would say so, only later.
                ? Succession.unfit(s.state(), node).map(Unfit::why)
                        .or(() -> Succession.barrier(node).map(_ -> ReleaseReason.Unschedulable))
                : Optional.<ReleaseReason>empty();
        if (unfit.isPresent()) {
            return s.successor().isPresent() ? release(s, unfit.get()) : record;
        }
        return WorkloadFailure.of(s, node.name()).filter(t -> t.stays(s).isEmpty()).map(WorkloadFailure::left)
                .or(() -> planned(s, claim))
                .orElse(node.machine().equals(claim.machine()) ? record : record.withClaim(claim.on(node.machine())));
    }

    /** Returns whether the pods of a replaced machine can be proven stopped and started again without an administrator. */
    private static boolean survivesReplacement(Situation s) {
        return canRestart(s) && s.record().unsettled().stream().allMatch(i -> StopOutlook.of(s, i).justifiesRelease());
    }

    static boolean canRestart(Situation s) { return !s.bare() && StartBlockers.anywhere(s).isEmpty(); }

    /** Whether somebody else is about to reboot the claimed node, or to switch it off. */
    public static boolean urgent(Situation s) {
        return s.record().held().flatMap(c -> s.state().node(c.node()).remediation()).isPresent();
    }

    /** Why the group ought to be on another node. */
    private static Optional<ReleaseReason> due(Situation s, String node) {
        if (urgent(s)) {
            return Optional.of(ReleaseReason.Remediation);
        }
        return Relocations.leave(s, node)
                ? Optional.of(ReleaseReason.Relocation)
                : Constraints.leave(s.state(), s.state().node(node))
                        .or(() -> UnhealthyNodes.mustLeave(s, node)
                                ? Optional.of(ReleaseReason.NodeUnhealthy)
                                : Optional.empty());
    }

    /** What would keep the group from starting elsewhere: what runs is not stopped for that. */
    public static Optional<Refusal> inTheWay(Situation s) {
        return StartBlockers.anywhere(s).or(() -> s.bare() && !movable(s)
                ? Optional.of(Refusal.of("Start", Reason.NoController, BARE))
                : Optional.empty())
                .or(() -> s.successor().isPresent()
                        ? Optional.empty()
                        : Optional.of(Refusal.of("Start", Reason.NoEligibleOwner, StartBlockers.nobody(s))))
                .or(() -> refused(s));
    }

    /** A node that is failing is left all the same: the webhook may be one of its pods, and a stop in good order is worth more. */
    private static Optional<Refusal> refused(Situation s) {
        var around = s.state().surroundings();
        return around.refusing().map(
                why -> Refusal.of("Start", Reason.PodRefused,
                        "The API server would reject the replacement pod: " + why))
                .or(() -> Lists.find(around.nextPods().risks(), NextPods.Risk::preventsMoves)
                        .map(r -> Refusal.of("Start", r.reason(), r.message()).advising(r.remedies())))
                .filter(_ -> !urgent(s) && s.record().held().map(Claim::node).filter(s::online).isPresent());
    }

    /** Why a move that is due is not made, or a node not left on which the group fails. */
    public static Optional<Refusal> refusal(Situation s) {
        var node = s.record().held().map(Claim::node).filter(s::online);
        return node.flatMap(n -> WorkloadFailure.of(s, n)).flatMap(t -> t.stays(s).map(r -> move(t.reason(), r)))
                .or(() -> node.flatMap(n -> due(s, n)).flatMap(why -> unplanned(s, why).map(r -> move(why, r))));
    }

    /** The same, and why what keeps failing is not tried elsewhere. */
    public static Optional<Refusal> unmoved(Situation s) {
        return refusal(s).or(() -> ApplicationFailures.unlimited(s)
                ? Optional.of(move(ReleaseReason.ApplicationFailures,
                        inTheWay(s).orElseGet(() -> Refusal.of("Move", Reason.NoLimit,
                                "spec.failover.applicationFailures sets no limit on failures."))))
                : Optional.empty());
    }

    private static Refusal move(ReleaseReason why, Refusal bar) {
        return bar.to("Move (" + why + ")");
    }

    /** What is done for order's sake. */
    private static Optional<GroupRecord> planned(Situation s, Claim claim) {
        return due(s, claim.node()).or(() -> Failback.due(s, claim.node()))
                .filter(why -> unplanned(s, why).isEmpty()).map(why -> release(s, why));
    }

    /** Why nothing is done for order's sake: it may be that the spec is being changed, too. */
    static Optional<Refusal> unplanned(Situation s, ReleaseReason why) {
        return underWay(s).or(() -> inTheWay(s)).or(() -> StartBlockers.undeclared(s))
                .or(() -> Startup.beforeMove(s, why))
                .or(() -> why == ReleaseReason.NodeUnhealthy ? UnhealthyNodes.beforeMove(s) : Optional.empty());
    }

    /** Something is being stopped already: before that is proven the group could start nowhere else. */
    static Optional<Refusal> underWay(Situation s) {
        return Lists.find(s.record().unsettled(), i -> !s.record().rightful(i)
                || s.pod(i).filter(p -> !p.deleted()).isEmpty())
                .map(i -> Refusal.of("Move", Reason.UnderWay, "The group waits until " + i.pod() + " has stopped."));
    }
}
