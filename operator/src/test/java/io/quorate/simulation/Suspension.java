package io.quorate.simulation;

import io.quorate.api.v1alpha1.OnLoss;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.core.Plan;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.observe.Observation;
import java.util.Set;

/** Invariant 4: without quorum what runs is being stopped, and it is said to be only when that is proven. */
final class Suspension {

    /** A person is asked which of several is right; until then nothing is touched. */
    private static final Set<Reason> UNTOUCHED = Set.of(Reason.Contradiction, Reason.RecordUnreadable);

    private final World world;

    Suspension(World world) {
        this.world = world;
    }

    private static boolean awaited(Observation seen) {
        return seen.state().recorded() instanceof Recorded.Present(var record, var _) && record.unsettled().stream()
                .anyMatch(i -> seen.state().pod(i.podUid()).filter(ObservedPod::deleted).isPresent());
    }

    /**
     * What an operator says of a group after a look.
     *
     * @param skipsSteps whether the plan leaves out a step that has just failed, and that the next reconciliation retries
     */
    void judge(Plan plan, Observation seen, Look look, boolean skipsSteps) {
        said(plan.report(), look);
        var spec = seen.group().getSpec();
        if (plan.steps().isEmpty() && !skipsSteps
                && plan.report().condition(ConditionType.Quorate).answer() == Answer.FALSE
                && (spec.quorum() == null || spec.quorum().onLoss() == OnLoss.Suspend) && spec.run() != RunPolicy.Paused
                && !Groups.deleting(seen.group())
                && !UNTOUCHED.contains(plan.report().condition(ConditionType.Stalled).reason())) {
            stopping(seen, look);
        }
    }

    private void said(Report report, Look look) {
        if (report.condition(ConditionType.Suspended).answer() == Answer.TRUE) {
            var throughout = world.running(look.group());
            throughout.retainAll(look.running());
            throughout.removeIf(world.falseFences::blamed);
            // Nobody can know of what was never let through, and whose object is gone.
            throughout.removeIf(u -> !world.strangers.admitted(u)
                    && world.judge.record(look.group()).instance(u).isEmpty());
            Judge.hold(throughout.isEmpty(),
                    () -> "4 (suspended means stopped): " + look.group() + " is said to be suspended while "
                            + throughout + " runs");
        }
    }

    /** Nothing is left to do: all that was let through is deleted by now, or waits for what needs it to stop first. */
    private static void stopping(Observation seen, Look look) {
        var through = seen.state().pods().stream().filter(p -> !p.gate() && p.epoch().isPresent()).toList();
        Judge.hold(through.stream().allMatch(ObservedPod::deleted)
                || seen.group().getSpec().resources() != null && awaited(seen),
                () -> "4 (suspended means stopped): " + look.group() + " has no quorum, and nothing is done to stop "
                        + through.stream().filter(p -> !p.deleted()).map(ObservedPod::uid).toList());
    }
}
