package io.quorate.e2e.soak;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.Names;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.Nodes;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.cluster.OperatorWrites;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Line;
import io.quorate.e2e.fixture.Observer;
import io.quorate.e2e.fixture.Referee;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestWebhook;
import io.quorate.e2e.fixture.Wire;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.e2e.kwok.StandInAgent;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.soak.SoakPlan.Event;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Twenty nodes that a Job can switch off, forty groups and two operators, to whom everything happens that a
 * {@link SoakPlan} says. Who has nothing to do with it comes back by itself: nodes that were switched off, operators that
 * ended.
 */
final class Soak implements AutoCloseable {

    static final int NODES = 20;
    static final int GROUPS = 40;
    static final int OPERATORS = 2;
    static final Duration DOWN_AFTER = Duration.ofSeconds(12);
    static final Duration DELAY = Duration.ofSeconds(15);
    /** By how much a clock is wrong, in seconds. */
    private static final int WRONG = 300;
    private static final String NAMESPACE = "soak";
    private static final String METHOD = """
            apiVersion: quorate.io/v1alpha1
            kind: FencingMethod
            metadata: {name: power-switch}
            spec: {order: 10, type: Job, timeout: 1m, job: {podTemplate: power-switch}}
            ---
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: power-switch, namespace: %s}
            template:
              spec:
                restartPolicy: Never
                containers: [{name: agent, image: none}]
            """.formatted(Cluster.INSTALLED);
    private static final String RELOCATION = """
            apiVersion: quorate.io/v1alpha1
            kind: Relocation
            metadata: {generateName: %1$s-, namespace: soak}
            spec: {group: %1$s, awayFrom: %2$s, until: "%3$s"}
            """;

    private final ControlPlane plane;
    private final KubernetesClient client;
    private final Groups groups;
    private final SoakReport report;
    private final List<KwokNode> nodes;
    private final List<Wire> wires;
    /** Over the wires: what befalls connections, and not what is said. */
    private final List<Line> lines;
    private final List<OperatorProcess> operators;
    private final Random random;
    /** Nodes that are off or hang because the plan says so. */
    private final Set<KwokNode> down = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService hands = Executors.newScheduledThreadPool(6);
    private final Queue<Event> struck = new ConcurrentLinkedQueue<>();
    private final Queue<String> missed = new ConcurrentLinkedQueue<>();
    private final StandInAgent agent;
    private final Optional<TestWebhook> webhook;
    private final Referee referee;
    private final Observer observer;
    private final long mark;

    Soak(ControlPlane plane, long seed) {
        this.plane = plane;
        client = plane.client();
        groups = new Groups(client, NAMESPACE);
        report = new SoakReport(client, groups);
        random = new Random(seed);
        nodes = IntStream.rangeClosed(1, NODES)
                .mapToObj(i -> new KwokNode(plane, "soak-n%02d".formatted(i), Duration.ofSeconds(2))).toList();
        KwokNode.bootAll(nodes);
        plane.kubectl("create", "namespace", NAMESPACE);
        webhook = Installation.webhookPort(plane).map(port -> new TestWebhook(plane, port));
        agent = new StandInAgent(plane, Cluster.INSTALLED,
                nodes.stream().collect(Collectors.toMap(KwokNode::name, Function.identity())));
        referee = new Referee(client, NAMESPACE, nodes);
        observer = new Observer(plane, NAMESPACE);
        apply(METHOD);
        IntStream.rangeClosed(1, GROUPS).mapToObj("g%02d"::formatted).forEach(this::createGroup);
        mark = plane.audit().mark();
        wires = Stream.generate(() -> new Wire(plane)).limit(OPERATORS).toList();
        lines = wires.stream().map(w -> new Line(w.url())).toList();
        operators = new ArrayList<>(lines.stream().map(this::operator).toList());
    }

    private void apply(String manifest) {
        client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    private void createGroup(String name) {
        var owners = new ArrayList<>(nodes.stream().map(KwokNode::name).toList());
        Collections.shuffle(owners, random);
        var few = owners.subList(0, random.nextInt(4) == 0 ? 5 : 3);
        apply(Scene.GROUP.replace("{name: db}", "{name: " + name + ", namespace: soak}").replace("$1, $2, $3",
                String.join(", ", few)));
        apply(Scene.STATEFUL_SET.replace("{name: db}", "{name: db, namespace: soak}").replace(": db", ": " + name));
    }

    private OperatorProcess operator(Line line) {
        return OperatorProcess.start(plane, Cluster.INSTALLED, Map.of("QUORATE_WATCH_NAMESPACES", NAMESPACE,
                "QUORATE_NODE_DOWN_AFTER", DOWN_AFTER.toSeconds() + "s", "QUORATE_MASS_SILENCE_DELAY",
                DELAY.toSeconds() + "s", "QUORATE_KUBELET_MANAGERS", "kubelet,kwok", "KUBECONFIG", credentials(line)));
    }

    private String credentials(Line line) {
        return line.over(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate")).toString();
    }

    /** In place of the one that there is. */
    private synchronized void misdate(int number) {
        operators.get(number).kill();
        operators.set(number, OperatorProcess.start(plane, Cluster.INSTALLED, WrongClock.class,
                Map.of("KUBECONFIG", credentials(lines.get(number))), Cluster.INSTALLED, NAMESPACE,
                Integer.toString(number == 0 ? WRONG : -WRONG)));
    }

    /** Lets everything happen in its time, and then brings back all that is away. */
    void play(List<Event> plan) throws InterruptedException {
        var _ = hands.scheduleWithFixedDelay(() -> attempt("to bring back what ended", this::bringBack), 1, 2,
                TimeUnit.SECONDS);
        var _ = hands.scheduleWithFixedDelay(() -> attempt("to note failovers", report::note), 30, 30,
                TimeUnit.SECONDS);
        var _ = hands.scheduleWithFixedDelay(() -> System.out.printf("soak: %d of %d troubles; broken invariants: %s%n",
                struck.size(), plan.size(), fouls().stream().findFirst().orElse("none")), 1, 1, TimeUnit.MINUTES);
        for (var event : plan) {
            var _ = hands.schedule(() -> attempt(event.toString(), () -> begin(event)), event.at().toMillis(),
                    TimeUnit.MILLISECONDS);
            var _ = hands.schedule(() -> attempt("the end of " + event, () -> end(event)), event.ends().toMillis(),
                    TimeUnit.MILLISECONDS);
        }
        var last = plan.stream().map(Event::ends).max(Duration::compareTo).orElseThrow();
        var _ = hands.schedule(hands::shutdown, last.toMillis() + 1, TimeUnit.MILLISECONDS);
        if (!hands.awaitTermination(last.plus(Scene.PATIENCE).toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("it does not end");
        }
        nodes.forEach(KwokNode::resume);
        bringBack();
    }

    /** While the API server is away much cannot be done; that is part of it. */
    private void attempt(String what, Runnable doing) {
        try {
            doing.run();
        } catch (RuntimeException e) {
            missed.add(what.strip() + ": " + e.getMessage());
        }
    }

    private void begin(Event event) {
        struck.add(event);
        switch (event.trouble()) {
            case NODE_CRASHES -> crash(event.number());
            case NODE_HANGS -> {
                down.add(nodes.get(event.number()));
                nodes.get(event.number()).hang();
            }
            case NODE_REBOOTS -> nodes.get(event.number()).crash();
            case NODE_IS_DELETED -> {
                crash(event.number());
                client.nodes().withName(nodes.get(event.number()).name()).delete();
            }
            case NODE_OBJECT_IS_DELETED -> client.nodes().withName(nodes.get(event.number()).name()).delete();
            case NODE_IS_CALLED_OFF -> new Nodes(client).declareOff(nodes.get(event.number()).name());
            case NODE_IS_CORDONED -> cordon(nodes.get(event.number()).name(), true);
            case OPERATOR_IS_KILLED -> operators.get(event.number()).kill();
            case OPERATOR_IS_PAUSED -> operators.get(event.number()).signal("STOP");
            case OPERATOR_IS_CUT_OFF -> lines.get(event.number()).be(Line.State.CUT);
            case OPERATOR_HEARS_LATE -> lines.get(event.number()).be(Line.State.SLOW);
            case OPERATOR_IS_TOLD_NOTHING -> wires.get(event.number()).be(Wire.State.SILENT);
            case OPERATOR_IS_REFUSED -> wires.get(event.number()).be(Wire.State.REFUSING);
            case OPERATOR_HAS_A_WRONG_CLOCK -> misdate(event.number());
            case OPERATOR_LOSES_ITS_CONNECTIONS -> lines.get(event.number()).die();
            case POD_IS_DELETED -> client.pods().resource(pod(event.number())).delete();
            case POD_IS_FORCED -> client.pods().resource(pod(event.number())).withGracePeriod(0).delete();
            case POD_LOSES_ITS_FINALIZER -> {
                try (var breakglass = plane.clientFor("breakglass")) {
                    breakglass.pods().resource(pod(event.number())).edit(p -> {
                        p.getMetadata().getFinalizers().remove(Names.STOP_PROOF);
                        return p;
                    });
                }
            }
            case GROUP_IS_MOVED -> apply(RELOCATION.formatted(name(event.number()),
                    groups.activeNode(name(event.number())), Instant.now().plusSeconds(30)));
            case API_SERVER_IS_AWAY -> plane.stopApiServer();
            case ETCD_IS_AWAY -> plane.stopEtcd();
        }
    }

    private void end(Event event) {
        switch (event.trouble()) {
            case NODE_CRASHES, NODE_IS_DELETED -> down.remove(nodes.get(event.number()));
            case NODE_HANGS -> {
                nodes.get(event.number()).resume();
                down.remove(nodes.get(event.number()));
            }
            case NODE_OBJECT_IS_DELETED -> nodes.get(event.number()).crash();
            case NODE_IS_CALLED_OFF -> new Nodes(client).trust(nodes.get(event.number()).name());
            case NODE_IS_CORDONED -> cordon(nodes.get(event.number()).name(), false);
            case OPERATOR_IS_PAUSED -> operators.get(event.number()).signal("CONT");
            case OPERATOR_IS_CUT_OFF, OPERATOR_HEARS_LATE -> lines.get(event.number()).be(Line.State.SOUND);
            case OPERATOR_IS_TOLD_NOTHING, OPERATOR_IS_REFUSED -> wires.get(event.number()).be(Wire.State.SOUND);
            case OPERATOR_HAS_A_WRONG_CLOCK -> operators.get(event.number()).kill();
            case API_SERVER_IS_AWAY -> plane.startApiServer();
            case ETCD_IS_AWAY -> plane.startEtcd();
            case NODE_REBOOTS, OPERATOR_IS_KILLED, OPERATOR_LOSES_ITS_CONNECTIONS, POD_IS_DELETED, POD_IS_FORCED,
                    POD_LOSES_ITS_FINALIZER, GROUP_IS_MOVED -> {
                // What ended comes back by itself.
            }
        }
    }

    private void cordon(String node, boolean on) {
        client.nodes().withName(node).patch(PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"unschedulable\":" + on + "}}");
    }

    private void crash(int number) {
        down.add(nodes.get(number));
        nodes.get(number).crash();
    }

    private synchronized void bringBack() {
        for (var number = 0; number < OPERATORS; number++) {
            if (!operators.get(number).alive()) {
                operators.set(number, operator(lines.get(number)));
            }
        }
        nodes.stream().filter(n -> !n.running() && !down.contains(n)).forEach(KwokNode::boot);
        nodes.stream().filter(n -> n.running() && !down.contains(n)).forEach(KwokNode::sync);
    }

    private static String name(int number) { return "g%02d".formatted(number + 1); }

    private Pod pod(int number) { return groups.pods(name(number)).getFirst(); }

    /**
     * What somebody does who looks after the nodes: brings back what is away, takes cordons and errors off, and where a
     * group asks for a person, boots the machine and confirms that the boot is over.
     */
    void mend() {
        groups.all().stream().filter(g -> groups.reason(g.getMetadata().getName(), "Stalled").equals("FenceNeeded"))
                .flatMap(g -> g.getStatus().inDoubt().stream()).forEach(this::settle);
        bringBack();
        client.nodes().list().getItems().stream()
                .filter(n -> n.getSpec().getTaints().stream().anyMatch(t -> "nodeshutdown".equals(t.getValue())))
                .forEach(n -> new Nodes(client).trust(n.getMetadata().getName()));
        client.nodes().list().getItems().stream().filter(n -> Boolean.TRUE.equals(n.getSpec().getUnschedulable()))
                .forEach(n -> cordon(n.getMetadata().getName(), false));
    }

    private void settle(InDoubt instance) {
        var node = nodes.stream().filter(n -> n.name().equals(instance.node())).findFirst().orElseThrow();
        if (node.bootId().equals(instance.bootID())) {
            node.crash();
        } else {
            Command.run(Cli.command("confirm-stopped", node.name(),
                    "--boot-id", instance.bootID(), "--statement", "it was booted"),
                    Map.of("KUBECONFIG", plane.adminKubeconfig().toString()));
        }
    }

    /** What is not as it should be; empty if every group is active. */
    List<String> unwell() { return report.unwell(); }

    /** What broke an invariant, in words. */
    List<String> fouls() {
        return Stream.of(referee.fouls(), observer.fouls()).flatMap(List::stream).toList();
    }

    /** What happened, and how it ended. */
    String report() {
        return report.text(fouls(), struck, missed) + "judged: " + observer.seen() + "\nthe operators' "
                + new OperatorWrites(plane.audit(), mark, Cluster.INSTALLED).summary().strip();
    }

    @Override
    public void close() {
        webhook.ifPresent(TestWebhook::close);
        hands.shutdownNow();
        operators.forEach(OperatorProcess::kill);
        lines.forEach(Line::close);
        wires.forEach(Wire::close);
        agent.close();
        referee.close();
        observer.close();
        nodes.forEach(KwokNode::close);
    }
}
