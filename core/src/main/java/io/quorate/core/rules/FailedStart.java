package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StartFailure;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides when a group needs a person because its pod is rejected again and again, cannot be set up, or finds no room. */
public final class FailedStart {

    /** Together with the detection of a lost node, this stays within two minutes. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** For an object that is known to be missing. A deployment tool may create it a moment after the workload. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(20);

    private FailedStart() {}

    /** Returns the missing object if a pod fails for lack of it. */
    public static Optional<Refusal> dependency(Situation s) {
        return s.state().surroundings().nextPods().risk(Reason.DependencyMissing)
                .flatMap(risk -> failing(s, SHORT_PATIENCE)
                        .map(pod -> Refusal
                                .of("Start", Reason.DependencyMissing,
                                        Sentences.join(describe(s, pod), risk.message(),
                                                "Another node would not help."))
                                .advising(risk.remedies())));
    }

    public static Optional<Refusal> stuck(Situation s) {
        return failing(s, PATIENCE)
                .map(pod -> Refusal.of("Start", Reason.StartFailed, describe(s, pod)).advising(remedies(s, pod)))
                .or(() -> rejections(s)).or(() -> withoutPlace(s));
    }

    /** Returns when the pod of an instance may next become a reason to stall. */
    public static Optional<Instant> deadline(Situation s, Instance instance) {
        return s.pod(instance).filter(pod -> !pod.ready() && !pod.gate()).map(ObservedPod::notReadyFor)
                .map(waited -> s.state().now().plus(waited.compareTo(SHORT_PATIENCE) < 0 ? SHORT_PATIENCE : PATIENCE)
                        .minus(waited));
    }

    /** Returns what the scheduler or the kubelet has against the pod, or an empty text. */
    public static String words(Situation s, ObservedPod pod) {
        return s.state().surroundings().nextPods().failure(pod.uid()).map(StartFailure::words)
                .orElse(pod.unschedulable() ? pod.trouble() : "");
    }

    private static Optional<ObservedPod> failing(Situation s, Duration atLeast) {
        return Lists
                .find(s.record().unsettled(),
                        i -> s.record().rightful(i) && s.online(i.node()) && !WorkloadFailure.waits(s, i.resource())
                                && s.pod(i)
                                        .filter(pod -> !pod.deleted() && pod.notReadyFor().compareTo(atLeast) >= 0
                                                && !words(s, pod).isEmpty())
                                        .isPresent())
                .flatMap(s::pod);
    }

    private static String describe(Situation s, ObservedPod pod) {
        return pod.name() + pod.node().map(node -> " cannot be set up on " + node).orElse(" cannot be scheduled")
                + Sentences.detail(words(s, pod)) + ".";
    }

    private static List<Remedy> remedies(Situation s, ObservedPod pod) {
        var kubectl = s.declared().kubectl();
        var fix = kubectl.describePod(
                "Fix the cause that the events of " + pod.name() + " name; Kubernetes keeps trying", pod.name());
        return s.successor().isPresent() && s.state().surroundings().nextPods().failure(pod.uid())
                .filter(f -> f.kind() == StartFailure.Kind.SETUP).isPresent()
                        ? List.of(fix,
                                new Remedy("If the node is at fault, try another", kubectl.plugin("move") + " --away"))
                        : List.of(fix);
    }

    /** No single pod waits long while the group goes from one rejection to the next, so the time is taken from the history. */
    private static Optional<Refusal> rejections(Situation s) {
        var rejections = s.record().rejections(s.state().now());
        if (rejections.isEmpty() || !hasPod(s) || Lists.any(s.state().pods(), FailedStart::isAdmitted)) {
            return Optional.empty();
        }
        var attempts = s.record().history().stream().takeWhile(decision -> decision.times().ready().isEmpty()).toList();
        var last = rejections.getLast();
        return attempts.size() > 1 && isOverdue(s, attempts.getLast().time())
                ? Optional.of(Refusal.of("Start", Reason.StartFailed,
                        "The pod has been rejected for one owner after another, most recently for " + last.node()
                                + Sentences.detail(last.reason()) + ". Quorate keeps trying.")
                        .advising(new Remedy("Fix the cause of the rejections",
                                s.declared().kubectl().run("events --types=Warning"))))
                : Optional.empty();
    }

    /** Capacity, taints and drivers often come back by themselves, but nothing brings that about for a gated pod. */
    private static Optional<Refusal> withoutPlace(Situation s) {
        if (s.successor().isPresent() || !hasPod(s) || !ClaimReview.idle(s)
                || !s.state().surroundings().rivals().isEmpty()
                || s.record().held().filter(claim -> StartBlockers.serves(s, claim.node())).isPresent()
                || !Lists.any(s.owners(),
                        owner -> owner.reason() == Reason.NoRoom || owner.reason() == Reason.NotSchedulable)) {
            return Optional.empty();
        }
        return isOverdue(s, s.record().lastChange())
                ? Optional.of(Refusal.of("Start", Reason.NoEligibleOwner, StartBlockers.nobody(s)))
                : Optional.empty();
    }

    private static boolean hasPod(Situation s) {
        return !s.candidates().isEmpty() || !s.record().unsettled().isEmpty();
    }

    /** A kubelet rejects a pod within moments of its binding, and the group must not seem to recover for each of those. */
    private static boolean isAdmitted(ObservedPod pod) {
        return pod.node().isPresent() && !pod.terminal()
                && (pod.notReadyFor().compareTo(SHORT_PATIENCE) >= 0
                        || Lists.any(pod.containers(), ObservedContainer::everStarted));
    }

    private static boolean isOverdue(Situation s, Instant since) {
        return !since.plus(PATIENCE).isAfter(s.state().now());
    }
}
