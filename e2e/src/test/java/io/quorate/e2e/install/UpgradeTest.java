package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmHook;
import io.quorate.e2e.fixture.ReleasedOperator;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.kwok.KwokNode;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A released version is upgraded to this one while its groups run, and this one is rolled back. Helm does it as for
 * anybody; what the operator's pods would do, processes beside them do.
 */
class UpgradeTest {

    private static final String CHART = Path.of("../charts/quorate").toAbsolutePath().toString();
    private static final Map<String, String> SETTINGS = Map.of("QUORATE_NODE_DOWN_AFTER", "12s",
            "QUORATE_KUBELET_MANAGERS", "kubelet,kwok");
    private static final List<String> STAYING = IntStream.range(0, 10).mapToObj(i -> "stays-" + i).toList();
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
    void groups_run_on_while_the_operator_is_upgraded_and_rolled_back(@TempDir Path dir) throws IOException {
        var released = ReleasedOperator.of("d9cd80b", dir);
        try (var started = ControlPlane.start(dir.resolve("plane"),
                ControlPlane.Options.quick(Binaries.ready(System.out::println)))) {
            plane = started;
            groups = new Groups(plane.client(), "shop");
            var nodes = IntStream.rangeClosed(1, 4)
                    .mapToObj(i -> new KwokNode(plane, "worker-" + i, Duration.ofSeconds(2))).toList();
            try {
                KwokNode.bootAll(nodes);
                play(released);
            } finally {
                nodes.forEach(KwokNode::close);
            }
        }
    }

    private void play(ReleasedOperator released) throws IOException {
        plane.helm("install", "quorate", released.chart().toString(), "--namespace", Cluster.INSTALLED,
                "--create-namespace");
        try (var old = OperatorProcess.start(plane, Cluster.INSTALLED, released.classes(), SETTINGS)) {
            create();
            until("all are active", () -> Stream.concat(STAYING.stream(), Stream.of("moves"))
                    .allMatch(g -> groups.status(g, "Ready").equals("True")));
            var before = instances();
            var unready = new ConcurrentLinkedQueue<String>();
            try (var _ = plane.client().resources(ResourceGroup.class).inNamespace("shop")
                    .inform(new Unready(unready))) {
                upgrade();
                try (var next = OperatorProcess.start(plane, Cluster.INSTALLED, SETTINGS)) {
                    old.signal("TERM");
                    own("worker-1", "worker-2", "worker-3", "worker-4");
                    move("worker-1");
                    assertThat(groups.epoch("moves")).isEqualTo(2);

                    plane.helm("rollback", "quorate", "1", "--namespace", Cluster.INSTALLED);
                    try (var _ = OperatorProcess.start(plane, Cluster.INSTALLED, released.classes(), SETTINGS)) {
                        next.signal("TERM");
                        own("worker-1", "worker-2", "worker-3");
                        move("worker-2");
                        assertThat(groups.epoch("moves")).isEqualTo(3);
                    }
                }
            }
            assertThat(unready).as("what was not Ready at some moment").isEmpty();
            assertThat(instances()).isEqualTo(before);
        }
    }

    private void create() throws IOException {
        plane.kubectl("create", "namespace", "shop");
        var file = plane.dir().resolve("groups.yaml");
        Files.writeString(file, Stream.concat(STAYING.stream(), Stream.of("moves"))
                .map(g -> GROUP.formatted(g) + Scene.as(g, Scene.STATEFUL_SET)).collect(Collectors.joining("---\n")));
        plane.kubectl("apply", "-n", "shop", "-f", file.toString());
    }

    /** Once with an image that nobody can pull, and once in earnest. */
    private void upgrade() {
        var installed = installed();
        assertThatThrownBy(() -> plane.helm("upgrade", "quorate", CHART, "--namespace", Cluster.INSTALLED, "--timeout",
                "5s")).hasMessageContaining(HelmHook.APPLY_CRDS);
        assertThat(installed()).isEqualTo(installed).doesNotContain("notReadyFor");

        HelmHook.helm(plane, HelmHook.APPLY_CRDS, () -> {
            HelmHook.applyCrds(plane);
            return "Succeeded";
        }, "upgrade", "quorate", CHART, "--namespace", Cluster.INSTALLED);
        assertThat(installed()).contains("notReadyFor");
        assertThat(plane.kubectl("get", "serviceaccounts,clusterroles,clusterrolebindings", "-A"))
                .doesNotContain(HelmHook.APPLY_CRDS);
    }

    private String installed() {
        return plane.kubectl("get", "deployments,crds,validatingadmissionpolicies,mutatingadmissionpolicies", "-A",
                "-o",
                "jsonpath={.items[*].spec}");
    }

    /** An operator writes the owners into each group's record. */
    private void own(String... nodes) {
        var patch = "{\"spec\":{\"nodes\":[" + Stream.of(nodes).map(n -> '"' + n + '"').collect(Collectors.joining(","))
                + "]}}";
        STAYING.forEach(g -> plane.kubectl("patch", "rg", g, "-n", "shop", "--type=merge", "-p", patch));
        until("records name " + List.of(nodes), () -> STAYING.stream().allMatch(g -> plane.client().configMaps()
                .inNamespace("shop").withName("quorate-group-" + g).get().getData().get("owners")
                .equals("{\"committed\":[" + Stream.of(nodes).map(n -> '"' + n + '"').collect(Collectors.joining(","))
                        + "]}")));
    }

    /** An operator makes a new claim, on top of what the other version has recorded. */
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
        until("it has moved", () -> !List.of(from, "").contains(groups.activeNode("moves"))
                && groups.status("moves", "Ready").equals("True"));
    }

    /** Of each group that stays its epoch, and its pod with all that a restart would change. */
    private Map<String, String> instances() {
        return STAYING.stream().collect(Collectors.toMap(g -> g, g -> groups.epoch(g) + " " + groups.pods(g).stream()
                .map(p -> p.getMetadata().getUid() + p.getStatus().getContainerStatuses()).toList(), (a, _) -> a,
                TreeMap::new));
    }

    private static void until(String situation, Callable<Boolean> holds) {
        await(situation).atMost(Scene.PATIENCE).pollInterval(Duration.ofMillis(500)).ignoreExceptions().until(holds);
    }

    /** Notes each status, of a group that stays, that is not Ready. */
    private record Unready(Queue<String> found) implements ResourceEventHandler<ResourceGroup> {

        @Override
        public void onAdd(ResourceGroup group) { look(group); }

        @Override
        public void onUpdate(ResourceGroup before, ResourceGroup group) { look(group); }

        @Override
        public void onDelete(ResourceGroup group, boolean unknown) {
            found.add(group.getMetadata().getName() + " is gone");
        }

        private void look(ResourceGroup group) {
            group.getStatus().conditions().stream().filter(_ -> STAYING.contains(group.getMetadata().getName()))
                    .filter(c -> c.getType().equals("Ready") && !c.getStatus().equals("True"))
                    .forEach(c -> found
                            .add(group.getMetadata().getName() + ": " + c.getReason() + ", " + c.getMessage()));
        }
    }
}
