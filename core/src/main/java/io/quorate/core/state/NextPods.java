package io.quorate.core.state;

import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Lists;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known about the pods that a group's workloads will create next.
 *
 * @param requests by resource, what the replacement of its current pod will request, in thousandths of each unit. There is no
 *     entry once the replacement exists, or if its template is unknown
 * @param risks why a replacement might not start where the planner expects, the gravest first
 * @param scheduled the resources whose current Job belongs to a CronJob
 * @param failures by pod UID, why a current pod does not start, or why the latest of several failed pods did not
 */
public record NextPods(Map<String, Map<String, Long>> requests, List<Risk> risks, Set<String> scheduled,
        Map<String, StartFailure> failures) {

    public static final NextPods UNKNOWN = new NextPods(Map.of(), List.of(), Set.of());

    /** @param reason {@code DependencyMissing}, {@code PodRefused} for a dry run, {@code VolumeInUse}, {@code ReconcileFailed} or {@code NotVerified} */
    public record Risk(Reason reason, String message, List<Remedy> remedies) {

        public Risk {
            remedies = List.copyOf(remedies);
        }

        public Risk(Reason reason, String message) { this(reason, message, List.of()); }

        /** Returns whether a running instance must not be stopped for a move. No risk delays the failover from a failed node. */
        public boolean preventsMoves() {
            return reason != Reason.NotVerified;
        }
    }

    public NextPods {
        requests = Map.copyOf(requests);
        risks = List.copyOf(risks);
        scheduled = Set.copyOf(scheduled);
        failures = Map.copyOf(failures);
    }

    public NextPods(Map<String, Map<String, Long>> requests, List<Risk> risks, Set<String> scheduled) {
        this(requests, risks, scheduled, Map.of());
    }

    public NextPods withFailures(Map<String, StartFailure> next) {
        return new NextPods(requests, risks, scheduled, next);
    }

    public Optional<StartFailure> failure(String podUid) { return Optional.ofNullable(failures.get(podUid)); }

    /** Returns a copy with risks that are graver than the known ones. */
    public NextPods withRisks(List<Risk> graver) {
        return new NextPods(requests, Stream.concat(graver.stream(), risks.stream()).toList(), scheduled, failures);
    }

    public Optional<Risk> risk(Reason reason) { return Lists.find(risks, risk -> risk.reason() == reason); }

    public static Risk unverified(String message) {
        return new Risk(Reason.NotVerified, message);
    }

    /** Returns whether the pod is a CronJob's, and has succeeded. */
    public boolean isCompletedRun(ObservedPod pod) {
        return scheduled.contains(pod.resource()) && pod.phase() == ObservedPod.Phase.SUCCEEDED;
    }
}
