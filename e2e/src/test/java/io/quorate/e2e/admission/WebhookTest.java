package io.quorate.e2e.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.AdmissionPolicies;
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
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Tests the webhook that adds the scheduling gate on clusters without MutatingAdmissionPolicy. The test cluster
 * supports both mechanisms, so their results can be compared.
 */
@OnOwnCluster
class WebhookTest {

    private static final String VOLUME_ATTACHMENT = """
            apiVersion: storage.k8s.io/v1
            kind: VolumeAttachment
            metadata: {name: of-a-self-fenced-pod}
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
    @DisabledIfSystemProperty(named = "quorate.kubernetes", matches = "1\\.3[0-5]", disabledReason = "MutatingAdmissionPolicy needs 1.36")
    void the_webhook_matches_the_policy_and_no_pod_is_created_ungated_while_switching_between_them(ControlPlane plane) {
        // The default client would retry a rejected request for a minute.
        try (var client = Connection.to(Credentials.client(plane.kubeconfig("admin"))).build();
                var probe = new GateProbe(client)) {
            upgrade(plane, "agent.enabled=true,agent.operatorURL=https://127.0.0.1:1");
            assertThat(admittedSpec(client, SPECS.getFirst()).getVolumes()).as("volumes before any agent has connected")
                    .isEmpty();
            recordAgentContact(plane);
            await("new pods get the agent volume")
                    .until(() -> !admittedSpec(client, SPECS.getFirst()).getVolumes().isEmpty());
            var byPolicy = SPECS.stream().map(spec -> admittedSpec(client, spec)).toList();
            upgrade(plane, "admission.gate=Webhook");
            await("pods are rejected while the webhook is down").until(() -> rejectsPods(client));
            assertThatThrownBy(() -> admittedSpec(client, SPECS.getFirst())).hasMessageContaining("gate.quorate.io");
            plane.kubectl("run", "other", "--image=none", "--dry-run=server");

            try (var webhook = new TestWebhook(plane, Installation.webhookPort(plane).orElseThrow())) {
                await("the API server trusts the webhook").atMost(Scene.PATIENCE).until(() -> !rejectsPods(client));
                assertThat(SPECS).map(spec -> admittedSpec(client, spec)).isEqualTo(byPolicy);

                var before = caBundle(client);
                plane.kubectl("-n", Cluster.INSTALLED, "patch", "secret", "quorate-webhook", "--type=merge", "-p",
                        "{\"data\":null}");
                await("the API server trusts the new CA").atMost(Scene.PATIENCE)
                        .until(() -> !caBundle(client).equals(before) && !rejectsPods(client));

                assertOnlyCaBundleIsWritable(plane);
                assertThat(webhook.rbacUsage().refused()).isEmpty();
                assertThat(webhook.rbacUsage().used()).extracting(Right::what).containsAll(HelmChart.WEBHOOK_RESOURCES);
                upgrade(plane, "admission.gate=Auto");
            }
            await("the policy adds the gate again").atMost(Scene.PATIENCE).until(() -> !rejectsPods(client));
            upgrade(plane, "admission.gate=Webhook");
            await("the API server calls the webhook again").until(() -> rejectsPods(client));
            assertThat(probe.sawUngatedPod()).isFalse();

            plane.helm("uninstall", "quorate", "--namespace", Cluster.INSTALLED);
            await("pods are accepted after the uninstall").atMost(Scene.PATIENCE).until(() -> !rejectsPods(client));
        }
        assertThat(plane.kubectl("-n", Cluster.INSTALLED, "get", "secrets,services")).doesNotContain("quorate");
    }

    /**
     * Records twice, with the operator's permissions, that an agent has connected, and expects one write. Also checks
     * that the operator may delete a VolumeAttachment, as it does for a self-fenced pod.
     */
    private static void recordAgentContact(ControlPlane plane) {
        var before = plane.audit().mark();
        try (var operator = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            var api = new KubernetesApi(operator, Cluster.INSTALLED);
            AgentCsiDriver.enable(api);
            AgentCsiDriver.enable(api);
            plane.client().resource(VOLUME_ATTACHMENT).create();
            api.deleteVolumeAttachment("of-a-self-fenced-pod");
        }
        assertThat(plane.audit().since(before)).filteredOn(w -> w.resource().equals("csidrivers")).hasSize(1);
        assertThat(plane.kubectl("get", "volumeattachments")).doesNotContain("of-a-self-fenced-pod");
    }

    /** Checks that the operator cannot change the webhook's rules, although RBAC alone would allow it. */
    private static void assertOnlyCaBundleIsWritable(ControlPlane plane) {
        try (var operator = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            var gate = operator.admissionRegistration().v1().mutatingWebhookConfigurations().withName("quorate-gate")
                    .get();
            gate.getWebhooks().getFirst().getRules().getFirst().setResources(List.of("secrets"));

            assertThatThrownBy(() -> operator.resource(gate).update())
                    .hasMessageContaining("the Quorate operator may change only the caBundle");
        }
    }

    /** Creates group pods in a dry-run loop, and records whether one was admitted without the gate. */
    private static final class GateProbe implements AutoCloseable {
        private final AtomicBoolean closed = new AtomicBoolean();
        private final AtomicBoolean ungated = new AtomicBoolean();
        private final CompletableFuture<Void> loop;

        GateProbe(KubernetesClient client) {
            loop = CompletableFuture.runAsync(() -> {
                while (!closed.get()) {
                    try {
                        if (admittedSpec(client, SPECS.getFirst()).getSchedulingGates().isEmpty()) {
                            ungated.set(true);
                        }
                    } catch (KubernetesClientException e) {
                        // Expected while neither the policy nor the webhook adds the gate.
                    }
                }
            }, Thread::startVirtualThread);
        }

        boolean sawUngatedPod() { return ungated.get(); }

        @Override
        public void close() {
            closed.set(true);
            loop.join();
        }
    }

    private static void upgrade(ControlPlane plane, String values) {
        plane.helm("upgrade", "quorate", Path.of("../charts/quorate").toAbsolutePath().toString(), "--namespace",
                Cluster.INSTALLED, "--reuse-values", "--set", values);
        AdmissionPolicies.awaitEnforced(plane.client());
    }

    /** Returns the spec of a new group pod after admission, by a dry run. */
    private static PodSpec admittedSpec(KubernetesClient client, String spec) {
        var pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: db-0, namespace: default, labels: {quorate.io/group: db}}
                spec:
                  %s
                """.formatted(spec), Pod.class);
        return client.resource(pod).dryRun(true).create().getSpec();
    }

    private static boolean rejectsPods(KubernetesClient client) {
        try {
            return admittedSpec(client, SPECS.getFirst()) == null;
        } catch (KubernetesClientException e) {
            return true;
        }
    }

    private static String caBundle(KubernetesClient client) {
        return client.admissionRegistration().v1().mutatingWebhookConfigurations().withName("quorate-gate").get()
                .getWebhooks().getFirst().getClientConfig().getCaBundle();
    }
}
