package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.kwok.KwokNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's defaults where pods are restricted everywhere, as on Talos, and critical ones need a quota, as on GKE. */
class PodSecurityTest {

    private static final String LEFT_OUT = "The agents on the nodes are NOT installed: ";

    @Test
    void agents_come_once_their_namespace_permits_them_and_then_stay(@TempDir Path dir) {
        try (var plane = UninstallTest.strict(dir);
                var node = new KwokNode(plane, "one", Duration.ofSeconds(1), Map.of("kubernetes.io/os", "linux"))) {
            node.boot();
            var talos = plane.client().resource(new NodeBuilder().withNewMetadata().withName("talos").endMetadata()
                    .withNewStatus().withNewNodeInfo().withOsImage("Talos (v1.11.0)").endNodeInfo().endStatus()
                    .build());
            talos.create();

            assertThat(install(plane)).contains(LEFT_OUT + "Talos", "enforce=privileged");
            talos.delete();
            enforce(plane, "baseline");
            assertThat(install(plane)).contains(LEFT_OUT + "the namespace enforces the Pod Security Standard baseline");
            assertThat(plane.kubectl("get", "daemonsets,csidrivers", "-A", "-o", "name")).isEmpty();

            enforce(plane, "privileged");
            assertThat(install(plane)).doesNotContain(LEFT_OUT);
            await("an agent's pod is taken").atMost(Scene.PATIENCE)
                    .until(() -> plane.kubectl("get", "pods", "-A", "-o", "name").contains("quorate-agent"));

            enforce(plane, "restricted");
            install(plane);
            assertThat(plane.kubectl("get", "daemonsets", "-A")).contains("quorate-agent");
        }
    }

    private static void enforce(ControlPlane plane, String level) {
        plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=" + level,
                "--overwrite");
    }

    private static String install(ControlPlane plane) {
        return plane.helm("upgrade", "--install", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED,
                "--create-namespace", "--wait");
    }
}
