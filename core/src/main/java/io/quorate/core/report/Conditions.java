package io.quorate.core.report;

import static io.quorate.core.report.ConditionType.Active;
import static io.quorate.core.report.ConditionType.Exclusive;
import static io.quorate.core.report.ConditionType.Quorate;
import static io.quorate.core.report.ConditionType.Ready;
import static io.quorate.core.report.ConditionType.Stalled;
import static io.quorate.core.report.ConditionType.Suspended;

import io.quorate.core.fence.FenceTaint;
import io.quorate.core.owners.DeletedOwners;
import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.SelectionStatus;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.UnhealthyNodes;
import io.quorate.core.proof.Remedies;
import io.quorate.core.proof.Sequence;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.report.Report.Doubt;
import io.quorate.core.report.Report.Shown;
import io.quorate.core.rules.ClaimReview;
import io.quorate.core.rules.Failback;
import io.quorate.core.rules.Failover;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.ProofRoute;
import io.quorate.core.rules.ScheduledRuns;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.StopOutlook;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a group: each says what is, why, and, where a person is needed, what would help. */
final class Conditions {

    private static final String DELETING = "The group is being deleted. Running pods keep running without it.";
    private static final String STOPPED = "spec.run is Stopped. Set it to Always to start the group.";
    private static final String NOT_RECORDED = " may be running without an entry in the group's record.";

    private final Situation s;
    private final List<Doubt> doubts;
    private final List<Shown> shown;
    private final Optional<Refusal> stall;

    private Conditions(Situation s, List<Doubt> doubts, List<Shown> shown, Optional<Refusal> stall) {
        this.s = s;
        this.doubts = doubts;
        this.shown = shown;
        this.stall = stall;
    }

    static List<Condition> of(Situation s, List<Doubt> doubts, List<Shown> shown, Optional<Refusal> stall,
            Condition readyToFailOver) {
        return new Conditions(s, doubts, shown, stall).all(readyToFailOver);
    }

    private List<Condition> all(Condition readyToFailOver) {
        var selection = Optional.of(s).filter(OwnerSelection::applies).map(SelectionStatus::of);
        // A group that has never had owners has not lost its quorum.
        var ownerless = selection.filter(_ -> s.list().isEmpty());
        var quorate = ownerless.map(why -> Quorate.no(why.reason(), why.message())).orElseGet(this::quorate);
        var active = ownerless.map(why -> Active.no(why.reason(), why.message())).orElseGet(() -> aside(active()));
        var suspended = ownerless.map(why -> Suspended.no(why.reason(), why.message())).orElseGet(this::suspended);
        var exclusive = exclusive();
        var stalled = stalled(active);
        var all = new ArrayList<>(List.of(ready(stalled, quorate, active, exclusive), quorate, active, exclusive,
                suspended, stalled, readyToFailOver));
        selection.ifPresent(owners -> all.add(new Condition(ConditionType.OwnersSelected,
                owners.complete() ? Answer.TRUE : Answer.FALSE, owners.reason(), owners.message())));
        return all;
    }

    private Condition quorate() {
        var quorum = s.quorum();
        var pending = OwnerChange.refusal(s).map(Refusal::message).or(() -> DeletedOwners.remedy(s)).map(m -> " " + m)
                .orElse("");
        return switch (quorum.verdict()) {
            case YES -> Quorate.yes(quorum.rule().reason(), quorum.words() + pending);
            case NO -> Quorate.no(Reason.VotesMissing, quorum.words() + pending + ReadyToFailOver.twoNodes(s));
            case OPEN -> Quorate.unknown(undecided(),
                    quorum.words() + (s.holdsVotes()
                            ? " The instance keeps running because the agents still vote for it, but it cannot restart or move."
                            : " Nothing is started or stopped until it is clear whether the group has quorum."));
        };
    }

    /** Whether it is the operator that does not see, the rule that cannot be applied, or the nodes that falter. */
    private Reason undecided() {
        if (s.state().surroundings().wrong().isPresent()) {
            return Reason.InvalidExpression;
        }
        return s.list().stream().anyMatch(n -> s.state().standing(n).unseen())
                ? Reason.OperatorBlind
                : Reason.VotesUndecided;
    }

    private Condition active() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return Active.unknown(Reason.RecordUnreadable, why);
        }
        if (s.declared().deleting()) {
            return Active.no(Reason.Deleting, DELETING);
        }
        if (!s.unknowns().isEmpty()) {
            return Active.unknown(Reason.RecordLost, Remedies.pods(s.unknowns()) + NOT_RECORDED);
        }
        var held = s.record().held();
        if (held.isEmpty()) {
            return inactive();
        }
        if (s.isDown(held.get().node())) {
            var answer = s.record().unsettled().isEmpty() ? Answer.FALSE : Answer.UNKNOWN;
            return new Condition(Active, answer, Reason.NodeSilent,
                    Sentences.join(s.state().standing(held.get().node()).describe(held.get().node()),
                            FailoverProgress.downSince(s, s.state().node(held.get().node())), paused(),
                            Failover.refusal(s).filter(r -> r.reason() != Reason.EvidenceMissing)
                                    .map(Refusal::message).orElse("")));
        }
        return gravest().map(this::underWay).or(() -> onUnreadyNode(held.get().node()))
                .or(() -> unreportedExit(held.get().node())).orElseGet(() -> running(held.get().node()));
    }

    private Condition running(String node) {
        var onHold = Failover.refusal(s)
                .or(() -> ClaimReview.urgent(s) || UnhealthyNodes.mustLeave(s, node)
                        ? ClaimReview.refusal(s)
                        : Optional.empty())
                .or(() -> Failback.waits(s)).map(r -> " " + r.what() + " is on hold. " + r.message()).orElse("");
        var pods = readyPods();
        return Active.yes(Reason.InstancesReady,
                String.join(", ", pods) + (pods.size() > 1 ? " are ready on " : " is ready on ") + node + "." + onHold);
    }

    /** A kubelet that has lost its container runtime no longer updates the status of its pods. */
    private Optional<Condition> onUnreadyNode(String node) {
        var health = s.state().standing(node);
        return health.heard() && health != NodeHealth.ONLINE
                ? Optional.of(Active.unknown(Reason.NodeNotReady,
                        Sentences.join(health.describe(node),
                                "The status of " + String.join(", ", readyPods()) + " may be out of date.", paused(),
                                Failover.refusal(s).map(r -> r.what() + " is on hold. " + r.message()).orElse(""))))
                : Optional.empty();
    }

    /** The agent sees that a container has exited minutes before such a kubelet reports its node as not Ready. */
    private Optional<Condition> unreportedExit(String node) {
        var exited = s.state().agents().pods().exitedContainers();
        if (exited.isEmpty()) {
            return Optional.empty();
        }
        return s.record().unsettled().stream().flatMap(i -> s.pod(i).stream())
                .flatMap(pod -> pod.containers().stream()
                        .filter(c -> c.state() == ObservedContainer.State.RUNNING && exited.contains(c.id()))
                        .map(c -> Active.no(Reason.InstanceNotReady, "Container " + c.name() + " of " + pod.name()
                                + " has exited, but the kubelet still reports it as running. Check the kubelet and the container"
                                + " runtime on " + node + ".")))
                .findFirst();
    }

    private List<String> readyPods() {
        return shown.stream().filter(r -> !r.pod().isEmpty() && r.state() == Report.State.Ready).map(Shown::pod)
                .toList();
    }

    /** With what waits at the gate beside it, and is none of the group's to start. */
    private Condition aside(Condition active) {
        if (!Lists.any(s.state().pods(), p -> p.aside().isPresent() && !p.deleted())) {
            return active;
        }
        var told = s.state().pods().stream().filter(p -> !p.deleted())
                .flatMap(p -> p.aside()
                        .map(why -> "Pod " + p.name() + " is held at the scheduling gate" + Sentences.detail(why) + ".")
                        .stream())
                .sorted();
        return new Condition(active.type(), active.answer(), active.reason(),
                Sentences.join(Stream.concat(Stream.of(active.message()), told).toList()));
    }

    private Condition inactive() {
        if (stopped()) {
            return Active.no(Reason.Stopped, STOPPED);
        }
        if (s.quorum().no() && (s.record().unsettled().isEmpty() || s.halt().isPresent())) {
            return Active.no(Reason.Suspended, "Quorum is lost. " + s.quorum().words());
        }
        return doubts.isEmpty() || s.record().unsettled().stream().allMatch(Instance::ungated)
                ? idle()
                : stopping()
                        .orElseGet(() -> Active.no(Reason.EvidenceMissing, Sentences.join(awaitingProof(), paused())));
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
        return why.size() == workloads.size() ? Optional.of(Sentences.join(why)) : Optional.empty();
    }

    /** All that is in doubt is being stopped, in time, by kubelets that answer. */
    private Optional<Condition> stopping() {
        var orderly = !s.contradictory()
                && doubts.stream().map(Doubt::instance).allMatch(i -> s.online(i.node()) && !i.ungated()
                        && StopOutlook.of(s, i).has(ProofRoute.KUBELET));
        return orderly && s.declared().run() != Declaration.Run.PAUSED
                ? Optional.of(Active.no(Reason.Stopping, Remedies.names(doubts.stream().map(Doubt::instance).toList())
                        + (doubts.size() > 1 ? " are" : " is") + " being stopped."))
                : Optional.empty();
    }

    /** Why nothing is done about it. */
    private String paused() {
        return s.declared().run() == Declaration.Run.PAUSED ? StartBlockers.PAUSED : "";
    }

    private String awaitingProof() {
        return FailoverProgress.describe(s, doubts, stall.isPresent());
    }

    /**
     * The first resource that is not ready; one of which nothing is there counts as waiting, unless its work is done and
     * another one runs.
     */
    private Optional<Shown> gravest() {
        var runs = !s.record().unsettled().isEmpty();
        for (var resource : s.declared().resources()) {
            var one = Lists.find(shown, x -> x.resource().equals(resource.name()))
                    .orElse(new Shown(resource.name(), Report.State.Waiting, "", "", "", ""));
            if (one.state() != Report.State.Ready && !(runs && resource.workload() && Sequence.done(s, resource))
                    && !(ScheduledRuns.isOnTrack(s, resource) && one.state() != Report.State.InDoubt
                            && othersRun(resource))) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    private boolean othersRun(Resource resource) {
        return Lists.any(s.record().unsettled(), i -> !i.resource().equals(resource.name()));
    }

    private Condition underWay(Shown resource) {
        var node = s.record().held().map(Claim::node).orElse("");
        return switch (resource.state()) {
            case Starting -> notOpened(resource) && StartBlockers.refusal(s).isPresent()
                    ? idle()
                    : obstacle(resource).orElseGet(() -> unready(resource, node));
            case InDoubt -> Active.no(Reason.EvidenceMissing, awaitingProof());
            case Stopping -> Active.no(Reason.Stopping, resource.pod() + " on "
                    + s.record().instance(resource.podUid()).map(Instance::node).orElse(node) + " is being stopped.");
            case Waiting, Ready -> idle();
        };
    }

    /** On its way, or ready once and not any more. */
    private Condition unready(Shown resource, String node) {
        var started = s.record().instance(resource.podUid()).flatMap(Instance::readyAt).isPresent();
        var why = Sentences.detail(resource.message()) + ".";
        var awaitsScheduler = s.record().instance(resource.podUid()).filter(i -> Waiting.awaitsScheduler(s, i))
                .isPresent();
        var unmoved = ClaimReview.unmoved(s).map(r -> "The group is not moved. " + r.message()).orElse("");
        return started
                ? Active.no(Reason.InstanceNotReady,
                        Sentences.join(resource.pod() + " on " + node + " is not ready" + why,
                                unmoved, stays(resource, node), unreadyNode(node)))
                : Active.no(Reason.Starting,
                        Sentences.join(FailoverProgress.origin(s), awaitsScheduler
                                ? resource.pod() + " is waiting for the scheduler to bind it to " + node
                                        + ". If this lasts, check that its scheduler is running and has a leader."
                                : resource.pod() + " is starting on " + node + why,
                                unmoved, unreadyNode(node)));
    }

    /** What would move it, where the group does not say how long it may take. */
    private String stays(Shown resource, String node) {
        return s.online(node) && s.state().pod(resource.podUid()).filter(ObservedPod::terminal).isEmpty()
                && s.declared().run() == Declaration.Run.ALWAYS
                && s.declared().failover().notReadyFor().isEmpty()
                        ? "The pod stays on this node. To move it, create a"
                                + " Relocation or set spec.failover.notReadyFor."
                        : "";
    }

    /** A node that is not Ready but sends heartbeats is left only if a fence or a revocation can prove the stop. */
    private String unreadyNode(String node) {
        if (s.state().standing(node) != NodeHealth.NOT_READY) {
            return "";
        }
        return Failover.missingProof(s, s.state().node(node)).filter(r -> r.reason() == Reason.EvidenceMissing)
                .map(Refusal::message).orElseGet(() -> "Node " + node + " is not Ready"
                        + Failover.refusal(s).map(r -> ", but the group cannot leave it. " + r.message()).orElse("."));
    }

    private boolean notOpened(Shown resource) {
        return s.state().pod(resource.podUid()).filter(ObservedPod::gate).isPresent();
    }

    private Optional<Condition> obstacle(Shown resource) {
        return s.declared().workloads().stream().filter(r -> r.name().equals(resource.resource()))
                .flatMap(r -> StartBlockers.obstacle(s, r).stream()).findFirst()
                .map(r -> Active.no(r.reason(), r.message()));
    }

    /** What keeps the next step from being taken; if nothing does, it is being taken. */
    private Condition idle() {
        var next = s.declared().workloads().stream()
                .filter(r -> s.record().unsettled(r.name()).isEmpty() || StartBlockers.obstacle(s, r).isPresent())
                .findFirst();
        var refusal = StartBlockers.refusal(s).or(() -> next.flatMap(r -> StartBlockers.obstacle(s, r)))
                .or(() -> s.declared().resources().stream().filter(r -> !r.workload() && !Sequence.ready(s, r))
                        .map(r -> Refusal.of("", Reason.WaitsForObject,
                                "Resource " + r.name() + " is not ready: " + shown.stream()
                                        .filter(x -> x.resource().equals(r.name())).map(Shown::message).findFirst()
                                        .orElse("")))
                        .findFirst());
        return refusal.map(r -> Active.no(r.reason(), r.message())).orElseGet(() -> Active.no(Reason.Starting,
                s.candidates().stream().filter(p -> next.filter(r -> r.name().equals(p.resource())).isPresent())
                        .map(ObservedPod::name).findFirst().orElse("A pod")
                        + " is being released from the scheduling gate."));
    }

    private Condition exclusive() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return Exclusive.unknown(Reason.RecordUnreadable, why);
        }
        if (!s.unknowns().isEmpty() && !s.declared().deleting()) {
            return Exclusive.no(Reason.EvidenceMissing, Remedies.pods(s.unknowns()) + NOT_RECORDED);
        }
        var found = s.record().unsettled(Instance::ungated);
        if (!found.isEmpty() || !s.ungated().isEmpty()) {
            var names = found.isEmpty() ? Remedies.pods(s.ungated()) : Remedies.names(found);
            var deleted = s.ungated().isEmpty()
                    && found.stream().allMatch(i -> s.pod(i).map(ObservedPod::deleted).orElse(true));
            if (deleted) {
                return Exclusive.no(Reason.NotGated, names + " never passed the scheduling gate."
                        + " The deletion has begun, but the stop is not proven yet.");
            }
            return Exclusive.no(Reason.NotGated, names
                    + " never passed the scheduling gate and may be running. The group adopts such a"
                    + " pod in place once it is the only instance and runs on an online owner"
                    + (s.declared().run() == Declaration.Run.ALWAYS ? "" : ", provided that spec.run is Always")
                    + ". Otherwise, delete the pod.");
        }
        if (doubts.isEmpty() && s.declared().deleting()) {
            return Exclusive.unknown(Reason.Deleting, DELETING);
        }
        return doubts.isEmpty()
                ? Exclusive.yes(Reason.NoOtherInstance, "No other instance can be running.")
                : Exclusive.no(Reason.EvidenceMissing, doubted(s, doubts));
    }

    private Condition suspended() {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return Suspended.unknown(Reason.RecordUnreadable, why);
        }
        if (s.declared().deleting()) {
            return Suspended.no(Reason.Deleting, DELETING);
        }
        if (!s.quorum().no()) {
            return Suspended.no(s.quorum().yes() ? Reason.Quorate : undecided(), "");
        }
        if (stopped()) {
            return Suspended.no(Reason.Stopped, STOPPED);
        }
        if (s.record().unsettled().isEmpty() && s.ungated().isEmpty() && s.unknowns().isEmpty()
                && s.record().held().isEmpty()) {
            return Suspended.yes(Reason.VotesMissing,
                    Sentences.join("Quorum is lost, and all pods are proven stopped.",
                            s.declared().run() == Declaration.Run.ALWAYS ? resumes() : paused()));
        }
        if (s.declared().run() == Declaration.Run.PAUSED) {
            return Suspended.no(Reason.Paused, "Quorum is lost, but spec.run is Paused: running pods"
                    + " keep running, and nothing is started or moved.");
        }
        if (s.declared().quorum().onLoss() == QuorumPolicy.OnLoss.FREEZE
                && (s.record().held().isPresent() || s.contradictory())) {
            return Suspended.no(Reason.Frozen, "Quorum is lost, but spec.quorum.onLoss is Freeze: running"
                    + " pods keep running, and nothing is started or moved.");
        }
        return Suspended.no(Reason.StopNotProven, (s.record().unsettled().isEmpty()
                ? Remedies.pods(Stream.concat(s.ungated().stream(), s.unknowns().stream()).toList())
                : Remedies.names(s.record().unsettled()))
                + " may still be running. Quorum is lost, but the stop is not proven yet.");
    }

    /** Owners that do not exist any more bring no quorum back. */
    private String resumes() {
        return DeletedOwners.quorumImpossible(s).isPresent()
                ? "The group resumes once enough of its owners exist."
                : "The group resumes automatically when quorum is restored.";
    }

    private Condition stalled(Condition active) {
        return stall.map(r -> Stalled.yes(r.reason(), r.message()))
                .orElseGet(() -> active.reason().severity() == Reason.Severity.NEEDS_PERSON
                        ? Stalled.yes(active.reason(), active.message())
                        : Stalled.no(Reason.NoPersonNeeded, ""));
    }

    /**
     * The summary: the first thing that keeps the group from doing what it is told, the gravest first. Tools that install
     * it wait for this, and undo what does not come.
     */
    private Condition ready(Condition stalled, Condition quorate, Condition active, Condition exclusive) {
        if (stalled.answer() == Answer.TRUE) {
            return Ready.no(stalled.reason(), stalled.message());
        }
        if (exclusive.answer() == Answer.TRUE && stopped()) {
            return Ready.yes(Reason.Stopped, STOPPED);
        }
        if (exclusive.answer() == Answer.TRUE && atRest().isPresent()) {
            return Ready.yes(Reason.NothingToRun, atRest().get());
        }
        if (quorate.answer() == Answer.FALSE) {
            return Ready.no(quorate.reason(), quorate.message());
        }
        if (active.answer() != Answer.TRUE) {
            return Ready.no(active.reason(), active.message());
        }
        if (exclusive.answer() != Answer.TRUE) {
            return Ready.no(exclusive.reason(), exclusive.message());
        }
        return Ready.yes(Reason.Active,
                "The group is active on " + s.record().held().map(Claim::node).orElse("") + " under epoch "
                        + s.record().epoch()
                        + "." + leftOut());
    }

    /** Owners that no group can use before a person has done something: the next loss would be late to tell. */
    private String leftOut() {
        if (!Lists.any(s.list(), n -> s.state().node(n).leftOut())) {
            return "";
        }
        return s.list().stream().map(s.state()::node).filter(ObservedNode::leftOut)
                .map(n -> " Node " + n.name() + " stays out of service. " + FenceTaint.byHand(n.name()))
                .collect(Collectors.joining());
    }

    /** What may still run, and where. */
    static String doubted(Situation s, List<Doubt> doubts) {
        var sentences = new StringJoiner(". ", "", ".");
        for (var doubt : doubts) {
            var i = doubt.instance();
            sentences.add(i.pod()
                    + (i.node().isEmpty() ? " may still be started" : " may still be running on " + i.node())
                    + (s.replaced(i)
                            ? " (a different machine now has that name)"
                            : s.node(i.node()).map(n -> " (" + s.state().standing(n.name()).words() + ")").orElse("")));
        }
        return sentences.toString();
    }
}
