package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Sequence;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StopProof;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What has no right to run is deleted, in reverse order; what is proven stopped is let go. */
public final class Stopping {

    /** By then a kubelet has taken a pod's volumes away, if it can. */
    private static final Duration CLEANED_UP = Duration.ofSeconds(30);

    private Stopping() {}

    public static List<Step> steps(Situation s) {
        var steps = new ArrayList<Step>();
        for (var pod : s.state().pods()) {
            s.record().instance(pod.uid()).ifPresentOrElse(i -> known(s, i, pod, steps), () -> {
                if (pod.gate() && pod.stale() && !pod.deleted()) {
                    steps.add(new Step.DeletePod(pod,
                            "StaleRevision: its controller now creates pods of a different revision"));
                } else if (StopProof.shows(pod) && !pod.forced() && pod.node().filter(s::lost).isPresent()) {
                    // Its kubelet cannot take the object away any more, and its name stays taken until then.
                    steps.add(new Step.ForceDeletePod(pod, Evidence.Kind.StopProof));
                }
            });
        }
        return steps;
    }

    /** The part of it that goes on whatever else is asked: finalizers of what is proven stopped. */
    public static List<Step> lettingGo(Situation s) {
        return s.state().pods().stream().flatMap(p -> s.record().instance(p.uid()).filter(Instance::settled)
                .flatMap(i -> letGo(s, i, p)).stream()).toList();
    }

    private static void known(Situation s, Instance instance, ObservedPod pod, List<Step> steps) {
        if (instance.settled()) {
            letGo(s, instance, pod).ifPresent(steps::add);
        } else if (due(s, instance, pod)) {
            if (inTurn(s, instance, pod)) {
                steps.add(new Step.DeletePod(pod, why(s)));
            }
        } else if (!pod.deleted() && s.record().rightful(instance) && !s.contradictory()) {
            replacementReason(s, instance, pod).ifPresent(reason -> steps.add(new Step.DeletePod(pod, reason)));
        }
    }

    /** Returns why a pod that has the right to run is replaced, or empty if it is not. */
    private static Optional<String> replacementReason(Situation s, Instance instance, ObservedPod pod) {
        if (pod.terminal()) {
            return Optional.of("Ended: its containers have terminated; its controller"
                    + " recreates it unless its work is complete");
        }
        if (Reboot.awaitsMountRetry(s, instance, pod)) {
            return Optional.of(
                    "Rebooted: the kubelet delays its next attempt to mount the agent's volume, so a new pod starts sooner");
        }
        return s.state().agents().pods().revoked().contains(pod.uid())
                ? Optional.of(
                        "Revoked: the agent on its node has stopped it permanently, so its controller must replace it")
                : Optional.empty();
    }

    /** Whether it has no right to run, and has not been told; what was found is not ours to stop. */
    public static boolean due(Situation s, Instance instance, ObservedPod pod) {
        return !pod.deleted() && !instance.ungated()
                && (s.contradictory() ? makesWay(s, instance) : !s.record().rightful(instance));
    }

    /** Where nothing says which of several is right, one that never ran can be spared, if its controller makes another. */
    private static boolean makesWay(Situation s, Instance instance) {
        return s.revocable(instance) && !s.bare(instance.resource())
                && (!s.record().rightful(instance) || s.doubled(instance));
    }

    private static String why(Situation s) {
        if (s.contradictory()) {
            return "TakenBack: the pod never ran, and another pod that may be running could be the right one";
        }
        return s.record().held()
                .map(c -> "NotClaimed: the pod is not part of the current claim on " + c.node() + " under epoch "
                        + c.epoch())
                .or(() -> s.record().claim().map(c -> c.reason() + ": the group has released its claim on " + c.node()))
                .or(() -> s.halt().map(Enum::name))
                .orElse("NotClaimed");
    }

    /** On a node that answers, what needs it stops first; where nothing answers, order means nothing. */
    public static boolean inTurn(Situation s, Instance instance, ObservedPod pod) {
        return pod.node().isEmpty() || s.lost(instance.node()) || Sequence.mayStop(s, instance.resource());
    }

    /**
     * The record knows the end; only now the object may go. A dead node's kubelet will not finish the deletion, nor will one that can't
     * ask the agent any more which the pod has waited for.
     */
    private static Optional<Step> letGo(Situation s, Instance instance, ObservedPod pod) {
        var online = pod.node().filter(s::online).isPresent();
        // A kubelet cannot stop a frozen pod on cgroup v1, and the agent kills it only once the group has started its next pod.
        var frozen = instance.evidence().filter(e -> e.kind() == Evidence.Kind.SelfFenced).isPresent();
        var finished = pod.forced() || !frozen && online && pod.node().filter(n -> abandoned(s, instance, n)).isEmpty();
        var proof = instance.evidence().orElseThrow().kind();
        if (!online && pod.deleted() && !pod.terminal() && !pod.awaited().isEmpty()) {
            return Optional.of(new Step.FailPod(pod, proof.name()));
        }
        if (!finished && pod.deleted()) {
            return Optional.of(new Step.ForceDeletePod(pod, proof));
        }
        return pod.held() ? Optional.of(new Step.LetPodGo(pod, Optional.of(proof))) : Optional.empty();
    }

    private static boolean abandoned(Situation s, Instance instance, String node) {
        var testimony = s.state().agents();
        return s.state().surroundings().podHasAgentVolume() && testimony.availability().unavailable().containsKey(node)
                && instance.evidence().filter(e -> !e.time().plus(CLEANED_UP).isAfter(s.state().now())).isPresent();
    }

    /** Whether something that is proven stopped is still there: its node's agent may be found to be away. */
    public static boolean lingers(Situation s) {
        return s.state().surroundings().podHasAgentVolume()
                && s.state().pods().stream().anyMatch(p -> p.deleted() && !p.forced()
                        && s.record().instance(p.uid()).filter(Instance::settled).isPresent());
    }
}
