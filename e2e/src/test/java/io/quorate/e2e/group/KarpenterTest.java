package io.quorate.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.SampleVolumes;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestWebhook;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs {@code examples/node-pool.yaml} under Karpenter's KWOK provider. Karpenter would affect the other tests on the shared cluster, so
 * this test runs only on request: {@code -Dkarpenter=DIRECTORY} names its source tree, in which
 * {@code go build -o karpenter-kwok ./kwok} has been run.
 */
@OnCluster
@EnabledIfSystemProperty(named = "karpenter", matches = ".+")
class KarpenterTest {
    private static final String POOL = """
            apiVersion: karpenter.kwok.sh/v1alpha1
            kind: KWOKNodeClass
            metadata: {name: default}
            ---
            apiVersion: karpenter.sh/v1
            kind: NodePool
            metadata: {name: db}
            spec:
              template:
                metadata: {labels: {pool: db, generation: "%d"}}
                spec:
                  requirements: [{key: kubernetes.io/os, operator: In, values: [linux]}]
                  nodeClassRef: {group: karpenter.kwok.sh, kind: KWOKNodeClass, name: default}
                  terminationGracePeriod: 1h
              disruption: {consolidationPolicy: WhenEmpty, consolidateAfter: 0s, budgets: [{nodes: "100%%"}]}
            """;
    /** Karpenter prefers this pool for every pod that does not select the other. */
    private static final String GENERAL_POOL = """
            apiVersion: karpenter.sh/v1
            kind: NodePool
            metadata: {name: general}
            spec:
              weight: 100
              template:
                metadata: {labels: {pool: general}}
                spec:
                  requirements: [{key: kubernetes.io/os, operator: In, values: [linux]}]
                  nodeClassRef: {group: karpenter.kwok.sh, kind: KWOKNodeClass, name: default}
            """;
    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    /** One of the provider's four zones. */
    private static final String ZONE = "test-zone-b";

    private final Map<String, KwokNode> machines = new HashMap<>();

    @Test
    void the_example_gets_its_nodes_and_follows_them_when_they_drift(Scene scene) throws IOException {
        var karpenter = start(scene, Path.of(System.getProperty("karpenter")));
        try (var _ = new TestWebhook(scene.plane(), Installation.drainWebhookPort(scene.plane()))) {
            scene.create(GENERAL_POOL, SampleVolumes.pinned(ZONE_LABEL, ZONE),
                    Files.readString(Path.of("../examples/node-pool.yaml")).replace("orders", "db")
                            .replace("zone-a", ZONE)
                            .replace("/db:1\n", "/db:1\n" + SampleVolumes.IN_POD_TEMPLATE));
            scene.operator();
            for (var generation = 1; generation <= 3; generation++) {
                scene.create(POOL.formatted(generation));
                var label = Integer.toString(generation);
                for (var replaced = 1; replaced <= 3; replaced++) {
                    var expected = replaced;
                    scene.until(expected + " owners are of generation " + label,
                            s -> runMachines(s) && !s.activeNode("db").isEmpty()
                                    && s.client().nodes().withLabel("generation", label).list().getItems().stream()
                                            .filter(n -> s.owners().contains(n.getMetadata().getName()))
                                            .count() >= expected);
                }
            }
            scene.until("the pool has three nodes", s -> runMachines(s) && machines.size() == 3);

            assertThat(scene.owners()).containsExactlyInAnyOrderElementsOf(machines.keySet());
            assertThat(scene.kubectl("get", "pod", "db-0", "-o", "yaml")).contains("claimName: data");
            assertThat(scene.client().nodes().withLabel("karpenter.sh/nodepool").list().getItems())
                    .allSatisfy(n -> assertThat(n.getMetadata().getLabels()).containsEntry("pool", "db")
                            .containsEntry(ZONE_LABEL, ZONE));
            assertThat(scene.events()).filteredOn(e -> e.getInvolvedObject().getKind().equals("ResourceGroup"))
                    .extracting(Event::getReason)
                    .contains("Moved").doesNotContain("VotesMissing", "FailedOver", "Evicted", "NoEligibleOwner");
        } finally {
            karpenter.kill();
        }
    }

    /** Starts a kubelet for each Node that Karpenter has created, and stops those whose Node is gone. */
    private boolean runMachines(Scene scene) {
        var names = scene.client().nodes().withLabel("pool", "db").list().getItems().stream()
                .map(n -> n.getMetadata().getName()).toList();
        names.forEach(name -> machines.computeIfAbsent(name, _ -> scene.addNode(name, Map.of())));
        machines.values().stream().filter(m -> !names.contains(m.name())).forEach(KwokNode::crash);
        machines.keySet().retainAll(names);
        return !names.isEmpty();
    }

    private static ChildProcess start(Scene scene, Path source) {
        scene.kubectl("apply", "--server-side", "-f", source.resolve("kwok/charts/crds").toString(), "-f",
                source.resolve("kwok/apis/crds").toString());
        scene.kubectl("wait", "crd", "--all", "--for=condition=Established");
        var ports = Ports.choose();
        return ChildProcess.start("karpenter", List.of(source.resolve("karpenter-kwok").toString()),
                Map.of("KUBECONFIG", scene.plane().adminKubeconfig().toString(), "DISABLE_LEADER_ELECTION", "true",
                        "SYSTEM_NAMESPACE", scene.namespace(),
                        "METRICS_PORT", Integer.toString(ports.api()), "HEALTH_PROBE_PORT",
                        Integer.toString(ports.peer())),
                scene.plane().log("karpenter"));
    }
}
