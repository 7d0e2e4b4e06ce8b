package io.quorate.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import io.quorate.core.fence.FencePlan;
import io.quorate.core.fence.FenceState.Attempt;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** A fence's plan as its status. */
public final class FenceView {

    /** Longest message of an attempt or a condition. */
    private static final int LONGEST = 1024;

    private FenceView() {}

    /** @param renewal of the node's Lease, as noted with a person's word */
    public static NodeFenceStatus of(FencePlan plan, NodeFence fence, Optional<String> renewal, Instant now) {
        var time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        var before = Optional.ofNullable(fence.getStatus());
        var start = before.map(NodeFenceStatus::startTime).orElse(plan.attempts().isEmpty() ? null : time);
        var decided = plan.verdict().isPresent();
        var completion = decided ? before.map(NodeFenceStatus::completionTime).orElse(time) : null;
        return new NodeFenceStatus(fence.getMetadata().getGeneration(), start, completion, renewal.orElse(null),
                plan.attempts().stream().map(FenceView::attempt).toList(), conditions(plan, before, now));
    }

    /** The evidence, and what tools go by that know nothing of it, while that is true. */
    private static List<Condition> conditions(FencePlan plan, Optional<NodeFenceStatus> before, Instant now) {
        var summary = plan.verdict().map(v -> v.good() ? "" : "Stalled").orElse("Reconciling");
        var succeeded = condition("Succeeded", plan.verdict().map(v -> v.good() ? "True" : "False").orElse("Unknown"),
                plan, before, now);
        return summary.isEmpty()
                ? List.of(succeeded)
                : List.of(succeeded, condition(summary, "True", plan, before, now));
    }

    private static FenceAttempt attempt(Attempt attempt) {
        return new FenceAttempt(attempt.method(), attempt.number(), attempt.began().toString(),
                attempt.ended().map(Instant::toString).orElse(null), attempt.result().name(), cut(attempt.message()),
                attempt.serves());
    }

    private static Condition condition(String type, String status, FencePlan plan, Optional<NodeFenceStatus> before,
            Instant now) {
        return Transition.dated(new ConditionBuilder().withType(type).withStatus(status).withReason(plan.reason())
                .withMessage(cut(plan.message())).build(),
                before.map(NodeFenceStatus::conditions).orElse(List.of()), now);
    }

    private static String cut(String text) { return text.length() > LONGEST ? text.substring(0, LONGEST) : text; }
}
