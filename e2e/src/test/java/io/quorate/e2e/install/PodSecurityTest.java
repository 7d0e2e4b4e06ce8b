package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the chart's defaults on a cluster that restricts pods in all namespaces, like Talos, and requires a quota for
 * critical pods, like GKE.
 */
@Sharded
class PodSecurityTest {

    private static final String AGENTS_OMITTED = "The node agents are NOT installed: ";
    private static final String AGENTS_ADDED = "This upgrade adds the node agents";
    private static final String POLICY_ADDED = "This upgrade adds the NetworkPolicy";

    @Test
    void agents_are_installed_once_the_namespace_allows_them_and_are_kept_afterwards(@TempDir Path dir) {
        try (var plane = UninstallTest.strict(dir);
                var node = new KwokNode(plane, "one", Duration.ofSeconds(1), Map.of("kubernetes.io/os", "linux"))) {
            node.boot();
            var talos = plane.client().resource(new NodeBuilder().withNewMetadata().withName("talos").endMetadata()
                    .withNewStatus().withNewNodeInfo().withOsImage("Talos (v1.11.0)").endNodeInfo().endStatus()
                    .build());
            talos.create();

            assertThat(install(plane, "--set", "networkPolicy.enabled=false"))
                    .contains(AGENTS_OMITTED + "Talos", "enforce=privileged")
                    .doesNotContain(AGENTS_ADDED, POLICY_ADDED);
            talos.delete();
            enforce(plane, "baseline");
            assertThat(install(plane, "--reset-values"))
                    .contains(AGENTS_OMITTED + "the namespace enforces the Pod Security Standard baseline",
                            POLICY_ADDED)
                    .doesNotContain(AGENTS_ADDED);
            assertThat(plane.kubectl("get", "daemonsets,csidrivers", "-A", "-o", "name")).isEmpty();

            enforce(plane, "privileged");
            assertThat(install(plane)).doesNotContain(AGENTS_OMITTED, POLICY_ADDED).contains(AGENTS_ADDED,
                    "SelfFenced", "agent.enabled=false");
            await("an agent pod is admitted").atMost(Scene.PATIENCE)
                    .until(() -> plane.kubectl("get", "pods", "-A", "-o", "name").contains("quorate-agent"));

            await("the policy for agent volumes applies")
                    .untilAsserted(() -> assertThatThrownBy(() -> dryRunPod(plane, "", 1))
                            .hasMessageContaining("only a pod with the label quorate.io/group may use"));
            assertThatThrownBy(() -> dryRunPod(plane, "db", 2))
                    .hasMessageContaining("only one volume of the CSI driver quorate.io");
            assertThat(dryRunPod(plane, "db", 1)).contains("created");

            enforce(plane, "restricted");
            assertThat(install(plane)).doesNotContain(AGENTS_ADDED);
            assertThat(plane.kubectl("get", "daemonsets", "-A")).contains("quorate-agent");
        }
    }

    private static String dryRunPod(ControlPlane plane, String group, int agentVolumes) {
        var volumes = IntStream.range(0, agentVolumes)
                .mapToObj(i -> "{\"name\": \"v" + i + "\", \"csi\": {\"driver\": \"quorate.io\"}}").toList();
        return plane.kubectl("-n", Cluster.INSTALLED, "run", "tenant", "--image=none", "--dry-run=server",
                "--overrides",
                "{\"metadata\": {\"labels\": {\"quorate.io/group\": \"" + group + "\"}}, \"spec\": {\"volumes\": "
                        + volumes + "}}");
    }

    private static void enforce(ControlPlane plane, String level) {
        plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=" + level,
                "--overwrite");
    }

    private static String install(ControlPlane plane, String... flags) {
        return plane.helm(Stream.concat(Stream.of("upgrade", "--install", "quorate", "../charts/quorate", "--namespace",
                Cluster.INSTALLED, "--create-namespace", "--wait"), Stream.of(flags)).toArray(String[]::new));
    }
}
