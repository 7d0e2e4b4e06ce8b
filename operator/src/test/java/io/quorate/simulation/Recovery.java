package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Instance;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.PersistedVote;
import io.quorate.observe.node.Nodes;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * All faults end, and a person does what the conditions ask for: the groups become active, and then all is quiet. A group
 * is reconciled only after a trigger or a requeue that it asked for. The periodic reconciliation never runs.
 */
final class Recovery {

    private static final int ROUNDS = 100;
    private static final int QUIET = 3;
    private static final int MOVE_ROUNDS = 4;

    private final World world;
    private final People people;
    private final SimulatedOperator operator;
    private final Wellness wellness;
    private final Set<String> broken = new HashSet<>();
    /** The nodes whose ignored taint was removed in this round. The operator must see that before it is set again. */
    private final Set<String> untainted = new HashSet<>();

    Recovery(World world, People people, SimulatedOperator operator) {
        this.world = world;
        this.people = people;
        this.operator = operator;
        wellness = new Wellness(world, operator);
    }

    void run() {
        faultsEnd();
        world.server.groups.keySet().forEach(operator.queue::add);
        world.server.fences.keySet().forEach(operator.queue::add);
        var quiet = 0;
        for (var round = 0; round < ROUNDS && quiet < QUIET; round++) {
            var writes = world.judge.writes;
            round();
            if (world.server.groups.keySet().stream().allMatch(wellness::well) && world.falseFences.refuted()) {
                operator.informers.resumeAll();
                quiet = writes == world.judge.writes && !isSilenceUndecided() ? quiet + 1 : 0;
            } else {
                person();
            }
            world.tell(world::words);
        }
        for (var group : world.server.groups.keySet()) {
            Judge.hold(wellness.well(group),
                    () -> "6 (progress): " + group + " is not as it should be when the faults have ended: "
                            + operator.report(group).conditions());
        }
        Judge.hold(world.falseFences.refuted(),
                () -> "6 (progress): a fence is believed, and the very boot is heard of");
        Judge.hold(quiet == QUIET, () -> "6 (progress): writes without end");
        checkForLostTriggers();
        if (world.random.nextBoolean()) {
            moveBehindALateCache();
        } else {
            new FailoverPromise(world, operator, this::round).check();
        }
    }

    /** Whether a node is overdue but still within its allowance. Its groups are triggered only at its deadline. */
    private boolean isSilenceUndecided() {
        return !operator.heartbeats.timedOut().containsAll(operator.heartbeats.overdue());
    }

    private void round() {
        world.pass(6, List.of(operator), true);
        List.copyOf(world.server.fences.keySet()).stream().filter(operator.queue::isTriggered).forEach(operator::fence);
        List.copyOf(world.server.groups.keySet()).forEach(this::settle);
        world.judge.check();
    }

    /**
     * Moves a group that other groups depend on while the group cache is stalled. The other groups are idle by now, so only
     * the cache's own event can trigger them. Random faults almost never produce this order of events.
     */
    private void moveBehindALateCache() {
        var named = world.server.groups.keySet().stream().filter(world.neighbourhood::isPlacementTarget)
                .filter(g -> world.judge.record(g).held().isPresent()).toList();
        if (named.isEmpty()) {
            return;
        }
        var group = named.get(world.random.nextInt(named.size()));
        world.tell(() -> group + " is relocated while the group cache is stalled");
        operator.informers.stall(SimulatedInformers.Kind.GROUPS, Duration.ofHours(1));
        world.server.ask(group, null, world.judge.record(group).held().orElseThrow().node(), 3600);
        for (var left = MOVE_ROUNDS; left > 0; left--) {
            round();
        }
        operator.informers.resumeAll();
        checkForLostTriggers();
    }

    private void checkForLostTriggers() {
        world.agents.syncNow(operator);
        var rounds = 0;
        do {
            Judge.hold(rounds++ < ROUNDS, () -> "6 (progress): groups trigger each other without end");
            List.copyOf(world.server.groups.keySet()).forEach(this::settle);
            operator.informers.deliver(true);
            operator.informers.runTimers();
        } while (world.server.groups.keySet().stream().anyMatch(operator.queue::isTriggered));
        List.copyOf(world.server.groups.keySet()).forEach(new LostTriggers(world, operator)::check);
    }

    private void faultsEnd() {
        world.server.relocations.clear();
        world.remediated.clear();
        for (var kind : SimulatedInformers.Kind.values()) {
            if (world.random.nextInt(4) == 0) {
                operator.informers.stall(kind);
                world.tell(() -> operator.name + " is not told of " + kind + " for a while");
            }
        }
        world.server.gating = true;
        List.copyOf(world.server.groups.keySet()).forEach(group -> {
            if (world.server.groups.get(group).getSpec().run() != null && world.random.nextInt(3) > 0) {
                world.groups.run(group, RunPolicy.Always);
            }
        });
        for (var machine : world.machines.values()) {
            var node = machine.node;
            var off = world.random.nextInt(6) == 0;
            machine.reachable = true;
            machine.hung = false;
            machine.unwell = false;
            machine.full = false;
            world.agents.heal(machine);
            machine.power(!off);
            world.cordon(node, false);
            if (off) {
                broken.add(node);
                // A replaced machine of that name would otherwise keep voting for a node that counts as off.
                world.former.stream().filter(m -> m.node.equals(node)).forEach(m -> {
                    m.sends = false;
                    m.apartUntil = Long.MAX_VALUE;
                });
            }
            // Another machine of that name may run on, cut off: then nobody may say that the node is off.
            var allOff = world.everywhere().noneMatch(m -> m.node.equals(node) && m.powered);
            world.taint(node, off && allOff && world.random.nextBoolean());
        }
        world.tell(() -> "the faults end" + (broken.isEmpty() ? "" : ", and " + broken + " stay off"));
    }

    private void settle(String group) {
        if (!operator.queue.isTriggered(group)) {
            return;
        }
        for (var steps = 0; steps < 80; steps++) {
            if (!operator.advance(group)) {
                return;
            }
        }
        throw new AssertionError("invariant 6 (progress): steps without end for " + group);
    }

    /** Does what {@code Stalled} asks for; what is off comes back once nothing of it is in doubt. */
    private void person() {
        untainted.clear();
        var doubtful = new HashSet<String>();
        for (var group : world.server.groups.keySet()) {
            var report = operator.report(group);
            if (report == null) {
                continue;
            }
            report.doubts().forEach(d -> doubtful.add(d.instance().node()));
            var stalled = report.condition(ConditionType.Stalled);
            if (stalled.reason() == Reason.FenceNeeded) {
                proveStopped(group, report);
            } else if (stalled.reason() == Reason.Contradiction && !wellness.onlyConstraintsContradict(group)) {
                people.thinOut(group, wellness.hasUngatedPod(group));
            } else if (report.condition(ConditionType.Exclusive).reason() == Reason.NotGated
                    && !adoptable(group, report)) {
                people.thinOut(group, true);
            } else if (stalled.reason() == Reason.RecordUnreadable && hasForeignRecord(group)) {
                people.discard(group);
            } else if (report.condition(ConditionType.Ready).reason() == Reason.OutOfService) {
                report.activeNode().ifPresent(this::served);
            } else if (report.condition(ConditionType.Ready).reason() == Reason.Starting) {
                forgottenPermanentHolders(group).forEach(broken::remove);
            }
        }
        for (var machine : world.machines.values()) {
            if (doubtful.contains(machine.node) || !machine.powered && broken.contains(machine.node)) {
                continue;
            }
            if (!machine.powered) {
                world.tell(() -> "a person switches " + machine.node + " on");
                machine.power(true);
            }
            // A fence may have switched it on again under the taint.
            world.taint(machine.node, false);
        }
    }

    /**
     * The nodes that hold a vote without expiry from an epoch that the group's rebuilt record no longer knows. Only such a
     * node can release the vote, so {@code KNOWN_ISSUES.md} says to power it on.
     */
    private List<String> forgottenPermanentHolders(String group) {
        var uid = world.server.groups.get(group).getMetadata().getUid();
        var history = world.judge.record(group).history();
        return world.machines.values().stream().map(m -> m.disk).filter(Objects::nonNull)
                .map(disk -> disk.voterState(uid).vote())
                .filter(PersistedVote::isPermanent)
                .filter(vote -> history.stream().noneMatch(d -> d.epoch() == vote.epoch()))
                .flatMap(vote -> vote.holder().stream()).map(Member::node).toList();
    }

    /** Whether what never passed the gate will be taken over where it runs. */
    private boolean adoptable(String group, Report report) {
        var run = world.server.groups.get(group).getSpec().run();
        return (run == null || run == RunPolicy.Always)
                && report.condition(ConditionType.Quorate).answer() == Report.Answer.TRUE
                && world.server.pods.values().stream().filter(world.strangers::has)
                        .filter(p -> group.equals(Controllers.group(p))).map(p -> p.getSpec().getNodeName())
                        .allMatch(n -> n != null && world.machines.get(n).powered);
    }

    /** The taint goes once the node serves again. */
    private void served(String node) {
        if (world.machines.get(node).powered) {
            world.taint(node, false);
        }
    }

    /** Whether the record belongs to an earlier group of the same name. Any other unreadable record is a bug. */
    private boolean hasForeignRecord(String group) {
        var uid = world.server.groups.get(group).getMetadata().getUid();
        return Optional.ofNullable(world.server.maps.get(GroupRecords.name(group)))
                .filter(record -> !uid.equals(record.getData().get("groupUID"))).isPresent();
    }

    /** Follows the runbook for {@code FenceNeeded}. Healthy nodes are touched only if no other node is in doubt. */
    private void proveStopped(String group, Report report) {
        var bound = report.doubts().stream().map(Report.Doubt::instance)
                .filter(i -> pod(i).filter(p -> p.getSpec().getNodeName() == null).isEmpty()).toList();
        var lost = bound.stream().filter(i -> pod(i).isEmpty() || isReplaced(i) || !world.ready(i.node())
                || !world.machines.get(i.node()).talks()).toList();
        var nodes = new HashSet<String>();
        (lost.isEmpty() ? bound : lost).stream().filter(i -> nodes.add(i.node())).forEach(i -> proveStopped(group, i));
    }

    private void proveStopped(String group, Instance instance) {
        var node = instance.node();
        var undeleted = pod(instance).filter(p -> !Shapes.deleted(p));
        if (isReplaced(instance) || node.isEmpty() && pod(instance).isEmpty()) {
            people.forget(group, instance);
        } else if (undeleted.isPresent() && (instance.ungated() || Groups.deleting(world.server.groups.get(group)))) {
            people.giveUp(undeleted.get());
        } else if (node.isEmpty()) {
            world.tell(() -> "a person waits until the node of " + instance.podUid() + " is recorded");
        } else if (!world.server.nodes.containsKey(node)) {
            world.tell(() -> "a person brings " + node + " back");
            broken.remove(node);
            world.machines.get(node).power(true);
        } else if (world.tainted(node) && isTaintContradicted(node)) {
            world.tell(() -> "a person switches " + node + " off and takes the taint away");
            world.machines.get(node).power(false);
            world.taint(node, false);
            untainted.add(node);
        } else if (!untainted.contains(node)) {
            world.tell(() -> "a person switches " + node + " off and says so");
            world.everywhere().filter(m -> m.node.equals(node)).forEach(m -> m.power(false));
            world.taint(node, true);
        }
    }

    private Optional<Pod> pod(Instance instance) {
        return Optional.ofNullable(world.server.pods.get(instance.pod()))
                .filter(p -> p.getMetadata().getUid().equals(instance.podUid()));
    }

    /** Whether the Node object now belongs to another machine than the one that the instance was admitted for. */
    private boolean isReplaced(Instance instance) {
        return Optional.ofNullable(world.server.nodes.get(instance.node()))
                .filter(n -> !Nodes.machine(n).sameMachine(instance.machine())).isPresent();
    }

    private boolean isTaintContradicted(String node) {
        return world.machines.get(node).powered || Optional.ofNullable(world.server.maps.get("node-" + node))
                .flatMap(NodeRecords::parse).filter(r -> !r.contradictedBoot().isEmpty()).isPresent();
    }
}
