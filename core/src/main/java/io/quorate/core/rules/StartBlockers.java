package io.quorate.core.rules;

import io.quorate.core.owners.Constraints;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Startup;
import io.quorate.core.owners.Succession;
import io.quorate.core.owners.Unsatisfiable;
import io.quorate.core.proof.Remedies;
import io.quorate.core.proof.Sequence;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why nothing is started, or not this: what is said of it, and what {@link Starting} goes by. */
public final class StartBlockers {

    private static final String WHAT = "Start";

    public static final String PAUSED = "spec.run is Paused, so nothing is started, stopped or moved.";

    private StartBlockers() {}

    /** Why nothing is started at all, the gravest first; empty if nothing is in the way of the next step. */
    public static Optional<Refusal> refusal(Situation s) {
        return gravest(s).or(() -> undeclared(s)).or(() -> settling(s)).or(() -> place(s));
    }

    /**
     * Why nothing could be started on another node either, once all that runs is stopped: other groups and objects that
     * come first among it, which what runs has behind it.
     */
    static Optional<Refusal> anywhere(Situation s) {
        return gravest(s).or(() -> constraints(s)).or(() -> waits(s, s.declared().workloads().getFirst()));
    }

    /**
     * Why the group could not start on another node once this one is lost, and its stop there proven: first what lasts, for
     * what passes by itself may hide it.
     */
    static Optional<Refusal> after(Situation s, String lost) { return afterwards(s.without(lost)); }

    /** The same of the situation as it would be then. */
    public static Optional<Refusal> afterwards(Situation s) {
        var all = List.of(gravest(s), workload(s), undeclared(s), settling(s), place(s),
                s.bare() ? refuse(Reason.NoController, ClaimReview.BARE) : Optional.<Refusal>empty(), nothing(s));
        return Lists.find(all, r -> r.filter(Refusal::lasting).isPresent())
                .or(() -> Lists.find(all, Optional::isPresent)).flatMap(r -> r);
    }

    /** Why no part could start, of those that wait for no other: one that has nothing to run keeps none of the others. */
    private static Optional<Refusal> nothing(Situation then) {
        var first = Lists.filter(then.declared().workloads(), r -> waits(then, r).isEmpty());
        if (first.isEmpty()) {
            return waits(then, then.declared().workloads().getFirst());
        }
        var blocked = first.stream().flatMap(r -> blocked(then, r).filter(Refusal::lasting).stream()).toList();
        return blocked.size() < first.size() ? Optional.empty() : blocked.stream().findFirst();
    }

    private static Optional<Refusal> gravest(Situation s) {
        return unreadable(s).or(() -> byHand(s)).or(() -> OwnerChange.refusal(s)).or(() -> knowledge(s))
                .or(() -> inTheWay(s)).or(() -> workload(s));
    }

    private static Optional<Refusal> unreadable(Situation s) {
        return s.state().recorded() instanceof Recorded.Unreadable(String why)
                ? refuse(Reason.RecordUnreadable, why)
                : Optional.empty();
    }

    private static Optional<Refusal> byHand(Situation s) {
        if (s.declared().deleting()) {
            return refuse(Reason.Deleting, "The group is being deleted.");
        }
        return switch (s.declared().run()) {
            case ALWAYS -> Optional.empty();
            case PAUSED -> refuse(Reason.Paused, PAUSED);
            case STOPPED -> refuse(Reason.Stopped, stopped(s));
        };
    }

    private static String stopped(Situation s) {
        var running = Stream.concat(s.record().unsettled().stream().filter(i -> !i.ungated()).map(Instance::pod),
                s.ungated().stream().map(ObservedPod::name)).toList();
        var found = s.record().unsettled().stream().filter(Instance::ungated).map(Instance::pod).toList();
        return "spec.run is Stopped. " + (found.isEmpty()
                ? running.isEmpty() ? "Set it to Always to start the group." : unproven(String.join(", ", running))
                : String.join(", ", found) + " never passed the scheduling gate, and Quorate does"
                        + " not stop such a pod. Delete it to stop it.");
    }

    private static String unproven(String pods) {
        return "There is no proof yet that " + pods + " stopped.";
    }

    private static Optional<Refusal> knowledge(Situation s) {
        if (!s.unknowns().isEmpty()) {
            return passing(Reason.Waiting, "The group waits until its record lists " + Remedies.pods(s.unknowns())
                    + ", which may be running.");
        }
        if (s.contradictory()) {
            return refuse(Reason.Contradiction,
                    "Several instances may be running, and Quorate cannot tell which one is right.");
        }
        return s.quorum().yes()
                ? Optional.empty()
                : passing(Reason.Waiting, "Nothing starts without quorum. " + s.quorum().words());
    }

    /** Something earlier may still be running. */
    private static Optional<Refusal> inTheWay(Situation s) {
        var found = s.record().unsettled(Instance::ungated);
        if (Adoption.node(s).isPresent() && s.ungated().isEmpty()) {
            return Optional.empty();
        }
        if (!found.isEmpty() || !s.ungated().isEmpty()) {
            var names = Stream.concat(found.stream().map(i -> i.pod() + " on " + i.node()),
                    s.ungated().stream().map(p -> p.name() + p.node().map(n -> " on " + n).orElse("")));
            return refuse(Reason.NotGated, "Nothing is started alongside " + names.distinct().sorted()
                    .collect(Collectors.joining(", ")) + ", which never passed the scheduling gate.");
        }
        var earlier = s.record().unsettled(i -> !s.record().rightful(i));
        return earlier.isEmpty()
                ? Optional.empty()
                : passing(Reason.EvidenceMissing, unproven(Remedies.names(earlier)));
    }

    /** A resource that was renamed is the same workload: its old instance and the new one must not run at once. */
    public static Optional<Refusal> undeclared(Situation s) {
        var others = s.record().unsettled(i -> (i.ungated() || s.record().rightful(i)) && !declared(s, i.resource()));
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return others.stream().allMatch(i -> s.pod(i).map(ObservedPod::deleted).orElse(true))
                ? passing(Reason.EvidenceMissing, unproven(Remedies.names(others)))
                : refuse(Reason.UnknownResource, others.stream()
                        .map(i -> i.pod() + " on " + i.node() + " belongs to resource " + i.resource())
                        .collect(Collectors.joining(", "))
                        + ", which is not listed in spec.resources. Add the resource there, or delete the pod.");
    }

    public static boolean declared(Situation s, String resource) {
        return Lists.any(s.declared().workloads(), r -> r.name().equals(resource));
    }

    public static Optional<Refusal> workload(Situation s) {
        var problems = new ArrayList<String>();
        for (var resource : s.declared().workloads()) {
            if (s.state().workload(
                    resource.name()) instanceof Workload.Invalid(List<String> one, Optional<Workload.Valid> _)) {
                problems.addAll(one);
            }
        }
        return problems.isEmpty() ? Optional.empty() : refuse(Reason.InvalidWorkload, Sentences.join(problems));
    }

    private static Optional<Refusal> settling(Situation s) {
        return s.record().held().isPresent() ? Optional.empty() : constraints(s).or(() -> Startup.settling(s));
    }

    private static Optional<Refusal> constraints(Situation s) {
        return Unsatisfiable.why(s.state()).flatMap(why -> refuse(Reason.Contradiction, why))
                .or(() -> Constraints.startAfter(s.state()));
    }

    private static Optional<Refusal> place(Situation s) {
        if (s.record().held().isPresent() || s.successor().isPresent() || Adoption.node(s).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(Lists.any(s.owners(), o -> o.takeOver() == Owner.TakeOver.DELAYED)
                ? Refusal.passing(WHAT, Reason.NoEligibleOwner, nobody(s))
                : Refusal.of(WHAT, Reason.NoEligibleOwner, nobody(s)));
    }

    public static String nobody(Situation s) { return Sentences.join("No owner can take over.", barred(s.owners())); }

    /** Those that cannot take over, each with why. */
    public static String barred(List<Owner> owners) {
        return Sentences.join(owners.stream().filter(Owner::barred).map(Owner::message).toList());
    }

    private static Optional<Refusal> passing(Reason reason, String message) {
        return Optional.of(Refusal.passing(WHAT, reason, message));
    }

    private static Optional<Refusal> refuse(Reason reason, String message) {
        return Optional.of(Refusal.of(WHAT, reason, message));
    }

    /** Why the next step of this resource is not taken; empty if it is, or if nothing is left to do for it. */
    public static Optional<Refusal> obstacle(Situation s, Resource resource) {
        return s.record().unsettled(resource.name()).isEmpty() ? blocked(s, resource) : unopened(s, resource);
    }

    /** Why no pod of this resource can be let through. */
    public static Optional<Refusal> blocked(Situation s, Resource resource) {
        var waits = waits(s, resource);
        if (waits.isPresent()) {
            return waits;
        }
        var pods = candidates(s, resource);
        if (pods.isEmpty()) {
            return Optional.of(switch (s.state().workload(resource.name())) {
                case Workload.Valid next -> NextPod.awaited(s, what(resource), resource, next);
                case Workload.Refused next -> NextPod.refused(s, what(resource), next);
                case Workload.Idle(String why) -> Refusal.of(what(resource), Reason.NothingToRun, why);
                case Workload.Done(String why, boolean _) -> Refusal.of(what(resource), Reason.NothingToRun, why);
                case Workload.Failed(String why, boolean _) -> Refusal.of(what(resource), Reason.NothingToRun, why);
                case Workload.None _,Workload.Invalid _ -> Refusal.of(what(resource), Reason.NoWorkload,
                        "No pod of the group is waiting at the scheduling gate. Label the pod template"
                                + " of one workload with `quorate.io/group: "
                                + s.declared().name()
                                + (resource.name().equals(Resource.MAIN.name())
                                        ? ""
                                        : "` and `quorate.io/resource: " + resource.name())
                                + "`." + unnamed(s));
            });
        }
        var twin = twin(s, resource);
        if (twin.isPresent()) {
            return Optional.of(Refusal.of(what(resource), Reason.EvidenceMissing, Remedies.names(List.of(twin.get()))
                    + " was created by the same workload for resource " + twin.get().resource()
                    + " and is not proven stopped yet."));
        }
        if (pods.size() > 1) {
            return Optional.of(Refusal.of(what(resource), Reason.SeveralPods,
                    pods.stream().map(ObservedPod::name).sorted().collect(Collectors.joining(", "))
                            + " are waiting at the scheduling gate, but only one pod may"
                            + " start. Make the workload remove the others."));
        }
        return otherGates(what(resource), pods.getFirst()).or(() -> unserved(s, what(resource)))
                .or(() -> StartLoop.backoff(s, resource.name(), what(resource)));
    }

    private static String what(Resource resource) { return WHAT + " of " + resource.name(); }

    private static Optional<Refusal> waits(Situation s, Resource resource) {
        var waits = Sequence.waitsFor(s, resource);
        return waits.isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.passing(what(resource), Reason.WaitsForResource,
                        "Resource " + resource.name() + " waits for these resources to be ready: "
                                + String.join(", ", waits) + "."));
    }

    /** An instance of the same workload from when its template named another resource: both must not run at once. */
    private static Optional<Instance> twin(Situation s, Resource resource) {
        return Lists.find(s.record().unsettled(), i -> !i.resource().equals(resource.name())
                && s.state().workload(resource.name()).equals(s.record().workloads().get(i.resource())));
    }

    /** Pods that wait for a resource that there is not. */
    private static String unnamed(Situation s) {
        var others = s.candidates().stream().filter(p -> !declared(s, p.resource())).toList();
        return others.isEmpty()
                ? ""
                : others.stream().map(p -> p.name() + " belongs to resource " + p.resource()).sorted()
                        .collect(Collectors.joining(", ", " ", ", which is not listed in spec.resources."));
    }

    /** Why the gate of a pod that is admitted already is not opened. */
    private static Optional<Refusal> unopened(Situation s, Resource resource) {
        return Lists.find(s.record().unsettled(resource.name()), i -> s.record().rightful(i)
                && s.pod(i).filter(p -> p.gate() && !p.deleted()).isPresent())
                .flatMap(i -> otherGates(what(resource), s.pod(i).orElseThrow()).or(() -> unserved(s, what(resource)))
                        .or(() -> VotingRecordUpdates.awaitedConfirmation(s, i)));
    }

    static List<ObservedPod> candidates(Situation s, Resource resource) {
        return Lists.filter(s.candidates(), p -> p.resource().equals(resource.name()));
    }

    private static Optional<Refusal> otherGates(String what, ObservedPod pod) {
        return pod.otherGates().isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.of(what, Reason.OtherGates, pod.name() + " has other scheduling gates: "
                        + String.join(", ", pod.otherGates()) + ". Quorate releases the pod once they are removed."));
    }

    /** Whether an instance may be started on the claimed node. */
    static boolean serves(Situation s, String name) {
        return unfit(s, name).isEmpty();
    }

    private static Optional<Refusal> unfit(Situation s, String name) {
        if (!s.mayRun(name)) {
            return Optional.of(Refusal.on(name, Reason.OwnerRemoved, "Node " + name + " is no longer in spec.nodes."));
        }
        var node = s.state().node(name);
        var standing = s.state().standing(name);
        if (standing != NodeHealth.ONLINE) {
            return Optional.of(Refusal.on(name, standing.reason(), standing.describe(name)));
        }
        // What the claim let through may run on, on the machine that had the name then.
        return s.record().held().filter(c -> !node.machine().sameMachine(c.machine())).isPresent()
                ? Optional.of(
                        Refusal.on(name, Reason.MachineReplaced,
                                "A different machine has taken the name " + name + " since the node was claimed."))
                : Succession.unfit(s.state(), node).map(u -> u.refusal(name));
    }

    /** Why nothing more is started on the claimed node, though the claim stays. */
    private static Optional<Refusal> unserved(Situation s, String what) {
        return s.record().held().map(Claim::node).flatMap(n -> unfit(s, n)).map(
                b -> Refusal.of(what, b.reason(),
                        "The group has claimed " + s.record().held().get().node() + " but cannot start a pod there. "
                                + b.message()));
    }
}
