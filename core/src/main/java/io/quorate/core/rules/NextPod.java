package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The next pod of a workload, which is to come and does not: what keeps it, and that its controller tries again soon. */
public final class NextPod {

    public static final String REFUSED = "PodRefused";
    /** A webhook that is being moved is back by then, and its caller has tried again. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** By themselves controllers try again ever more seldom, at last every quarter of an hour; only a Job's each minute. */
    private static final Duration AGAIN = Duration.ofSeconds(10);
    /** Whoever has put a finalizer on a pod has had its time by then. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    private NextPod() {}

    public static List<Step> steps(Situation s) {
        if (s.declared().run() != Declaration.Run.ALWAYS || !s.quorum().yes()) {
            return List.of();
        }
        for (var resource : s.declared().workloads()) {
            if (s.state().workload(resource.name()) instanceof Workload.Refused next && sleeps(s, next)) {
                return List.of(new Step.WakeWorkload(next.workload(), "the API server rejected its next pod"));
            }
        }
        return List.of();
    }

    private static boolean sleeps(Situation s, Workload.Refused next) {
        return !next.workload().kind().equals(Workload.JOB)
                && Duration.between(next.woken(), s.state().now()).abs().compareTo(AGAIN) >= 0;
    }

    /** Why there is none yet. */
    static Refusal awaited(Situation s, String what, Resource resource, Workload.Valid workload) {
        var kept = kept(s, resource).stream()
                .map(p -> " " + p.name() + " has stopped, but its Pod object is kept by the finalizer "
                        + String.join(", ", p.awaited()) + ". Make sure that the finalizer is removed.")
                .sorted().collect(Collectors.joining());
        return Refusal.passing(what, "Waiting", waiting(workload) + kept);
    }

    private static List<ObservedPod> kept(Situation s, Resource resource) {
        return Lists.filter(s.state().pods(),
                p -> p.resource().equals(resource.name()) && p.deleted() && !p.held() && !p.awaited().isEmpty());
    }

    /** The same where the API server takes none. */
    static Refusal refused(Situation s, String what, Workload.Refused next) {
        var until = next.since().plus(PATIENCE);
        return until.isAfter(s.state().now())
                ? Refusal.until(what, "Waiting", waiting(next.workload()), until)
                : Refusal.of(what, REFUSED, "The API server rejects the next pod of " + words(next.workload())
                        + Sentences.detail(next.why()) + ". Fix the cause; the pod is then created automatically.");
    }

    private static String waiting(Workload.Valid workload) {
        return "The group is waiting for " + words(workload) + " to create its next pod.";
    }

    private static String words(Workload.Valid workload) { return workload.kind() + " " + workload.name(); }

    /** A part of the group that cannot start before somebody sees to it. */
    public static Optional<Refusal> stuck(Situation s) {
        for (var resource : s.declared().workloads()) {
            var why = s.record().unsettled(resource.name()).isEmpty() ? stuck(s, resource) : Optional.<Refusal>empty();
            if (why.isPresent()) {
                return why;
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> stuck(Situation s, Resource resource) {
        return switch (s.state().workload(resource.name())) {
            case Workload.Refused _ -> StartBlockers.blocked(s, resource).filter(b -> b.reason().equals(REFUSED));
            case Workload.Failed failed -> StartBlockers.blocked(s, resource)
                    .filter(b -> !failed.again() && b.reason().equals("NothingToRun"));
            case Workload.Valid next -> Lists.find(kept(s, resource),
                    p -> !p.deletedAt().orElseThrow().plus(KEPT).isAfter(s.state().now()))
                    .filter(_ -> StartBlockers.candidates(s, resource).isEmpty())
                    .map(_ -> Refusal.of("Start", "PodKept", awaited(s, "Start", resource, next).message()));
            case Workload.None _,Workload.Idle _,Workload.Done _,Workload.Invalid _ -> Optional.empty();
        };
    }
}
