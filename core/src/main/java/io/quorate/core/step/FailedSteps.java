package io.quorate.core.step;

import io.quorate.core.record.Lists;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that the API server has failed in the current reconciliation, and that the planner may skip for now. A pod that cannot be
 * deleted or released, or a node record that cannot be updated, then does not hold up the group's other steps.
 */
public record FailedSteps(Set<Target> targets) {

    public static final FailedSteps NONE = new FailedSteps(Set.of());

    /** Identifies a step across plans, whose timestamps and resource versions differ. */
    public record Target(Class<? extends Step> kind, String object) {}

    public FailedSteps {
        targets = Set.copyOf(targets);
    }

    /** Adds a step. Returns empty if the step can never be skipped, or was planned again although it had failed. */
    public Optional<FailedSteps> with(Step step) {
        return target(step).filter(target -> !targets.contains(target))
                .map(target -> new FailedSteps(
                        Stream.concat(targets.stream(), Stream.of(target)).collect(Collectors.toSet())));
    }

    /** Returns the steps that have not failed. */
    public List<Step> skip(List<Step> steps) {
        return targets.isEmpty()
                ? steps
                : Lists.filter(steps, step -> target(step).filter(targets::contains).isEmpty());
    }

    private static Optional<Target> target(Step step) {
        var object = switch (step) {
            case Step.DeletePod s -> Optional.of(s.pod().uid());
            case Step.ForceDeletePod s -> Optional.of(s.pod().uid());
            case Step.FailPod s -> Optional.of(s.pod().uid());
            case Step.LetPodGo s -> Optional.of(s.pod().uid());
            case Step.WriteNodeRecord s -> Optional.of(s.next().node());
            case Step.WriteRecord _,Step.ShowEpoch _,Step.HoldPod _,Step.OpenGate _,Step.StampPod _,Step.WakeWorkload _,Step.AskFence _,Step.AskSeal _,Step.LetRecordGo _ ->
                Optional.<String>empty();
        };
        return object.map(name -> new Target(step.getClass(), name));
    }
}
