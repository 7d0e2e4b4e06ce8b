package io.quorate.simulation;

import io.quorate.agents.AgentRegistry;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.port.objects.AgentCsiDriver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;

/** The agents of all nodes and their faults. In a schedule with agents, they are installed at the start or later. */
final class NodeAgents {

    private static final int TICK_MILLIS = 1000;
    private static final Duration WATCHDOG_TIMEOUT = Duration.ofSeconds(5);
    private static final int LEADER_LEASE_MILLIS = 15_000;

    private final World world;
    private final Random random;
    private final AgentNetwork network;
    /** Empty in a schedule without agents. */
    private Optional<LeaseTiming> timing = Optional.empty();
    private boolean installed;
    /** Whether the agents are being removed, so that new pods get no agent volume. */
    private boolean removing;
    /** The name of the operator that the agents sync with. */
    private String leader = "one";
    /** By operator, when the agents last synced with it. */
    private final Map<String, Long> ledAt = new HashMap<>();
    /** Since when that operator has been unreachable. */
    private long leaderAbsentSince = Long.MAX_VALUE;

    NodeAgents(World world) {
        this.world = world;
        random = world.random;
        network = new AgentNetwork(world);
    }

    /** Makes this a schedule with agents. */
    void enable() {
        enable(Duration.ofSeconds(3 + random.nextInt(8)));
    }

    void enable(Duration hold) {
        timing = Optional.of(LeaseTiming.of(hold));
        world.tell(() -> "there are agents, with " + timing.orElseThrow());
        if (random.nextInt(4) > 0) {
            installBeforeGroups();
        }
    }

    void installBeforeGroups() {
        install();
        world.server.waiting = true;
    }

    /** Sets or unsets the chart value {@code agent.watchdog.device} for the operators that start from now on. */
    void setWatchdog(boolean on) {
        timing = timing.map(t -> on ? t.withWatchdog(WATCHDOG_TIMEOUT) : t.withoutWatchdog());
    }

    /** Replaces the machine's agent and guard by ones with a watchdog. */
    SimulatedGuard addWatchdog(Machine machine) {
        var guard = new SimulatedGuard(world, machine);
        machine.guard = Optional.of(guard);
        machine.agent = null;
        return guard;
    }

    void endPacketLoss() { network.reliable = true; }

    String leader() { return leader; }

    /** When the agents last synced with the operator; empty if they never have. */
    Optional<Long> ledAt(String operator) {
        return Optional.ofNullable(ledAt.get(operator));
    }

    /** Ends the long poll of each connected agent now, as its timeout would within 20 s. */
    void syncNow(SimulatedOperator operator) {
        if (installed && leader.equals(operator.name)) {
            world.everywhere().filter(m -> m.hasAgent() && m.talks()).forEach(m -> m.agent.syncNow(operator));
        }
    }

    boolean installed() { return installed; }

    boolean enabled() { return timing.isPresent(); }

    private void install() {
        installed = true;
        world.tell(() -> "agents are installed on all nodes");
    }

    /** The registry for a starting operator; empty in a schedule without agents. */
    Optional<AgentRegistry> newRegistry(Supplier<Duration> clock) {
        return timing.map(_ -> new AgentRegistry(uid -> "key of " + uid, timing.filter(_ -> !removing), clock));
    }

    /** Begins to remove the agents. Operators that start from now on withdraw the votes. */
    void beginRemoval() {
        removing = true;
        world.server.waiting = false;
        world.tell(() -> "the removal of the agents begins");
    }

    /** After an agent has synced, new pods get the agent volume. */
    void onAgentSync() {
        world.server.waiting = !removing;
    }

    /** Restarts pods that have the agent volume, and uninstalls the agents once no such pod is left. */
    private void continueRemoval() {
        var podsWithAgentVolume = world.server.pods.values().stream().filter(AgentCsiDriver::hasAgentVolume).toList();
        if (podsWithAgentVolume.isEmpty()) {
            installed = false;
            timing = Optional.empty();
            world.everywhere().forEach(m -> m.agent = null);
            world.occurred.add(Fault.AGENTS_GONE);
            world.tell(() -> "the agents are uninstalled");
        } else if (random.nextInt(5) == 0) {
            podsWithAgentVolume.stream().filter(p -> !Shapes.deleted(p)).findFirst().ifPresent(p -> {
                world.tell(() -> "a person restarts " + p.getMetadata().getUid());
                world.server.delete(p, OptionalLong.empty());
            });
        }
    }

    /** Advances time, in steps of one second if agents are installed. */
    void advance(long millis, List<SimulatedOperator> operators, boolean prompt) {
        if (removing && installed && !operators.isEmpty()) {
            continueRemoval();
        }
        if (!installed) {
            world.millis += millis;
            return;
        }
        for (var left = millis; left > 0; left -= TICK_MILLIS) {
            world.millis += Math.min(left, TICK_MILLIS);
            network.deliver();
            var currentLeader = electLeader(operators);
            currentLeader.ifPresent(o -> ledAt.put(o.name, world.millis));
            world.everywhere().filter(m -> m.powered && !m.frozen).forEach(m -> tick(m, currentLeader, prompt));
            world.everywhere().forEach(m -> m.guard.ifPresent(SimulatedGuard::tick));
            world.judge.check();
        }
    }

    /** Returns the leader if it is reachable. Leadership changes after its Lease expires, and at random. */
    private Optional<SimulatedOperator> electLeader(List<SimulatedOperator> operators) {
        var currentLeader = operators.stream().filter(o -> o.name.equals(leader)).findFirst();
        leaderAbsentSince = currentLeader.isPresent() ? Long.MAX_VALUE : Math.min(leaderAbsentSince, world.millis);
        if (!operators.isEmpty()
                && (world.millis - leaderAbsentSince > LEADER_LEASE_MILLIS || random.nextInt(300) == 0)) {
            leader = operators.get(random.nextInt(operators.size())).name;
            world.tell(() -> "the agents now sync with operator " + leader);
        }
        return currentLeader;
    }

    private void tick(Machine machine, Optional<SimulatedOperator> currentLeader, boolean prompt) {
        if (machine.apartUntil <= world.millis) {
            machine.apartUntil = Long.MAX_VALUE;
            machine.sends = true;
            machine.hears = true;
        }
        if (machine.agent == null && machine.agentFrom <= world.millis) {
            machine.agent = new SimulatedAgent(machine, network);
        }
        if (machine.agent == null) {
            return;
        }
        if (machine.talks() && (prompt || random.nextInt(10) > 0)) {
            currentLeader.ifPresent(machine.agent::sync);
        }
        machine.agent.tick();
        if (machine.agent.finishShutdown()) {
            stopAgent(machine);
            if (machine.permitted().anyMatch(c -> c.permit.isPermanent())) {
                world.occurred.add(Fault.VOTES_FOR_GOOD);
            }
        }
    }

    private void stopAgent(Machine machine) {
        var seconds = random.nextInt(2) * random.nextInt(60);
        machine.agent = null;
        machine.agentFrom = world.millis + seconds * 1000L;
        world.tell(() -> "the agent of " + machine.node + " exits and stays down for " + seconds + " s");
    }

    /** @param mayLoseHeartbeats whether the fault may also stop the renewals of the node's Lease */
    void injectFault(Machine machine, boolean mayLoseHeartbeats) {
        if (!installed) {
            install();
            return;
        }
        var node = machine.node;
        switch (random.nextInt(mayLoseHeartbeats ? 8 : 6)) {
            case 0 -> stopAgent(machine);
            case 1 -> {
                if (machine.agent != null) {
                    machine.agent.beginShutdown(Duration.ofSeconds(random.nextInt(30)));
                    world.tell(() -> "the agent of " + node + " begins to shut down");
                }
            }
            case 2, 3, 4 -> togglePartition(machine);
            case 5 -> loseDisk(machine);
            case 6 -> {
                machine.frozen = !machine.frozen && machine.powered;
                world.tell(() -> node + (machine.frozen ? " is paused" : " resumes"));
            }
            default -> {
                machine.reachable = !machine.reachable;
                world.tell(() -> node + (machine.reachable ? " can" : " cannot") + " reach the API server");
            }
        }
    }

    /** Partitions a node for about as long as its votes last. Sometimes all agents restart at the same time. */
    void partitionBriefly(Machine machine) {
        togglePartition(machine);
        if (random.nextInt(3) == 0) {
            world.everywhere().forEach(m -> m.agent = null);
            world.tell(() -> "all agents restart");
        }
        var lock = timing.map(LeaseTiming::lock).orElseThrow().toMillis();
        machine.apartUntil = world.millis + lock - 2000 + random.nextInt(8000);
    }

    /** Partitions a node from its peers in one or both directions, or ends its partition. */
    private void togglePartition(Machine machine) {
        var connected = machine.sends && machine.hears;
        machine.sends = !connected || random.nextInt(3) == 0;
        machine.hears = !connected || !machine.sends || random.nextInt(3) == 0;
        if (connected && machine.sends && machine.hears) {
            machine.sends = false;
            machine.hears = false;
        }
        machine.apartUntil = Long.MAX_VALUE;
        world.tell(() -> machine.node + (machine.sends ? " can" : " cannot") + " send vote packets, and "
                + (machine.hears ? "can" : "cannot") + " receive them");
    }

    /** Reinstalls the machine, or only deletes the agent's state directory. */
    private void loseDisk(Machine machine) {
        var reinstalled = random.nextBoolean();
        if (reinstalled) {
            machine.power(false);
            machine.power(true);
        }
        machine.agent = null;
        machine.disk = newDisk(machine.node);
        world.occurred.add(Fault.DISK_LOST);
        world.tell(() -> machine.node + (reinstalled ? " is reinstalled" : " has lost its agent's state directory"));
    }

    AgentDisk newDisk(String node) { return new AgentDisk(new Member(node, random.nextInt(Integer.MAX_VALUE))); }

    /** Usually makes the connectivity of a machine to its peers match its connectivity to the API server. */
    void mirrorApiPartition(Machine machine) {
        if (random.nextInt(3) > 0) {
            machine.sends = machine.reachable;
            machine.hears = machine.reachable;
        }
    }

    void heal(Machine machine) {
        machine.sends = true;
        machine.hears = true;
        machine.frozen = false;
        machine.agentFrom = world.millis;
    }
}
