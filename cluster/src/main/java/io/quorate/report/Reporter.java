package io.quorate.report;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.owners.Relocations.Phase;
import io.quorate.core.report.Report;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.state.NodeHealth;
import io.quorate.observe.Observation;
import io.quorate.port.Api;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The one place that writes a status: compares, and writes once, under the version the group was read at. */
public final class Reporter {

    private static final String REFUSED = "WriteRefused";
    /** Reasons of {@code Ready} that a person should hear of. */
    private static final Set<String> GRAVE = Set.of("FenceNeeded", "InvalidWorkload", "RecordUnreadable",
            "SpecUnreadable", "Contradiction", "AllOwnersAvoided", "VotesMissing", "InvalidExpression",
            "OwnersPending", "InvalidWindow", "PodRefused", "OwnersGone", REFUSED);

    private final Api api;
    private final Clock clock;
    private final Events events;

    public Reporter(Api api, Clock clock, Events events) {
        this.api = api;
        this.clock = clock;
        this.events = events;
    }

    /** Returns a copy that writes the status through another API. */
    public Reporter using(Api other) {
        return new Reporter(other, clock, events);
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
        return StatusView.of(report, seen.group(), now).equals(seen.group().getStatus())
                && seen.relocations().stream().allMatch(r -> report.asked().stream()
                        .filter(a -> a.relocation().equals(r.getMetadata().getName()))
                        .allMatch(a -> RelocationView.of(a.phase(), a.message(), r, now).equals(r.getStatus())));
    }

    /** Whether the group was told to be ready. */
    public static boolean saysReady(ResourceGroup group) {
        return Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::conditions).orElse(List.of()).stream()
                .anyMatch(c -> "Ready".equals(c.getType()) && "True".equals(c.getStatus()));
    }

    /** What there is to tell where the API server refuses the next step, until a person has seen to it. */
    public static Report refused(Report report, String why) {
        var told = refusal(why);
        return new Report(report.activeNode(), report.epoch(), report.quorum(), report.owners(), report.avoided(),
                report.resources(), report.doubts(), report.asked(), report.history(), report.recovery(),
                report.conditions().stream().map(c -> switch (c.type()) {
                    case "Ready" -> new Condition(c.type(), Answer.FALSE, REFUSED, told);
                    case "Stalled" -> new Condition(c.type(), Answer.TRUE, REFUSED, told);
                    default -> c;
                }).toList());
    }

    private static String refusal(String why) { return "the API server rejected the operator's next write: " + why; }

    /** Tells the same of a group that was not looked at yet. */
    public void refused(ResourceGroup group, String why) {
        stalled(group, REFUSED, refusal(why));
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
        stalled(group, "SpecUnreadable", why
                + "; Quorate does not manage this group, and its running pods keep running. To resume, "
                + Events.TO_BE_READ);
    }

    private void stalled(ResourceGroup group, String reason, String message) {
        write(StatusView.with(List.of(new Condition("Stalled", Answer.TRUE, reason, message),
                new Condition("Ready", Answer.FALSE, reason, message)), group, clock.instant()), group);
    }

    boolean tell(Report report, ResourceGroup group) {
        var written = write(StatusView.of(report, group, clock.instant()), group);
        if (written) {
            FailoverMeter.count(report, group);
        }
        return written;
    }

    private boolean write(ResourceGroupStatus next, ResourceGroup group) {
        if (next.equals(group.getStatus())) {
            return false;
        }
        var before = group.getStatus();
        var changed = new ResourceGroup();
        changed.setMetadata(group.getMetadata());
        changed.setSpec(group.getSpec());
        changed.setStatus(next);
        api.updateStatus(changed);
        announce(before, next, group);
        return true;
    }

    /** Owners that do not exist. */
    private static List<String> missing(ResourceGroupStatus status) {
        return Optional.ofNullable(status.owners()).orElse(List.of()).stream()
                .filter(o -> NodeHealth.NO_NODE.reason().equals(o.reason())).map(OwnerStatus::node).toList();
    }

    private void announce(ResourceGroupStatus before, ResourceGroupStatus next, ResourceGroup group) {
        var missing = new ArrayList<>(missing(next));
        missing.removeAll(Optional.ofNullable(before).map(Reporter::missing).orElse(List.of()));
        if (!missing.isEmpty()) {
            events.tell(group, true, "OwnerMissing", "spec.nodes lists " + String.join(" and ", missing) + ", but the"
                    + " cluster has no such node; correct spec.nodes or add the node");
        }
        var was = Optional.ofNullable(before).map(ResourceGroupStatus::conditions).orElse(List.of()).stream()
                .filter(c -> "Ready".equals(c.getType())).map(c -> c.getReason()).filter(Objects::nonNull)
                .findFirst();
        next.conditions().stream().filter(c -> c.getType().equals("Ready") && !was.equals(Optional.of(c.getReason())))
                .findFirst()
                .ifPresent(c -> events.tell(group, GRAVE.contains(c.getReason()), c.getReason(), c.getMessage()));
    }
}
