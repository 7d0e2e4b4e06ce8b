package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.AfterGroupSpec;
import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.FailoverKind;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.api.v1alpha1.StartupKind;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Instance;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.report.Report.Answer;
import io.quorate.observe.workload.PodReading;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether all is as it should be with a group once the faults have ended: active where quorum is and a place for it,
 * suspended or left as it is where not; stopped, or let alone, where people want it so.
 */
final class Wellness {

    private static final Duration LONGEST_BACKOFF = Duration.ofDays(1);

    private final World world;
    private final SimulatedOperator operator;

    Wellness(World world, SimulatedOperator operator) {
        this.world = world;
        this.operator = operator;
    }

    boolean well(String group) {
        var declared = world.server.groups.get(group);
        var report = operator.report(group);
        if (report == null || Groups.deleting(declared)) {
            return false;
        }
        var spec = world.pools.effectiveSpec(group);
        if (spec.run() == RunPolicy.Paused) {
            return true;
        }
        if (spec.owners() != null && spec.nodes().isEmpty()) {
            return world.pools.available().size() < spec.owners().count();
        }
        if (spec.owners() != null && couldReplaceAnOwner(spec, report)) {
            return false;
        }
        if (spec.run() == RunPolicy.Stopped) {
            return stopped(group)
                    && (!report.doubts().isEmpty() || report.condition(ConditionType.Active).reason() == Reason.Stopped
                            || report.condition(ConditionType.Active).reason() == Reason.Suspended);
        }
        var quorate = Votes.owners(spec).stream().filter(this::on).count() >= Votes.needed(spec.quorum(),
                Votes.owners(spec));
        if (quorate) {
            return active(group, report) || triesLater(group) || reportsContradiction(group, report)
                    || mayWait(group, spec)
                            && (report.condition(ConditionType.Stalled).answer() != Answer.TRUE
                                    || asksForItsNode(report) || asksForAGroup(spec, report)
                                    || asksForRoom(group, spec, report));
        }
        if (world.judge.record(group).held().isPresent()
                && !world.judge.record(group).owners().equals(Votes.owners(spec))) {
            // Under the new owner list there is no quorum: the one before rules on, and nothing is started.
            return true;
        }
        return switch (spec.quorum().onLoss()) {
            case Suspend -> stopped(group)
                    && (report.condition(ConditionType.Suspended).answer() == Answer.TRUE
                            || !report.doubts().isEmpty());
            case Freeze -> report.condition(ConditionType.Ready).answer() == Answer.FALSE;
        };
    }

    /** Returns whether an active group still has a standby that is off or excluded, although a node could replace it. */
    private boolean couldReplaceAnOwner(ResourceGroupSpec spec, Report report) {
        var available = world.pools.available();
        return report.condition(ConditionType.Ready).reason() == Reason.Active && !spec.nodes().containsAll(available)
                && spec.nodes().stream()
                        .anyMatch(n -> !available.contains(n) && !report.activeNode().orElseThrow().equals(n));
    }

    /** A part finds no room, and what runs well is not stopped for a place where the group has failed lately. */
    private boolean triesLater(String group) {
        var record = world.judge.record(group);
        var earliest = operator.clock.instant().minus(LONGEST_BACKOFF);
        return record.held().filter(claim -> !world.neighbourhood.room(group, claim.node())
                && here(List.of(world.machines.get(claim.node())), group) > 0
                && record.history().stream().anyMatch(d -> d.left().filter(ReleaseReason::failed).isPresent()
                        && !d.from().equals(claim.node()) && record.owners().contains(d.from())
                        && d.time().isAfter(earliest)))
                .isPresent();
    }

    /** Its node stays off, and it may be nowhere else: somebody has to bring one back. */
    private boolean asksForItsNode(Report report) {
        return report.condition(ConditionType.Stalled).reason() == Reason.NoEligibleOwner
                && report.activeNode().filter(n -> !on(n)).isPresent();
    }

    /** An owner that is on lacks the capacity, and nothing makes room for a gated pod. */
    private boolean asksForRoom(String group, ResourceGroupSpec spec, Report report) {
        return report.condition(ConditionType.Stalled).reason() == Reason.NoEligibleOwner
                && spec.nodes().stream().anyMatch(node -> on(node) && !world.neighbourhood.room(group, node));
    }

    /** It starts after a group that somebody has deleted. */
    private boolean asksForAGroup(ResourceGroupSpec spec, Report report) {
        return report.condition(ConditionType.Stalled).reason() == Reason.WaitsForGroup
                && Optional.ofNullable(spec.constraints())
                        .map(ConstraintsSpec::startAfter).orElse(List.of()).stream()
                        .anyMatch(a -> !world.server.groups.containsKey(a.group()));
    }

    private boolean reportsContradiction(String group, Report report) {
        var justified = report.condition(ConditionType.Stalled).reason() == Reason.Contradiction
                && onlyConstraintsContradict(group);
        if (justified) {
            world.exemptions.add(Exemption.CONSTRAINTS_CONTRADICT);
        }
        return justified;
    }

    /** Whether the group's constraints can never be met, while its pods give no other reason for a contradiction. */
    boolean onlyConstraintsContradict(String group) {
        var open = openPods(group);
        var resources = open.stream().map(PodReading::resource).distinct().count();
        var ambiguous = resources < open.size() || open.size() > 1 && world.judge.record(group).claim().isEmpty();
        return world.neighbourhood.unsatisfiable(group) && !ambiguous && !hasUngatedPod(group);
    }

    /** Whether a pod of the group bypassed the gate, and is neither adopted nor deleted. */
    boolean hasUngatedPod(String group) {
        var record = world.judge.record(group);
        return openPods(group).stream().filter(world.strangers::has)
                .anyMatch(p -> record.instance(p.getMetadata().getUid()).filter(Instance::ungated).isPresent());
    }

    private List<Pod> openPods(String group) {
        return world.server.pods.values().stream()
                .filter(p -> group.equals(Controllers.group(p)) && !Shapes.deleted(p) && ApiServer.open(p)).toList();
    }

    private boolean on(String node) { return world.machines.get(node).powered; }

    private boolean active(String group, Report report) {
        var node = report.activeNode().orElse("");
        var workloads = Groups.resources(world.server.groups.get(group).getSpec()).size();
        return report.condition(ConditionType.Ready).answer() == Answer.TRUE
                && here(world.machines.values(), group) == workloads
                && here(List.of(world.machines.get(node)), group) == workloads;
    }

    private long here(Collection<Machine> machines, String group) {
        return machines.stream().flatMap(m -> m.running(world.millis)).filter(c -> c.group.equals(group))
                .count();
    }

    private boolean stopped(String group) {
        return world.machines.values().stream().filter(Machine::talks).flatMap(m -> m.containers.values().stream())
                .noneMatch(c -> c.group.equals(group));
    }

    /** Whether it has reason to wait: for another group, for its only place, or for room. */
    private boolean mayWait(String group, ResourceGroupSpec spec) {
        var record = world.judge.record(group);
        if (!record.owners().equals(Votes.owners(spec))) {
            // Until the new list is taken over the former one rules.
            return record.owners().stream().filter(world.machines::containsKey).filter(this::on)
                    .count() < Votes.needed(spec.quorum(), record.owners()) || noPlace(group, spec, record.owners());
        }
        return noPlace(group, spec, spec.nodes());
    }

    private boolean noPlace(String group, ResourceGroupSpec spec, List<String> owners) {
        var constraints = Optional.ofNullable(spec.constraints());
        var first = constraints.map(ConstraintsSpec::startAfter).orElse(List.of()).stream().map(AfterGroupSpec::group);
        return first.anyMatch(g -> !ready(g)) || owners.stream().noneMatch(n -> place(group, spec, n));
    }

    private boolean ready(String group) {
        return Optional.ofNullable(world.server.groups.get(group)).map(g -> g.getStatus())
                .map(s -> s.conditions()).orElse(List.of()).stream()
                .filter(c -> Set.of("Ready", "Active").contains(c.getType()) && c.getStatus().equals("True"))
                .count() == 2;
    }

    private boolean place(String group, ResourceGroupSpec spec, String node) {
        var last = world.judge.record(group).claim().map(Claim::node);
        var policy = spec.failover().policy();
        var home = spec.startup() != null && spec.startup().policy() == StartupKind.HomeNode;
        return on(node) && (policy != FailoverKind.Never || last.filter(spec.nodes()::contains).map(node::equals)
                .orElse(true)) && (!home || node.equals(spec.nodes().getFirst()))
                && world.neighbourhood.beside(group, spec, node) && world.neighbourhood.room(group, node);
    }
}
