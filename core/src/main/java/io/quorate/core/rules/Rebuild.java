package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A record lost, edited, or restored from a backup, put together again from what is there. Everything that passed the
 * gate goes in, unproven: the result knows at least what the lost one knew, because an instance's object is kept by its
 * finalizer until it was recorded as stopped.
 */
public final class Rebuild {

    private Rebuild() {}

    public static List<Step> steps(Situation s) {
        var lost = !s.recorded() || s.record().epoch() < s.floor();
        var cleared = s.unclaimed() && together(s.record().unsettled());
        if (!lost && !cleared && s.unknowns().isEmpty()) {
            return List.of();
        }
        if (lost) {
            // Another operator may have admitted these in the lost record, and be about to open them.
            var doubtful = s.doubtful();
            if (!doubtful.isEmpty()) {
                return doubtful.stream().<Step>map(
                        p -> new Step.DeletePod(p, "TakenBack: the group's record was lost before the pod started"))
                        .toList();
            }
        }
        if (!s.recorded() && s.floor() == 0 && s.unknowns().isEmpty()) {
            // Written before anything else, so that later its absence means that it was lost.
            return List.of(new Step.WriteRecord(merged(s), Change.Created, "The group's record was created."));
        }
        return List.of(new Step.WriteRecord(merged(s), Change.Rebuilt,
                "The group's record was rebuilt because " + (lost && !cleared
                        ? (s.recorded() ? "it was at epoch " + s.record().epoch() : "it was missing")
                                + ", although the group had reached epoch " + s.floor() + "."
                        : cleared
                                ? "all pods that may be running now belong to one claim."
                                : "it did not list all pods that may be running.")));
    }

    private static GroupRecord merged(Situation s) {
        var before = s.record();
        var epoch = Math.max(before.epoch(), s.floor());
        var instances = new ArrayList<>(before.instances());
        for (var pod : s.unknowns()) {
            var node = pod.node().orElse("");
            var shown = pod.epoch().orElse(0);
            // Told of as found: the machine that was seen behind its node then is the one that it is on.
            var found = before.instance(pod.uid());
            found.ifPresent(instances::remove);
            instances.add(found.map(i -> i.adopted(shown, s.state().now())).orElseGet(
                    () -> pod.admitted(node, UngatedPods.machine(s, node), shown, s.state().now())));
        }
        // A record needs owners, and a pool can be deleted before it has any.
        var owners = s.list().isEmpty()
                ? s.state().pods().stream().flatMap(pod -> pod.node().stream()).distinct().toList()
                : s.list();
        var merged = new GroupRecord(epoch, owners, Optional.empty(), s.state().now(),
                instances, before.workloads(), before.failures(), before.avoided(), before.history(), Optional.empty(),
                before.finished());
        var unsettled = merged.unsettled().stream().filter(i -> !i.ungated()).toList();
        if (unsettled.isEmpty() || !together(unsettled)) {
            return merged;
        }
        var one = unsettled.getFirst();
        var now = s.state().now();
        var owned = s.mayRun(one.node());
        // Whose the epochs since then were, nobody knows; all that may run of them is here, and is not stopped for that.
        var anew = owned && one.epoch() < epoch && unsettled.stream().allMatch(i -> runs(s, i));
        var next = anew ? epoch + 1 : epoch;
        var right = anew || owned && one.epoch() == epoch;
        var held = new Claim(next, one.node(), one.machine(), Claim.State.HELD, now, ReleaseReason.Rebuilt.name());
        // After a stop by hand or a suspension the next start is none for the loss of a node.
        var claim = right ? held : held.released(s.halt().orElse(ReleaseReason.Rebuilt));
        return (anew ? merged.withInstances(i -> unsettled.contains(i) ? i.adopted(next, now) : i) : merged)
                .decided(claim, new Decision(next, now, Decision.Action.Rebuild, "", one.node(), held.reason(), "",
                        Decision.Times.NONE));
    }

    /** Let through, and not told to stop. */
    private static boolean runs(Situation s, Instance instance) {
        return s.pod(instance).filter(p -> !p.gate() && !p.deleted()).isPresent();
    }

    /** One for each resource at most, all under one epoch on one machine: what one claim let through. */
    private static boolean together(List<Instance> instances) {
        return instances.stream().map(Instance::node).distinct().count() == 1
                && instances.stream().allMatch(i -> i.machine().sameMachine(instances.getFirst().machine()))
                && instances.stream().map(Instance::epoch).distinct().count() == 1
                && instances.stream().map(Instance::resource).distinct().count() == instances.size();
    }
}
