package io.quorate.core.report;

import io.quorate.core.advice.Advice;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Quorum;
import io.quorate.core.owners.Relocations;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Settlement;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * What there is to tell about a group: the content of its status, without Kubernetes' shapes. Texts hold no running
 * time, so that an unchanged situation gives an unchanged report and costs no write.
 *
 * @param activeNode node of the held claim
 * @param avoided nodes that the group keeps off for now
 * @param resources each part of the group, and its state in one word
 * @param doubts instances that may still run where they should not, with what would settle them
 * @param asked how each relocation stands
 * @param nextNode the owner on which the group would start now if it left its node, or on which it is about to start
 * @param heldPods the gated pods that the group never starts
 * @param advice what a user can do, the most urgent first
 */
public record Report(Optional<String> activeNode, long epoch, Quorum quorum, List<Owner> owners,
        List<Avoidance> avoided, List<Shown> resources, List<Doubt> doubts, List<Asked> asked, List<Decision> history,
        Optional<Recovery> recovery, List<Condition> conditions, Optional<String> nextNode, List<HeldPod> heldPods,
        List<Remedy> advice) {

    /** A resource, its instance if it has one, and its state in one word of the API. */
    public record Shown(String resource, State state, String pod, String podUid, String reason, String message) {}

    /** The states of a resource. The names are part of the API. */
    public enum State {
        Waiting, Starting, Ready, Stopping, InDoubt
    }

    /**
     * An instance in doubt.
     *
     * @param fence the NodeFence that covers it
     */
    public record Doubt(Instance instance, List<String> accepts, Optional<String> fence) {}

    /** A gated pod that waits until a user changes something, with the cause and the remedy. */
    public record HeldPod(String name, String uid, String message) {}

    /** How a relocation stands. */
    public record Asked(String relocation, Relocations.Phase phase, String message) {}

    /** A condition's answer. */
    public enum Answer {
        TRUE, FALSE, UNKNOWN
    }

    /** One condition. */
    public record Condition(ConditionType type, Answer answer, Reason reason, String message) {}

    public Report {
        owners = List.copyOf(owners);
        avoided = List.copyOf(avoided);
        resources = List.copyOf(resources);
        doubts = List.copyOf(doubts);
        asked = List.copyOf(asked);
        history = List.copyOf(history);
        conditions = List.copyOf(conditions);
        heldPods = List.copyOf(heldPods);
        advice = List.copyOf(advice);
    }

    public Report withConditions(List<Condition> next) {
        return new Report(activeNode, epoch, quorum, owners, avoided, resources, doubts, asked, history, recovery, next,
                nextNode, heldPods, advice);
    }

    public Report withAdvice(List<Remedy> next) {
        return new Report(activeNode, epoch, quorum, owners, avoided, resources, doubts, asked, history, recovery,
                conditions, nextNode, heldPods, next);
    }

    /** The condition of this type. */
    public Condition condition(ConditionType type) {
        return Lists.find(conditions, c -> c.type() == type).orElseThrow();
    }

    /** The NodeFences that the group waits for. */
    public List<String> fences() {
        return doubts.isEmpty() ? List.of() : doubts.stream().flatMap(d -> d.fence().stream()).distinct().toList();
    }

    /** What lives is not told to be stopped, whatever the record says until it is written anew. */
    public static Report of(Situation seen) {
        var s = seen.with(Settlement.revived(seen));
        var doubts = doubts(s);
        var shown = new ArrayList<Shown>();
        s.declared().resources().forEach(r -> shown(s, r).ifPresent(shown::add));
        var failover = ReadyToFailOver.of(s);
        var stall = StalledCondition.of(s, doubts);
        var conditions = Conditions.of(s, doubts, shown, stall, failover.condition());
        // The status is one of the places that keep the epoch from falling: no lost or unreadable record resets it.
        var epoch = Math.max(s.record().epoch(), s.floor());
        return new Report(s.record().held().map(Claim::node), epoch, s.quorum(), s.owners(),
                avoided(s), shown, doubts,
                RelocationAnswers.of(s), history(s.record().history()),
                s.declared().recovery().map(r -> Recovery.of(s.record().history(), r)), conditions, failover.nextNode(),
                heldPods(s), advice(s, stall, conditions.getFirst(), failover.condition()));
    }

    private static List<Remedy> advice(Situation s, Optional<Refusal> stall, Condition ready, Condition failover) {
        var idle = ready.answer() == Answer.TRUE && ready.reason() != Reason.Active;
        return Advice.of(s, stall, ready.answer() == Answer.TRUE ? Optional.empty() : Optional.of(ready.reason()),
                idle || failover.answer() == Answer.TRUE || failover.reason() == Reason.Starting
                        ? Optional.empty()
                        : Optional.of(failover.reason()));
    }

    /** A change of voters is shown only while it is the latest entry, so that a changing pool does not hide the failovers. */
    private static List<Decision> history(List<Decision> all) {
        return Lists.filter(all, entry -> !entry.changesVoters() || entry.epoch() == all.getFirst().epoch());
    }

    private static List<HeldPod> heldPods(Situation s) {
        var held = new ArrayList<HeldPod>();
        for (var pod : s.state().pods()) {
            if (pod.gate() && !pod.deleted()
                    && (pod.aside().isPresent() || !StartBlockers.declared(s, pod.resource()))) {
                held.add(new HeldPod(pod.name(), pod.uid(), pod.aside().orElseGet(() -> Waiting.undeclared(pod))));
            }
        }
        held.sort(Comparator.comparing(HeldPod::name));
        return held;
    }

    private static List<Doubt> doubts(Situation s) {
        var doubts = new ArrayList<Doubt>();
        for (var instance : s.record().unsettled()) {
            if (inDoubt(s, instance)) {
                doubts.add(new Doubt(instance, accepts(s, instance), fence(s, instance)));
            }
        }
        return doubts;
    }

    private static List<String> accepts(Situation s, Instance instance) {
        var kinds = EnumSet.of(Evidence.Kind.StopProof);
        kinds.addAll(s.declared().fencing().accepts());
        kinds.remove(Evidence.Kind.SelfFenced);
        if (s.guarded(instance)) {
            kinds.add(Evidence.Kind.SelfFenced);
        }
        return kinds.stream().map(Enum::name).toList();
    }

    /** The one that goes on only while somebody waits for it, if there are several. */
    private static Optional<String> fence(Situation s, Instance instance) {
        return s.node(instance.node()).stream().flatMap(n -> n.fences().stream())
                .filter(f -> f.covers().contains(instance.podUid()))
                .min(Comparator.<ObservedFence>comparingInt(f -> f.kind() == Evidence.Kind.NodeFenced ? 0 : 1)
                        .thenComparingInt(f -> s.node(instance.node())
                                .filter(n -> n.machine().bootId().equals(f.machine().bootId()))
                                .isPresent() ? 0 : 1)
                        .thenComparingInt(f -> f.state() == ObservedFence.State.RUNNING ? 0 : 1)
                        .thenComparing(ObservedFence::name, Comparator.reverseOrder()))
                .map(ObservedFence::name);
    }

    /** What is over stays in the record until it is written the next time. */
    private static List<Avoidance> avoided(Situation s) {
        return Lists.filter(s.record().avoided(), a -> a.until().isAfter(s.state().now()));
    }

    /** Not doubted is only what alone has a right to run, has not been told to stop, and whose node answers. */
    static boolean inDoubt(Situation s, Instance instance) {
        var pod = s.pod(instance);
        if (pod.isEmpty()) {
            return true;
        }
        if (pod.get().gate() && !pod.get().deleted()) {
            return false;
        }
        return s.isDown(instance.node()) || !s.record().rightful(instance)
                || pod.get().deleted() || s.replaced(instance)
                || s.doubled(instance);
    }

    private static Optional<Shown> shown(Situation s, Resource resource) {
        if (!resource.workload()) {
            var object = s.state().surroundings().objects().get(resource.name());
            return Optional
                    .of(new Shown(resource.name(), object != null && object.yes() ? State.Ready : State.Waiting, "", "",
                            "", object == null ? "the object has not been read yet" : object.reason()));
        }
        var unsettled = s.record().unsettled(resource.name());
        if (unsettled.isEmpty()) {
            var reason = StartBlockers.blocked(s, resource).filter(b -> b.reason() == Reason.WaitsForResource);
            return Lists.find(s.candidates(), p -> p.resource().equals(resource.name()))
                    .map(p -> new Shown(resource.name(), State.Waiting, p.name(), p.uid(),
                            reason.map(r -> r.reason().name()).orElse("Gated"),
                            reason.map(Refusal::message).orElse("")));
        }
        var instance = unsettled.getFirst();
        var pod = s.pod(instance);
        return Optional
                .of(new Shown(resource.name(), pod.map(p -> word(s, instance, p)).orElse(State.InDoubt), instance.pod(),
                        instance.podUid(), "", pod.map(ObservedPod::trouble).orElse("")));
    }

    private static State word(Situation s, Instance instance, ObservedPod pod) {
        if (s.replaced(instance)) {
            return State.InDoubt;
        }
        var leaving = !instance.ungated() && !pod.gate() && !s.record().rightful(instance) && !s.contradictory();
        if (pod.deleted() || leaving) {
            return s.online(instance.node()) ? State.Stopping : State.InDoubt;
        }
        return inDoubt(s, instance) ? State.InDoubt : pod.ready() ? State.Ready : State.Starting;
    }
}
