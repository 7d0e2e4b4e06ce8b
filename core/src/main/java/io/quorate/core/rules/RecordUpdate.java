package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Remedies;
import io.quorate.core.proof.Settlement;
import io.quorate.core.record.Claim;
import io.quorate.core.record.ClaimMessages;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has become known since the record was written: proven, failed, ready; and whether the claim stays. One write. */
public final class RecordUpdate {

    private RecordUpdate() {}

    public static List<Step> steps(Situation s) {
        var settled = Settlement.recorded(s);
        var counted = ApplicationFailures.counted(s, settled);
        var known = ready(s, counted);
        var voted = VotingRecordUpdates.next(s, known);
        var reviewed = ClaimReview.next(s.with(voted));
        var next = FinishedJobs.update(s, reviewed);
        if (reviewed.equals(s.record())) {
            return finished(s, next);
        }
        if (s.record().held().isPresent() && next.held().isEmpty()) {
            return write(next, Change.Released, Stream.concat(
                    next.claim().map(ClaimMessages::released).stream(),
                    Lists.filter(turned(s.record(), next), Instance::settled).stream()
                            .map(RecordUpdate::proof))
                    .collect(Collectors.joining(" ")));
        }
        return proven(s, settled, next).orElseGet(() -> {
            if (!counted.equals(settled)) {
                return write(next, Change.ApplicationFailed, failures(counted));
            }
            if (!voted.equals(known)) {
                return List.of(VotingRecordUpdates.writeStep(s, next));
            }
            // A start may be recorded from stale caches, so its write must change nothing but readiness.
            return known.equals(counted)
                    ? write(next, Change.Rebooted,
                            "Node " + next.held().map(Claim::node).orElse("")
                                    + " has rebooted. The group keeps its claim on the node.")
                    : write(known, Change.Started, ready(s.record(), known));
        });
    }

    /** Only what is proven: of a group that is paused, or being deleted. */
    public static List<Step> settled(Situation s) {
        if (!s.recorded()) {
            return List.of();
        }
        var settled = Settlement.recorded(s);
        var voted = VotingRecordUpdates.next(s, settled);
        var next = FinishedJobs.update(s, voted);
        return proven(s, settled, next)
                .orElseGet(() -> voted.equals(settled)
                        ? finished(s, next)
                        : List.of(VotingRecordUpdates.writeStep(s, next)));
    }

    private static List<Step> finished(Situation s, GroupRecord next) {
        return next.equals(s.record())
                ? List.of()
                : write(next, Change.Finished,
                        "The list of completed Jobs is now " + new TreeSet<>(next.finished().values()) + ".");
    }

    private static Optional<List<Step>> proven(Situation s, GroupRecord settled, GroupRecord next) {
        var before = s.record();
        if (settled.equals(before)) {
            return Optional.empty();
        }
        var changed = Lists.filter(settled.instances(), i -> !before.instances().contains(i));
        var alive = Lists.filter(changed, i -> !i.settled() && before.instance(i.podUid()).filter(Instance::settled)
                .isPresent());
        if (!alive.isEmpty()) {
            return Optional.of(write(next, Change.Contradicted,
                    Remedies.names(alive)
                            + " had been recorded as stopped but may still be running. New proof of the stop is needed."));
        }
        var misplaced = Lists.find(changed, i -> before.instance(i.podUid())
                .filter(b -> !b.node().isEmpty() && !b.node().equals(i.node())).isPresent());
        if (misplaced.isPresent()) {
            return Optional.of(write(next, Change.Misplaced, StartLoop.misplacement(misplaced.get(),
                    before.instance(misplaced.get().podUid()).orElseThrow().node())));
        }
        var told = turned(before, settled);
        return Optional.of(told.isEmpty()
                ? write(next, Change.Located,
                        "The group's record now has the current node and boot of " + Remedies.names(changed) + ".")
                : stops(s, next, told));
    }

    private static List<Step> stops(Situation s, GroupRecord next, List<Instance> stopping) {
        var message = stopping.stream().map(RecordUpdate::proof).collect(Collectors.joining(" "));
        var stopped = Lists.filter(stopping, Instance::settled);
        if (Lists.any(stopped, i -> s.pod(i).filter(ObservedPod::evicted).isPresent() && next.rightful(i)
                && StartBlockers.serves(s, i.node()))) {
            return write(next, Change.Evicted, message
                    + " It was evicted, but an eviction does not move the group: the next pod starts"
                    + " on the same node. To move the group, cordon the node or create a Relocation. If a descheduler evicts the pod, exclude pods with the label quorate.io/group from its policy.");
        }
        var routine = !Lists.any(stopping,
                i -> s.pod(i).filter(s.state().surroundings().nextPods()::isCompletedRun).isEmpty());
        return write(next, stopped.isEmpty() ? Change.Deletion : routine ? Change.ScheduledRun : Change.Evidence,
                message);
    }

    /** Instances of which another state is known than before. */
    private static List<Instance> turned(GroupRecord before, GroupRecord now) {
        return Lists.filter(now.instances(),
                i -> before.instance(i.podUid()).filter(b -> b.state() == i.state()).isEmpty());
    }

    private static String proof(Instance instance) {
        return Remedies.names(List.of(instance))
                + instance.evidence().map(e -> " is proven stopped (evidence: " + e.kind() + ").")
                        .orElse(" is being deleted but is not proven stopped yet.");
    }

    private static String failures(GroupRecord record) {
        var last = record.failures().getLast();
        return "Resource " + last.resource() + " has failed " + last.times().size()
                + (last.times().size() == 1 ? " time on " : " times on ") + last.node()
                + " since " + last.times().getFirst() + ".";
    }

    private static String ready(GroupRecord before, GroupRecord now) {
        return Remedies.names(Lists.filter(now.unsettled(),
                i -> i.readyAt().isPresent() && !before.unsettled().contains(i))) + " became ready.";
    }

    private static GroupRecord ready(Situation s, GroupRecord record) {
        var next = record.withInstances(i -> !i.settled() && i.readyAt().isEmpty() && record.rightful(i)
                && s.pod(i).filter(p -> p.ready() && !p.deleted()).isPresent() ? i.readySince(s.state().now()) : i);
        var waits = Lists.any(s.declared().workloads(),
                r -> !Lists.any(next.unsettled(r.name()), i -> i.readyAt().isPresent()));
        return next.equals(record) || waits ? next : next.readyAt(s.state().now());
    }

    private static List<Step> write(GroupRecord next, Change change, String message) {
        return List.of(new Step.WriteRecord(next, change, message));
    }
}
