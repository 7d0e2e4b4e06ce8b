package io.quorate.report;

import io.micrometer.core.instrument.Metrics;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import java.util.List;
import java.util.Optional;

/** Counts the uses of fencing methods, each once: when the fence's status tells for the first time how it ended. */
public final class FenceMeter {

    private FenceMeter() {}

    /** @param before what the status was that has been replaced */
    public static void count(Optional<NodeFenceStatus> before, NodeFenceStatus written) {
        var told = before.map(NodeFenceStatus::attempts).orElse(List.of());
        written.attempts().stream().filter(FenceMeter::over)
                .filter(a -> told.stream().noneMatch(t -> over(t) && same(t, a)))
                .forEach(a -> Metrics.counter("quorate.fence.attempts", "method", a.method(), "result", a.result())
                        .increment());
    }

    private static boolean over(FenceAttempt attempt) { return attempt.completionTime() != null; }

    private static boolean same(FenceAttempt one, FenceAttempt other) {
        return one.method().equals(other.method()) && one.number().equals(other.number());
    }
}
