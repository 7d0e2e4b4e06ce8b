package io.quorate.e2e.demo;

import static io.quorate.e2e.narrate.Check.differs;

import io.quorate.core.voting.Member;
import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Table;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Ports;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.realnode.Writes;
import io.quorate.record.VotingRecordFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes are lost on which processes really run. Nothing can switch them off: their agents halt what runs there. */
public final class ThreeRealNodes implements DemoStory {

    public static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String NAMESPACE = "real";
    private static final String OPERATOR = "quorate-system";
    private static final String GROUP = "db";

    private final ControlPlane plane;
    private final Path chart;
    private final Timeline timeline;
    private final Table table;
    private final Groups groups;
    private final Check check;
    private final List<RealNode> nodes;
    private final NodePrograms programs;
    private final Writes writes;
    private final Path shared;
    private final List<String> gaps = new ArrayList<>();
    private OperatorProcess operator;
    /** The pod that ran on the node that was lost last. */
    private String old = "";

    ThreeRealNodes(ControlPlane plane, NodeNetwork network, NodePrograms programs, Path chart, Timeline timeline) {
        this.plane = plane;
        this.chart = chart;
        this.timeline = timeline;
        table = new Table(timeline);
        groups = new Groups(plane.client(), NAMESPACE);
        check = new Check(timeline, this::look);
        shared = plane.dir().resolve("shared");
        writes = new Writes(shared.resolve(GROUP));
        nodes = IntStream.rangeClosed(1, NODES.size()).mapToObj(i -> new RealNode(plane, network, programs, i))
                .toList();
        this.programs = programs;
    }

    @Override
    public List<String> play() {
        List.<Runnable>of(this::first, this::second, this::third, this::fourth).forEach(act -> {
            act.run();
            timeline.ends();
        });
        check.holds("No two instances ever wrote at the same time", () -> String.join("; ", writes.fouls()));
        return check.failures();
    }

    @Override
    public String costsAre() { return "Failover times, from the timestamps in the shared file:"; }

    @Override
    public List<String> costs() {
        return List.copyOf(gaps);
    }

    @Override
    public Duration firstReady() { return table.firstReady(); }

    @Override
    public void look() {
        table.show(groups.all());
    }

    @Override
    public List<String> toTry() {
        return List.of("kubectl get rg,pods -n " + NAMESPACE + " -o wide",
                "kubectl -n " + OPERATOR + " logs -l app.kubernetes.io/component=agent -c agent --prefix",
                "tail -f " + writes.file(), "ip link set " + node("n3").link() + " down     # n3 is cut off");
    }

    private void first() {
        timeline.act("1. Three nodes boot, each with a kubelet, containerd and runc. The group db starts on n1.");
        timeline.does("Boot n1, n2 and n3");
        nodes.parallelStream().forEach(RealNode::boot);
        nodes.forEach(RealNode::awaitReady);
        timeline.does("Install the chart and start the operator");
        install();
        check.becomes("The agents of all nodes have connected to the operator", this::missingAgents);
        check.becomes("New group pods need an agent to start",
                () -> differs("the CSIDriver", plane.kubectl("get", "csidriver", "quorate.io", "-o",
                        "jsonpath={.metadata.annotations.quorate\\.io/agents}"), "heard"));
        timeline.does("Create the group db with a StatefulSet that appends ten lines a second to a shared file");
        apply();
        check.becomes("db writes on n1", () -> writesOn("n1"));
        voted("n1");
    }

    private void second() {
        timeline.act("2. n1 loses its network. Its agent freezes the pod's cgroup, and the other nodes vote for n2.");
        timeline.does("Disconnect n1 from the network");
        node("n1").linkDown();
        movesTo("n1", "n2");
        check.holds("n1 is still powered on", () -> node("n1").running() ? "" : "n1 is off; ");
    }

    private void third() {
        timeline.act("3. n1 is reachable again. Its agent kills the frozen pod, and db stays on n2.");
        timeline.does("Reconnect n1");
        node("n1").linkUp();
        check.becomes("No process of the old instance remains on n1",
                () -> node("n1").keeps(old) ? "its cgroup still exists; " : "");
        check.becomes("db has 3 of 3 votes", () -> differs("the vote count", groups.votes(GROUP), "3/3"));
        check.holds("db stays on n2", () -> writesOn("n2"));
        voted("n2");
    }

    private void fourth() {
        timeline.act("4. n2 loses power.");
        timeline.does("Power off n2");
        node("n2").powerOff();
        movesTo("n2", "n1");
    }

    /** The operator runs beside the cluster, and agents reach it there. */
    private void install() {
        var image = OperatorImage.build(programs, plane.dir());
        nodes.parallelStream().forEach(node -> node.load(image));
        var host = URI.create(plane.url()).getHost();
        var port = String.valueOf(Ports.choose().api());
        plane.helm("install", "quorate", chart.toString(), "--namespace", OPERATOR, "--create-namespace", "--set",
                "operator.enabled=false", "--set", Installation.webhookUrl(), "--set",
                "agent.operatorURL=https://" + host + ":" + port, "--set",
                "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                "operator.image.tag=" + OperatorImage.TAG);
        AdmissionPolicies.awaitEnforced(plane.client());
        var settings = new HashMap<>(Map.of("QUORATE_AGENT_PORT", port, "QUORATE_AGENT_HOST", host));
        settings.putAll(Installation.webhookSettings(plane));
        operator = OperatorProcess.start(plane, OPERATOR, settings);
    }

    /** By whose votes a node runs the group. */
    private void voted(String node) {
        check.becomes("db will fail over if " + node + " loses its votes", () -> groups
                .message(GROUP, "ReadyToFailOver").contains("once " + node + " has lost its votes") ? "" : "not yet; ");
        var record = plane.client().configMaps().inNamespace(NAMESPACE).list().getItems().stream()
                .flatMap(m -> Optional.ofNullable(m.getMetadata().getAnnotations()).stream())
                .flatMap(a -> Optional.ofNullable(a.get(VotingRecordFormat.ANNOTATION)).stream()).findFirst()
                .orElseThrow();
        var licence = VotingRecordFormat.read(record).config().orElseThrow();
        timeline.tells("The voters are %s, and a vote is valid for %d s".formatted(
                licence.voters().stream().map(Member::node).collect(Collectors.joining(", ")),
                licence.timing().hold().toSeconds()));
    }

    private void movesTo(String from, String to) {
        var lost = Instant.now();
        var before = writes.last();
        old = before.uid();
        check.becomes("db is active on " + to + ", and its process writes there", () -> writesOn(to));
        check.holds("The evidence is that " + from + " lost its votes and self-fenced",
                () -> differs("evidence", groups.evidence(GROUP), "SelfFenced"));
        var last = writes.lastOf(before);
        var first = writes.firstOf(writes.last());
        var voters = NODES.stream().filter(n -> node(n).votes().contains(to)).collect(Collectors.joining(" and "));
        gaps.add(
                "%s kept writing for %.1f s after the failure. Then %s voted for %s, which began to write %.1f s later, %.1f s after the failure."
                        .formatted(from, seconds(last.since(lost)), voters, to, seconds(last.until(first)),
                                seconds(first.since(lost))));
        timeline.tells(gaps.getLast());
    }

    private void apply() {
        try (var manifest = ThreeRealNodes.class.getResourceAsStream("three-real-nodes.yaml")) {
            var file = plane.dir().resolve("three-real-nodes.yaml");
            Files.writeString(file, new String(manifest.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("$SHARED", shared.toString()).replace("$IMAGE", RealNode.IMAGE));
            plane.kubectl("create", "namespace", NAMESPACE);
            plane.kubectl("apply", "-f", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RealNode node(String name) { return nodes.get(NODES.indexOf(name)); }

    // What is to hold: the difference to it, "" if there is none.

    /**
     * A group skips a node whose agent has not connected yet. The operator reviews each agent's token once, when the
     * agent first connects.
     */
    private String missingAgents() {
        var connected = plane.audit().all().stream()
                .filter(w -> w.resource().equals("tokenreviews") && w.user().contains(OPERATOR) && w.succeeded())
                .count();
        return connected >= NODES.size() ? "" : "only " + connected + " have connected; ";
    }

    private String writesOn(String node) {
        return differs("active node", groups.activeNode(GROUP), node)
                + differs("condition Ready", groups.status(GROUP, "Ready"), "True")
                + differs("the set of nodes with its pods", groups.nodes(GROUP), Set.of(node))
                + differs("the node of the last write", writes.last().node(), node);
    }

    private static double seconds(Duration duration) { return duration.toMillis() / 1000.0; }

    @Override
    public void close() {
        if (operator != null) {
            operator.close();
        }
        nodes.forEach(RealNode::close);
    }
}
