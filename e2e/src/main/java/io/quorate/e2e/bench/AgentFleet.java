package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.e2e.cluster.ClientTls;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.process.Parallel;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.awaitility.Awaitility;

/** The simulated agents of a cluster. They exchange no votes: all vote for the node that has a group's config, until that node is lost. */
final class AgentFleet implements AutoCloseable {

    /** The chart's values for agents that run outside the cluster. */
    static final List<String> CHART_OPTIONS = List.of("--set", "agent.operatorURL=https://127.0.0.1:1", "--set",
            "agent.nodeSelector.none=none");

    private static final String NAMESPACE = "quorate-system";
    private static final String ACCOUNT = "quorate-agent";

    private final ControlPlane plane;
    private final Map<String, SimulatedAgent> agents = new ConcurrentHashMap<>();
    /** The node that has the votes of each group, by the group's UID. */
    private final Map<String, String> holders = new ConcurrentHashMap<>();

    AgentFleet(ControlPlane plane) {
        this.plane = plane;
    }

    /** Returns the operator's settings for serving these agents on a port. */
    static Map<String, String> operatorSettings(int port) {
        return Map.of("QUORATE_AGENT_PORT", Integer.toString(port), "QUORATE_AGENT_HOST", "127.0.0.1");
    }

    /**
     * Starts an agent for each of these existing nodes.
     *
     * @param service chooses the port of an operator for each connection
     */
    void start(List<String> nodes, IntSupplier service, Check check) {
        check.becomes("The operator has published its CA", () -> caBundle().isEmpty() ? "no bundle; " : "");
        var tls = ClientTls.trusting(caBundle());
        Parallel.each(0, nodes.size(), i -> agents.put(nodes.get(i),
                new SimulatedAgent(i, token(nodes.get(i)), tls, service,
                        assignment -> state(nodes.get(i), assignment))));
    }

    Collection<SimulatedAgent> agents() { return agents.values(); }

    void awaitServedAt(int port, Check check) {
        check.becomes("The leader serves all agents", () -> Check.differs("the number served",
                agents().stream().flatMap(a -> a.served().stream()).filter(s -> s.port() == port).count(),
                (long) agents.size()));
    }

    /** Stops the node's agent, waits for the votes' lock to end, and makes the other agents report that. Returns when the lock ended. */
    Instant lose(String node) {
        agents.remove(node).close();
        // A voter's last report may be older than its vote. The operator would take the votes for free since that report.
        agents().forEach(SimulatedAgent::restartPoll);
        Awaitility.await().pollDelay(LeaseTiming.of(LeaseTiming.DEFAULT_HOLD).lock()).until(() -> true);
        var lockEnd = Instant.now();
        holders.values().removeIf(node::equals);
        agents().forEach(SimulatedAgent::restartPoll);
        return lockEnd;
    }

    private SyncRequest.GroupState state(String node, Assignment assignment) {
        var config = assignment.config();
        config.ifPresent(_ -> holders.put(assignment.groupUid(), node));
        return new SyncRequest.GroupState(assignment.groupUid(), assignment.name(), assignment.epoch(),
                config.map(VotingConfigJson::of).orElse(null), config.isPresent(), assignment.pods(), Set.of(),
                holders.getOrDefault(assignment.groupUid(), ""), assignment.epochToSeal(),
                config.map(_ -> true).orElse(null), Set.of());
    }

    private String caBundle() {
        return plane.client().configMaps().inNamespace(NAMESPACE).withName("quorate-agents").get().getData()
                .get("ca.crt");
    }

    /** Creates a pod on the node, and returns a token that is bound to that pod. */
    private String token(String name) {
        var client = plane.client();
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

    @Override
    public void close() { agents().forEach(SimulatedAgent::close); }
}
