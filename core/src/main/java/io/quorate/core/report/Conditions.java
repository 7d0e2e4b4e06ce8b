package io.quorate.core.report;

import io.quorate.core.fence.FenceTaint;
import io.quorate.core.owners.DeletedOwners;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Fencing;
import io.quorate.core.proof.Remedies;
import io.quorate.core.proof.Sequence;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.report.Report.Doubt;
import io.quorate.core.report.Report.Shown;
import io.quorate.core.rules.ClaimReview;
import io.quorate.core.rules.Failback;
import io.quorate.core.rules.Failover;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a group: each says what is, why, and, where a person is needed, what would help. */
final class Conditions {

    private static final String DELETING = "the group is being deleted; what runs keeps running without it";
    private static final String STOPPED = "spec.run is Stopped; set Always to start it";

    private final Situation s;
    private final List<Doubt> doubts;
    private final List<Shown> shown;

    private Conditions(Situation s, List<Doubt> doubts, List<Shown> shown) {
        this.s = s;
        this.doubts = doubts;
        this.shown = shown;
    }

    static List<Condition> of(Situation s, List<Doubt> doubts, List<Shown> shown) {
        return new Conditions(s, doubts, shown).all();
    }

    private List<Condition> all() {
        var rest = new ArrayList<>(List.of(quorate(), aside(active()), exclusive(), suspended(), stalled()));
        rest.addFirst(ready(rest));
        rest.add(ReadyToFailOver.condition(s));
        return List.copyOf(rest);
    }

    private Condition quorate() {
        var quorum = s.quorum();
        var pending = OwnerChange.refusal(s).map(Refusal::message).or(() -> DeletedOwners.remedy(s)).map(m -> "; " + m)
                .orElse("");
        return switch (quorum.verdict()) {
            case YES -> new Condition("Quorate", Answer.TRUE, quorum.rule().title(), quorum.words() + pending);
            case NO -> new Condition("Quorate", Answer.FALSE, "VotesMissing", quorum.words() + pending);
            case OPEN -> new Condition("Quorate", Answer.UNKNOWN, undecided(),
                    quorum.words() + "; nothing is started or stopped until that is decided");
        };
    }

    /** Whether it is the operator that does not see, the rule that cannot be applied, or the nodes that falter. */
    private String undecided() {
        if (s.state().surroundings().wrong().isPresent()) {
            return StalledCondition.INVALID_EXPRESSION;
        }
        return s.list().stream().anyMatch(n -> s.state().standing(n).unseen()) ? "OperatorBlind" : "VotesUndecided";
    }

    private Condition active() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return new Condition("Active", Answer.UNKNOWN, "RecordUnreadable", why);
        }
        if (s.declared().deleting()) {
            return no("Active", "Deleting", DELETING);
        }
        if (!s.unknowns().isEmpty()) {
            return new Condition("Active", Answer.UNKNOWN, "RecordLost",
                    Remedies.pods(s.unknowns()) + " may be running, and the group's record does not know it");
        }
        var held = s.record().held();
        if (held.isEmpty()) {
            return inactive();
        }
        if (s.lost(held.get().node())) {
            var answer = s.record().unsettled().isEmpty() ? Answer.FALSE : Answer.UNKNOWN;
            return new Condition("Active", answer, "NodeSilent",
                    held.get().node() + (s.silent(held.get().node())
                            ? " sends no heartbeats"
                            : " is " + s.state().standing(held.get().node()).words()) + paused("; ")
                            + Failover.refusal(s).filter(r -> !r.reason().equals("EvidenceMissing"))
                                    .map(r -> "; " + r.message()).orElse(""));
        }
        return gravest().map(this::underWay).orElseGet(() -> new Condition("Active", Answer.TRUE, "InstancesReady",
                shown.stream().filter(r -> !r.pod().isEmpty()).map(Shown::pod).collect(Collectors.joining(", "))
                        + (shown.size() > 1 ? " are ready on " : " is ready on ") + held.get().node()
                        + Failover.refusal(s)
                                .or(() -> ClaimReview.urgent(s) ? ClaimReview.refusal(s) : Optional.empty())
                                .or(() -> Failback.waits(s)).map(r -> "; " + r.what() + ": " + r.message())
                                .orElse("")));
    }

    /** With what waits at the gate beside it, and is none of the group's to start. */
    private Condition aside(Condition active) {
        if (!Lists.any(s.state().pods(), p -> p.aside().isPresent() && !p.deleted())) {
            return active;
        }
        var told = s.state().pods().stream().filter(p -> !p.deleted())
                .flatMap(p -> p.aside().map(why -> p.name() + " waits at the gate: " + why).stream()).sorted();
        return new Condition(active.type(), active.answer(), active.reason(), Stream
                .concat(Stream.of(active.message()).filter(m -> !m.isEmpty()), told).collect(Collectors.joining("; ")));
    }

    private Condition inactive() {
        if (stopped()) {
            return no("Active", "Stopped", STOPPED);
        }
        if (s.quorum().no() && (s.record().unsettled().isEmpty() || s.halt().isPresent())) {
            return no("Active", "Suspended", "no quorum: " + s.quorum().words());
        }
        return doubts.isEmpty() || s.record().unsettled().stream().allMatch(Instance::ungated)
                ? idle()
                : stopping()
                        .orElseGet(() -> no("Active", "EvidenceMissing", doubted(s, doubts) + paused(" ")));
    }

    /** As asked, and proven. */
    private boolean stopped() {
        return s.declared().run() == Declaration.Run.STOPPED && s.record().held().isEmpty()
                && s.record().unsettled().isEmpty();
    }

    /** Why there is nothing to run, where that is as it should be of every workload. */
    private Optional<String> atRest() {
        if (!s.record().unsettled().isEmpty()) {
            return Optional.empty();
        }
        var workloads = s.declared().workloads();
        var why = workloads.stream().flatMap(r -> s.state().workload(r.name()).rests().stream()).toList();
        return why.size() == workloads.size() ? Optional.of(String.join("; ", why)) : Optional.empty();
    }

    /** All that is in doubt is being stopped, in time, by kubelets that answer. */
    private Optional<Condition> stopping() {
        var orderly = !s.contradictory()
                && doubts.stream().map(Doubt::instance).allMatch(i -> s.pod(i).isPresent() && s.online(i.node())
                        && !s.replaced(i) && !i.ungated() && !Fencing.overdue(s, i));
        return orderly && s.declared().run() != Declaration.Run.PAUSED
                ? Optional.of(no("Active", "Stopping", Remedies.names(doubts.stream().map(Doubt::instance).toList())
                        + (doubts.size() > 1 ? " are" : " is") + " being stopped"))
                : Optional.empty();
    }

    /** Why nothing is done about it. */
    private String paused(String before) {
        return s.declared().run() == Declaration.Run.PAUSED ? before + StartBlockers.PAUSED : "";
    }

    /**
     * The first resource that is not ready; one of which nothing is there counts as waiting, unless its work is done and
     * another one runs.
     */
    private Optional<Shown> gravest() {
        var runs = !s.record().unsettled().isEmpty();
        for (var resource : s.declared().resources()) {
            var one = Lists.find(shown, x -> x.resource().equals(resource.name()))
                    .orElse(new Shown(resource.name(), "None", "", "", "", ""));
            if (!one.state().equals("Ready") && !(runs && resource.workload() && Sequence.done(s, resource))) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    private Condition underWay(Shown resource) {
        var node = s.record().held().map(Claim::node).orElse("");
        return switch (resource.state()) {
            case "Starting" -> notOpened(resource) && StartBlockers.refusal(s).isPresent()
                    ? idle()
                    : obstacle(resource).orElseGet(() -> unready(resource, node));
            case "InDoubt" -> no("Active", "EvidenceMissing", doubted(s, doubts));
            case "Stopping" -> no("Active", "Stopping", resource.pod() + " on "
                    + s.record().instance(resource.podUid()).map(Instance::node).orElse(node) + " is being stopped");
            default -> idle();
        };
    }

    /** On its way, or ready once and not any more. */
    private Condition unready(Shown resource, String node) {
        var started = s.record().instance(resource.podUid()).flatMap(Instance::readyAt).isPresent();
        var why = (resource.message().isEmpty() ? "" : ": " + resource.message())
                + ClaimReview.unmoved(s).map(r -> "; not moved: " + r.message()).orElse("");
        return started
                ? no("Active", "InstanceNotReady",
                        resource.pod() + " on " + node + " is not ready" + why + stays(resource, node) + lame(node))
                : no("Active", "Starting", resource.pod() + " starts on " + node + why + lame(node));
    }

    /** What would move it, where the group does not say how long it may take. */
    private String stays(Shown resource, String node) {
        return s.online(node) && s.state().pod(resource.podUid()).filter(ObservedPod::terminal).isEmpty()
                && s.declared().run() == Declaration.Run.ALWAYS
                && s.declared().failover().notReadyFor().isEmpty()
                        ? "; it stays there: a Relocation moves it, or spec.failover.notReadyFor"
                        : "";
    }

    /** A node that is not Ready and is heard of is left only where a fence can prove the stop. */
    private String lame(String node) {
        var sight = s.state().node(node);
        if (s.state().standing(node) != NodeHealth.NOT_READY) {
            return "";
        }
        return "; " + node + " is not Ready" + (sight.fenceable() && s.declared().accepts(Evidence.Kind.NodeFenced)
                ? Failover.refusal(s).map(r -> ", and is not left: " + r.message()).orElse("")
                : Failover.unfenced(sight));
    }

    private boolean notOpened(Shown resource) {
        return s.state().pod(resource.podUid()).filter(ObservedPod::gate).isPresent();
    }

    private Optional<Condition> obstacle(Shown resource) {
        return s.declared().workloads().stream().filter(r -> r.name().equals(resource.resource()))
                .flatMap(r -> StartBlockers.obstacle(s, r).stream()).findFirst()
                .map(r -> no("Active", r.reason(), r.message()));
    }

    /** What keeps the next step from being taken; if nothing does, it is being taken. */
    private Condition idle() {
        var next = s.declared().workloads().stream()
                .filter(r -> s.record().unsettled(r.name()).isEmpty() || StartBlockers.obstacle(s, r).isPresent())
                .findFirst();
        var refusal = StartBlockers.refusal(s).or(() -> next.flatMap(r -> StartBlockers.obstacle(s, r)))
                .or(() -> s.declared().resources().stream().filter(r -> !r.workload() && !Sequence.ready(s, r))
                        .map(r -> Refusal.of("", "WaitsForObject", r.name() + " is not ready: " + shown.stream()
                                .filter(x -> x.resource().equals(r.name())).map(Shown::message).findFirst().orElse("")))
                        .findFirst());
        return refusal.map(r -> no("Active", r.reason(), r.message())).orElseGet(() -> no("Active", "Starting",
                s.candidates().stream().filter(p -> next.filter(r -> r.name().equals(p.resource())).isPresent())
                        .map(ObservedPod::name).findFirst().orElse("a pod") + " is being let through"));
    }

    private Condition exclusive() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return new Condition("Exclusive", Answer.UNKNOWN, "RecordUnreadable", why);
        }
        if (!s.unknowns().isEmpty() && !s.declared().deleting()) {
            return no("Exclusive", "EvidenceMissing",
                    Remedies.pods(s.unknowns()) + " may be running, and the group's record does not know it");
        }
        var found = s.record().unsettled(Instance::ungated);
        if (!found.isEmpty() || !s.ungated().isEmpty()) {
            var names = found.isEmpty() ? Remedies.pods(s.ungated()) : Remedies.names(found);
            var deleted = s.ungated().isEmpty()
                    && found.stream().allMatch(i -> s.pod(i).map(ObservedPod::deleted).orElse(true));
            if (deleted) {
                return no("Exclusive", "NotGated",
                        names + " never passed the gate; it is deleted, and its stop is not proven yet");
            }
            return no("Exclusive", "NotGated", names
                    + " never passed the gate and may run; it is adopted where it runs once it is alone on an online owner"
                    + (s.declared().run() == Declaration.Run.ALWAYS ? "" : " and spec.run is Always")
                    + ", else delete it");
        }
        if (doubts.isEmpty() && s.declared().deleting()) {
            return new Condition("Exclusive", Answer.UNKNOWN, "Deleting", DELETING);
        }
        return doubts.isEmpty()
                ? new Condition("Exclusive", Answer.TRUE, "NoOtherInstance", "nothing else can be running")
                : no("Exclusive", "EvidenceMissing", doubted(s, doubts));
    }

    private Condition suspended() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return new Condition("Suspended", Answer.UNKNOWN, "RecordUnreadable", why);
        }
        if (s.declared().deleting()) {
            return no("Suspended", "Deleting", DELETING);
        }
        if (!s.quorum().no()) {
            return no("Suspended", s.quorum().yes() ? "Quorate" : undecided(), "");
        }
        if (stopped()) {
            return no("Suspended", "Stopped", STOPPED);
        }
        if (s.record().unsettled().isEmpty() && s.ungated().isEmpty() && s.unknowns().isEmpty()
                && s.record().held().isEmpty()) {
            return new Condition("Suspended", Answer.TRUE, "VotesMissing",
                    "stopped, proven" + (s.declared().run() == Declaration.Run.ALWAYS ? resumes() : paused("; ")));
        }
        if (s.declared().run() == Declaration.Run.PAUSED) {
            return no("Suspended", "Paused",
                    "spec.run is Paused: what runs is left alone, nothing is started or moved");
        }
        if (s.declared().quorum().onLoss() == QuorumPolicy.OnLoss.FREEZE
                && (s.record().held().isPresent() || s.contradictory())) {
            return no("Suspended", "Frozen", "onLoss is Freeze: what runs is left alone, nothing is started or moved");
        }
        return no("Suspended", "StopNotProven", (s.record().unsettled().isEmpty()
                ? Remedies.pods(Stream.concat(s.ungated().stream(), s.unknowns().stream()).toList())
                : Remedies.names(s.record().unsettled())) + " may be running; the stop is not proven yet");
    }

    /** Owners that do not exist any more bring no quorum back. */
    private String resumes() {
        return DeletedOwners.remedyIfQuorumImpossible(s).isPresent()
                ? "; resumes once spec.nodes names enough nodes that exist"
                : "; resumes by itself when quorum is back";
    }

    private Condition stalled() {
        return StalledCondition.of(s, doubts).map(r -> new Condition("Stalled", Answer.TRUE, r.reason(), r.message()))
                .orElseGet(() -> no("Stalled", "NoPersonNeeded", ""));
    }

    /**
     * The summary: the first thing that keeps the group from doing what it is told, the gravest first. Tools that install
     * it wait for this, and undo what does not come.
     */
    private Condition ready(List<Condition> rest) {
        var stalled = rest.getLast();
        var quorate = rest.getFirst();
        var active = rest.get(1);
        var exclusive = rest.get(2);
        if (stalled.answer() == Answer.TRUE) {
            return no("Ready", stalled.reason(), stalled.message());
        }
        if (exclusive.answer() == Answer.TRUE && stopped()) {
            return new Condition("Ready", Answer.TRUE, "Stopped", STOPPED);
        }
        if (exclusive.answer() == Answer.TRUE && atRest().isPresent()) {
            return new Condition("Ready", Answer.TRUE, "NothingToRun", atRest().get());
        }
        if (quorate.answer() == Answer.FALSE) {
            return no("Ready", quorate.reason(), quorate.message());
        }
        if (active.answer() != Answer.TRUE) {
            return new Condition("Ready", Answer.FALSE, active.reason(), active.message());
        }
        if (exclusive.answer() != Answer.TRUE) {
            return no("Ready", exclusive.reason(), exclusive.message());
        }
        return new Condition("Ready", Answer.TRUE, "Active",
                "active on " + s.record().held().map(Claim::node).orElse("") + " under epoch " + s.record().epoch()
                        + leftOut());
    }

    /** Owners that no group can use before a person has done something: the next loss would be late to tell. */
    private String leftOut() {
        if (!Lists.any(s.list(), n -> s.state().node(n).leftOut())) {
            return "";
        }
        return s.list().stream().map(s.state()::node).filter(ObservedNode::leftOut)
                .map(n -> "; " + n.name() + " stays out of service: " + FenceTaint.byHand(n.name()))
                .collect(Collectors.joining());
    }

    /** What may still run, and where. */
    static String doubted(Situation s, List<Doubt> doubts) {
        return doubts.stream().map(Doubt::instance).map(i -> i.pod()
                + (i.node().isEmpty() ? " may still be started" : " may still run on " + i.node())
                + (s.replaced(i)
                        ? " (another machine now)"
                        : s.node(i.node()).map(n -> " (" + s.state().standing(n.name()).words() + ")").orElse("")))
                .collect(Collectors.joining(", ")) + ".";
    }

    private static Condition no(String type, String reason, String message) {
        return new Condition(type, Answer.FALSE, reason, message);
    }
}
