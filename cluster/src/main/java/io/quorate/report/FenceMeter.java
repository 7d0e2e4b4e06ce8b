package io.quorate.report;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import java.util.List;
import java.util.Optional;

/** Counts each fencing attempt exactly once: when the NodeFence's status first shows its result. */
public final class FenceMeter {

    private FenceMeter() {}

    /** @param before the status that {@code written} has replaced */
    public static void count(Optional<NodeFenceStatus> before, NodeFenceStatus written) {
        var previous = before.map(NodeFenceStatus::attempts).orElse(List.of());
        written.attempts().stream().filter(FenceMeter::isCompleted)
                .filter(a -> previous.stream().noneMatch(t -> isCompleted(t) && isSameAttempt(t, a)))
                .forEach(a -> Counter.builder("quorate.fence.attempts")
                        .description("Number of finished fencing attempts, by method and result.")
                        .tags("method", a.method(), "result", a.result()).register(Metrics.globalRegistry)
                        .increment());
    }

    private static boolean isCompleted(FenceAttempt attempt) { return attempt.completionTime() != null; }

    private static boolean isSameAttempt(FenceAttempt one, FenceAttempt other) {
        return one.method().equals(other.method()) && one.number().equals(other.number());
    }
}
