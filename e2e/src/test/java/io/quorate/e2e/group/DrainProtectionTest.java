package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.POOL_GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestWebhook;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Drains the active node while no other owner can take over. */
@OnCluster
@ResourceLock(TestWebhook.PORT)
class DrainProtectionTest {
    private static final String REFUSAL = "No other owner of ResourceGroup db can take over";
    private static final String EVICTION = """
            {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "db-0"}}""";

    @Test
    void a_drain_waits_until_a_node_joins_the_pool(Scene scene) {
        try (var _ = TestWebhook.forDrains(scene.plane())) {
            scene.create(POOL_GROUP, STATEFUL_SET);
            scene.operator();
            scene.awaitReason("Ready", "Active");
            var active = scene.activeNode("db");
            scene.kubectl("cordon", "$1", "$2", "$3");
            scene.awaitRejection("(TooManyRequests)", dryRun(scene));
            assertThatThrownBy(() -> scene.kubectl(dryRun(scene))).hasMessageContainingAll(REFUSAL,
                    "add a node that matches pool=" + scene.namespace());

            var mark = scene.plane().audit().mark();
            var drain = CompletableFuture.runAsync(
                    () -> scene.kubectl("drain", active, "--pod-selector=app=db", "--timeout=2m"),
                    Thread.ofVirtual()::start);
            scene.until("kubectl has tried the eviction", s -> s.plane().audit().since(mark).stream()
                    .anyMatch(w -> w.namespace().equals(s.namespace()) && w.name().equals("db-0")
                            && w.user().equals("admin")));
            assertThat(scene.pod()).matches(Scene::ready);
            scene.addNode(Map.of());

            drain.join();
            scene.awaitActive(4);
        }
    }

    @Test
    void a_group_with_nodes_is_protected_on_request_and_is_stalled_after_an_unprotected_drain(Scene scene) {
        var blocking = GROUP.replace("gracePeriod: 12s", "gracePeriod: 12s, blockDrain: true");
        try (var _ = TestWebhook.forDrains(scene.plane())) {
            scene.active(STATEFUL_SET);
            scene.kubectl("cordon", "$1", "$2", "$3");
            scene.create(blocking);
            scene.awaitRejection(REFUSAL, dryRun(scene));

            for (var exempt : List.of(blocking + "  run: Paused\n",
                    blocking.replace("blockDrain", "policy: Never, blockDrain"), GROUP)) {
                scene.create(exempt);
                assertThat(scene.kubectl(dryRun(scene))).contains("Success");
            }
            scene.create(blocking);
            scene.kubectl("uncordon", "$1");
            assertThat(scene.kubectl(dryRun(scene))).as("the group would restart on its node").contains("Success");
            scene.kubectl("cordon", "$1");
            scene.awaitRejection(REFUSAL, dryRun(scene));
        }
        if (Installation.webhookPort(scene.plane()).isPresent()) {
            // This cluster keeps the webhooks running, because they add the scheduling gate.
            scene.create(GROUP);
        }

        scene.kubectl("drain", "$1", "--pod-selector=app=db", "--timeout=1m");

        assertThat(scene.awaitReason("Stalled", "Cordoned")).contains("kubectl uncordon " + scene.node(1).name());
        scene.kubectl("uncordon", "$1");
        scene.awaitActive(1);
    }

    private static String[] dryRun(Scene scene) {
        return new String[]{"create", "--raw", "/api/v1/namespaces/$0/pods/db-0/eviction?dryRun=All", "-f",
                scene.file(EVICTION)};
    }
}
