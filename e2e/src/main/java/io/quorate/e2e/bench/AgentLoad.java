package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.OperatorMetrics;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Parallel;
import io.quorate.e2e.process.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** {@code e2e/bench agents}: what many agents cost the operator, at rest and after a change of leader. Their nodes send no heartbeats. */
final class AgentLoad implements DemoStory {

    private static final String NAMESPACE = "quorate-system";
    private static final String ACCOUNT = "quorate-agent";
    private static final Duration REST = Duration.ofMinutes(1);

    private record Replica(OperatorProcess process, int agentPort, OperatorMetrics metrics) {}

    private final int size;
    private final ControlPlane plane;
    private final Timeline timeline;
    private final Check check;
    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final List<SimulatedAgent> agents = new CopyOnWriteArrayList<>();
    private final List<String> rows = new ArrayList<>();

    AgentLoad(int size, ControlPlane plane, Path chart, Timeline timeline) {
        this.size = size;
        this.plane = plane;
        this.timeline = timeline;
        check = new Check(timeline, () -> {}, Duration.ofMinutes(5));
        Installation.install(plane, chart, NAMESPACE, "--set", "agent.operatorURL=https://127.0.0.1:1", "--set",
                "agent.nodeSelector.none=none");
    }

    @Override
    public List<String> play() {
        timeline.does("Start an operator and " + size + " agents, and then a standby");
        var leader = startReplica();
        check.becomes("The operator has published its CA", () -> caBundle().isEmpty() ? "no bundle; " : "");
        var tls = context(trustManagers(caBundle()));
        Parallel.each(0, size, i -> agents.add(new SimulatedAgent(i, token(i), tls, this::anyPort)));
        awaitServedBy(leader);
        var standby = startReplica();
        measureRest(leader);

        timeline.does("Kill the leader");
        var holder = leaseHolder();
        var killedAt = Instant.now();
        leader.process().kill();
        check.becomes("The standby leads",
                () -> leaseHolder().isEmpty() || leaseHolder().equals(holder) ? "not yet; " : "");
        var changedAt = Instant.now();
        awaitServedBy(standby);
        var times = agents.stream().map(a -> Duration.between(changedAt, a.served().orElseThrow().since())).sorted()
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

    private long polls() { return agents.stream().mapToLong(SimulatedAgent::polls).sum(); }

    private static double seconds(Duration time) { return time.toMillis() / 1000.0; }

    private Replica startReplica() {
        var ports = Ports.choose();
        var replica = new Replica(
                OperatorProcess.start(plane, NAMESPACE, Map.of("QUORATE_AGENT_PORT", Integer.toString(ports.peer()),
                        "QUORATE_AGENT_HOST", "127.0.0.1", "QUORATE_HTTP_PORT", Integer.toString(ports.api()))),
                ports.peer(),
                new OperatorMetrics(ports.api()));
        replicas.add(replica);
        return replica;
    }

    /** A Service keeps routing to a lost replica for a while. */
    private int anyPort() {
        return replicas.get(ThreadLocalRandom.current().nextInt(replicas.size())).agentPort();
    }

    private void awaitServedBy(Replica replica) {
        check.becomes("The leader serves all agents", () -> Check.differs("the number served",
                agents.stream().flatMap(a -> a.served().stream()).filter(s -> s.port() == replica.agentPort()).count(),
                (long) size));
    }

    private String leaseHolder() {
        var holder = plane.client().leases().inNamespace(NAMESPACE).withName("quorate").get().getSpec()
                .getHolderIdentity();
        return holder == null ? "" : holder;
    }

    private String caBundle() {
        return plane.client().configMaps().inNamespace(NAMESPACE).withName("quorate-agents").get().getData()
                .get("ca.crt");
    }

    /** Creates a node and a pod on it, and returns a token that is bound to that pod. */
    private String token(int number) {
        var client = plane.client();
        var name = "node-%04d".formatted(number);
        client.resource(new NodeBuilder().withNewMetadata().withName(name).endMetadata().build()).create();
        var pod = client
                .resource(new PodBuilder().withNewMetadata().withNamespace(NAMESPACE).withName(name).endMetadata()
                        .withNewSpec()
                        .withNodeName(name).withServiceAccountName(ACCOUNT).addNewToleration().withOperator("Exists")
                        .endToleration()
                        .addNewContainer().withName("agent").withImage("none").endContainer().endSpec().build())
                .create();
        return client.serviceAccounts().inNamespace(NAMESPACE).withName(ACCOUNT)
                .tokenRequest(new TokenRequestBuilder().withNewSpec().withAudiences("quorate")
                        .withNewBoundObjectRef("v1", "Pod", name, pod.getMetadata().getUid()).endSpec().build())
                .getStatus().getToken();
    }

    private static TrustManager[] trustManagers(String pem) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("operator", CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SSLContext context(TrustManager[] trust) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String costsAre() {
        return "Results on %d cores, shared by the control plane, the operators and the agents:"
                .formatted(Runtime.getRuntime().availableProcessors());
    }

    @Override
    public List<String> costs() { return List.copyOf(rows); }

    @Override
    public Duration firstReady() { return Duration.ZERO; }

    @Override
    public void look() {
        // There are no groups to show.
    }

    @Override
    public List<String> toTry() { return List.of("kubectl -n " + NAMESPACE + " get lease quorate"); }

    @Override
    public void close() {
        agents.forEach(SimulatedAgent::close);
        replicas.forEach(replica -> replica.process().close());
    }
}
