package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmHook;
import io.quorate.e2e.fixture.ReleasedOperator;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a release to this version with Helm while its groups run, and rolls it back. Local processes replace the
 * operator's pods. {@code AgentUpgradeTest} covers the agents.
 */
@Sharded
class UpgradeTest {

    private static final String CHART = Path.of("../charts/quorate").toAbsolutePath().toString();
    private static final String IMAGE = "quorate/operator:" + Version.NUMBER;
    private static final Map<String, String> SETTINGS = Map.of("QUORATE_NODE_DOWN_AFTER", "12s",
            "QUORATE_KUBELET_MANAGERS", "kubelet,kwok");
    private static final List<String> STATIONARY = IntStream.range(0, 10).mapToObj(i -> "stays-" + i).toList();
    private static final String GROUP = """
            apiVersion: quorate.io/v1alpha1
            kind: ResourceGroup
            metadata: {name: %1$s}
            spec: {nodes: [worker-1, worker-2, worker-3]}
            ---
            """;

    private ControlPlane plane;
    private Groups groups;

    @Test
    @DisabledIfSystemProperty(named = "quorate.kubernetes", matches = "1\\.3[0-5]", disabledReason = "the release needs 1.36")
    void groups_run_on_during_an_upgrade_from_0_1_0_and_a_rollback(@TempDir Path dir) throws IOException {
        runOnNewCluster(ReleasedOperator.of(ReleasedOperator.WITHOUT_AGENTS, dir), dir);
    }

    @Test
    @DisabledIfSystemProperty(named = "quorate.kubernetes", matches = "1\\.3[0-5]", disabledReason = "nothing serves the gate's webhook")
    void groups_run_on_during_an_upgrade_from_0_2_0_and_a_rollback(@TempDir Path dir) throws IOException {
        runOnNewCluster(ReleasedOperator.of(ReleasedOperator.V0_2_0, dir), dir);
    }

    private void runOnNewCluster(ReleasedOperator released, Path dir) throws IOException {
        try (var started = ControlPlane.start(dir.resolve("plane"),
                ControlPlane.Options.quick(Binaries.ready(System.out::println)))) {
            plane = started;
            groups = new Groups(plane.client(), "shop");
            var nodes = IntStream.rangeClosed(1, 4)
                    .mapToObj(i -> new KwokNode(plane, "worker-" + i, Duration.ofSeconds(2))).toList();
            try {
                KwokNode.bootAll(nodes);
                upgradeAndRollBack(released);
            } finally {
                nodes.forEach(KwokNode::close);
            }
        }
    }

    private void upgradeAndRollBack(ReleasedOperator released) throws IOException {
        plane.helm("install", "quorate", released.chart().toString(), "--namespace", Cluster.INSTALLED,
                "--create-namespace");
        AdmissionPolicies.awaitEnforced(plane.client());
        try (var old = OperatorProcess.start(plane, Cluster.INSTALLED, released.classes(), SETTINGS)) {
            create();
            until("all are active", () -> Stream.concat(STATIONARY.stream(), Stream.of("moves"))
                    .allMatch(g -> groups.status(g, "Ready").equals("True")));
            var before = instances();
            var unready = new ConcurrentLinkedQueue<String>();
            try (var _ = plane.client().resources(ResourceGroup.class).inNamespace("shop")
                    .inform(new NotReadyRecorder(unready))) {
                upgrade();
                try (var next = OperatorProcess.start(plane, Cluster.INSTALLED, SETTINGS)) {
                    old.signal("TERM");
                    changeOwners("worker-1", "worker-2", "worker-3", "worker-4");
                    move("worker-1");
                    assertThat(groups.epoch("moves")).isEqualTo(2);

                    plane.helm("rollback", "quorate", "1", "--namespace", Cluster.INSTALLED);
                    AdmissionPolicies.awaitEnforced(plane.client());
                    try (var _ = OperatorProcess.start(plane, Cluster.INSTALLED, released.classes(), SETTINGS)) {
                        next.signal("TERM");
                        changeOwners("worker-1", "worker-2", "worker-3");
                        move("worker-2");
                        assertThat(groups.epoch("moves")).isEqualTo(3);
                    }
                }
            }
            assertThat(unready).as("groups that were not Ready at some time").isEmpty();
            assertThat(instances()).isEqualTo(before);
        }
    }

    private void create() throws IOException {
        plane.kubectl("create", "namespace", "shop");
        var file = plane.dir().resolve("groups.yaml");
        Files.writeString(file, Stream.concat(STATIONARY.stream(), Stream.of("moves"))
                .map(g -> GROUP.formatted(g) + Scene.as(g, Scene.STATEFUL_SET)).collect(Collectors.joining("---\n")));
        plane.kubectl("apply", "-n", "shop", "-f", file.toString());
    }

    /** The first attempt fails, as if the image could not be pulled, and must change nothing. The second succeeds. */
    private void upgrade() {
        var installed = installed();
        assertThatThrownBy(() -> plane.helm("upgrade", "quorate", CHART, "--namespace", Cluster.INSTALLED, "--timeout",
                "5s")).hasMessageContaining(HelmHook.APPLY_CRDS);
        assertThat(installed()).isEqualTo(installed).doesNotContain(IMAGE);

        HelmHook.helm(plane, HelmHook.APPLY_CRDS, () -> {
            HelmHook.applyCrds(plane);
            return "Succeeded";
        }, "upgrade", "quorate", CHART, "--namespace", Cluster.INSTALLED);
        AdmissionPolicies.awaitEnforced(plane.client());
        assertThat(installed()).contains(IMAGE, "notReadyFor");
        assertThat(plane.kubectl("get", "serviceaccounts,clusterroles,clusterrolebindings", "-A"))
                .doesNotContain(HelmHook.APPLY_CRDS);
    }

    private String installed() {
        return plane.kubectl("get", "deployments,crds,validatingadmissionpolicies,mutatingadmissionpolicies", "-A",
                "-o",
                "jsonpath={.items[*].spec}");
    }

    /** Makes the running operator rewrite the record of each stationary group. */
    private void changeOwners(String... nodes) {
        var patch = "{\"spec\":{\"nodes\":[" + Stream.of(nodes).map(n -> '"' + n + '"').collect(Collectors.joining(","))
                + "]}}";
        STATIONARY.forEach(g -> plane.kubectl("patch", "rg", g, "-n", "shop", "--type=merge", "-p", patch));
        until("records name " + List.of(nodes), () -> STATIONARY.stream().allMatch(g -> plane.client().configMaps()
                .inNamespace("shop").withName("quorate-group-" + g).get().getData().get("owners")
                .equals("{\"committed\":[" + Stream.of(nodes).map(n -> '"' + n + '"').collect(Collectors.joining(","))
                        + "]}")));
    }

    /** Makes the running operator write a new claim into a record that the other version wrote. */
    private void move(String from) throws IOException {
        assertThat(groups.activeNode("moves")).isEqualTo(from);
        plane.kubectl("delete", "relocation", "-n", "shop", "--all");
        var file = plane.dir().resolve("relocation.yaml");
        Files.writeString(file, """
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: away-from-%1$s, namespace: shop}
                spec: {group: moves, awayFrom: %1$s, until: "%2$s"}
                """.formatted(from, Instant.now().plus(Duration.ofHours(1))));
        plane.kubectl("apply", "-f", file.toString());
        until("the group has moved", () -> !List.of(from, "").contains(groups.activeNode("moves"))
                && groups.status("moves", "Ready").equals("True"));
    }

    /** For each stationary group: its epoch, and the fields of its pod that a restart would change. */
    private Map<String, String> instances() {
        return STATIONARY.stream().collect(Collectors.toMap(g -> g, g -> groups.epoch(g) + " " + groups.pods(g).stream()
                .map(p -> p.getMetadata().getUid() + p.getStatus().getContainerStatuses()).toList(), (a, _) -> a,
                TreeMap::new));
    }

    private void until(String situation, Callable<Boolean> holds) {
        try {
            await(situation).atMost(Scene.PATIENCE).pollInterval(Duration.ofMillis(500)).ignoreExceptions()
                    .until(holds);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    e.getMessage() + "\n" + plane.kubectl("get", "rg,pods", "-n", "shop", "-o", "wide"), e);
        }
    }

    /** Records every status of a stationary group that is not Ready. */
    private record NotReadyRecorder(Queue<String> found) implements ResourceEventHandler<ResourceGroup> {

        @Override
        public void onAdd(ResourceGroup group) { check(group); }

        @Override
        public void onUpdate(ResourceGroup before, ResourceGroup group) { check(group); }

        @Override
        public void onDelete(ResourceGroup group, boolean unknown) {
            found.add(group.getMetadata().getName() + " was deleted");
        }

        private void check(ResourceGroup group) {
            group.getStatus().conditions().stream().filter(_ -> STATIONARY.contains(group.getMetadata().getName()))
                    .filter(c -> c.getType().equals("Ready") && !c.getStatus().equals("True"))
                    .forEach(c -> found
                            .add(group.getMetadata().getName() + ": " + c.getReason() + ", " + c.getMessage()));
        }
    }
}
