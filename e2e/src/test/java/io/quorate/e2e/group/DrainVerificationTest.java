package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.POOL_GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.SampleVolumes;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.port.EvictionApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Checks what the status and the commands say while the drain webhook is unreachable, served, deleted and disabled. */
@OnOwnCluster
@Sharded
@DisabledIfSystemProperty(named = "quorate.kubernetes", matches = "1\\.3[0-5]", disabledReason = "the gate needs the webhooks")
class DrainVerificationTest {

    private static final String UNREACHABLE = "Drains are not protected, because the API server does not reach";
    private static final String DISABLED = "Drains are not protected, because the drain webhook is disabled";
    private static final Map<String, String> AT_ANOTHER_PORT = Map.of("QUORATE_WEBHOOKS", "drain",
            "QUORATE_WEBHOOK_PORT", "0");
    /** Lets the user {@code editor} run {@code check-install}, but not evict a pod or look at the installation. */
    private static final String LIMITED_USER = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: checker}
            rules:
            - {apiGroups: [""], resources: [pods], verbs: [create]}
            - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
            - {apiGroups: [quorate.io], resources: [resourcegroups], verbs: [list]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: checker}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: checker}
            subjects: [{kind: User, name: editor}]
            """;
    /** Stands for the chart's Deployment, whose variable tells {@code check-install} which webhooks are enabled. */
    private static final String OPERATOR_POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: operator
              labels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: operator}
            spec:
              schedulerName: none
              containers: [{name: operator, image: none, env: [{name: QUORATE_WEBHOOKS, value: %s}]}]
            """;

    @Test
    void drains_count_as_protected_only_while_the_api_server_reaches_the_webhook(Scene scene) {
        var plane = scene.plane();
        var helmTest = plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate");
        scene.kubectl("delete", "rolebinding", "editor");
        scene.create(LIMITED_USER, SampleVolumes.pinned("kubernetes.io/hostname", "$1"),
                STATEFUL_SET + SampleVolumes.IN_POD_TEMPLATE, POOL_GROUP);
        assertOperatorCannotEvictARealPod(scene);

        try (var _ = operator(scene, AT_ANOTHER_PORT)) {
            assertThat(scene.awaitReason("DrainProtected", "DrainWebhookUnreachable")).contains(UNREACHABLE, "10250");
            scene.awaitActive(1);
            var drain = simulateDrain(scene);
            assertThat(drain.out()).doesNotContain("blocks the drain");
            assertThat(drain.err()).contains(UNREACHABLE);
            assertThat(Cli.run(plane.adminKubeconfig(), "explain db -n " + scene.namespace()).err())
                    .contains(UNREACHABLE);
            assertUnreachable(checkInstall(scene, helmTest));
            assertUnreachable(checkInstall(scene, plane.kubeconfig("editor")));
        }

        try (var _ = operator(scene, Installation.webhookSettings(plane))) {
            scene.awaitReason("DrainProtected", "DrainWebhookReachable");
            assertThat(simulateDrain(scene).out()).contains("blocks the drain");
            assertPasses(checkInstall(scene, helmTest), "The API server reaches the drain webhook for namespace");
            assertPasses(checkInstall(scene, plane.kubeconfig("editor")),
                    "The operator reports: The API server reaches");

            scene.createIn(Cluster.INSTALLED, OPERATOR_POD.formatted("drain"));
            scene.kubectl("delete", "validatingwebhookconfiguration", "quorate-drain");
            assertUnreachable(checkInstall(scene, helmTest));
        }

        plane.helm("upgrade", "quorate", HelmChart.DIRECTORY, "--namespace", Cluster.INSTALLED, "--reuse-values",
                "--set", "admission.drainProtection=false");
        plane.kubectl("delete", "pod", "operator", "-n", Cluster.INSTALLED);
        try (var _ = operator(scene, Map.of())) {
            assertThat(scene.awaitReason("DrainProtected", "DrainWebhookDisabled")).contains(DISABLED);
            assertPasses(checkInstall(scene, plane.adminKubeconfig()), DISABLED);
            scene.createIn(Cluster.INSTALLED, OPERATOR_POD.formatted("gate"));
            assertPasses(checkInstall(scene, helmTest), DISABLED);
        }
    }

    private static OperatorProcess operator(Scene scene, Map<String, String> webhooks) {
        var settings = new HashMap<>(webhooks);
        settings.put("QUORATE_KUBELET_MANAGERS", "kubelet,kwok");
        return OperatorProcess.start(scene.plane(), Cluster.INSTALLED, settings);
    }

    private static void assertOperatorCannotEvictARealPod(Scene scene) {
        var eviction = scene.file("""
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "db-0"}}""");

        assertThatThrownBy(
                () -> scene.kubectl("create", "--raw", "/api/v1/namespaces/$0/pods/db-0/eviction", "-f", eviction,
                        "--as=system:serviceaccount:" + Cluster.INSTALLED + ":quorate"))
                .hasMessageContaining("cannot create resource \"pods/eviction\"");
        assertThatThrownBy(() -> scene.kubectl("run", EvictionApi.CHECK_POD, "--image=none"))
                .hasMessageContaining("metadata.name: Invalid value");
    }

    /** Waits for a prediction, of which there is none while a new operator has not seen every owner's heartbeat. */
    private static Cli.Result simulateDrain(Scene scene) {
        return await("a prediction").atMost(Scene.PATIENCE).pollInterval(Duration.ofSeconds(1)).until(
                () -> Cli.run(scene.plane().adminKubeconfig(), "simulate --drain " + scene.node(1).name()),
                result -> result.out().contains("No other owner can take over"));
    }

    private static Cli.Result checkInstall(Scene scene, Path kubeconfig) {
        return Cli.run(kubeconfig, "check-install --namespaces=" + scene.namespace());
    }

    private static void assertUnreachable(Cli.Result result) {
        assertThat(result.err()).hasLineCount(1).contains(UNREACHABLE, "Allow TCP port 10250");
        assertThat(result.exitCode()).isOne();
    }

    private static void assertPasses(Cli.Result result, String line) {
        assertThat(result.out()).as(result.err()).contains(line);
        assertThat(result.exitCode()).isZero();
    }
}
