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

/** The agents of all nodes, in some schedules: there from the beginning, or installed while groups run; and what befalls them. */
final class NodeAgents {

    private static final int ROUND = 1000;
    private static final int LEASE = 15_000;

    private final World world;
    private final Random random;
    private final AgentNetwork network;
    /** Empty if there never are any. */
    private Optional<LeaseTiming> terms = Optional.empty();
    private boolean installed;
    /** Whether new pods are to do without them, as they are to be taken away. */
    private boolean leaving;
    /** The operator that answers them. */
    private String leader = "one";
    /** By operator, when the agents last synced with it. */
    private final Map<String, Long> ledAt = new HashMap<>();
    /** Since when it has not. */
    private long awaySince = Long.MAX_VALUE;

    NodeAgents(World world) {
        this.world = world;
        random = world.random;
        network = new AgentNetwork(world);
    }

    /** In some schedules. */
    void plan() {
        terms = Optional.of(LeaseTiming.of(Duration.ofSeconds(3 + random.nextInt(8))));
        world.tell(() -> "there are agents, with " + terms.orElseThrow());
        if (random.nextInt(4) > 0) {
            install();
            // They were there before these groups.
            world.server.waiting = true;
        }
    }

    String leader() { return leader; }

    /** When the agents last synced with the operator; empty if they never have. */
    Optional<Long> ledAt(String operator) { return Optional.ofNullable(ledAt.get(operator)); }

    /** Ends the long poll of each connected agent now, as its timeout would within 20 s. */
    void syncNow(SimulatedOperator operator) {
        if (installed && leader.equals(operator.name)) {
            world.everywhere().filter(m -> m.hasAgent() && m.talks()).forEach(m -> m.agent.syncNow(operator));
        }
    }

    boolean installed() { return installed; }

    boolean planned() { return terms.isPresent(); }

    private void install() {
        installed = true;
        world.tell(() -> "agents are installed on all nodes");
    }

    /** What an operator knows of them. */
    Optional<AgentRegistry> book(Supplier<Duration> clock) {
        return terms.map(_ -> new AgentRegistry(uid -> "key of " + uid, terms.filter(_ -> !leaving), clock));
    }

    /** Operators that start from now on have groups run without votes. */
    void leave() {
        leaving = true;
        world.server.waiting = false;
        world.tell(() -> "agents are to be taken away");
    }

    /** An agent was heard. */
    void heard() { world.server.waiting = !leaving; }

    /** A person restarts what has waited for an agent. Once there is no such pod any more, the agents go. */
    private void takeAway() {
        var asking = world.server.pods.values().stream().filter(AgentCsiDriver::hasAgentVolume).toList();
        if (asking.isEmpty()) {
            installed = false;
            terms = Optional.empty();
            world.everywhere().forEach(m -> m.agent = null);
            world.occurred.add(Fault.AGENTS_GONE);
            world.tell(() -> "the agents are taken away");
        } else if (random.nextInt(5) == 0) {
            asking.stream().filter(p -> !Shapes.deleted(p)).findFirst().ifPresent(p -> {
                world.tell(() -> "a person restarts " + p.getMetadata().getUid());
                world.server.delete(p, OptionalLong.empty());
            });
        }
    }

    /** Time passes, second by second where there are agents. */
    void pass(long millis, List<SimulatedOperator> operators, boolean prompt) {
        if (leaving && installed && !operators.isEmpty()) {
            takeAway();
        }
        if (!installed) {
            world.millis += millis;
            return;
        }
        for (var left = millis; left > 0; left -= ROUND) {
            world.millis += Math.min(left, ROUND);
            network.deliver();
            var leads = lead(operators);
            leads.ifPresent(o -> ledAt.put(o.name, world.millis));
            world.everywhere().filter(m -> m.powered && !m.frozen).forEach(m -> round(m, leads, prompt));
            world.judge.check();
        }
    }

    /** Another one leads once this one has not been there for a while, or for no reason at all. */
    private Optional<SimulatedOperator> lead(List<SimulatedOperator> operators) {
        var leads = operators.stream().filter(o -> o.name.equals(leader)).findFirst();
        awaySince = leads.isPresent() ? Long.MAX_VALUE : Math.min(awaySince, world.millis);
        if (!operators.isEmpty() && (world.millis - awaySince > LEASE || random.nextInt(300) == 0)) {
            leader = operators.get(random.nextInt(operators.size())).name;
            world.tell(() -> "agents ask operator " + leader + " now");
        }
        return leads;
    }

    private void round(Machine machine, Optional<SimulatedOperator> leads, boolean prompt) {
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
            leads.ifPresent(machine.agent::ask);
        }
        machine.agent.round();
        if (machine.agent.ended()) {
            away(machine);
            if (machine.permitted().anyMatch(c -> c.permit.isPermanent())) {
                world.occurred.add(Fault.VOTES_FOR_GOOD);
            }
        }
    }

    private void away(Machine machine) {
        var seconds = random.nextInt(2) * random.nextInt(60);
        machine.agent = null;
        machine.agentFrom = world.millis + seconds * 1000L;
        world.tell(() -> "the agent of " + machine.node + " is gone, and away for " + seconds + " s");
    }

    /** @param silent whether the machine may fall silent */
    void trouble(Machine machine, boolean silent) {
        if (!installed) {
            install();
            return;
        }
        var node = machine.node;
        switch (random.nextInt(silent ? 8 : 6)) {
            case 0 -> away(machine);
            case 1 -> {
                if (machine.agent != null) {
                    machine.agent.end(Duration.ofSeconds(random.nextInt(30)));
                    world.tell(() -> "the agent of " + node + " is to end");
                }
            }
            case 2, 3, 4 -> cut(machine);
            case 5 -> loseDisk(machine);
            case 6 -> {
                machine.frozen = !machine.frozen && machine.powered;
                world.tell(() -> node + (machine.frozen ? " stands still" : " goes on"));
            }
            default -> {
                machine.reachable = !machine.reachable;
                world.tell(() -> node + (machine.reachable ? " is reached" : " is not reached") + " by the API server");
            }
        }
    }

    /** It is apart from the other nodes until its votes have run out, or almost. Agents may be replaced by newer ones just then. */
    void disturb(Machine machine) {
        cut(machine);
        if (random.nextInt(3) == 0) {
            world.everywhere().forEach(m -> m.agent = null);
            world.tell(() -> "all agents start anew");
        }
        var lock = terms.map(LeaseTiming::lock).orElseThrow().toMillis();
        machine.apartUntil = world.millis + lock - 2000 + random.nextInt(8000);
    }

    /** From the other nodes: both ways, or one. */
    private void cut(Machine machine) {
        var whole = machine.sends && machine.hears;
        machine.sends = !whole || random.nextInt(3) == 0;
        machine.hears = !whole || !machine.sends || random.nextInt(3) == 0;
        if (whole && machine.sends && machine.hears) {
            machine.sends = false;
            machine.hears = false;
        }
        machine.apartUntil = Long.MAX_VALUE;
        world.tell(() -> machine.node + " sends " + (machine.sends ? "letters" : "none") + " and hears "
                + (machine.hears ? "others" : "nobody"));
    }

    /** It is installed anew, or somebody has only removed the agent's folder. */
    private void loseDisk(Machine machine) {
        var anew = random.nextBoolean();
        if (anew) {
            machine.power(false);
            machine.power(true);
        }
        machine.agent = null;
        machine.disk = disk(machine.node);
        world.occurred.add(Fault.DISK_LOST);
        world.tell(() -> machine.node + (anew ? " is installed anew" : " has lost its agent's folder"));
    }

    Disk disk(String node) { return new Disk(new Member(node, random.nextInt(Integer.MAX_VALUE))); }

    /** A machine that nobody reaches any more, or all do again. */
    void follow(Machine machine) {
        if (random.nextInt(3) > 0) {
            machine.sends = machine.reachable;
            machine.hears = machine.reachable;
        }
    }

    void well(Machine machine) {
        machine.sends = true;
        machine.hears = true;
        machine.frozen = false;
        machine.agentFrom = world.millis;
    }
}
