package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.OperatorMetrics;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import io.quorate.e2e.process.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** {@code e2e/bench agents}: what many agents cost the operator, at rest and after a change of leader. Their nodes send no heartbeats. */
final class AgentLoad implements DemoStory {

    private static final String NAMESPACE = "quorate-system";

    private static final Duration REST = Duration.ofMinutes(1);

    private record Replica(OperatorProcess process, int agentPort, OperatorMetrics metrics) {}

    private final int size;
    private final ControlPlane plane;
    private final Timeline timeline;
    private final Check check;
    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final AgentFleet fleet;
    private final List<String> rows = new ArrayList<>();

    AgentLoad(int size, ControlPlane plane, Path chart, Timeline timeline) {
        this.size = size;
        this.plane = plane;
        this.timeline = timeline;
        check = new Check(timeline, () -> {}, Duration.ofMinutes(5));
        Installation.install(plane, chart, NAMESPACE, AgentFleet.CHART_OPTIONS.toArray(String[]::new));
        fleet = new AgentFleet(plane);
    }

    @Override
    public List<String> play() {
        timeline.does("Start an operator and " + size + " agents, and then a standby");
        var leader = startReplica();
        var nodes = IntStream.range(0, size).mapToObj("node-%04d"::formatted).toList();
        Parallel.each(0, size, i -> plane.client()
                .resource(new NodeBuilder().withNewMetadata().withName(nodes.get(i)).endMetadata().build()).create());
        fleet.start(nodes, this::anyPort, check);
        fleet.awaitServedAt(leader.agentPort(), check);
        var standby = startReplica();
        measureRest(leader);

        timeline.does("Kill the leader");
        var holder = leaseHolder();
        var killedAt = Instant.now();
        leader.process().kill();
        check.becomes("The standby leads",
                () -> leaseHolder().isEmpty() || leaseHolder().equals(holder) ? "not yet; " : "");
        var changedAt = Instant.now();
        fleet.awaitServedAt(standby.agentPort(), check);
        var times = fleet.agents().stream().map(a -> Duration.between(changedAt, a.served().orElseThrow().since()))
                .sorted()
                .toList();
        rows.add(
                "The standby led %.1f s after the leader was killed. It served half of the agents %.1f s later, and all %.1f s later."
                        .formatted(seconds(Duration.between(killedAt, changedAt)), seconds(times.get(size / 2)),
                                seconds(times.getLast())));
        return check.failures();
    }

    private void measureRest(Replica leader) {
        timeline.does("Leave the agents at rest, and measure the second of two minutes");
        LockSupport.parkNanos(REST.toNanos());
        var requests = leader.metrics().requests();
        var cpu = leader.process().cpuTime();
        var polls = polls();
        LockSupport.parkNanos(REST.toNanos());
        rows.add(
                "At rest, %d agents made %d polls a minute. The operator used %.1f %% of a core, sent %d API requests, and had %s."
                        .formatted(size, polls() - polls,
                                100 * seconds(leader.process().cpuTime().minus(cpu)) / seconds(REST),
                                leader.metrics().requests().since(requests).all(), leader.process().memory()));
    }

    private long polls() { return fleet.agents().stream().mapToLong(SimulatedAgent::polls).sum(); }

    private static double seconds(Duration time) { return time.toMillis() / 1000.0; }

    private Replica startReplica() {
        var ports = Ports.choose();
        var settings = new HashMap<>(AgentFleet.operatorSettings(ports.peer()));
        settings.put("QUORATE_HTTP_PORT", Integer.toString(ports.api()));
        var replica = new Replica(OperatorProcess.start(plane, NAMESPACE, settings),
                ports.peer(),
                new OperatorMetrics(ports.api()));
        replicas.add(replica);
        return replica;
    }

    /** A Service keeps routing to a lost replica for a while. */
    private int anyPort() {
        return replicas.get(ThreadLocalRandom.current().nextInt(replicas.size())).agentPort();
    }

    private String leaseHolder() {
        var holder = plane.client().leases().inNamespace(NAMESPACE).withName("quorate").get().getSpec()
                .getHolderIdentity();
        return holder == null ? "" : holder;
    }

    @Override
    public String costsAre() {
        return "Results on %d cores, shared by the control plane, the operators and the agents:"
                .formatted(Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() { return List.copyOf(rows); }

    @Override
    public List<String> toTry() { return List.of("kubectl -n " + NAMESPACE + " get lease quorate"); }

    @Override
    public void close() {
        fleet.close();
        replicas.forEach(replica -> replica.process().close());
    }
}
