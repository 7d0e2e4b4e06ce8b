package io.quorate.core;

import io.quorate.core.record.Claim;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.report.Report;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.step.Change;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The next safe steps, what is not done and why, what to tell, and when to look again if nothing happens before.
 *
 * @param refusals steps that are not taken, each with its reason; among them why an earlier owner was passed over
 * @param released the group is being deleted, and nothing of it is left to settle
 */
public record Plan(List<Step> steps, List<Refusal> refusals, Report report, Optional<Duration> lookAgain,
        boolean released) {
    public Plan {
        steps = List.copyOf(steps);
        refusals = List.copyOf(refusals);
    }

    /** Returns whether the plan gives up a node that is online, for a move or because the workload fails there. */
    public boolean leavesOnlineNode(GroupState state) {
        return Lists.any(steps, step -> step instanceof Step.WriteRecord write && write.change() == Change.Released
                && write.next().claim().filter(claim -> state.standing(claim.node()) == NodeHealth.ONLINE)
                        .flatMap(Claim::left)
                        .filter(why -> (why.moved() || why.failed()) && why != ReleaseReason.Remediation).isPresent()
                && Lists.any(state.pods(), pod -> pod.node().isPresent() && !pod.deleted()));
    }
}
