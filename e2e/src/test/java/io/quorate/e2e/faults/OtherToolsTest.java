package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests groups whose pods are evicted, scheduled, restored or left behind by other tools. */
@OnCluster
class OtherToolsTest {

    private static final String CRON_JOB = """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: backup}
            spec:
              schedule: "0 0 1 1 *"
              jobTemplate:
                spec:
                  template:
                    metadata: {labels: {quorate.io/group: db%s}}
                    spec: {restartPolicy: Never, containers: [{name: backup, image: none}]}
            """;

    @Test
    void an_eviction_that_moves_nothing_is_a_warning_and_a_soft_taint_comes_last(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.kubectl("taint", "node", "$2", "example.com/reboot:PreferNoSchedule");

        scene.client().pods().inNamespace(scene.namespace()).withName("db-0").evict();

        assertThat(scene.awaitWarning("ResourceGroup", "Evicted")).contains("does not move the group");
        scene.awaitActive(1);
        scene.until("the untainted node is next", s -> s.node(3).name().equals(s.group().getStatus().nextNode()));
    }

    @Test
    @Sharded
    void a_pod_on_the_wrong_node_is_a_warning_and_is_not_retried_at_once(Scene scene) {
        scene.create(GROUP, STATEFUL_SET.replace("terminationGracePeriodSeconds: 5", "schedulerName: by-hand"));
        scene.operator();
        scene.until("the gate is open", s -> !Scene.gated(s.pod()));

        scene.client().bindings().inNamespace(scene.namespace())
                .resource(new BindingBuilder().withNewMetadata().withName("db-0").endMetadata()
                        .withNewTarget().withKind("Node").withName(scene.node(3).name()).endTarget().build())
                .create();

        assertThat(scene.awaitWarning("ResourceGroup", "Misplaced")).contains("scheduled on " + scene.node(3).name());
        assertThat(scene.awaitWarning("ResourceGroup", "StartLoop")).contains("The next pod starts at");
    }

    /** Velero adds an init container to the copy, which fills the volume. */
    @Test
    void a_restored_pod_waits_at_the_gate_and_then_runs(Scene scene) {
        scene.create(GROUP.replace("[$1, $2, $3]", "[$2, $1, $3]"), STATEFUL_SET);
        scene.operator();
        scene.awaitActive(2);
        var backup = scene.pod();
        scene.kubectl("delete", "statefulset", "db", "--cascade=foreground", "--timeout=2m");
        scene.kubectl("delete", "rg", "db", "--timeout=2m");
        scene.until("the record is gone", s -> s.record() == null);

        var restored = scene.client()
                .resource(new PodBuilder(backup).withStatus(null).editMetadata().withUid(null).withResourceVersion(null)
                        .withManagedFields(List.of()).withOwnerReferences(List.of()).endMetadata()
                        .editSpec().addNewInitContainer().withName("restore-wait").withImage("none").endInitContainer()
                        .endSpec().build())
                .create();
        assertThat(restored).matches(Scene::gated);
        scene.create(STATEFUL_SET, GROUP);

        scene.awaitActive(1);
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(restored.getMetadata().getUid());
    }

    @Test
    @Sharded
    void a_pod_that_its_kubelet_rejected_before_the_workload_joined_is_ignored(Scene scene) {
        scene.create(Scene.DEPLOYMENT.replace(", quorate.io/group: db", "").replace("terminationGracePeriodSeconds: 5",
                "nodeSelector: {kubernetes.io/hostname: $2}"));
        scene.until("the pod runs", s -> Scene.ready(s.pod()));
        var rejected = scene.pod().getMetadata().getName();
        scene.kubectl("patch", "pod", rejected, "--subresource=status", "--type=merge", "--field-manager=kubelet", "-p",
                "status: {phase: Failed, message: 'Pod was rejected: no devices', conditions: null, containerStatuses: null}");

        scene.create(GROUP, Scene.DEPLOYMENT);
        scene.operator();

        scene.awaitActive("db", 1);
        assertThat(scene.client().pods().inNamespace(scene.namespace()).withName(rejected).get().getMetadata())
                .matches(meta -> meta.getFinalizers().isEmpty() && !meta.getLabels().containsKey(Names.GROUP_LABEL));
    }

    @Test
    @Sharded
    void a_cron_job_with_the_label_is_a_warning_and_as_a_resource_leaves_the_group_ready(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.create(CRON_JOB.formatted(""));
        scene.kubectl("create", "job", "first", "--from=cronjob/backup");
        assertThat(scene.awaitWarning("Pod", "PodHeld"))
                .endsWith("kubectl -n " + scene.namespace() + " delete job first")
                .isEqualTo(scene.awaitWarning("ResourceGroup", "PodHeld"));

        scene.create(CRON_JOB.formatted(", quorate.io/resource: backup"),
                GROUP + "  resources: [{name: main}, {name: backup}]\n");
        scene.kubectl("delete", "job", "first");
        scene.until("nothing is held",
                s -> s.group().getStatus().heldPods() == null && s.group().getStatus().observedGeneration() == 2);
        scene.awaitActive(1);
        var readySince = scene.condition("Ready").orElseThrow().getLastTransitionTime();

        scene.kubectl("create", "job", "second", "--from=cronjob/backup");
        scene.until("the run has started", s -> s.pods().stream().anyMatch(p -> Scene.ofJob(p) && Scene.ready(p)));
        scene.kubectl("patch", "pod", FencingSteps.jobPod(scene).orElseThrow(), "--subresource=status",
                "--field-manager=kubelet", "-p",
                "status: {phase: Succeeded, containerStatuses: [{name: backup, state: {terminated: {exitCode: 0}}}]}");
        scene.until("the run is over", s -> s.pods().size() == 1);
        scene.awaitRest();
        assertThat(scene.condition("Ready").orElseThrow()).matches(
                c -> c.getStatus().equals("True") && c.getLastTransitionTime().equals(readySince), scene.told());
        assertThat(scene.events()).filteredOn(e -> e.getInvolvedObject().getKind().equals("ResourceGroup"))
                .noneMatch(e -> e.getMessage().contains("second-"));
    }
}
