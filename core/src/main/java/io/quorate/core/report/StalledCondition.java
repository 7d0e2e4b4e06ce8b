package io.quorate.core.report;

import io.quorate.core.advice.OwnerAdvice;
import io.quorate.core.owners.DeletedOwners;
import io.quorate.core.owners.FailureBackoff;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.SelectionStatus;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Unsatisfiable;
import io.quorate.core.proof.Remedies;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.Sentences;
import io.quorate.core.report.Report.Doubt;
import io.quorate.core.rules.FailedStart;
import io.quorate.core.rules.Failover;
import io.quorate.core.rules.NextPod;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.StartLoop;
import io.quorate.core.rules.StopOutlook;
import io.quorate.core.rules.Stopping;
import io.quorate.core.rules.WorkloadFailure;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.OutOfService;
import io.quorate.core.state.Recorded;
import io.quorate.core.state.Surroundings;
import io.quorate.core.step.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Where a person is needed, and for what; the gravest first. */
final class StalledCondition {

    private static final Set<Reason> ENDS = Set.of(Reason.NotWithGroup, Reason.GroupIsThere, Reason.NotReady,
            Reason.FailoverNever);

    private StalledCondition() {}

    static Optional<Refusal> of(Situation s, List<Doubt> doubts) {
        if (s.state().recorded() instanceof Recorded.Unreadable(String why)) {
            return refuse(Reason.RecordUnreadable, why);
        }
        if (s.contradictory() && several(s)) {
            var delete = new Remedy("Stop each instance but the right one, with its name in place of NAME",
                    s.declared().kubectl().run("delete pod NAME"));
            return refuse(Reason.Contradiction,
                    "Several instances may be running, and Quorate cannot tell which one is right: "
                            + Remedies.names(s.record().unsettled()) + ". Stop all but one with " + delete.quoted()
                            + ".",
                    List.of(delete));
        }
        if (s.declared().deleting()) {
            return fence(s, doubts).or(() -> StartLoop.stuck(s)).or(() -> window(s));
        }
        if (misplaced(s)) {
            var ungated = s.record().unsettled(Instance::ungated);
            var delete = new Remedy("Stop what never passed the gate", s.declared().kubectl()
                    .run("delete pod " + String.join(" ", ungated.stream().map(Instance::pod).toList())));
            return refuse(Reason.Contradiction,
                    Remedies.names(ungated) + " never passed the scheduling gate and may be running where the group is"
                            + " not allowed to run. Delete each such pod with " + delete.quoted() + ".",
                    List.of(delete));
        }
        return StartBlockers.workload(s)
                .or(() -> s.state().surroundings().wrong().flatMap(why -> refuse(Reason.InvalidExpression, why)))
                .or(() -> pending(s)).or(() -> gone(s)).or(() -> fence(s, doubts)).or(() -> lost(s))
                .or(() -> unnamed(s)).or(() -> s.isManaged() ? cannotStart(s) : Optional.empty())
                .or(() -> StartLoop.stuck(s)).or(() -> window(s))
                .or(() -> Unsatisfiable.why(s.state()).flatMap(why -> refuse(Reason.Contradiction, why)))
                .or(() -> withoutOwners(s));
    }

    private static Optional<Refusal> cannotStart(Situation s) {
        var hosts = Lists.filter(s.owners(), o -> s.mayRun(o.node()) && s.online(o.node()));
        return NextPod.stuck(s).or(() -> FailedStart.dependency(s)).or(() -> unplaced(s, hosts))
                .or(() -> cordoned(s, hosts)).or(() -> avoided(s, hosts)).or(() -> FailedStart.stuck(s));
    }

    /** A selector that matches too few nodes stalls the group only once an autoscaler has had time to add some. */
    private static Optional<Refusal> withoutOwners(Situation s) {
        return s.declared().pool()
                .filter(_ -> OwnerSelection.applies(s) && s.list().isEmpty()
                        && s.declared().run() == Declaration.Run.ALWAYS)
                .filter(pool -> !pool.created().plus(pool.replaceAfter()).isAfter(s.state().now()))
                .map(_ -> SelectionStatus.of(s)).flatMap(status -> refuse(status.reason(), status.message()));
    }

    /** Whether a person has to stop more than one; if not, what is missing is proof. */
    private static boolean several(Situation s) {
        return s.record().unsettled().stream()
                .filter(i -> s.pod(i).filter(p -> !p.deleted() && !Stopping.due(s, i, p)).isPresent()).count() > 1;
    }

    /** What runs on is of no resource in the spec, and a pod waits for it at the gate, or it was to be adopted. */
    private static Optional<Refusal> unnamed(Situation s) {
        return s.candidates().isEmpty() && s.record().unsettled(Instance::ungated).isEmpty()
                ? Optional.empty()
                : StartBlockers.undeclared(s).filter(r -> r.reason() == Reason.UnknownResource);
    }

    /** The group does not run, and could not be started before its list of owners is put right. */
    private static Optional<Refusal> pending(Situation s) {
        if (!OwnerChange.pending(s) || s.contradictory()) {
            return Optional.empty();
        }
        var runs = s.record().held().map(c -> s.state().node(c.node())).filter(n -> Failover.due(s, n).isEmpty()
                && WorkloadFailure.of(s, n.name()).isEmpty()).isPresent()
                && !Lists.any(s.declared().workloads(), r -> !Lists.any(s.record().unsettled(r.name()),
                        i -> s.pod(i).filter(p -> !p.gate() && !p.deleted()).isPresent()));
        return runs || !s.quorum().yes()
                ? Optional.empty()
                : StartBlockers.refusal(s).filter(r -> r.reason() == Reason.OwnersPending);
    }

    /** Found where the group cannot adopt it: not on an owner, or not alone. */
    private static boolean misplaced(Situation s) {
        var unsettled = s.record().unsettled();
        return Lists.any(unsettled, i -> i.ungated() && s.pod(i).filter(p -> !p.deleted()).isPresent()
                && (!i.node().isEmpty() && !s.mayRun(i.node())
                        || unsettled.stream().anyMatch(o -> !o.equals(i) && (!o.ungated() || !o.node().equals(i.node())
                                || o.resource().equals(i.resource())))
                        || s.pod(i).filter(ObservedPod::terminal).isPresent()));
    }

    private static Optional<Refusal> fence(Situation s, List<Doubt> doubts) {
        // One remedy for each node is enough, because it applies to all instances there.
        var remedies = new LinkedHashMap<String, Refusal>();
        for (var doubt : Lists.filter(doubts, d -> StopOutlook.of(s, d.instance()).needsPerson())) {
            remedies.putIfAbsent(doubt.instance().node(), Remedies.of(s, doubt.instance()));
        }
        var waits = s.declared().run() == Declaration.Run.PAUSED || !s.quorum().yes();
        return remedies.isEmpty() || waits && !s.declared().deleting()
                ? Optional.empty()
                : refuse(Reason.FenceNeeded, Sentences.join(FailoverProgress.doubts(s, doubts),
                        String.join(" ", remedies.values().stream().map(Refusal::message).toList()),
                        FailoverProgress.destination(s)),
                        remedies.values().stream().flatMap(r -> r.remedies().stream()).toList());
    }

    /** The group's node is lost, and nothing could follow before somebody changes something. */
    private static Optional<Refusal> lost(Situation s) {
        return s.record().held().map(Claim::node).filter(s::lost).flatMap(n -> Failover.refusal(s)
                .filter(Refusal::lasting).filter(r -> r.reason() != Reason.NoEligibleOwner || !endsByItself(s))
                .flatMap(r -> refuse(r.reason(),
                        "Node " + n + " has failed, and the group cannot start elsewhere. " + r.message(),
                        r.remedies())));
    }

    /** Another group moves, a node comes up or serves again, or the group is to wait for its node. */
    private static boolean endsByItself(Situation s) {
        return Lists.any(s.owners(), o -> o.takeOver() == Owner.TakeOver.DELAYED || ENDS.contains(o.reason())
                || s.node(o.node()).filter(n -> n.outOfService() == OutOfService.OWN && !n.outlivedFence())
                        .isPresent());
    }

    /** The group would never go back, and nobody would know. */
    private static Optional<Refusal> window(Situation s) {
        return s.declared().failback().automatic()
                ? s.state().surroundings().window().flatMap(Surroundings.CalendarWindow::problem)
                        .flatMap(why -> refuse(Reason.InvalidWindow, why))
                : Optional.empty();
    }

    /** Without other owners the group never has its quorum again. */
    private static Optional<Refusal> gone(Situation s) {
        return s.declared().run() != Declaration.Run.ALWAYS
                ? Optional.empty()
                : DeletedOwners.quorumImpossible(s);
    }

    /** The labels or volumes of the group's pods exclude every online owner. */
    private static Optional<Refusal> unplaced(Situation s, List<Owner> hosts) {
        var excluded = s.record().held().isEmpty() && s.record().unsettled().isEmpty() && !hosts.isEmpty() && !Lists
                .any(hosts, o -> o.takeOver() != Owner.TakeOver.IMPOSSIBLE || o.reason() != Reason.NotSchedulable);
        return excluded ? refuse(Reason.NoEligibleOwner, StartBlockers.nobody(s)) : Optional.empty();
    }

    /** A pod waits to start, and every online owner that could run it is cordoned. */
    private static Optional<Refusal> cordoned(Situation s, List<Owner> hosts) {
        if (Lists.any(s.record().unsettled(), i -> !s.revocable(i))
                || s.candidates().isEmpty() && s.record().unsettled().isEmpty()
                || Lists.any(s.list(), n -> s.state().standing(n).undecided())) {
            return Optional.empty();
        }
        var usable = Lists.filter(hosts, o -> !s.state().node(o.node()).room().hasLastingBarrier()).stream()
                .map(Owner::node).toList();
        return usable.isEmpty() || Lists.any(usable, n -> !s.state().node(n).cordoned())
                ? Optional.empty()
                : refuse(s.record().held().isPresent() ? Reason.Cordoned : Reason.NoEligibleOwner,
                        "The group is down because these owners are cordoned, and no other can run it: "
                                + String.join(", ", usable)
                                + ". Run " + OwnerAdvice.uncordon(usable.getFirst()).quoted() + ", or "
                                + s.declared().pool().map(pool -> "add a node that matches " + pool.selector())
                                        .orElse("add another node to spec.nodes")
                                + ".",
                        List.of(OwnerAdvice.uncordon(usable.getFirst())));
    }

    /** The group has failed wherever it could be; it goes on trying where and when it may. */
    private static Optional<Refusal> avoided(Situation s, List<Owner> there) {
        var failed = FailureBackoff.lately(s.record());
        // Where it could not be tried anywhere else, room may be all that is missing.
        var tried = Lists.any(there, o -> o.reason() == Reason.Avoided);
        s.record().held().map(Claim::node).filter(n -> WorkloadFailure.of(s, n)
                .filter(t -> t.reason().failed())
                .filter(t -> t.reason() != ReleaseReason.Unschedulable || tried && t.stays(s).isPresent())
                .isPresent())
                .ifPresent(failed::add);
        var all = !there.isEmpty()
                && !Lists.any(there, o -> o.reason() != Reason.Avoided && !failed.contains(o.node()));
        return all
                ? refuse(Reason.AllOwnersAvoided, "The group has failed on every online owner. " + there.stream()
                        .map(o -> o.reason() == Reason.Avoided
                                ? o.message()
                                : "It did not start successfully on " + o.node() + Sentences.detail(words(s, o.node()))
                                        + ".")
                        .collect(Collectors.joining(" "))
                        + (s.record().rejections(s.state().now()).isEmpty()
                                ? " Check the pod's logs and events, and fix the cause."
                                : " Fix the cause, or add an owner that can run the pod.")
                        + " Then create a"
                        + " Relocation with spec.to to start on a node immediately.")
                : Optional.empty();
    }

    private static String words(Situation s, String node) {
        return Lists.find(s.record().unsettled(), i -> i.node().equals(node)).flatMap(s::pod)
                .map(pod -> FailedStart.words(s, pod)).orElse("");
    }

    private static Optional<Refusal> refuse(Reason reason, String message) {
        return refuse(reason, message, List.of());
    }

    private static Optional<Refusal> refuse(Reason reason, String message, List<Remedy> remedies) {
        return Optional.of(Refusal.of("Stalled", reason, message).advising(remedies));
    }
}
