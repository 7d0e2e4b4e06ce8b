package io.quorate.core.state;

import io.quorate.core.reason.Reason;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is known about the pods that a group's workloads will create next.
 *
 * @param requests by resource, what the replacement of its current pod will request, in thousandths of each unit. There is no
 *     entry once the replacement exists, or if its template is unknown
 * @param risks why a replacement might not start where the planner expects, the gravest first
 * @param scheduled the resources whose current Job belongs to a CronJob
 */
public record NextPods(Map<String, Map<String, Long>> requests, List<Risk> risks, Set<String> scheduled) {

    public static final NextPods UNKNOWN = new NextPods(Map.of(), List.of(), Set.of());

    /** @param reason {@code NotVerified}, {@code PodRefused} for a dry run, or {@code ReconcileFailed}, which also prevents planned moves */
    public record Risk(Reason reason, String message) {}

    public NextPods {
        requests = Map.copyOf(requests);
        risks = List.copyOf(risks);
        scheduled = Set.copyOf(scheduled);
    }

    public static Risk unverified(String message) {
        return new Risk(Reason.NotVerified, message);
    }

    /** Returns whether the pod is a CronJob's, and has succeeded. */
    public boolean isCompletedRun(ObservedPod pod) {
        return scheduled.contains(pod.resource()) && pod.phase() == ObservedPod.Phase.SUCCEEDED;
    }
}
