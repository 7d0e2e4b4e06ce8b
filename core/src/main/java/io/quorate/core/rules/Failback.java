package io.quorate.core.rules;

import io.quorate.core.owners.Constraints;
import io.quorate.core.owners.FailureBackoff;
import io.quorate.core.owners.FlappingBackoff;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Relocations;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Succession;
import io.quorate.core.owners.UnhealthyNodes;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Refusal.Lasts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Going back to an earlier owner: by itself, once that owner has been up long enough and the calendar allows it. */
public final class Failback {

    /** Two groups whose home is the other's node would else leave for each other's place for ever. */
    private static final Duration AFTER_A_MISS = Duration.ofHours(1);

    private Failback() {}

    /** The owner that the group would rather be on. */
    static Optional<String> target(Situation s, String active) {
        var earlier = earlier(s, active);
        // A move by hand outranks the order.
        if (earlier.isEmpty() || !s.declared().failback().automatic() || Relocations.ruling(s.state()).isPresent()) {
            return Optional.empty();
        }
        return earlier.stream().filter(o -> o.takeOver() == Owner.TakeOver.READY).map(Owner::node)
                .filter(n -> unkept(s, n) <= unkept(s, active))
                .min(Comparator
                        .<String>comparingInt(n -> FailureBackoff.of(s.state(), s.record(), n, "").isPresent() ? 1 : 0)
                        .thenComparingInt(n -> s.state().node(n).room().softTaints().isEmpty() ? 0 : 1)
                        .thenComparingInt(n -> unkept(s, n)));
    }

    private static int unkept(Situation s, String node) { return Constraints.unkept(s.state(), s.state().node(node)); }

    /** Whether the group would go back if there were room. */
    public static boolean wantsRoom(Situation s) {
        return s.declared().failback().automatic() && s.record().held().map(Claim::node).filter(active -> earlier(s,
                active).stream().anyMatch(o -> o.reason() == Reason.NoRoom)).isPresent();
    }

    /** Where the least loaded owner is taken, the others' order means nothing: only the home is better than any. */
    private static List<Owner> earlier(Situation s, String active) {
        var before = Math.max(0, s.list().indexOf(active));
        return s.owners().subList(0, s.declared().failover().kind() == FailoverPolicy.Kind.LEAST_LOADED
                ? Math.min(1, before)
                : before);
    }

    /** Why the group leaves now: nothing is in the way, and it would be given the place that it leaves for. */
    static Optional<ReleaseReason> due(Situation s, String active) {
        return target(s, active).filter(t -> refusal(s, t).isEmpty())
                .filter(t -> s.with(s.record().release(ReleaseReason.Failback, s.state().now())).successor()
                        .filter(t::equals)
                        .isPresent())
                .map(t -> ReleaseReason.Failback);
    }

    /** Why the group is not back yet; empty if it is where it wants to be, or goes at once. */
    public static Optional<Refusal> waits(Situation s) {
        return s.record().held().map(Claim::node).flatMap(n -> target(s, n)).flatMap(t -> refusal(s, t));
    }

    /** Why the group stays away from an earlier owner that could take it; empty if there is none, or it goes there. */
    public static Optional<Refusal> stays(Situation s) {
        var active = s.record().held().map(Claim::node).filter(s::online).filter(n -> s.quorum().yes());
        return waits(s).or(() -> active.flatMap(a -> Lists.find(earlier(s, a),
                o -> o.takeOver() == Owner.TakeOver.READY).flatMap(o -> stays(s, a, o.node()))));
    }

    private static Optional<Refusal> stays(Situation s, String active, String earlier) {
        var what = "Failback to " + earlier;
        if (!s.declared().failback().automatic()) {
            return Optional.of(Refusal.of(what, Reason.FailbackNever, "spec.failback.policy is Never."));
        }
        if (Relocations.ruling(s.state()).isPresent()) {
            return Optional
                    .of(Refusal.of(what, Reason.Relocation, "A Relocation currently determines where the group runs."));
        }
        if (target(s, active).isEmpty()) {
            return Optional.of(Refusal.of(what, Reason.LessPreferred,
                    "Node " + active + " satisfies more of the preferred constraints."));
        }
        return due(s, active).isEmpty()
                ? Optional.of(Refusal.of(what, Reason.LessPreferred,
                        "The group would start on a different owner, which"
                                + " satisfies more of the preferred constraints."))
                : ClaimReview.unplanned(s, ReleaseReason.Failback).map(r -> r.to(what));
    }

    /** Why not now; empty if nothing is in the way. */
    static Optional<Refusal> refusal(Situation s, String target) {
        var policy = s.declared().failback();
        var what = "Failback to " + target;
        var up = s.state().node(target).record().filter(r -> r.recovery() == NodeRecord.Recovery.UP);
        if (up.isEmpty()) {
            return Optional.of(Refusal.of(what, Reason.NotUp, "Node " + target + " is not recorded as up yet."));
        }
        var struck = Succession.struck(s.state(), target, what)
                .or(() -> UnhealthyNodes.refusal(s.state().node(target), what));
        if (struck.isPresent()) {
            return struck;
        }
        var flapping = FlappingBackoff.of(s.state(), target, what);
        if (flapping.isPresent()) {
            return flapping;
        }
        var failed = FailureBackoff.of(s.state(), s.record(), target, what);
        if (failed.isPresent()) {
            return failed;
        }
        var softTaint = Succession.softTaint(s.state(), target, what);
        if (softTaint.isPresent()) {
            return softTaint;
        }
        var again = s.record().history().stream().findFirst()
                .filter(d -> d.left().filter(ReleaseReason.Failback::equals).isPresent() && d.from().equals(d.to()))
                .map(d -> d.time().plus(AFTER_A_MISS)).filter(t -> t.isAfter(s.state().now()));
        if (again.isPresent()) {
            return again.map(t -> Refusal.until(what, Reason.PlaceTaken,
                    "During the last failback, " + target + " was no longer available. The next attempt is at " + t
                            + " or later.",
                    t));
        }
        var soaked = up.get().since().plus(policy.soak());
        if (soaked.isAfter(s.state().now())) {
            return Optional.of(Refusal.until(what, Reason.Soaking,
                    "Node " + target + " must stay up until " + soaked + " first.", soaked));
        }
        if (!policy.windowed()) {
            return Optional.empty();
        }
        var window = s.state().surroundings().window();
        if (window.isEmpty()) {
            return Optional.of(Refusal.of(what, Reason.WindowUnknown, "The failback window could not be evaluated."));
        }
        if (window.get().problem().isPresent()) {
            return window.get().problem().map(why -> Refusal.of(what, Reason.WindowUnknown, why));
        }
        return window.get().open()
                ? Optional.empty()
                : Optional.of(new Refusal(what, Reason.WindowClosed,
                        "The group waits for the failback window" + window.get().changesAt()
                                .map(t -> ", which opens at " + t + ".").orElse(", which never opens."),
                        window.get().changesAt().isPresent() ? Lasts.FOR_A_WHILE : Lasts.UNTIL_CHANGED,
                        window.get().changesAt()));
    }
}
