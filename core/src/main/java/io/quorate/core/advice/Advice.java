package io.quorate.core.advice;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.Resource;
import io.quorate.core.step.Refusal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Lists what a user can do for a group, the most urgent first. If the group is stalled, the first remedy is for that. */
public final class Advice {

    private static final int MAX_REMEDIES = 8;

    private Advice() {}

    /**
     * @param stall why the group needs a person
     * @param notReady why the group is not ready, if it is not
     * @param atRisk why the group runs but might not fail over, if that is so
     */
    public static List<Remedy> of(Situation s, Optional<Refusal> stall, Optional<Reason> notReady,
            Optional<Reason> atRisk) {
        var managed = s.declared().run() == Declaration.Run.ALWAYS;
        if (notReady.isEmpty() && atRisk.isEmpty()) {
            return managed ? List.of() : List.of(resume(s));
        }
        var steps = new LinkedHashSet<>(stall.map(Refusal::remedies).orElse(List.of()));
        if (steps.isEmpty()) {
            notReady.ifPresent(reason -> steps.addAll(forReason(s, reason)));
        }
        if (!managed) {
            steps.add(resume(s));
        }
        s.state().surroundings().nextPods().risks().forEach(risk -> steps.addAll(risk.remedies()));
        var shortage = OwnerAdvice.shortage(s);
        shortage.filter(_ -> !s.quorum().yes() || s.list().isEmpty()).ifPresent(steps::add);
        steps.addAll(OwnerAdvice.of(s));
        shortage.ifPresent(steps::add);
        atRisk.ifPresent(reason -> steps.addAll(forReason(s, reason)));
        if (steps.isEmpty() && stall.isPresent()) {
            steps.add(s.declared().kubectl().describeGroup("Do what the condition Stalled says"));
        }
        return List.copyOf(steps).subList(0, Math.min(steps.size(), MAX_REMEDIES));
    }

    private static Remedy resume(Situation s) {
        return new Remedy("Let the group run and fail over again", s.declared().kubectl().plugin("resume"));
    }

    private static List<Remedy> forReason(Situation s, Reason reason) {
        var kubectl = s.declared().kubectl();
        return switch (reason) {
            case InstanceNotReady, Starting, AllOwnersAvoided ->
                s.state().pods().stream().filter(pod -> !pod.gate() && !pod.ready() && pod.wanted())
                        .map(pod -> kubectl.describePod(
                                "Find out why " + pod.name() + " is not ready, and fix the cause", pod.name()))
                        .toList();
            case InvalidExpression -> List.of(kubectl.editGroup("Correct the expression"));
            case InvalidWindow -> List.of(kubectl.editGroup("Correct spec.failback.window"));
            case Contradiction, WaitsForGroup -> List.of(kubectl.editGroup("Correct spec.constraints"));
            case OwnersPending -> List.of(kubectl.editGroup("Correct spec.nodes, or bring its nodes online"));
            case UnknownResource -> List.of(kubectl.editGroup("Add the pod's resource to spec.resources"));
            case RecordUnreadable -> List.of(new Remedy(
                    "Restore the record that the message names, as a user in the chart value admission.exemptUsers",
                    "kubectl get configmaps -A -l quorate.io/record"));
            case InvalidWorkload -> invalidWorkloads(s);

            case SeveralPods -> surplusPods(s);
            case PodRefused -> List.of(new Remedy("Correct the pod template, or the rule or quota that rejects it",
                    kubectl.run("events --types=Warning")));
            case NoFencing ->
                List.of(new Remedy("Check which nodes can be fenced", "kubectl get fencingmethods -o wide"));
            default -> List.of();
        };
    }

    /** A workload that asks for several replicas is invalid, so these have leftovers that their controllers do not remove. */
    private static List<Remedy> surplusPods(Situation s) {
        return s.declared().workloads().stream().map(Resource::name)
                .filter(name -> Lists.filter(s.candidates(), pod -> pod.resource().equals(name)).size() > 1)
                .map(name -> edit(s, s.state().workload(name),
                        "Make the workload remove its surplus pods, for example by resuming a paused rollout"))
                .toList();
    }

    private static List<Remedy> invalidWorkloads(Situation s) {
        var all = s.declared().workloads().stream().map(resource -> s.state().workload(resource.name())).toList();
        var invalid = Lists.filter(all, workload -> workload instanceof Workload.Invalid);
        return (invalid.isEmpty() ? all : invalid).stream().map(workload -> edit(s, workload,
                "Make the change that the message asks for, at its source if Helm or GitOps manages it")).toList();
    }

    /** Suggests editing the workload if it is known by name. */
    private static Remedy edit(Situation s, Workload workload, String text) {
        var named = switch (workload) {
            case Workload.Valid valid -> Optional.of(valid);
            case Workload.Invalid wrong -> wrong.object();
            default -> Optional.<Workload.Valid>empty();
        };
        return new Remedy(text, s.declared().kubectl().run(
                named.map(w -> "edit " + w.kind() + " " + w.name()).orElse("get statefulsets,deployments,jobs,pods")));
    }
}
