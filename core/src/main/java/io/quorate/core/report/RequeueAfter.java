package io.quorate.core.report;

import io.quorate.core.owners.FlappingBackoff;
import io.quorate.core.owners.Relocations;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Vacancy;
import io.quorate.core.proof.Sequence;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.rules.ClaimReview;
import io.quorate.core.rules.Failback;
import io.quorate.core.rules.FailedStart;
import io.quorate.core.rules.Revocation;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.StartTimeout;
import io.quorate.core.rules.StopOutlook;
import io.quorate.core.rules.Stopping;
import io.quorate.core.rules.Unready;
import io.quorate.core.rules.WorkloadFailure;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** When time alone will change the answer: the soonest of all that the decision waits for. */
public final class RequeueAfter {

    /**
     * A watch may stall without an error, so a group that waits for something also polls.
     */
    private static final Duration WAITING = Duration.ofSeconds(15);

    /** Objects that a group waits for are not watched. */
    private static final Duration FOR_OBJECTS = Duration.ofSeconds(2);

    /** Other pods, which use the capacity that a group would move to, are not watched either. */
    private static final Duration FOR_ROOM = Duration.ofMinutes(1);

    /** Covers a fence or the elections of the control plane. A pod that takes longer is missing for another reason. */
    private static final Duration NEXT_POD_EXPECTED = Duration.ofMinutes(1);
    /** For the short waits of a failover: a Lease renewal, or the next pod. */
    private static final Duration DURING_FAILOVER = Duration.ofSeconds(1);

    private final Situation s;
    private Optional<Duration> soonest = Optional.empty();

    private RequeueAfter(Situation s) {
        this.s = s;
    }

    /** Empty if only an event can change it. */
    public static Optional<Duration> in(Situation s, Report report, List<Refusal> refusals) {
        var again = new RequeueAfter(s);
        again.nodes();
        again.instances();
        again.objects();
        s.record().avoided().forEach(a -> again.at(a.until()));
        for (var node : s.list()) {
            Vacancy.deadline(s, node).ifPresent(again::at);
            var problem = s.state().node(node).room().problem();
            if (problem.isPresent()) {
                again.at(problem.get().leaveAt());
            }
            var backoff = FlappingBackoff.of(s.state(), node, "");
            if (backoff.isPresent()) {
                backoff.get().until().ifPresent(again::at);
            }
        }
        refusals.forEach(r -> r.until().ifPresent(again::at));
        Relocations.ruling(s.state()).ifPresent(r -> again.at(r.until()));
        if (again.wantsRoom(report, refusals)) {
            again.in(FOR_ROOM);
        }
        if (again.awaitsDependency(refusals)) {
            again.in(report.asked().isEmpty() ? FOR_ROOM : WAITING);
        }
        if (Revocation.needsPolling(s) || again.awaitsFirstRenewal() || again.awaitsWatchEvent(report)) {
            again.in(DURING_FAILOVER);
        }
        // Only the agents keep this group running, so check that they still sync.
        if (!s.quorum().yes() && s.holdsVotes()) {
            again.in(WAITING);
        }
        if (again.waits(report) || ClaimReview.urgent(s) || Stopping.lingers(s)) {
            again.in(WAITING);
            s.record().unsettled().forEach(i -> WorkloadFailure.refused(s, i).ifPresent(again::at));
            s.record().unsettled().forEach(i -> FailedStart.deadline(s, i).ifPresent(again::at));
        }
        return again.soonest;
    }

    /** Whether the group would be elsewhere, and an owner has no room for it. */
    private boolean wantsRoom(Report report, List<Refusal> refusals) {
        return Lists.any(s.owners(), o -> o.reason() == Reason.NoRoom) && (Failback.wantsRoom(s)
                || Lists.any(report.asked(), a -> a.phase() == Relocations.Phase.WAITING)
                || Lists.any(refusals, r -> r.reason() == Reason.NoEligibleOwner));
    }

    /** Returns whether a move waits for an object that is not watched. */
    private boolean awaitsDependency(List<Refusal> refusals) {
        return Lists.any(refusals, r -> r.reason() == Reason.DependencyMissing || r.reason() == Reason.VolumeInUse);
    }

    /** Returns whether a seal becomes evidence once the node has missed a renewal. */
    private boolean awaitsFirstRenewal() {
        return Lists.any(s.record().unsettled(), i -> s.halted(i) && s.node(i.node())
                .filter(n -> n.standing(s.state().grace()) == NodeHealth.UNPROVEN
                        && !n.heartbeat().missedFirstRenewal())
                .isPresent());
    }

    /** Returns whether a failover waits for an owner's first heartbeat or for the next pod. Their watches may have died with the node. */
    private boolean awaitsWatchEvent(Report report) {
        var record = s.record();
        if (s.declared().run() != Declaration.Run.ALWAYS
                || report.condition(ConditionType.Ready).answer() == Report.Answer.TRUE) {
            return false;
        }
        if (record.claim().filter(claim -> s.isDown(claim.node())).isEmpty()) {
            return awaitsLaterResource();
        }
        return Lists.any(s.list(),
                name -> s.state().standing(name) == NodeHealth.UNPROVEN
                        && !s.state().node(name).heartbeat().missedFirstRenewal())
                || record.held().isEmpty() && record.unsettled().isEmpty() && s.candidates().isEmpty()
                        && s.state().now().isBefore(record.since().plus(NEXT_POD_EXPECTED));
    }

    /** The workloads of a group start one after the other, each when a watch shows that it can. */
    private boolean awaitsLaterResource() {
        return s.declared().workloads().size() > 1 && s.record().history().stream().findFirst()
                .filter(d -> d.action() == Decision.Action.Failover
                        && s.state().now().isBefore(d.time().plus(NEXT_POD_EXPECTED)))
                .isPresent()
                && Lists.any(s.declared().workloads(), r -> s.record().unsettled(r.name()).isEmpty());
    }

    private void in(Duration time) {
        if (time.isPositive() && soonest.filter(t -> t.compareTo(time) <= 0).isEmpty()) {
            soonest = Optional.of(time);
        }
    }

    private void at(Instant time) { in(Duration.between(s.state().now(), time)); }

    private void nodes() {
        s.list().forEach(this::node);
        // A list that is not taken over yet may wait for its own nodes.
        if (!s.declared().nodes().equals(s.list())) {
            s.declared().nodes().forEach(this::node);
        }
    }

    /** Silence up to the operator's own limit is an event, not looked for here. */
    private void node(String name) {
        var node = s.state().node(name);
        var grace = s.state().grace();
        // The node's record follows its heartbeats, also while this group counts the node as isolated.
        var health = node.standing(grace);
        if (health == NodeHealth.SUSPECT) {
            in(grace.minus(node.notReadyFor()));
        }
        if (node.exists() && !node.heartbeat().isAlive(s.state().downAfter())) {
            in(node.heartbeat().untilSilent(grace));
        }
    }

    private void instances() {
        for (var instance : s.record().unsettled()) {
            if (!s.list().contains(instance.node())) {
                s.node(instance.node()).ifPresent(other -> node(other.name()));
            }
            StartTimeout.deadline(s, instance).ifPresent(this::at);
            Unready.deadline(s, instance).ifPresent(this::at);
            StopOutlook.deadline(s, instance).ifPresent(this::at);
        }
    }

    private void objects() {
        // Jobs are not watched.
        for (var resource : s.state().surroundings().nextPods().scheduled()) {
            if (s.state().workload(resource) instanceof Workload.Valid) {
                in(WAITING);
            }
        }
        for (var resource : s.declared().resources()) {
            if (!resource.workload()) {
                in(Sequence.ready(s, resource) ? WAITING : FOR_OBJECTS);
            }
        }
    }

    /** For something that nobody tells. */
    private boolean waits(Report report) {
        if (s.state().recorded() instanceof Recorded.Unreadable || StartBlockers.workload(s).isPresent()) {
            return true;
        }
        // A fence that nobody says to wait for any more is given up.
        return !report.fences().isEmpty() || s.state().surroundings().refusing().isPresent()
                || Lists.any(s.state().surroundings().nextPods().risks(), r -> r.reason() == Reason.PodRefused)
                || s.declared().run() == Declaration.Run.ALWAYS
                        && (report.condition(ConditionType.Ready).answer() != Report.Answer.TRUE
                                || report.condition(ConditionType.Active).answer() != Report.Answer.TRUE);
    }
}
