package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Handles a workload whose next pod does not appear. It reports the cause, and makes the workload's controller retry
 * soon if the API server rejected the pod.
 */
public final class NextPod {

    /**
     * A rejection is reported only after this long, which lets a restarting webhook return and the controller retry.
     */
    private static final Duration REJECTION_GRACE = Duration.ofSeconds(10);
    /**
     * How often Quorate makes a controller retry. On their own, controllers back off to about 15 minutes. Jobs are left
     * alone, because their backoff ends at one minute.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    /** How long another controller's finalizer may keep a stopped pod before the group is reported as stuck. */
    private static final Duration FINALIZER_GRACE = Duration.ofMinutes(5);

    /** How long a controller whose object Quorate cannot read may take to create the next pod. */
    private static final Duration CREATION_GRACE = Duration.ofMinutes(2);

    private NextPod() {}

    public static List<Step> steps(Situation s) {
        if (s.declared().run() != Declaration.Run.ALWAYS || !s.quorum().yes()) {
            return List.of();
        }
        for (var resource : s.declared().workloads()) {
            if (s.state().workload(resource.name()) instanceof Workload.Refused next && isRetryDue(s, next)) {
                return List.of(new Step.WakeWorkload(next.workload(), "the API server rejected its next pod"));
            }
        }
        return List.of();
    }

    private static boolean isRetryDue(Situation s, Workload.Refused next) {
        return !next.workload().kind().equals(Workload.JOB)
                && Duration.between(next.woken(), s.state().now()).abs().compareTo(RETRY_INTERVAL) >= 0;
    }

    /** Explains that the group waits for the next pod, and names any finalizers that keep the previous one. */
    static Refusal awaited(Situation s, String action, Resource resource, Workload.Valid workload) {
        var kept = keptPods(s, resource).stream()
                .map(p -> " " + p.name() + " has stopped, but its Pod object is kept by the finalizer "
                        + String.join(", ", p.awaited()) + ". Make sure that the finalizer is removed.")
                .sorted().collect(Collectors.joining());
        return Refusal.passing(action, Reason.Waiting, waiting(workload) + kept);
    }

    private static List<ObservedPod> keptPods(Situation s, Resource resource) {
        return Lists.filter(s.state().pods(),
                p -> p.resource().equals(resource.name()) && p.deleted() && !p.held() && !p.awaited().isEmpty());
    }

    /** Explains that the API server rejects the next pod, once the grace period has passed. */
    static Refusal refused(Situation s, String action, Workload.Refused next) {
        var until = next.since().plus(REJECTION_GRACE);
        return until.isAfter(s.state().now())
                ? Refusal.until(action, Reason.Waiting, waiting(next.workload()), until)
                : Refusal.of(action, Reason.PodRefused,
                        "The API server rejects the next pod of " + describe(next.workload())
                                + Sentences.detail(next.why())
                                + ". Fix the cause; the pod is then created automatically.");
    }

    private static String waiting(Workload.Valid workload) {
        return "The group is waiting for " + describe(workload) + " to create its next pod.";
    }

    private static String describe(Workload.Valid workload) { return workload.kind() + " " + workload.name(); }

    /** Returns the reason why one of the group's workloads cannot start until a user intervenes, if there is one. */
    public static Optional<Refusal> stuck(Situation s) {
        for (var resource : s.declared().workloads()) {
            var blocker = s.record().unsettled(resource.name()).isEmpty()
                    ? stuck(s, resource)
                    : Optional.<Refusal>empty();
            if (blocker.isPresent()) {
                return blocker;
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> stuck(Situation s, Resource resource) {
        return switch (s.state().workload(resource.name())) {
            case Workload.Refused _ -> StartBlockers.blocked(s, resource).filter(b -> b.reason() == Reason.PodRefused);
            case Workload.Failed failed -> StartBlockers.blocked(s, resource)
                    .filter(b -> !failed.again() && b.reason() == Reason.NothingToRun)
                    .map(b -> b.advising(new Remedy("Fix the cause, then delete the failed Job and create it again",
                            s.declared().kubectl().run("describe jobs"))));
            case Workload.Valid next -> Lists.find(keptPods(s, resource),
                    p -> !p.deletedAt().orElseThrow().plus(FINALIZER_GRACE).isAfter(s.state().now()))
                    .filter(_ -> StartBlockers.candidates(s, resource).isEmpty())
                    .map(pod -> Refusal.of("Start", Reason.PodKept, awaited(s, "Start", resource, next).message())
                            .advising(new Remedy(
                                    "Repair the controller of the finalizer " + String.join(", ", pod.awaited())
                                            + ", or remove the finalizer",
                                    s.declared().kubectl().run("edit pod " + pod.name()))))
                    .or(() -> neverCreated(s, resource, next));
            case Workload.None _,Workload.Idle _,Workload.Done _,Workload.Invalid _ -> Optional.empty();
        };
    }

    private static Optional<Refusal> neverCreated(Situation s, Resource resource, Workload.Valid workload) {
        if (!workload.isOpaque() || Lists.any(s.state().pods(), p -> p.resource().equals(resource.name()))) {
            return Optional.empty();
        }
        var since = s.record().lastStop(resource.name());
        var check = new Remedy("Make " + describe(workload) + " create its pod",
                s.declared().kubectl().run("describe " + describe(workload)));
        return since.plus(CREATION_GRACE).isAfter(s.state().now())
                ? Optional.empty()
                : Optional.of(Refusal.of("Start", Reason.NoNextPod,
                        describe(workload) + " has not created a pod with the group's label since "
                                + since.truncatedTo(ChronoUnit.SECONDS) + ". Check it with " + check.quoted()
                                + ". If it is stopped on purpose, set spec.run to Stopped.")
                        .advising(check));
    }
}
