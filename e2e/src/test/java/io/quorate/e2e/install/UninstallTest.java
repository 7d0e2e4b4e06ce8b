package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmHook;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.kwok.KwokNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code helm uninstall} asks first whether Quorate is still needed, in a pod whose end is played here. The API server is as
 * strict as any: critical pods need a quota, as on GKE, and pods must be of the restricted kind.
 */
class UninstallTest {

    private static final String CHART = Path.of("../charts/quorate").toAbsolutePath().toString();

    private static final String STRICT = "src/test/resources/strict-admission.yaml";

    static ControlPlane strict(Path dir) {
        return ControlPlane.start(dir.resolve("plane"),
                ControlPlane.Options.quick(Binaries.ready(System.out::println)).withApiServerArgs(
                        "--admission-control-config-file=" + Path.of(STRICT).toAbsolutePath()));
    }

    @Test
    void what_is_needed_stays_and_what_is_not_goes(@TempDir Path dir) {
        try (var plane = strict(dir);
                var node = new KwokNode(plane, "one")) {
            node.boot();
            plane.helm("install", "quorate", CHART, "--namespace", Cluster.INSTALLED, "--create-namespace");
            await("the operator's pods are made").atMost(Scene.PATIENCE).until(() -> plane.client().pods()
                    .inNamespace(Cluster.INSTALLED).list().getItems().size() == 2);

            assertThatThrownBy(() -> uninstall(plane, "Failed")).hasMessageContaining("quorate-check-uninstall");
            assertThat(plane.kubectl("get", "deployments", "-A")).contains("quorate");
            plane.helm("rollback", "quorate", "1", "--namespace", Cluster.INSTALLED);
            lent(plane);
            plane.helm("upgrade", "quorate", CHART, "--namespace", Cluster.INSTALLED, "--set", "operator.replicas=3");

            uninstall(plane, "Succeeded");
            assertThat(plane.kubectl("get", "deployments", "-A")).doesNotContain("quorate");
        }
    }

    /** Somebody lets the operator read another kind; from then on Kubernetes writes the rules of that role. */
    private static void lent(ControlPlane plane) {
        plane.kubectl("create", "clusterrole", "lent", "--verb=get", "--resource=configmaps");
        plane.kubectl("label", "clusterrole", "lent", "quorate.io/watched=true");
        await("the right is lent").atMost(Scene.PATIENCE).until(() -> plane.kubectl("get", "clusterrole",
                "quorate-watched", "-o", "jsonpath={.rules}").contains("configmaps"));
    }

    private static void uninstall(ControlPlane plane, String phase) {
        HelmHook.helm(plane, "quorate-check-uninstall", () -> phase, "uninstall", "quorate", "--namespace",
                Cluster.INSTALLED);
    }
}
