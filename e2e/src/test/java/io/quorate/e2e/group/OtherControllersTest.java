package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the pods of controllers other than StatefulSet, Deployment and Job. */
@OnCluster
class OtherControllersTest {
    private static final String UNFENCED = GROUP + "  fencing: {evidence: [Unfenced]}\n";
    private static final String TEMPLATE = """
              template:
                metadata: {labels: {app: db, quorate.io/group: db}}
                spec: {terminationGracePeriodSeconds: 5, containers: [{name: app, image: none}]}
            """;
    private static final String MACHINE_KIND = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: virtualmachineinstances.kubevirt.io}
            spec:
              group: kubevirt.io
              scope: Namespaced
              names: {kind: VirtualMachineInstance, plural: virtualmachineinstances}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;
    private static final String MACHINE = "{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, metadata: {name: vm}}";
    private static final String LAUNCHER = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: %s
              labels: {%s}
              ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: vm, uid: %s, controller: true}]
            spec: {restartPolicy: Never, terminationGracePeriodSeconds: 5, containers: [{name: %s, image: none}]}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"apps/v1 | ReplicaSet | {matchLabels: {app: db}}",
            "v1 | ReplicationController | {app: db}"})
    void one_of_two_replicas_runs_and_moves(String api, String kind, String selector, Scene scene) {
        scene.create(UNFENCED, "apiVersion: %s\nkind: %s\nmetadata: {name: db}\nspec:\n  replicas: 2\n  selector: %s\n"
                .formatted(api, kind, selector) + TEMPLATE);
        scene.operator();
        scene.awaitActive("db", 1);
        assertThat(scene.awaitWarning("Pod", "PodHeld")).contains(kind + " db also has the pod", "only one may run");
        assertThat(scene.awaitReason("ReadyToFailOver", "NotVerified"))
                .contains("cannot check the pod template of " + kind + " db");

        scene.kubectl("drain", "$1", "--pod-selector=app=db");

        scene.awaitActive("db", 2);
        scene.until("one pod runs and one is reported", s -> s.pods().stream().filter(Scene::ready).count() == 1
                && s.group().getStatus().heldPods().size() == 1);
    }

    /** The test plays KubeVirt: it replaces an instance whose pod is gone with a new object of the same name. */
    @Test
    @Sharded
    void a_virtual_machine_fails_over_and_the_target_of_a_live_migration_waits(Scene scene) {
        scene.create(MACHINE_KIND, UNFENCED);
        scene.kubectl("wait", "crd/virtualmachineinstances.kubevirt.io", "--for=condition=Established");
        var first = createMachine(scene);
        scene.create(LAUNCHER.formatted("helper", "", first, "exporter").replace("spec: {", "spec: {nodeName: $3, "),
                LAUNCHER.formatted("launcher-1", "quorate.io/group: db", first, "compute"));
        scene.operator();
        scene.awaitActive("db", 1);

        scene.create(LAUNCHER.formatted("migration-target", "quorate.io/group: db", first, "compute"));
        assertThat(scene.awaitWarning("Pod", "PodHeld"))
                .contains("VirtualMachineInstance.kubevirt.io vm also has the pod launcher-1", "no live migration");
        scene.kubectl("delete", "pod", "migration-target", "helper");

        scene.node(1).crash();
        scene.until("the pod is gone", s -> s.pods().isEmpty());
        scene.until("the group waits for the controller",
                s -> s.condition("Ready").orElseThrow().getMessage().contains("kubevirt.io vm to create its next pod"));
        scene.kubectl("delete", "virtualmachineinstance", "vm");
        scene.create(LAUNCHER.formatted("launcher-2", "quorate.io/group: db", createMachine(scene), "compute"));
        scene.awaitActive(2);
    }

    private static String createMachine(Scene scene) {
        return scene.kubectl("create", "-f", scene.file(MACHINE), "-o", "jsonpath={.metadata.uid}").strip();
    }

    /** {@code -Drollouts=DIRECTORY} names an Argo Rollouts source tree in which {@code go build ./cmd/rollouts-controller} has been run. */
    @Test
    @EnabledIfSystemProperty(named = "rollouts", matches = ".+")
    void an_argo_rollout_is_taken_over_and_updated_and_fails_over(Scene scene) {
        var source = Path.of(System.getProperty("rollouts"));
        scene.kubectl("apply", "--server-side", "-k", source.resolve("manifests/crds").toString());
        scene.kubectl("wait", "crd/rollouts.argoproj.io", "--for=condition=Established");
        var rollout = """
                apiVersion: argoproj.io/v1alpha1
                kind: Rollout
                metadata: {name: db}
                spec:
                  selector: {matchLabels: {app: db}}
                  strategy: {canary: {maxSurge: 0, maxUnavailable: 1}}
                """ + TEMPLATE;
        var controller = ChildProcess.start("rollouts",
                List.of(source.resolve("rollouts-controller").toString(),
                        "--kubeconfig=" + scene.plane().adminKubeconfig(),
                        "--namespaced", "--namespace=" + scene.namespace(), "--leader-elect=false", "--metricsport=0",
                        "--healthzPort=0"),
                Map.of("POD_NAMESPACE", scene.namespace()), scene.plane().log("rollouts"));
        try {
            scene.create(rollout.replace(", quorate.io/group: db", "").replace("spec: {termination",
                    "spec: {nodeName: $3, termination"), UNFENCED);
            scene.until("the pod runs without the group", s -> Scene.ready(s.pod()));
            scene.operator();
            scene.create(rollout);
            scene.until("the group runs the Rollout", s -> !s.activeNode("db").isEmpty() && s.pods().size() == 1);
            scene.awaitActive(1);

            scene.create(rollout.replace("image: none", "image: next"));
            scene.until("the new image runs", s -> Scene.ready(s.pod())
                    && s.pod().getSpec().getContainers().getFirst().getImage().equals("next"));
            scene.node(1).crash();
            scene.awaitActive(2);

            scene.create(rollout.replace("maxSurge: 0, maxUnavailable: 1", "maxSurge: 1, maxUnavailable: 0")
                    .replace("image: none", "image: last"));
            assertThat(scene.awaitWarning("Pod", "PodHeld")).contains("Rollout.argoproj.io db also has the pod",
                    "no surge");
            scene.awaitActive("db", 2);
        } finally {
            controller.kill();
        }
    }
}
