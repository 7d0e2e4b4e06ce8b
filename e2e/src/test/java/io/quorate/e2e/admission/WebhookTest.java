package io.quorate.e2e.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Credentials;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Right;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestWebhook;
import io.quorate.port.client.Connection;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.AgentCsiDriver;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What puts on the gate where the API server has no policy for that; here both can be held against each other. */
@OnOwnCluster
class WebhookTest {

    private static final String ATTACHED = """
            apiVersion: storage.k8s.io/v1
            kind: VolumeAttachment
            metadata: {name: of-a-halted-pod}
            spec: {attacher: example.com, nodeName: n1, source: {persistentVolumeName: data}}
            """;

    private static final List<String> SPECS = Stream.of("", "schedulingGates: [{name: quorate.io/quorum}]",
            "schedulingGates: [{name: example.com/quota}]",
            "schedulingGates: [{name: example.com/a}, {name: quorate.io/quorum}, {name: example.com/b}]",
            "tolerations: [{operator: Exists}]", "volumes: [{name: data, emptyDir: {}}]", "os: {name: windows}", """
                    tolerations: [{key: example.com/gpu, operator: Exists, effect: NoSchedule},
                      {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300},
                      {key: example.com/leaving, operator: Equal, value: soon, effect: NoExecute, tolerationSeconds: 60},
                      {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30},
                      {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}]""")
            .map(more -> "automountServiceAccountToken: false\n  containers: [{name: app, image: none}]\n  " + more)
            .toList();

    @Test
    void it_does_what_the_policy_does_and_no_pod_slips_through_when_one_replaces_the_other(ControlPlane plane) {
        assumeThat(Installation.webhookPort(plane)).as("a cluster that has both").isEmpty();
        // Not one that tries again for a minute what is refused.
        try (var client = Connection.to(Credentials.client(plane.kubeconfig("admin"))).build();
                var watch = new Watch(client)) {
            upgrade(plane, "agent.enabled=true,agent.operatorURL=https://127.0.0.1:1");
            assertThat(created(client, SPECS.getFirst()).getVolumes()).as("no agent was heard").isEmpty();
            eachAgentIsHeard(plane);
            await("new pods wait for agents, too")
                    .until(() -> !created(client, SPECS.getFirst()).getVolumes().isEmpty());
            var byPolicy = SPECS.stream().map(spec -> created(client, spec)).toList();
            upgrade(plane, "admission.gate=Webhook");
            await("nobody answers yet").until(() -> refused(client));
            assertThatThrownBy(() -> created(client, SPECS.getFirst())).hasMessageContaining("gate.quorate.io");
            plane.kubectl("run", "other", "--image=none", "--dry-run=server");

            try (var webhook = new TestWebhook(plane, Installation.webhookPort(plane).orElseThrow())) {
                await("it is trusted").atMost(Scene.PATIENCE).until(() -> !refused(client));
                assertThat(SPECS).map(spec -> created(client, spec)).isEqualTo(byPolicy);

                var before = trusted(client);
                plane.kubectl("-n", Cluster.INSTALLED, "patch", "secret", "quorate-webhook", "--type=merge", "-p",
                        "{\"data\":null}");
                await("another authority is trusted").atMost(Scene.PATIENCE)
                        .until(() -> !trusted(client).equals(before) && !refused(client));

                onlyItsTrustMayChange(plane);
                assertThat(webhook.asked().refused()).isEmpty();
                assertThat(webhook.asked().used()).extracting(Right::what).containsAll(HelmChart.WEBHOOK_RESOURCES);
                upgrade(plane, "admission.gate=Auto");
            }
            await("the policy does it again").atMost(Scene.PATIENCE).until(() -> !refused(client));
            upgrade(plane, "admission.gate=Webhook");
            await("it is the webhook's turn").until(() -> refused(client));
            assertThat(watch.ungated()).isFalse();

            plane.helm("uninstall", "quorate", "--namespace", Cluster.INSTALLED);
            await("nothing of Quorate's holds pods back").atMost(Scene.PATIENCE).until(() -> !refused(client));
        }
        assertThat(plane.kubectl("-n", Cluster.INSTALLED, "get", "secrets,services")).doesNotContain("quorate");
    }

    /** And what was attached for a pod that a node has halted is taken away. */
    private static void eachAgentIsHeard(ControlPlane plane) {
        var before = plane.audit().mark();
        try (var operator = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            var api = new KubernetesApi(operator, Cluster.INSTALLED);
            AgentCsiDriver.enable(api);
            AgentCsiDriver.enable(api);
            plane.client().resource(ATTACHED).create();
            api.deleteVolumeAttachment("of-a-halted-pod");
        }
        assertThat(plane.audit().since(before)).filteredOn(w -> w.resource().equals("csidrivers")).hasSize(1);
        assertThat(plane.kubectl("get", "volumeattachments")).doesNotContain("of-a-halted-pod");
    }

    /** Not what is asked of it, though its rights would permit that. */
    private static void onlyItsTrustMayChange(ControlPlane plane) {
        try (var operator = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            var gate = operator.admissionRegistration().v1().mutatingWebhookConfigurations().withName("quorate-gate")
                    .get();
            gate.getWebhooks().getFirst().getRules().getFirst().setResources(List.of("secrets"));

            assertThatThrownBy(() -> operator.resource(gate).update())
                    .hasMessageContaining("the Quorate operator may change only the caBundle");
        }
    }

    /** Makes pods of a group all the time. */
    private static final class Watch implements AutoCloseable {
        private final AtomicBoolean closed = new AtomicBoolean();
        private final AtomicBoolean ungated = new AtomicBoolean();
        private final CompletableFuture<Void> watching;

        Watch(KubernetesClient client) {
            watching = CompletableFuture.runAsync(() -> {
                while (!closed.get()) {
                    try {
                        if (created(client, SPECS.getFirst()).getSchedulingGates().isEmpty()) {
                            ungated.set(true);
                        }
                    } catch (KubernetesClientException e) {
                        // Refused, as it has to be while nothing puts on the gate.
                    }
                }
            }, Thread::startVirtualThread);
        }

        boolean ungated() { return ungated.get(); }

        @Override
        public void close() {
            closed.set(true);
            watching.join();
        }
    }

    private static void upgrade(ControlPlane plane, String values) {
        plane.helm("upgrade", "quorate", Path.of("../charts/quorate").toAbsolutePath().toString(), "--namespace",
                Cluster.INSTALLED, "--reuse-values", "--set", values);
    }

    /** What the API server would make of a new pod of a group. */
    private static PodSpec created(KubernetesClient client, String spec) {
        var pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: db-0, namespace: default, labels: {quorate.io/group: db}}
                spec:
                  %s
                """.formatted(spec), Pod.class);
        return client.resource(pod).dryRun(true).create().getSpec();
    }

    private static boolean refused(KubernetesClient client) {
        try {
            return created(client, SPECS.getFirst()) == null;
        } catch (KubernetesClientException e) {
            return true;
        }
    }

    private static String trusted(KubernetesClient client) {
        return client.admissionRegistration().v1().mutatingWebhookConfigurations().withName("quorate-gate").get()
                .getWebhooks().getFirst().getClientConfig().getCaBundle();
    }
}
