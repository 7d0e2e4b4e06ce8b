package io.quorate.core.rules;

import io.quorate.core.owners.Capacity;
import io.quorate.core.owners.Constraints;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Sequence;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.ClaimMessages;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The next step towards an active group: hold, allot, claim and admit, open; one at a time, each durable before the
 * next. Nothing here happens unless the group is quorate and everything earlier is proven stopped.
 */
public final class Starting {

    private Starting() {}

    /** Why a claim is made. */
    record Why(Decision.Action action, String reason) {}

    public static List<Step> steps(Situation s) {
        if (StartBlockers.refusal(s).isPresent()) {
            return List.of();
        }
        if (Adoption.node(s).isPresent()) {
            return Adoption.steps(s);
        }
        for (var resource : s.declared().workloads()) {
            var steps = next(s, resource);
            if (!steps.isEmpty()) {
                return steps;
            }
        }
        return List.of();
    }

    /** The next step of one resource. */
    private static List<Step> next(Situation s, Resource resource) {
        var unsettled = s.record().unsettled(resource.name());
        if (unsettled.size() > 1 || !Sequence.mayStart(s, resource)) {
            return List.of();
        }
        return unsettled.isEmpty() ? begin(s, resource) : goOn(s, unsettled.getFirst());
    }

    /** Held anew, a pod has another version: what was about to be done with it under a lost record fails. */
    private static Step hold(ObservedPod pod, String why) {
        return new Step.HoldPod(pod, pod.held() ? "its finalizer was added under a record that has been lost" : why);
    }

    private static List<Step> begin(Situation s, Resource resource) {
        if (StartBlockers.blocked(s, resource).isPresent()) {
            return List.of();
        }
        var held = s.record().held();
        var target = held.map(Claim::node).filter(n -> StartBlockers.serves(s, n))
                .or(() -> held.isPresent() ? Optional.empty() : s.successor());
        if (target.isEmpty()) {
            return List.of();
        }
        var pod = StartBlockers.candidates(s, resource).getFirst();
        if (!pod.heldNow()) {
            return List.of(hold(pod, "the pod needs the finalizer before it is admitted"));
        }
        var node = s.state().node(target.get());
        if (held.isPresent()) {
            return List.of(new Step.WriteRecord(made(s, pruned(s, failedStarts(s)).admit(instance(s, pod, held.get()))),
                    ScheduledRuns.includes(s.state(), resource.name()) ? Change.ScheduledRun : Change.Admitted,
                    "Pod " + pod.name() + " is admitted to start on " + node.name() + "."));
        }
        return claim(s, node, why(s, node.name()), List.of(pod));
    }

    private static Why why(Situation s, String node) {
        var before = s.record().claim();
        if (before.isEmpty()) {
            return new Why(Decision.Action.Start, Reason.FirstEligibleOwner.name());
        }
        var reason = before.get().reason();
        return before.get().left().flatMap(left -> switch (left) {
            case QuorumLost -> Optional.of(new Why(Decision.Action.Resume, Reason.QuorumRestored.name()));
            case Stopped -> Optional.of(new Why(Decision.Action.Start, Reason.RunAlways.name()));
            case Failback -> Optional.of(new Why(
                    s.list().indexOf(node) < s.list().indexOf(before.get().node())
                            ? Decision.Action.Failback
                            : Decision.Action.Start,
                    reason));
            default -> left.moved() ? Optional.of(new Why(Decision.Action.Move, reason)) : Optional.<Why>empty();
        }).orElse(new Why(Decision.Action.Failover, reason));
    }

    /** The room first, then the claim, with every instance that is let through under it at once. */
    static List<Step> claim(Situation s, ObservedNode node, Why why, List<ObservedPod> pods) {
        var epoch = s.record().epoch() + 1;
        var room = allocation(s, epoch, Capacity.asked(s.state().pods()));
        // Others go by what is written there: it must be all that this decision counts on.
        if (allotted(s, node).filter(room::equals).isEmpty()) {
            return allot(node, room);
        }
        var now = s.state().now();
        var claim = new Claim(epoch, node.name(), node.machine(), Claim.State.HELD, now, why.reason());
        var before = s.record().claim();
        var proof = s.record().instances().stream().flatMap(i -> i.evidence().stream()).reduce((a, b) -> b);
        var entry = new Decision(epoch, now, why.action(), before.map(Claim::node).orElse(""), node.name(),
                why.reason(),
                proof.map(e -> e.kind().name()).orElse(""), times(s));
        var next = pruned(s, List.of()).withInstances(i -> i.settled() ? i : i.adopted(epoch, now)).decided(claim,
                entry);
        for (var pod : pods) {
            next = next.admit(instance(s, pod, claim));
        }
        return List.of(new Step.WriteRecord(made(s, next),
                Change.of(why.action()), ClaimMessages.claimed(entry)));
    }

    /** The node that was left may be heard of again by now; then nothing is known of when it fell silent. */
    static Decision.Times times(Situation s) {
        var before = s.record().claim().filter(c -> c.state() == Claim.State.RELEASED);
        var heard = before.map(Claim::node).filter(s::lost).flatMap(s::node).map(ObservedNode::heartbeat)
                .filter(h -> h.kind() != Heartbeat.Kind.UNPROVEN).map(h -> s.state().now().minus(h.unrenewedFor()));
        // A vote is accurate to a second. One from before the claim was for another node, and one after its release was revoked.
        var voted = before.flatMap(Claim::left).filter(ReleaseReason.NodeSilent::equals)
                .flatMap(_ -> s.state().agents().seal().lastVoteAt())
                .map(time -> s.state().now().plus(time.minus(s.state().surroundings().monotonicNow())))
                .filter(time -> time.isBefore(s.record().since())
                        && s.record().history().stream().allMatch(d -> d.time().isBefore(time)));
        return new Decision.Times(voted.or(() -> heard), before.map(c -> s.record().since()),
                before.flatMap(c -> fence(s, c)),
                Optional.empty());
    }

    /** When the first fence was asked for of what was let through under a claim. */
    private static Optional<Instant> fence(Situation s, Claim claim) {
        return s.record().instances().stream().filter(i -> i.epoch() == claim.epoch())
                .flatMap(i -> s.node(i.node()).stream().flatMap(n -> n.fences().stream())
                        .filter(f -> f.covers().contains(i.podUid())))
                .map(ObservedFence::asked).min(Comparator.naturalOrder());
    }

    /** The room of the held claim, and whom it keeps away; written again where the node's record does not say so. */
    public static List<Step> room(Situation s) {
        var claim = s.record().held().filter(c -> s.node(c.node()).isPresent());
        if (claim.isEmpty()) {
            return List.of();
        }
        var node = s.state().node(claim.get().node());
        var there = allotted(s, node);
        var due = allocation(s, claim.get().epoch(), there.filter(a -> replaced(s)).map(Allocation::requests)
                .orElseGet(() -> Capacity.asked(s.state().pods())));
        return there.filter(due::equals).isPresent() ? List.of() : allot(node, due);
    }

    private static Optional<Allocation> allotted(Situation s, ObservedNode node) {
        return node.record().flatMap(r -> r.allocationOf(s.declared().uid()));
    }

    /** While a pod is made anew, nobody knows what it will ask for: its room is kept, and that of one that still stops. */
    static boolean replaced(Situation s) {
        return Lists.any(s.declared().workloads(), r -> (makes(s, r) || !s.record().unsettled(r.name()).isEmpty())
                && !Lists.any(s.state().pods(), p -> p.resource().equals(r.name()) && p.wanted()));
    }

    /**
     * Whether a pod of it is to come, be it once the workload is in the shape that a group needs. One that has made none yet may never be
     * let to.
     */
    private static boolean makes(Situation s, Resource resource) {
        var begun = s.record().workloads().containsKey(resource.name())
                || Lists.any(s.state().pods(), p -> p.resource().equals(resource.name()));
        return begun && switch (s.state().workload(resource.name())) {
            case Workload.Valid _,Workload.Invalid _,Workload.Refused _ -> true;
            case Workload.None _,Workload.Idle _,Workload.Done _,Workload.Failed _ -> false;
        };
    }

    private static List<Step> allot(ObservedNode node, Allocation allocation) {
        return node.record().<List<Step>>map(r -> List.of(new Step.WriteNodeRecord(r.allot(allocation),
                "reserving capacity for epoch " + allocation.epoch()))).orElse(List.of());
    }

    private static Allocation allocation(Situation s, long epoch, Map<String, Long> requests) {
        return new Allocation(s.declared().key(), s.declared().uid(), epoch, requests, Constraints.apart(s.state()));
    }

    private static List<Step> goOn(Situation s, Instance instance) {
        var pod = s.pod(instance).filter(p -> !p.deleted());
        // What the held claim did not let through is in the way, and nothing comes as far as this.
        var claim = s.record().held();
        if (pod.isEmpty() || claim.isEmpty()) {
            return List.of();
        }
        if (!pod.get().gate()) {
            return pod.get().held() && pod.get().epoch().equals(OptionalLong.of(claim.get().epoch()))
                    ? List.of()
                    : List.of(shown(s, claim.get(), new Step.StampPod(pod.get(), claim.get().epoch(),
                            "runs under epoch " + claim.get().epoch())));
        }
        if (!(s.state().workload(instance.resource()) instanceof Workload.Valid) || !pod.get().otherGates().isEmpty()
                || !StartBlockers.serves(s, claim.get().node())) {
            return List.of();
        }
        if (!pod.get().heldNow()) {
            return List.of(hold(pod.get(), "its finalizer is missing"));
        }
        if (VotingRecordUpdates.awaitedConfirmation(s, instance).isPresent()) {
            // The status is written meanwhile.
            return s.state().shownEpoch() < claim.get().epoch() ? List.of(showEpoch(claim.get())) : List.of();
        }
        return List.of(shown(s, claim.get(), new Step.OpenGate(pod.get(), claim.get().node(), claim.get().epoch(),
                "the node is claimed under epoch " + claim.get().epoch())));
    }

    /** Nothing runs under an epoch that the record alone knows. */
    private static Step shown(Situation s, Claim claim, Step next) {
        return s.state().shownEpoch() < claim.epoch() ? showEpoch(claim) : next;
    }

    private static Step showEpoch(Claim claim) {
        return new Step.ShowEpoch(claim.epoch(), "the status must show the epoch before a pod runs under it");
    }

    /** With what makes the pods that may run now: a resource may name another workload later. */
    private static GroupRecord made(Situation s, GroupRecord record) {
        var next = record;
        for (var instance : record.unsettled()) {
            if (s.record().instance(instance.podUid()).filter(i -> !i.ungated()).isEmpty()) {
                next = next.madeBy(instance.resource(), s.state().workload(instance.resource()));
            }
        }
        return next;
    }

    private static Instance instance(Situation s, ObservedPod pod, Claim claim) {
        return pod.admitted(claim.node(), claim.machine(), claim.epoch(), s.state().now());
    }

    private static List<Instance> failedStarts(Situation s) {
        return s.declared().workloads().stream().flatMap(r -> StartLoop.failedStarts(s, r.name()).stream()).toList();
    }

    /** Settled instances leave with the next decision, once their objects are gone, unless they are to be kept. */
    private static GroupRecord pruned(Situation s, List<Instance> kept) {
        return s.record().withInstances(
                s.record().instances().stream().filter(i -> !i.settled() || s.pod(i).isPresent() || kept.contains(i))
                        .toList());
    }
}
