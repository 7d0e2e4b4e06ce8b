package io.quorate.core.rules;

import io.quorate.core.owners.FailureBackoff;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Succession;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.Workload;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Something of the group that does not come up, or does not stay up, on the claimed node.
 *
 * @param left the record in which the node is left for it, and avoided for a while
 */
public record WorkloadFailure(ReleaseReason reason, String resource, GroupRecord left) {

    /** How long a node is avoided on which the pod could not be scheduled. */
    static final Duration AVOID_UNSCHEDULABLE = Duration.ofMinutes(5);

    /** A scheduler that has just started, or could not hear for a while, refuses nodes that it does not know yet. */
    static final Duration SURE = Duration.ofSeconds(10);

    public static Optional<WorkloadFailure> of(Situation s, String node) {
        return stuck(s, node).or(() -> shut(s, node)).or(() -> failing(s, node)).or(() -> slow(s))
                .or(() -> unready(s))
                .or(() -> StartLoop.exhausted(s)
                        .map(i -> StartLoop.rejection(s, i).map(words -> rejected(s, node, i, words))
                                .orElseGet(() -> unready(s, i, ReleaseReason.StartTimeout,
                                        "in any of several short-lived attempts"))));
    }

    /** From when on it counts that the scheduler finds no place for a pod. */
    public static Optional<Instant> refused(Situation s, Instance instance) {
        var unplaced = s.pod(instance).filter(ObservedPod::unschedulable);
        if (unplaced.isEmpty() || !s.record().rightful(instance)) {
            return Optional.empty();
        }
        // Who deletes a pod that nothing makes anew may have found no room for it: the next one is tried elsewhere.
        return unplaced.filter(p -> p.node().isEmpty() && (!p.deleted() || s.bare(instance.resource())))
                .map(p -> s.state().now().plus(SURE).minus(p.notReadyFor()));
    }

    private static Optional<WorkloadFailure> stuck(Situation s, String node) {
        return Lists
                .find(s.record().instances(), i -> !waits(s, i.resource())
                        && refused(s, i).filter(t -> !t.isAfter(s.state().now())).isPresent())
                .map(i -> rejected(s, node, i, s.pod(i).map(ObservedPod::trouble).orElse("")));
    }

    private static WorkloadFailure rejected(Situation s, String node, Instance instance, String words) {
        return new WorkloadFailure(ReleaseReason.Unschedulable, instance.resource(),
                s.record().release(ReleaseReason.Unschedulable, s.state().now())
                        .avoid(Avoidance.rejection(node, s.state().now().plus(AVOID_UNSCHEDULABLE), words)));
    }

    /** A part waits at the gate while others run, and nothing more is let through to the node. */
    private static Optional<WorkloadFailure> shut(Situation s, String node) {
        // A silence that is no loss yet may end at once, and a fence of a node that answers is soon decided.
        return Optional.of(s.state().node(node)).filter(n -> !n.silent(s.state().downAfter()))
                .flatMap(n -> Succession.unfit(s.state(), n)).filter(u -> u.why() != ReleaseReason.Fenced)
                .flatMap(u -> Lists.find(s.declared().workloads(),
                        r -> !waits(s, r.name()) && StartBlockers.obstacle(s, r)
                                .filter(o -> o.reason() == u.refusal(node).reason()).isPresent())
                        .map(r -> new WorkloadFailure(u.why(), r.name(),
                                s.record().release(u.why(), s.state().now()))))
                // The spec may be being changed, and what runs might not be let through again.
                .filter(t -> StartBlockers.undeclared(s).isEmpty());
    }

    private static Optional<WorkloadFailure> failing(Situation s, String node) {
        return ApplicationFailures.tooMany(s, s.record(), node)
                .map(f -> new WorkloadFailure(ReleaseReason.ApplicationFailures,
                        f.resource(), ApplicationFailures.left(s, s.record(), f)));
    }

    private static Optional<WorkloadFailure> slow(Situation s) {
        return Lists.find(s.record().unsettled(), i -> StartTimeout.over(s, i))
                .map(i -> unready(s, i, ReleaseReason.StartTimeout, "in time" + s.pod(i).map(ObservedPod::trouble)
                        .filter(t -> !t.isEmpty()).map(t -> ", " + t).orElse("")));
    }

    private static Optional<WorkloadFailure> unready(Situation s) {
        return Lists.find(s.record().unsettled(), i -> Unready.isPastDeadline(s, i)).map(
                i -> unready(s, i, ReleaseReason.InstanceNotReady, "for longer than spec.failover.notReadyFor"));
    }

    private static WorkloadFailure unready(Situation s, Instance instance, ReleaseReason why, String words) {
        return new WorkloadFailure(why, instance.resource(), s.record().release(why, s.state().now())
                .avoid(StartTimeout.avoidance(s, instance, why + ": " + instance.pod() + " was not ready " + words)));
    }

    /** Why the node is not left for it: nobody could follow, or what runs well would be stopped for too little. */
    public Optional<Refusal> stays(Situation s) {
        // What needs the part that fails is of no use by itself.
        var needing = s.declared().dependents(resource);
        var well = Lists.any(s.record().unsettled(), i -> !i.resource().equals(resource)
                && !needing.contains(i.resource()) && s.pod(i).filter(ObservedPod::ready).isPresent());
        return ClaimReview.inTheWay(s).or(() -> well
                ? ClaimReview.underWay(s).or(() -> s.successor().flatMap(n -> Succession.struck(s.state(), n, "Start")
                        .or(() -> FailureBackoff.of(s.state(), s.record(), n, "Start"))))
                : Optional.empty());
    }

    /** A Job finds no place where others run already. It was never meant to move a database, and comes again if it has a schedule. */
    static boolean waits(Situation s, String resource) {
        return s.state().workload(resource) instanceof Workload.Valid(String kind, String _)
                && kind.equals(Workload.JOB)
                && Lists.any(s.record().unsettled(), i -> !i.resource().equals(resource) && s.record().rightful(i));
    }
}
