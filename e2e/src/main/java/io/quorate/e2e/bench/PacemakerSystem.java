package io.quorate.e2e.bench;

import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Pacemaker and Corosync with their default timers, a floating address, and a fence agent that succeeds at once. */
final class PacemakerSystem implements FailoverSystem, AutoCloseable {

    private static final List<Integer> NODES = List.of(5, 6, 7);
    private static final int CLIENT_NODE = 8;
    /** No node has this number, so its address can float. */
    private static final int FLOATING = 9;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final List<RealNode> nodes;
    private final RealNode clientNode;
    private final PostgresData data;
    private final Path setup;
    private final PostgresClient client;

    /** Throws {@link Unmet} if Pacemaker is not installed. */
    static void check() {
        Stream.of("corosync", "pacemakerd", "crm_resource").filter(p -> Command.onPath(p).isEmpty()).findFirst()
                .ifPresent(p -> {
                    throw new Unmet(p
                            + " is not on the PATH: install Debian's packages pacemaker, pacemaker-cli-utils, corosync and"
                            + " resource-agents, or select other cases with --case");
                });
    }

    PacemakerSystem(DatabaseCluster cluster) {
        var network = cluster.network();
        data = PostgresData.create(cluster.plane().dir().resolve("data-pacemaker"));
        var nodeList = NODES.stream()
                .map(n -> "node {\n name: n%d\n nodeid: %d\n ring0_addr: %s\n}".formatted(n, n, network.address(n)))
                .collect(Collectors.joining("\n"));
        setup = Templates.write("pacemaker-node.sh", data.dir(),
                Map.of("DATA", data.dir().toString(), "NODES", nodeList, "ADDRESS",
                        network.address(FLOATING), "BIN", Postgres.programs().toString()));
        nodes = NODES.stream().map(cluster::addBareNode).toList();
        nodes.forEach(this::boot);
        clientNode = cluster.addBareNode(CLIENT_NODE);
        clientNode.boot();
        client = new PostgresClient(clientNode, data, network.address(FLOATING));
    }

    @Override
    public PostgresData data() { return data; }

    @Override
    public PostgresClient client() { return client; }

    @Override
    public RealNode awaitHealthy() {
        return Awaitility.await("Pacemaker is idle, with all nodes online").atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions().until(this::activeNodeIfIdle, Optional::isPresent).orElseThrow();
    }

    private Optional<RealNode> activeNodeIfIdle() {
        var status = nodes.getFirst().shell("crm_resource --wait --timeout 5s && crm_mon -1");
        var online = nodes.stream().map(RealNode::name).collect(Collectors.joining(" ", "Online: [ ", " ]"));
        return nodes.stream().filter(_ -> status.contains(online))
                .filter(node -> status.lines()
                        .anyMatch(line -> line.contains("IPaddr2") && line.endsWith("Started " + node.name())))
                .findFirst();
    }

    @Override
    public Optional<Instant> releasedAfter(Instant failure) { return data.firstFenceAfter(failure); }

    @Override
    public void boot(RealNode node) {
        node.boot();
        var _ = node.shell(setup.toString());
        node.start("corosync", program("corosync"), "-f", "-c", "/run/corosync.conf");
        Awaitility.await("Corosync answers on " + node.name()).atMost(TIMEOUT).ignoreExceptions()
                .untilAsserted(() -> node.shell("corosync-cmapctl -g totem.cluster_name"));
        node.start("pacemaker", program("pacemakerd"), "-f");
    }

    private static String program(String name) { return Command.onPath(name).orElseThrow().toString(); }

    @Override
    public void close() {
        clientNode.close();
        nodes.forEach(RealNode::close);
    }
}
