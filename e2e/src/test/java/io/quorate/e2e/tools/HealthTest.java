package io.quorate.e2e.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Given;
import io.quorate.core.fence.FencePlan;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.owners.Relocations.Phase;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.Report;
import io.quorate.core.step.Refusal;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Health;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.observe.Observation;
import io.quorate.port.client.KubernetesApi;
import io.quorate.report.Events;
import io.quorate.report.FenceView;
import io.quorate.report.MethodView;
import io.quorate.report.Reporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Checks the health that Helm, Flux and Argo CD compute for each of Quorate's kinds, in each of its states. */
@OnCluster
class HealthTest {

    private static final String GROUP = """
            apiVersion: quorate.io/v1alpha1
            kind: ResourceGroup
            metadata: {generateName: health-, namespace: default}
            spec: {nodes: [n1, n2, n3]}
            """;
    private static final String RELOCATION = """
            apiVersion: quorate.io/v1alpha1
            kind: Relocation
            metadata: {generateName: health-, namespace: default}
            spec: {group: health, to: n1, until: "2030-01-01T00:00:00Z"}
            """;
    private static final String FENCE = """
            apiVersion: quorate.io/v1alpha1
            kind: NodeFence
            metadata: {generateName: health-, labels: {quorate.io/operator: nobody}}
            spec: {node: n1, bootID: b, covers: [a], attestation: {by: admin, statement: pulled the plug}}
            """;
    private static final String METHOD = """
            apiVersion: quorate.io/v1alpha1
            kind: FencingMethod
            metadata: {generateName: health-, labels: {quorate.io/operator: nobody}}
            spec: {type: Person, nodeSelector: {matchLabels: {health: none}}}
            """;
    private static final String NOT_RECONCILED = "No operator has reconciled this object yet.";
    private static final String RUNNING_RECORD = "record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}\n";

    /** A group's state in the corpus notation, and the health that the tools should compute from its status. */
    private record State(String name, String given, String kstatus, String argo, String message) {}

    @Test
    void helm_wait_returns_when_a_group_is_active_and_when_it_is_stopped(Scene scene, @TempDir Path chart)
            throws IOException {
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: db, version: 1.0.0}");
        Files.copy(Path.of(scene.file(Scene.GROUP + "  run: {{ .Values.run }}\n---\n"
                + Scene.DEPLOYMENT.replace("  strategy", "  replicas: {{ .Values.replicas }}\n  strategy"))),
                Files.createDirectory(chart.resolve("templates")).resolve("all.yaml"));
        scene.operator();

        helm(scene, "install", chart, "run=Always,replicas=1");
        assertThat(scene.activeNode("db")).isEqualTo(scene.node(1).name());

        helm(scene, "upgrade", chart, "run=Stopped,replicas=0");
        assertThat(scene.condition("Active").orElseThrow().getReason()).isEqualTo("Stopped");
        assertThat(scene.pods()).isEmpty();
    }

    private static void helm(Scene scene, String verb, Path chart, String values) {
        scene.plane().helm(verb, "db", chart.toString(), "--namespace", scene.namespace(), "--wait", "--timeout", "3m",
                "--set", values);
    }

    @TestFactory
    Stream<DynamicTest> group_health(ControlPlane plane) {
        var group = "group: {nodes: [n1, n2, n3]}\n";
        var stopped = "group: {nodes: [n1, n2, n3], run: Stopped}\n";
        return Stream.concat(Stream.of(unreconciled(plane, GROUP, ResourceGroup.class, "Progressing")), Stream.of(
                new State("active", group + RUNNING_RECORD + "pods: {db-0: 'on n1, held, epoch 1, ready'}", "Current",
                        "Healthy",
                        "active on n1"),
                new State("starting", group + RUNNING_RECORD + "pods: {db-0: 'on n1, held, epoch 1'}", "InProgress",
                        "Progressing", "db-0 on n1 is not ready"),
                new State("without a workload", group, "InProgress", "Progressing", "to create its next pod"),
                new State("without quorum", group + "nodes: {n2: silent 40s, n3: silent 40s}", "InProgress",
                        "Progressing", "1 of 3 owners online"),
                new State("being stopped", stopped + RUNNING_RECORD + "pods: {db-0: 'on n1, held, epoch 1, deleted'}",
                        "InProgress", "Progressing", "is being stopped"),
                new State("stopped on request", stopped, "Current", "Healthy", "spec.run is Stopped"),
                new State("completed", group + "workload: 'done: Job db has completed'", "Current",
                        "Healthy", "Job db has completed"),
                new State("active with a completed resource", """
                        group: {nodes: [n1, n2, n3], resources: [main, cron after main]}
                        record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}
                        pods: {db-0: 'on n1, held, epoch 1, ready'}
                        workloads: {cron: 'done: Job cron-1 has completed'}
                        """, "Current", "Healthy", "active on n1"),
                new State("scaled to zero", group + "workload: 'idle: Deployment db: spec.replicas is 0'",
                        "Current", "Healthy", "spec.replicas is 0"),
                new State("paused without a running instance", "group: {nodes: [n1, n2, n3], run: Paused}",
                        "InProgress",
                        "Suspended", "spec.run is Paused"),
                new State("waiting for manual action", group + "nodes: {n1: silent 40s}\n"
                        + RUNNING_RECORD + "pods: {db-0: 'on n1, held, epoch 1, deleted'}", "Failed", "Degraded",
                        "db-0 may still be running on n1"))
                .map(state -> DynamicTest.dynamicTest(state.name(), () -> {
                    var report = Report.of(Situation.of(Given.of(state.given())));
                    assertThat(healthAfterReport(plane, GROUP, ResourceGroup.class, (reporter, g) -> reporter.tell(
                            report,
                            new Observation(g, Given.of(state.given()), Optional.empty(), Optional.empty(), Map.of(),
                                    List.of()))))
                            .returns(state.kstatus(), Health::kstatus).returns(state.argo(), Health::argo)
                            .satisfies(h -> assertThat(h.message()).contains(state.message()));
                })));
    }

    @TestFactory
    Stream<DynamicTest> unreadable_group_health(ControlPlane plane) {
        return Stream.of(DynamicTest.dynamicTest("by this version", () -> assertThat(
                healthAfterReport(plane, GROUP, ResourceGroup.class,
                        (reporter, g) -> reporter.unreadable(g, "spec.run: Later")))
                .returns("Failed", Health::kstatus).returns("Degraded", Health::argo)));
    }

    @TestFactory
    Stream<DynamicTest> relocation_health(ControlPlane plane) {
        return Stream.concat(Stream.of(unreconciled(plane, RELOCATION, Relocation.class, "")),
                Map.of(Phase.REFUSED, "Failed", Phase.WAITING, "InProgress", Phase.STAYING, "Current", Phase.EXPIRED,
                        "Failed", Phase.COMPLETED, "Current").entrySet().stream()
                        .map(phase -> DynamicTest.dynamicTest(phase.getKey().name(), () -> assertThat(
                                healthAfterReport(plane, RELOCATION, Relocation.class,
                                        (reporter, r) -> reporter.tell(r, phase.getKey(), "why")).kstatus())
                                .isEqualTo(phase.getValue()))));
    }

    @TestFactory
    Stream<DynamicTest> fence_health(ControlPlane plane) {
        return Stream.concat(Stream.of(unreconciled(plane, FENCE, NodeFence.class, "")),
                Stream.concat(Stream.of(Optional.<Verdict>empty()), Stream.of(Verdict.values()).map(Optional::of))
                        .map(verdict -> DynamicTest.dynamicTest(verdict.map(Verdict::name).orElse("in progress"),
                                () -> assertThat(healthAfter(plane, FENCE, NodeFence.class, (operator, f) -> {
                                    f.setStatus(FenceView.of(new FencePlan(List.of(), verdict, false, "why"), f,
                                            Optional.empty(), Instant.now()));
                                    operator.resource(f).updateStatus();
                                }).kstatus()).isEqualTo(
                                        verdict.map(v -> v.good() ? "Current" : "Failed").orElse("InProgress")))));
    }

    @TestFactory
    Stream<DynamicTest> fencing_method_health(ControlPlane plane) {
        return Stream.concat(Stream.of(unreconciled(plane, METHOD, FencingMethod.class, "Progressing")),
                Map.of("Current Healthy", Optional.<Refusal>empty(), "InProgress Progressing",
                        Optional.of(Refusal.of("Fence", Reason.TemplateMissing, "create it"))).entrySet().stream()
                        .map(refusal -> DynamicTest.dynamicTest(refusal.getKey(),
                                () -> assertThat(healthAfter(plane, METHOD, FencingMethod.class, (operator, m) -> {
                                    m.setStatus(MethodView.of(m, 0, refusal.getValue(), "", Instant.now()));
                                    operator.resource(m).updateStatus();
                                })).returns(refusal.getKey(), h -> h.kstatus() + " " + h.argo()))));
    }

    private static <T extends HasMetadata> DynamicTest unreconciled(ControlPlane plane, String manifest, Class<T> kind,
            String argo) {
        return DynamicTest.dynamicTest("not yet reconciled", () -> assertThat(
                healthAfter(plane, manifest, kind, (operator, object) -> {})).returns("InProgress", Health::kstatus)
                .returns(argo, Health::argo).satisfies(h -> assertThat(h.message()).startsWith(NOT_RECONCILED)));
    }

    private static <T extends HasMetadata> Health healthAfterReport(ControlPlane plane, String manifest, Class<T> kind,
            BiConsumer<Reporter, T> report) {
        return healthAfter(plane, manifest, kind, (operator, object) -> {
            var api = new KubernetesApi(operator, Cluster.INSTALLED);
            report.accept(new Reporter(api, Clock.systemUTC(), new Events(api, Clock.systemUTC(), Runnable::run)),
                    object);
        });
    }

    /** Creates the object, applies the update as the operator, and returns the health of the stored object. */
    private static <T extends HasMetadata> Health healthAfter(ControlPlane plane, String manifest, Class<T> kind,
            BiConsumer<KubernetesClient, T> update) {
        var object = plane.client().resource(
                plane.client().resource(Objects.requireNonNull(Serialization.unmarshal(manifest, kind))).create());
        try (var operator = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            update.accept(operator, object.get());
            return Health.of(object.get());
        } finally {
            object.delete();
        }
    }
}
