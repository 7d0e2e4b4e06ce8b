package io.quorate.report;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.quorate.api.v1alpha1.HeldPod;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.owners.Relocations.Phase;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Decision;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.observe.Observation;
import io.quorate.port.Api;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The one place that writes a status: compares, and writes once, under the version the group was read at. */
public final class Reporter {

    private final Api api;
    private final Clock clock;
    private final Events events;
    private final Function<ResourceGroup, Optional<Report.Condition>> drainCondition;

    public Reporter(Api api, Clock clock, Events events) {
        this(api, clock, events, _ -> Optional.empty());
    }

    /** @param drainCondition gives a group's condition {@code DrainProtected}. The planner leaves it out, as no decision depends on it */
    public Reporter(Api api, Clock clock, Events events,
            Function<ResourceGroup, Optional<Report.Condition>> drainCondition) {
        this.drainCondition = drainCondition;
        this.api = api;
        this.clock = clock;
        this.events = events;
    }

    /** Returns a copy that writes the status through another API. */
    public Reporter using(Api other) {
        return new Reporter(other, clock, events, drainCondition);
    }

    /**
     * Tells what there is to tell; nothing is written if nothing has changed.
     *
     * @return whether the group's status was written
     */
    public boolean tell(Report report, Observation seen) {
        var written = tell(report, seen.group());
        for (var relocation : seen.relocations()) {
            report.asked().stream().filter(a -> a.relocation().equals(relocation.getMetadata().getName()))
                    .forEach(a -> tell(relocation, a.phase(), a.message()));
        }
        return written;
    }

    /** Whether all this has been told. */
    public boolean told(Report report, Observation seen) {
        var now = clock.instant();
        return status(report, seen.group(), now).equals(seen.group().getStatus())
                && seen.relocations().stream().allMatch(r -> report.asked().stream()
                        .filter(a -> a.relocation().equals(r.getMetadata().getName()))
                        .allMatch(a -> RelocationView.of(a.phase(), a.message(), r, now).equals(r.getStatus())));
    }

    /** Reports that the API server rejects a write for a group that has not been planned yet. */
    public void refused(ResourceGroup group, String why) {
        stalled(group, Reason.WriteRefused, "The API server rejected the operator's next write: " + why,
                FailureConditions.ALLOW_WRITE);
    }

    /** Reports that no plan can be computed for the group. */
    public void failing(ResourceGroup group, String why) {
        write(StatusView.with(FailureConditions.unknown(why), FailureConditions.RESTORE_ACCESS, group, clock.instant()),
                group);
    }

    /** Tells how a request by hand stands. */
    public void tell(Relocation relocation, Phase phase, String message) {
        var next = RelocationView.of(phase, message, relocation, clock.instant());
        if (next.equals(relocation.getStatus())) {
            return;
        }
        var changed = new Relocation();
        changed.setMetadata(relocation.getMetadata());
        changed.setSpec(relocation.getSpec());
        changed.setStatus(next);
        api.updateStatus(changed);
    }

    /** Tells that nothing is decided about a group that this version cannot read. */
    public void unreadable(ResourceGroup group, String why) {
        stalled(group, Reason.SpecUnreadable, why
                + "; Quorate does not manage this group, and its running pods keep running. To resume, "
                + Events.TO_BE_READ,
                new Kubectl(group.getMetadata().getNamespace(), group.getMetadata().getName())
                        .editGroup("Remove the setting that the message names, or upgrade Quorate"));
    }

    private void stalled(ResourceGroup group, Reason reason, String message, Remedy remedy) {
        write(StatusView.with(List.of(ConditionType.Stalled.yes(reason, message),
                ConditionType.Ready.no(reason, message)), remedy, group, clock.instant()), group);
    }

    boolean tell(Report report, ResourceGroup group) {
        var moves = CompletedMoves.since(group, report);
        // The summary of a move also says that the group is active again.
        var written = write(status(report, group, clock.instant()), group,
                moves.isEmpty() ? Set.of() : Set.of(Reason.Active));
        if (written) {
            FailoverMeter.count(report, group);
            moves.forEach(move -> events.tell(group, move.action() == Decision.Action.Failover,
                    CompletedMoves.reason(move), CompletedMoves.summary(move, report.history())));
        }
        return written;
    }

    private ResourceGroupStatus status(Report report, ResourceGroup group, Instant now) {
        var conditions = Stream.concat(report.conditions().stream(), drainCondition.apply(group).stream()).toList();
        return StatusView.of(report.withConditions(conditions), group, now);
    }

    private void write(ResourceGroupStatus next, ResourceGroup group) {
        write(next, group, Set.of());
    }

    /** @param reported the reasons of Ready that need no event, because another event covers them */
    private boolean write(ResourceGroupStatus next, ResourceGroup group, Set<Reason> reported) {
        if (next.equals(group.getStatus())) {
            return false;
        }
        var changed = new ResourceGroup();
        changed.setMetadata(group.getMetadata());
        changed.setSpec(group.getSpec());
        changed.setStatus(next);
        api.updateStatus(changed);
        announce(group, changed, reported);
        announceHeldPods(group.getStatus(), next, group);
        return true;
    }

    /** Owners that do not exist. */
    private static List<String> missing(ResourceGroup group) {
        return group.owners().stream().filter(o -> Reason.NodeMissing.matches(o.reason())).map(OwnerStatus::node)
                .toList();
    }

    private void announce(ResourceGroup group, ResourceGroup changed, Set<Reason> reported) {
        var missing = new ArrayList<>(missing(changed));
        missing.removeAll(missing(group));
        if (!missing.isEmpty() && group.getSpec().nodes() != null) {
            events.tell(group, true, "OwnerMissing", "spec.nodes lists " + String.join(" and ", missing) + ", but the"
                    + " cluster has no such node; correct spec.nodes or add the node");
        }
        var ready = changed.condition("Ready").orElseThrow();
        var reason = Reason.valueOf(ready.getReason());
        if (!reported.contains(reason)
                && group.condition("Ready").filter(c -> reason.matches(c.getReason())).isEmpty()) {
            events.tell(group, reason.severity() != Reason.Severity.INFO || changed.holds("Stalled"), reason.name(),
                    ready.getMessage());
        }
    }

    private void announceHeldPods(ResourceGroupStatus before, ResourceGroupStatus next, ResourceGroup group) {
        var known = Optional.ofNullable(before).map(ResourceGroupStatus::heldPods).orElse(List.of());
        for (var held : Objects.requireNonNullElse(next.heldPods(), List.<HeldPod>of())) {
            if (known.stream().noneMatch(k -> held.podUID().equals(k.podUID()))) {
                var pod = new PodBuilder().withNewMetadata().withNamespace(group.getMetadata().getNamespace())
                        .withName(held.pod())
                        .withUid(held.podUID()).endMetadata().build();
                var message = "Group " + group.getMetadata().getName() + " does not start pod " + held.pod() + ": "
                        + held.message();
                List.<HasMetadata>of(group, pod).forEach(about -> events.tell(about, true, "PodHeld", message));
            }
        }
    }
}
