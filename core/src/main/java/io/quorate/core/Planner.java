package io.quorate.core;

import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Succession;
import io.quorate.core.proof.Fencing;
import io.quorate.core.proof.Sealing;
import io.quorate.core.record.Claim;
import io.quorate.core.report.Report;
import io.quorate.core.report.RequeueAfter;
import io.quorate.core.report.Waiting;
import io.quorate.core.rules.ClaimReview;
import io.quorate.core.rules.Failback;
import io.quorate.core.rules.Failover;
import io.quorate.core.rules.GroupDeletion;
import io.quorate.core.rules.NewVoters;
import io.quorate.core.rules.NextPod;
import io.quorate.core.rules.NodeUpkeep;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.OwnerReplacement;
import io.quorate.core.rules.Rebuild;
import io.quorate.core.rules.RecordUpdate;
import io.quorate.core.rules.Revocation;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.Starting;
import io.quorate.core.rules.Stopping;
import io.quorate.core.rules.UngatedPods;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The decision: from all that is known about a group to the next safe steps and what to tell. A pure function; it is
 * asked again after every step, so no workflow lives in memory and a crash anywhere is harmless.
 */
public final class Planner {

    private Planner() {}

    public static Plan plan(GroupState state) {
        return plan(state, FailedSteps.NONE);
    }

    /** Plans without the failed steps, where no later rule depends on them. */
    public static Plan plan(GroupState state, FailedSteps failed) {
        var s = Situation.of(state);
        var steps = steps(s, failed);
        var refusals = refusals(s);
        var report = Report.of(s);
        return new Plan(steps, refusals, report, RequeueAfter.in(s, report, refusals), released(s, steps));
    }

    /** The first rule that has something to do. Each may rely on it that those before it have nothing to do. */
    private static List<Step> steps(Situation s, FailedSteps failed) {
        if (s.state().recorded() instanceof Recorded.Unreadable) {
            return List.of();
        }
        if (s.declared().deleting()) {
            return first(
                    // What may still run goes into the record, or it could hold nothing back.
                    () -> GroupDeletion.doubtful(s),
                    // Proof rests on the nodes' records, too.
                    () -> NodeUpkeep.doubtful(s),
                    () -> RecordUpdate.settled(s),
                    // The claim ends, and the finalizers of what runs on or has stopped are taken off.
                    () -> GroupDeletion.steps(s),
                    () -> Sealing.steps(s),
                    () -> Fencing.steps(s));
        }
        if (s.list().isEmpty()) {
            // The selector has not found enough nodes yet, and a record needs owners.
            return List.of();
        }
        if (s.declared().run() == Declaration.Run.PAUSED) {
            // Only what is known is kept up to date.
            return first(() -> failed.skip(NodeUpkeep.steps(s)), () -> Rebuild.steps(s), () -> UngatedPods.steps(s),
                    () -> RecordUpdate.settled(s), () -> failed.skip(Stopping.lettingGo(s)),
                    () -> failed.skip(NodeUpkeep.withdrawals(s)),
                    () -> NodeUpkeep.givenUp(s));
        }
        return first(
                // The records of its nodes tell which are up, and in which boot.
                () -> failed.skip(NodeUpkeep.steps(s)),
                // A record that is lost or behind is put together again from what is there.
                () -> Rebuild.steps(s),
                // What runs and never passed the gate is written down, and kept from vanishing unproven.
                () -> UngatedPods.steps(s),
                // A changed spec.nodes is taken over, if the group keeps its quorum.
                () -> OwnerChange.steps(s),
                // Evidence, failures, readiness; and whether the claim stays.
                () -> RecordUpdate.steps(s),
                // What has no right to run is deleted; what is proven stopped is let go.
                () -> failed.skip(Stopping.steps(s)),
                // Where its nodes can make sure that it is halted for good, they do.
                () -> Sealing.steps(s),
                // A node whose kubelet has failed loses its votes.
                () -> Revocation.steps(s),
                // Where nothing smaller can prove the stop, the node is fenced.
                () -> Fencing.steps(s),
                // Where other nodes are to vote, what runs comes under a new epoch.
                () -> NewVoters.steps(s),
                // The claimed node's room is the group's.
                () -> Starting.room(s),
                () -> failed.skip(NodeUpkeep.withdrawals(s)),
                () -> OwnerReplacement.beforeFirstStart(s),
                // Hold, allot, claim and admit, open the gate.
                () -> Starting.steps(s),
                // Room for a claim that is not made after all is given back.
                () -> NodeUpkeep.givenUp(s),
                // Owners that are selected by label follow their pool.
                () -> OwnerReplacement.steps(s),
                // Where a workload's next pod was refused, its controller tries again.
                () -> NextPod.steps(s));
    }

    /** A rule is asked only if those before it have nothing to do. */
    private interface Rule extends Supplier<List<Step>> {}

    private static List<Step> first(Rule... rules) {
        for (var rule : rules) {
            var steps = rule.get();
            if (!steps.isEmpty()) {
                return steps;
            }
        }
        return List.of();
    }

    private static boolean released(Situation s, List<Step> steps) {
        return s.declared().deleting() && steps.isEmpty() && GroupDeletion.inDoubt(s).isEmpty()
                && !(s.state().recorded() instanceof Recorded.Unreadable);
    }

    /** Everything that is not done, and why. */
    private static List<Refusal> refusals(Situation s) {
        var all = new ArrayList<Refusal>();
        var start = StartBlockers.refusal(s);
        start.ifPresent(all::add);
        if (start.isEmpty()) {
            s.declared().workloads().forEach(r -> StartBlockers.obstacle(s, r).ifPresent(all::add));
            all.addAll(Succession.passedOver(s));
        }
        if (s.declared().run() != Declaration.Run.PAUSED && !s.declared().deleting()) {
            all.addAll(Waiting.of(s));
        }
        var chosen = s.record().held().map(Claim::node).or(s::successor);
        for (var owner : s.owners()) {
            if (chosen.filter(owner.node()::equals).isPresent()) {
                break;
            }
            if (owner.barred()) {
                all.add(Refusal.of("Start on " + owner.node(), owner.reason(), owner.message()));
            }
        }
        Failover.refusal(s).ifPresent(all::add);
        ClaimReview.unmoved(s).ifPresent(all::add);
        Failback.stays(s).ifPresent(all::add);
        return all;
    }
}
