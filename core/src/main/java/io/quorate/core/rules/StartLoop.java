package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.record.Workload;
import io.quorate.core.state.StartFailure;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Slows down a resource whose pods keep stopping before they become ready, for example because the kubelet rejects them or they
 * are scheduled on the wrong node. The record keeps these stopped instances, so the backoff survives a restart of the operator.
 * Jobs are exempt, because their controller has its own backoff and their pods need not become ready.
 */
public final class StartLoop {

    /** The number of failed starts from which the next one is delayed. */
    private static final int DELAY_FROM = 3;

    /** The number of failed starts after which the group leaves the node. With more, it is reported as stalled. */
    private static final int LIMIT = 5;

    /** The number of failed starts that the record keeps for a resource. It bounds the delay at 160 seconds. */
    private static final int KEPT = 8;

    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);

    /** A pod that has lasted longer is not part of a loop. */
    private static final Duration SHORT_LIFE = Duration.ofMinutes(2);

    private StartLoop() {}

    /** Returns the consecutive failed starts of a resource under the held claim, oldest first. */
    static List<Instance> failedStarts(Situation s, String resource) {
        var record = s.record();
        var workload = record.workloads().get(resource);
        if (!Lists.any(record.instances(), i -> i.settled() && i.readyAt().isEmpty()) || record.held().isEmpty()
                || workload != null && workload.kind().equals(Workload.JOB)) {
            return List.of();
        }
        var failed = new ArrayList<Instance>();
        for (var instance : Lists.filter(record.instances(),
                i -> i.resource().equals(resource) && i.epoch() == record.epoch())) {
            var end = instance.evidence().filter(e -> e.kind() != Evidence.Kind.NeverBound).map(Evidence::time);
            if (end.filter(t -> !record.rightful(instance)
                    || instance.readyAt().isEmpty() && t.isBefore(instance.since().plus(SHORT_LIFE))).isPresent()) {
                failed.add(instance);
            } else if (end.isPresent() || instance.readyAt().isPresent()) {
                failed.clear();
            }
        }
        return List.copyOf(failed.subList(Math.max(0, failed.size() - KEPT), failed.size()));
    }

    /** A pod on the wrong node is not retried at once. */
    private static int weight(Situation s, List<Instance> failed) {
        return Math.min(KEPT, failed.size() + (misplaced(s, failed).isPresent() ? DELAY_FROM - 1 : 0));
    }

    private static Optional<Instance> misplaced(Situation s, List<Instance> failed) {
        return Lists.find(failed.reversed(), i -> !s.record().rightful(i));
    }

    /** Returns why the resource's next pod has to wait. */
    static Optional<Refusal> backoff(Situation s, String resource, String action) {
        var failed = failedStarts(s, resource);
        var weight = weight(s, failed);
        if (weight < DELAY_FROM) {
            return Optional.empty();
        }
        var delay = FIRST_DELAY.multipliedBy(1L << (weight - DELAY_FROM));
        var stopped = failed.getLast().evidence().orElseThrow().time();
        var until = stopped.plus(delay);
        // The absolute value bounds the wait if the clock of the previous operator was ahead.
        return Duration.between(stopped, s.state().now()).abs().compareTo(delay) < 0
                ? Optional
                        .of(Refusal.until(action, Reason.StartLoop,
                                cause(s, failed) + " The next pod starts at " + until.truncatedTo(ChronoUnit.SECONDS)
                                        + ".",
                                until))
                : Optional.empty();
    }

    /** Returns the last failed start of a resource that should try another node. Another node does not help a misplaced pod. */
    static Optional<Instance> exhausted(Situation s) {
        for (var resource : s.declared().resources()) {
            var failed = failedStarts(s, resource.name());
            if (failed.size() >= DELAY_FROM && (failed.size() >= LIMIT || rejection(s, failed.getLast()).isPresent())
                    && misplaced(s, failed).isEmpty()
                    && s.record().unsettled(resource.name()).isEmpty()) {
                return Optional.of(failed.getLast());
            }
        }
        return Optional.empty();
    }

    /** Returns the kubelet's words if it has refused to admit the pod. The node is then left without further delays. */
    static Optional<String> rejection(Situation s, Instance failed) {
        return s.state().surroundings().nextPods().failure(failed.podUid())
                .filter(f -> f.kind() == StartFailure.Kind.REJECTED).map(StartFailure::words);
    }

    /** Returns the cause if a loop has outlasted the limit, and so needs an administrator. */
    public static Optional<Refusal> stuck(Situation s) {
        for (var resource : s.declared().resources()) {
            var failed = failedStarts(s, resource.name());
            if (weight(s, failed) > LIMIT && s.state().workload(resource.name()) instanceof Workload.Valid) {
                return Optional.of(
                        Refusal.of("Start", Reason.StartLoop,
                                cause(s, failed) + " Quorate keeps trying, with a growing delay.")
                                .advising(remedy(s, failed)));
            }
        }
        return Optional.empty();
    }

    private static String cause(Situation s, List<Instance> failed) {
        var node = s.record().held().orElseThrow().node();
        return misplaced(s, failed).map(i -> misplacement(i, node))
                .orElseGet(() -> "Several pods in a row have stopped on " + node
                        + " before they became ready" + Sentences.detail(rejection(s, failed.getLast()).orElse(""))
                        + ". To see why, run " + remedy(s, failed).quoted() + ".");
    }

    private static Remedy remedy(Situation s, List<Instance> failed) {
        return new Remedy("Find out why the pods stop, and fix the cause",
                s.declared().kubectl().run("events --for pod/" + failed.getLast().pod()));
    }

    static String misplacement(Instance instance, String pinned) {
        return instance.pod() + " was scheduled on " + instance.node() + " although Quorate had pinned it to " + pinned
                + ". Check for a policy or webhook that rewrites spec.affinity.nodeAffinity, and for a scheduler that ignores matchFields.";
    }
}
