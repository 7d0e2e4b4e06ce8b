package io.quorate.e2e.install;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes 1.30 is the oldest supported version. It has no MutatingAdmissionPolicy, so a webhook adds the scheduling gate. */
@OnOwnCluster
@Tag(Tags.CI)
@Tag(Tags.OLDEST_KUBERNETES)
class OldestKubernetesTest {

    /** The operator runs as a process and serves the webhook itself, as in an installation. */
    @Test
    void a_group_fails_over(@TempDir Path dir) {
        try (var plane = ControlPlane.start(dir, ControlPlane.Options.quick(Binaries.ready(System.out::println)))) {
            assertThat(plane.client().getKubernetesVersion().getGitVersion()).startsWith("v1.30.");
            Cluster.install(plane);
            try (var scene = new Scene(plane, "oldest"); var _ = startOperator(plane)) {
                scene.create(GROUP);
                scene.until("the operator has started", s -> s.condition("Ready").isPresent());
                scene.create(STATEFUL_SET);
                scene.awaitActive(1);

                scene.node(1).crash();
                scene.awaitReason("Stalled", "FenceNeeded");
                scene.declareOff(1);

                scene.awaitActive(2);
                assertThat(scene.group().getStatus().history().getFirst().evidence()).isEqualTo("OutOfService");
                scene.until("an event reports the failover", s -> s.kubectl("get", "events").contains("FailedOver"));
            }
        }
        assertThat(dir.resolve("log/events.log")).content().contains("oldest ResourceGroup/db", "FailedOver");
    }

    /** Other tests rely on this fixture when they run with {@code -Dquorate.kubernetes}. */
    @Test
    void a_group_starts_with_the_test_webhook(Scene scene) {
        scene.active(STATEFUL_SET);

        assertThat(Installation.webhookPort(scene.plane())).isPresent();
    }

    private static OperatorProcess startOperator(ControlPlane plane) {
        return OperatorProcess.start(plane, Cluster.INSTALLED, Map.of("QUORATE_NODE_DOWN_AFTER", "12s",
                "QUORATE_MASS_SILENCE_DELAY", "0s", "QUORATE_KUBELET_MANAGERS", "kubelet,kwok",
                "QUORATE_WEBHOOK_PORT", Installation.webhookPort(plane).orElseThrow().toString()));
    }
}
