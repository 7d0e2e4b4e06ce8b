package io.quorate.simulation;

import io.quorate.core.record.Claim;
import io.quorate.core.voting.LeaseTiming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Groups with a shared volume, on nodes without a fencing method, at the default timings. No person helps them to recover. */
final class WatchdogPlot implements Plot {

    enum Kind {
        /** Nodes, agents, guards and the network fail. */
        FAULTS,
        /** Nothing fails on a node, so none may be reset. */
        ORDERLY,
        /** The same faults without a watchdog, and groups that accept {@code SelfFenced} anyway. */
        UNPROTECTED
    }

    /** The fields of a spec that the API server would fill in. */
    static final String DEFAULTS = ", quorum: {rule: Majority}, failover: {gracePeriod: 20s}";
    private static final int NODES = 4;
    private static final int RECOVERY_SECONDS = 240;
    private static final int FAILOVER_SECONDS = 90;
    /** How far a slewed clock may deviate; see {@link LeaseTiming}. */
    private static final double MAX_DRIFT = 1 / 12.0;

    private final World world;
    private final Random random;
    private final Kind kind;

    WatchdogPlot(World world, Kind kind) {
        this.world = world;
        this.kind = kind;
        random = world.random;
    }

    /** An operator to which no agent reports starts pods without recording their votes, which is not orderly. */
    @Override
    public int operators() { return kind == Kind.ORDERLY ? 1 : 2; }

    @Override
    public void populate() {
        world.agents.enable(LeaseTiming.DEFAULT_HOLD);
        world.agents.installBeforeGroups();
        world.controllers.sharedVolumes = true;
        world.agents.setWatchdog(kind != Kind.UNPROTECTED);
        if (kind == Kind.ORDERLY) {
            world.agents.endPacketLoss();
        }
        var canFlush = random.nextInt(3) > 0;
        IntStream.rangeClosed(1, NODES).mapToObj(i -> world.buy("n" + i)).forEach(machine -> {
            machine.pace = new Machine.Pace(1 + MAX_DRIFT * (random.nextInt(3) - 1), machine.pace.late());
            if (kind != Kind.UNPROTECTED) {
                world.agents.addWatchdog(machine).canFlush = canFlush;
            }
        });
        var fencing = kind == Kind.UNPROTECTED ? ", fencing: {evidence: [SelfFenced]}" : "";
        IntStream.rangeClosed(1, 1 + random.nextInt(2)).forEach(i -> world.groups.declare("g" + i,
                Groups.spec("nodes: " + owners() + DEFAULTS + fencing), random.nextBoolean(), ""));
    }

    private List<String> owners() {
        var nodes = new ArrayList<>(world.machines.keySet());
        Collections.shuffle(nodes, random);
        return List.copyOf(nodes.subList(0, 3));
    }

    @Override
    public boolean play(int dice, Supplier<Machine> target) {
        if (dice < 71 || dice > 91) {
            return false;
        }
        if (kind != Kind.ORDERLY && dice < 82) {
            fail(target.get());
        } else {
            maintain(target.get());
        }
        return true;
    }

    private void maintain(Machine machine) {
        switch (random.nextInt(8)) {
            case 0 -> drain(machine.node);
            case 1 -> world.machines.keySet().forEach(node -> world.cordon(node, false));
            case 2, 3 -> deletePod();
            case 4, 5 -> changeVoters();
            case 6 -> {
                // An agent that is being removed has no successor.
                if (machine.agent != null && !machine.agent.isShuttingDown()) {
                    world.tell(() -> "agent and guard of " + machine.node + " hand over to their successors");
                    machine.agent = null;
                    machine.guard.filter(SimulatedGuard::isRunning).ifPresent(guard -> guard.exit(0));
                }
            }
            default -> {
                // Without two of its three voters, a group loses its votes.
                if (world.everywhere().allMatch(m -> m.hasAgent() && !m.agent.isShuttingDown())) {
                    world.tell(() -> "the agent of " + machine.node + " is removed");
                    machine.agent.beginShutdown(Duration.ofSeconds(26));
                }
            }
        }
    }

    private void drain(String node) {
        world.tell(() -> node + " is drained");
        world.cordon(node, true);
        world.server.podsBoundNow(node).forEach(pod -> world.server.delete(pod, OptionalLong.empty()));
    }

    private void deletePod() {
        var pods = List.copyOf(world.server.pods.values());
        if (!pods.isEmpty()) {
            var pod = pods.get(random.nextInt(pods.size()));
            world.tell(() -> pod.getMetadata().getUid() + " is deleted");
            world.server.delete(pod, OptionalLong.empty());
        }
    }

    private void changeVoters() {
        var group = "g" + (1 + random.nextInt(world.server.groups.size()));
        var owners = owners();
        world.tell(() -> group + " gets the nodes " + owners);
        world.groups.list(group, owners);
    }

    private void fail(Machine machine) {
        machine.guard.ifPresent(guard -> {
            guard.flushSeconds = random.nextInt(2) * random.nextInt(15);
            guard.rebootSeconds = random.nextInt(2) * random.nextInt(40);
            guard.diesBeforeReset = random.nextBoolean();
        });
        var seconds = 1 + random.nextInt(60);
        var fault = switch (random.nextInt(9)) {
            case 0, 1 -> {
                machine.reachable = false;
                machine.sends = false;
                machine.hears = false;
                machine.volumes.reachesStorage = random.nextBoolean();
                yield "is cut off" + (machine.volumes.reachesStorage ? "" : ", also from the storage");
            }
            case 2 -> {
                machine.reboot(world.millis + 1000L * seconds * random.nextInt(2));
                machine.agentFrom = machine.bootsAt + random.nextInt(30_000);
                yield "reboots";
            }
            case 3 -> {
                machine.agent = null;
                machine.agentFrom = world.millis + seconds * 1000L;
                var both = random.nextBoolean();
                machine.guard.filter(_ -> both).ifPresent(guard -> guard.exit(seconds));
                yield "loses its agent" + (both ? " and guard" : "") + " for " + seconds + " s";
            }
            case 4 -> {
                machine.guard.ifPresent(guard -> guard.exit(seconds / 6));
                yield "loses its guard for " + seconds / 6 + " s";
            }
            case 5 -> {
                machine.hung = machine.powered;
                yield "has a kubelet that hangs";
            }
            case 6 -> {
                machine.agent = null;
                machine.disk.assignments.clear();
                yield "restarts its agent without the stored assignments";
            }
            default -> {
                repair(machine);
                yield "is repaired";
            }
        };
        world.tell(() -> machine.node + " " + fault);
    }

    private void repair(Machine machine) {
        machine.reachable = true;
        machine.hung = false;
        machine.volumes.reachesStorage = true;
        world.agents.heal(machine);
    }

    @Override
    public void disturbVotes(Machine machine) {
        if (kind != Kind.ORDERLY) {
            world.agents.partitionBriefly(machine);
        }
    }

    @Override
    public void recover(SimulatedOperator operator) {
        world.server.groups.keySet().forEach(operator.queue::add);
        pass(operator, random.nextInt(FAILOVER_SECONDS));
        world.tell(() -> "the faults end");
        world.agents.endPacketLoss();
        for (var machine : world.machines.values()) {
            repair(machine);
            world.cordon(machine.node, false);
            machine.guard.ifPresent(guard -> {
                guard.flushSeconds = 0;
                guard.diesBeforeReset = false;
            });
        }
        operator.informers.resumeAll();
        pass(operator, RECOVERY_SECONDS);
        var epochs = epochs();
        pass(operator, 60);
        world.server.groups.keySet().forEach(group -> checkRunning(operator, group, "when the faults have ended"));
        Judge.hold(epochs.equals(epochs()), () -> "6 (progress): the epochs keep growing");
        Judge.hold(kind != Kind.ORDERLY || resets() == 0, () -> "(no needless reset): an orderly event resets a node");
        // Votes that were withdrawn for a partition resume only after a backoff, which can last hours.
        if (kind != Kind.UNPROTECTED && world.server.waiting && !world.judge.record("g1").withoutVotes()) {
            failOver(operator);
        }
    }

    /** Whatever has happened, the watchdog protects the group again, and a node that can flush is not reset. */
    private void failOver(SimulatedOperator operator) {
        var machine = world.machines.get(world.judge.record("g1").held().orElseThrow().node());
        var resetsBefore = resets();
        world.tell(() -> machine.node + " is cut off from all but the storage");
        machine.reachable = false;
        machine.sends = false;
        machine.hears = false;
        machine.apartUntil = Long.MAX_VALUE;
        pass(operator, FAILOVER_SECONDS);
        checkRunning(operator, "g1", "after the loss of " + machine.node);
        Judge.hold(resets() == resetsBefore || !machine.guard.orElseThrow().canFlush,
                () -> "(no needless reset): " + machine.node + " is reset although it could flush");
    }

    private void checkRunning(SimulatedOperator operator, String group, String when) {
        var active = world.judge.record(group).held().map(Claim::node).map(world.machines::get).filter(Machine::talks);
        Judge.hold(active.filter(m -> m.running(world.millis).anyMatch(c -> c.group.equals(group))).isPresent(),
                () -> "6 (progress): " + group + " does not run " + when + ": " + operator.report(group).conditions());
    }

    private void pass(SimulatedOperator operator, int seconds) {
        for (var left = seconds; left > 0; left -= 2) {
            world.pass(2, List.of(operator), true);
            for (var group : world.server.groups.keySet()) {
                for (var passes = 20; passes > 0
                        && (operator.queue.isDue(group) || operator.isReconciling(group)); passes--) {
                    operator.reconcile(group);
                    operator.informers.deliver(true);
                }
            }
        }
        world.tell(world::words);
    }

    private List<Long> epochs() {
        return world.server.groups.keySet().stream().map(group -> world.judge.record(group).epoch()).toList();
    }

    private int resets() { return world.everywhere().flatMap(m -> m.guard.stream()).mapToInt(g -> g.resets).sum(); }
}
