package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.LivenessTiming;
import io.quorate.observe.node.Nodes;
import io.quorate.watch.CacheEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One cluster: the API server, what really runs on its machines, and the true time. */
final class World {

    static final String NAMESPACE = "shop";
    static final String SYSTEM = "quorate-system";
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int TICK = 2000;

    final List<String> story = new ArrayList<>();
    final Random random;
    final ApiServer server;
    final Controllers controllers;
    final Groups groups;
    final Suspension suspension = new Suspension(this);
    final Strangers strangers = new Strangers(this);
    final Neighbourhood neighbourhood = new Neighbourhood(this);
    final Pools pools = new Pools(this);
    final Kubelet kubelet;
    final FalseFences falseFences = new FalseFences(this);
    final Judge judge;
    final PowerSwitch power;
    final NodeAgents agents;
    final SelfFencingTracker selfFencing = new SelfFencingTracker(this);
    final LateWriteJudge lateWrites = new LateWriteJudge(this);
    final Map<String, Machine> machines = new TreeMap<>();
    /** Machines whose node has another machine by now. */
    final List<Machine> former = new ArrayList<>();
    /** Nodes that somebody else is about to reboot, and has an object that says so; each name maps to itself. */
    final Map<String, String> remediated = new TreeMap<>();
    final Set<Fault> occurred = EnumSet.noneOf(Fault.class);
    final Set<Exemption> exemptions = EnumSet.noneOf(Exemption.class);
    long millis;
    /** When the API server came back last, after so long that what was silent may not have been. */
    long backAt;
    private final boolean telling;
    private final long apiOffset;
    private int bought;

    World(Random random, boolean telling) {
        this.random = random;
        this.telling = telling;
        apiOffset = random.nextInt(600_000) - 300_000L;
        server = new ApiServer(() -> START.plusMillis(millis + apiOffset));
        controllers = new Controllers(server);
        groups = new Groups(this);
        kubelet = new Kubelet(server, random, controllers, occurred::add);
        judge = new Judge(this);
        power = new PowerSwitch(this);
        agents = new NodeAgents(this);
        server.recorded = judge::recorded;
        server.patched = judge::patched;
        server.outdated = () -> occurred.add(Fault.STALE_READ);
    }

    void tell(Supplier<String> line) {
        if (telling) {
            story.add(line.get());
        }
    }

    Machine buy(String node) {
        bought++;
        var machine = new Machine(node, "m" + bought,
                new InetSocketAddress(InetAddress.ofLiteral("10.0.0." + bought), 7412),
                random.nextInt(7_200_000) - 3_600_000L, random.nextInt(1001) - 500,
                new Machine.Pace(0.985 + random.nextInt(31) / 1e3, Duration.ofMillis(random.nextInt(900))));
        machine.disk = agents.newDisk(node);
        machines.put(node, machine);
        return machine;
    }

    void taint(String node, boolean on) {
        if (server.nodes.containsKey(node) && tainted(node) != on) {
            var spec = new NodeBuilder(server.nodes.get(node)).editSpec()
                    .removeMatchingFromTaints(t -> t.getKey().equals(Controllers.OUT_OF_SERVICE));
            server.store((on
                    ? spec.addNewTaint().withKey(Controllers.OUT_OF_SERVICE).withValue("nodeshutdown")
                            .withEffect("NoExecute").endTaint()
                    : spec).endSpec().build());
        }
    }

    void cordon(String node, boolean on) {
        if (server.nodes.containsKey(node)
                && Boolean.TRUE.equals(server.nodes.get(node).getSpec().getUnschedulable()) != on) {
            server.store(new NodeBuilder(server.nodes.get(node)).editSpec()
                    .withUnschedulable(on ? true : null).endSpec().build());
        }
    }

    /** Whether its Node says that it is Ready. */
    boolean ready(String node) {
        return server.nodes.containsKey(node)
                && Nodes.ready(server.nodes.get(node));
    }

    boolean tainted(String node) {
        return server.nodes.containsKey(node) && Controllers.tainted(server.nodes.get(node));
    }

    Stream<Machine> everywhere() { return Stream.concat(machines.values().stream(), former.stream()); }

    /** Uids of the group's containers that really run. */
    Set<String> running(String group) {
        return everywhere().flatMap(m -> m.running(millis)).filter(c -> c.group.equals(group))
                .map(c -> c.uid).collect(Collectors.toSet());
    }

    Look look(SimulatedOperator operator, String group) {
        return new Look(operator.name, group, millis, running(group), falseFences.knownTo(operator.heartbeats),
                operator.lateness(), operator.foundSilent);
    }

    private long heard(String node) { return kubelet.heard.getOrDefault(node, 0L); }

    /** An operator asks for a node's Lease; the answer may be old by the time it has it. */
    Connection.Question asks(SimulatedOperator operator, String node) {
        var asked = millis;
        return new Connection.Question() {
            private long renewed;

            @Override
            public void served() { renewed = heard(node); }

            @Override
            public void answered() {
                if (Math.max(renewed, backAt) <= asked - SimulatedOperator.DOWN_AFTER.toMillis() * 0.99) {
                    operator.foundSilent.put(node, millis);
                }
                operator.read(node, renewed, millis);
            }
        };
    }

    /** Time passes in small steps, in which everybody but the operators' own work goes on. */
    void pass(int seconds, List<SimulatedOperator> watching, boolean prompt) {
        for (var left = seconds * 1000; left > 0; left -= TICK) {
            agents.advance(Math.min(left, TICK), watching, prompt);
            everywhere().filter(m -> m.bootsAt <= millis).forEach(m -> m.power(true));
            everywhere().forEach(m -> kubelet.pass(m, millis, prompt));
            judge.check();
            for (var operator : watching) {
                operator.informers.deliver(prompt);
                operator.heartbeats.onProbe(operator.heartbeats.now(), server.version());
                for (var lease : server.leases.values()) {
                    if (!operator.informers.isStalled(SimulatedInformers.Kind.LEASES)
                            && (prompt || random.nextInt(10) < 8)) {
                        operator.informers.leases.onLease(CacheEvent.added(lease));
                        var node = lease.getMetadata().getName();
                        operator.read(node, heard(node), millis);
                    }
                }
                if (operator.heartbeats.beginList()) {
                    server.leases.keySet().stream().map(node -> asks(operator, node)).forEach(question -> {
                        question.served();
                        question.answered();
                    });
                    operator.heartbeats.onList(List.copyOf(server.leases.values()), operator.heartbeats.now());
                }
                operator.informers.runTimers();
            }
            others(prompt);
        }
    }

    /** Time passes in which nobody reaches the API server; what runs, runs on. */
    void away(int seconds) {
        agents.advance(seconds * 1000L, List.of(), false);
        if (seconds > LivenessTiming.MAX_GAP.toSeconds()) {
            backAt = millis;
        }
    }

    /** Controllers and the scheduler, each at its own time. */
    void others(boolean prompt) {
        controllers.needs.pass();
        for (var one : List.<Runnable>of(controllers::statefulSets, controllers::replicaSets,
                () -> controllers.scheduler(machines), () -> controllers.nodeMonitor(machines, millis),
                controllers::collector, controllers::others, server::remember, () -> power.pass(prompt))) {
            if (prompt || random.nextInt(10) < 7) {
                one.run();
            }
        }
    }

    /** All of it in one line. */
    String words() {
        var text = new ArrayList<String>();
        text.add("    t=" + millis / 1000 + "s");
        everywhere().forEach(m -> text.add(m.words() + (tainted(m.node) ? " tainted" : "")));
        server.pods.values().forEach(p -> text.add(words(p)));
        server.groups.keySet().forEach(g -> text.add(judge.words(g)));
        return String.join("; ", text);
    }

    private static String words(Pod pod) {
        var meta = pod.getMetadata();
        var node = pod.getSpec().getNodeName();
        return meta.getUid() + (ApiServer.open(pod) ? node == null ? " let through" : " on " + node : " gated")
                + (meta.getFinalizers().isEmpty() ? "" : " held")
                + (!Shapes.deleted(pod) ? "" : meta.getDeletionGracePeriodSeconds() == 0 ? " forced" : " deleted")
                + " " + pod.getStatus().getPhase();
    }
}
