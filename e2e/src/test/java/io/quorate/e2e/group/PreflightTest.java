package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.SampleVolumes.DISK;
import static io.quorate.e2e.fixture.SampleVolumes.IN_POD_TEMPLATE;
import static io.quorate.e2e.fixture.SampleVolumes.csiNode;
import static io.quorate.e2e.fixture.Scene.DEPLOYMENT;
import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.SampleVolumes;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestWebhook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that Quorate stops a healthy pod only if the next one has what it needs. */
@OnCluster
class PreflightTest {

    private static final String CONFIG_MAP = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: settings}
            """;
    private static final String WITH_CONFIG_MAP = STATEFUL_SET
            + "      volumes: [{name: settings, configMap: {name: settings}}]\n";
    private static final String RELOCATION = """
            apiVersion: quorate.io/v1alpha1
            kind: Relocation
            metadata: {name: maintenance}
            spec: {group: db, to: $2, until: "2099-01-01T00:00:00Z"}
            """;

    @Test
    @Sharded
    void an_owner_without_the_csi_driver_is_skipped_until_the_driver_registers(Scene scene) {
        scene.create(csiNode("$1", true), csiNode("$2", false), csiNode("$3", true), DISK);
        scene.active(STATEFUL_SET + IN_POD_TEMPLATE);

        scene.until("the second owner is not eligible", s -> second(s).takeOver() == OwnerStatus.TakeOver.Impossible);
        assertThat(second(scene).message()).contains(scene.namespace() + ".example.com");
        assertThat(scene.plugin("move db --to $2").err()).contains(scene.namespace() + ".example.com");
        scene.until("simulate names the third owner",
                s -> s.plugin("simulate --drain $1").out().contains(s.node(3).name()));

        scene.loseNode(1);
        scene.awaitActive(3);
        assertThat(scene.group().getStatus().history()).noneMatch(entry -> scene.node(2).name().equals(entry.to()));

        scene.create(csiNode("$2", true));
        scene.until("the second owner is eligible", s -> second(s).reason().equals("Eligible"));
    }

    private static OwnerStatus second(Scene scene) { return scene.group().getStatus().owners().get(1); }

    @Test
    @Sharded
    void a_relocation_waits_while_another_pod_keeps_the_volume_attached(Scene scene) {
        scene.kubectl("annotate", "node", "$1", "volumes.kubernetes.io/controller-managed-attach-detach=true");
        scene.create(csiNode("$1", true), DISK, SampleVolumes.OTHER_USER);
        scene.until("the volume is being attached",
                s -> s.kubectl("get", "volumeattachments").contains(s.node(1).name()));
        scene.create(GROUP + "  fencing: {evidence: [NodeDeleted]}\n", STATEFUL_SET + IN_POD_TEMPLATE);
        scene.operator();
        scene.awaitActive("db", 1);
        var uid = scene.client().pods().inNamespace(scene.namespace()).withName("db-0").get().getMetadata().getUid();

        assertThat(scene.awaitReason("ReadyToFailOver", "VolumeInUse")).contains("editor", "a resource of the group");
        var move = scene.plugin("move db --to $2");
        assertThat(move.err()).contains("editor");
        assertThat(move.exitCode()).isNotZero();
        scene.until("simulate names the pod", s -> s.plugin("simulate --drain $1").out().contains("editor"));
        scene.create(RELOCATION);
        awaitBlockedRelocation(scene, "editor");
        assertThat(scene.pods()).anyMatch(pod -> pod.getMetadata().getUid().equals(uid) && !pod.isMarkedForDeletion());

        scene.kubectl("delete", "pod", "editor");
        scene.awaitActive(2);
    }

    @Test
    @Sharded
    void no_failback_stops_the_pod_that_keeps_a_deleted_claim_alive(Scene scene) {
        scene.kubectl("cordon", "$1");
        scene.create(DISK, GROUP + "  failback: {policy: Automatic, soakTime: 0s}\n", DEPLOYMENT + IN_POD_TEMPLATE);
        scene.operator();
        scene.awaitActive(2);
        var uid = scene.pod().getMetadata().getUid();

        scene.kubectl("delete", "pvc", "data", "--wait=false");
        assertThat(scene.awaitReason("ReadyToFailOver", "DependencyMissing")).contains("PersistentVolumeClaim data");
        var simulation = scene.plugin("simulate --lose $2");
        assertThat(simulation.out()).contains("PersistentVolumeClaim data");
        assertThat(simulation.exitCode()).isOne();

        scene.kubectl("uncordon", "$1");
        scene.until("the first owner is eligible",
                s -> s.group().getStatus().owners().getFirst().reason().equals("Eligible"));
        scene.awaitRenewals(3);

        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(uid);
        assertThat(scene.kubectl("get", "pv", "$0", "-o", "jsonpath={.status.phase}")).isEqualTo("Bound");
    }

    /** ConfigMaps are not watched, so only the live check can see that this one is gone. */
    @Test
    void a_relocation_waits_for_a_config_map_that_was_deleted_a_moment_ago(Scene scene) {
        scene.create(CONFIG_MAP);
        scene.active(WITH_CONFIG_MAP);
        var uid = scene.pod().getMetadata().getUid();

        scene.kubectl("delete", "configmap", "settings");
        scene.create(RELOCATION);

        awaitBlockedRelocation(scene, "ConfigMap settings");
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(uid);
        scene.create(CONFIG_MAP);
        scene.awaitActive(2);
    }

    @Test
    @Sharded
    @ResourceLock("the port of the webhooks")
    void a_missing_object_blocks_a_drain_but_not_a_failover(Scene scene) {
        try (var _ = TestWebhook.forDrains(scene.plane())) {
            scene.create(CONFIG_MAP, DISK, GROUP.replace("gracePeriod: 12s", "gracePeriod: 12s, blockDrain: true"),
                    WITH_CONFIG_MAP.replace("volumes: [",
                            "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, "));
            scene.operator();
            scene.awaitActive(1);
            scene.kubectl("delete", "configmap", "settings");
            scene.kubectl("cordon", "$1");

            scene.awaitRejection("ConfigMap settings", "create", "--raw",
                    "/api/v1/namespaces/$0/pods/db-0/eviction?dryRun=All", "-f", scene.file("""
                            {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "db-0"}}"""));
        }

        scene.loseNode(1);
        scene.until("the next pod is bound", s -> s.node(2).name().equals(s.pod().getSpec().getNodeName()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serviceAccountName | apiVersion: v1, kind: ServiceAccount
            priorityClassName  | apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 1
            runtimeClassName   | apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: runc
            """)
    @Sharded
    void a_relocation_waits_for_an_object_that_admission_needs(String field, String fields, Scene scene) {
        var object = scene.file("---\n{" + fields + ", metadata: {name: $0}}");
        scene.kubectl("create", "-f", object);
        scene.active(STATEFUL_SET + "      " + field + ": $0\n");
        var uid = scene.pod().getMetadata().getUid();
        scene.kubectl("delete", "-f", object);
        scene.awaitRejection(scene.namespace(), "run", "other", "--image=none", "--dry-run=server",
                "--overrides={\"spec\":{\"" + field + "\":\"$0\"}}");

        scene.create(RELOCATION);

        awaitBlockedRelocation(scene, "is forbidden");
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(uid);
        scene.kubectl("create", "-f", object);
        scene.awaitActive(2);
    }

    private static void awaitBlockedRelocation(Scene scene, String cause) {
        scene.until("the Relocation names " + cause,
                s -> s.kubectl("get", "relocation", "-o", "json").contains(cause));
    }
}
