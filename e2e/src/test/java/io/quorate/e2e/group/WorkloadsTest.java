package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.DEPLOYMENT;
import static io.quorate.e2e.fixture.Scene.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.SampleWorkloads;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What else than a StatefulSet may make the pods of a group, and how they come under it. */
@OnCluster
class WorkloadsTest {

    private static final String CRON = """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: cron}
            spec:
              schedule: 0 0 1 1 *
              jobTemplate:
                spec:
                  template:
                    metadata:
                      labels: {quorate.io/group: db}
                    spec:
                      restartPolicy: Never
                      terminationGracePeriodSeconds: 5
                      containers: [{name: app, image: none}]
            """;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: db
              labels: {quorate.io/group: db}
            spec:
              terminationGracePeriodSeconds: 5
              containers: [{name: app, image: none}]
            """;

    @Test
    void a_job_runs_on_one_node_follows_to_the_next_and_ends(Scene scene) {
        scene.create(GROUP, SampleWorkloads.JOB);
        scene.operator();
        awaitReady(scene, 1);

        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        // Of a node declared out of service others would say that the pod has failed.
        change(scene, "rg", "db", "{\"spec\":{\"fencing\":{\"evidence\":[\"Unfenced\"]}}}");
        awaitReady(scene, 2);
        scene.kubectl("label", "pod", "-l", "quorate.io/group=db", "kwok.quorate.io/done=true");

        scene.kubectl("wait", "--for=condition=Complete", "job/db", "--timeout=120s");
        scene.until("nothing of it is left", s -> s.pods().isEmpty());
        scene.until("nothing of it is in doubt",
                s -> s.condition("Exclusive").orElseThrow().getStatus().equals("True"));
        assertThat(scene.awaitReason("Active", "NothingToRun")).startsWith("Job db has completed");
        assertThat(scene.group().getStatus().epoch()).isEqualTo(2);
    }

    @Test
    @Sharded
    void a_workload_that_is_scaled_down_is_told_from_one_that_is_missing(Scene scene) {
        scene.active(Scene.STATEFUL_SET);

        scene.kubectl("scale", "statefulset", "db", "--replicas=0");

        assertThat(scene.awaitReason("Active", "NothingToRun"))
                .isEqualTo("StatefulSet db: spec.replicas is 0; set it to 1 to run the workload");
        scene.kubectl("delete", "statefulset", "db");
        scene.awaitReason("Active", "NoWorkload");
        scene.create(Scene.STATEFUL_SET);
        scene.awaitActive(1);
    }

    @Test
    @Sharded
    void a_cron_job_with_the_same_label_waits_until_it_is_a_part_of_its_own(Scene scene) {
        scene.active(DEPLOYMENT);
        scene.create(CRON);
        scene.kubectl("create", "job", "--from=cronjob/cron", "first");
        scene.until("it is told how it would run", s -> s.condition("Active").orElseThrow().getMessage()
                .contains("Job first is not the group's workload, which is Deployment db"));

        scene.kubectl("cordon", "$1");
        scene.kubectl("delete", "pod", "-l", "app=db");
        scene.awaitActive(2);
        scene.kubectl("delete", "job", "first");

        change(scene, "rg", "db",
                "{\"spec\":{\"resources\":[{\"name\":\"main\"},{\"name\":\"cron\",\"after\":[\"main\"]}]}}");
        change(scene, "cronjob", "cron", "{\"spec\":{\"jobTemplate\":{\"spec\":{\"template\":{\"metadata\":{\"labels\":"
                + "{\"quorate.io/resource\":\"cron\",\"kwok.quorate.io/done\":\"true\"}}}}}}}");
        scene.kubectl("create", "job", "--from=cronjob/cron", "second");
        scene.kubectl("wait", "--for=condition=Complete", "job/second", "--timeout=120s");
        scene.until("only the Deployment's pod is left", s -> s.pods().size() == 1);
        scene.awaitActive(2);
    }

    @Test
    @Sharded
    void a_job_that_comes_together_with_a_deployment_waits_beside_it(Scene scene) {
        scene.create(DEPLOYMENT, SampleWorkloads.JOB.replace("name: db}", "name: hook}"));
        scene.until("both wait", s -> s.pods().size() == 2 && s.pods().stream().allMatch(Scene::gated));
        scene.create(GROUP);
        scene.operator();

        scene.awaitActive(1);

        assertThat(scene.condition("Active").orElseThrow().getMessage())
                .contains("Job hook is not the group's workload, which is Deployment db");
        assertThat(scene.pods()).filteredOn(Scene::ofJob).singleElement().matches(Scene::gated);
    }

    @Test
    @Sharded
    void scaled_to_two_and_back_a_stateful_set_runs_the_pod_that_it_keeps(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        scene.kubectl("scale", "statefulset", "db", "--replicas=2");
        scene.until("there is a second pod", s -> s.pods().size() == 2);
        scene.kubectl("delete", "pod", "db-0");
        scene.until("both wait", s -> s.pods().size() == 2 && s.pods().stream().allMatch(Scene::gated));

        scene.kubectl("scale", "statefulset", "db", "--replicas=1");

        scene.until("the second one is removed", s -> s.pods().size() == 1);
        scene.awaitActive(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet", "Job"})
    @Sharded
    void a_first_pod_that_is_refused_is_told_of_and_comes_once_that_is_mended(String kind, Scene scene) {
        scene.create("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: none}
                spec: {hard: {pods: 0}}
                """);
        scene.until("the quota counts",
                s -> s.kubectl("get", "resourcequota", "none", "-o", "jsonpath={.status.hard.pods}")
                        .equals("0"));
        scene.create(GROUP, kind.equals("Job") ? SampleWorkloads.JOB : Scene.STATEFUL_SET);
        scene.operator();

        assertThat(scene.awaitReason("Stalled", "PodRefused")).contains(kind + " db", "exceeded quota");
        scene.kubectl("delete", "resourcequota", "none");

        awaitReady(scene, 1);
    }

    @Test
    @Sharded
    void what_is_not_to_run_yet_says_so(Scene scene) {
        scene.create(GROUP, DEPLOYMENT.replace("strategy:", "replicas: 0\n  strategy:"));
        scene.operator();

        assertThat(scene.awaitReason("Active", "NothingToRun")).contains("Deployment db: spec.replicas is 0");
    }

    @Test
    void a_cron_job_that_has_not_run_yet_does_not_count_against_its_group(Scene scene) {
        scene.create(GROUP + "  resources: [{name: main}, {name: cron, after: [main]}]\n", DEPLOYMENT,
                CRON.replace("quorate.io/group: db}", "quorate.io/group: db, quorate.io/resource: cron}"));
        scene.operator();

        scene.awaitActive(1);
    }

    @Test
    void a_bare_pod_is_let_through_and_it_is_said_that_nothing_stands_behind_it(Scene scene) {
        scene.create(GROUP, POD);
        scene.operator();
        scene.awaitActive(1);
        assertThat(scene.awaitReason("ReadyToFailOver", "NoController")).contains("StatefulSet, Deployment or Job");

        scene.kubectl("cordon", "$1");
        scene.kubectl("delete", "pod", "db");
        scene.create(POD);

        scene.awaitActive(2);
    }

    @Test
    @Sharded
    void a_deployment_that_adds_no_second_pod_may_update_its_only_one_in_turn(Scene scene) {
        scene.active(DEPLOYMENT
                .replace("type: Recreate", "type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}")
                .replace("quorate.io/group: db}", "quorate.io/group: db, kwok.quorate.io/slow-stop: 'true'}"));
        var old = scene.pod().getMetadata().getName();

        patch(scene, "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"release\":\"2\"}}}}}");

        scene.until("the next pod is there, and the old one is deleted", s -> s.pods().size() == 2
                && pod(s, old).getMetadata().getDeletionTimestamp() != null);
        scene.awaitRenewals(3);
        assertThat(pod(scene, old)).matches(KwokNode::runs);
        assertThat(scene.pod()).matches(Scene::gated);
        scene.kubectl("label", "pod", old, "kwok.quorate.io/slow-stop-");
        scene.awaitActive(1);
        assertThat(scene.pod().getMetadata().getAnnotations()).containsEntry("release", "2");
    }

    @Test
    @Sharded
    void a_deployment_that_gets_the_label_later_starts_nothing_beside_what_runs(Scene scene) {
        scene.create(GROUP, DEPLOYMENT.replace("Recreate", "RollingUpdate").replace(", quorate.io/group: db}",
                ", kwok.quorate.io/slow-stop: 'true'}").replace("containers:",
                        "nodeSelector: {kubernetes.io/hostname: $2}\n      containers:"));
        scene.operator();
        scene.until("it runs outside", s -> Scene.ready(s.pod()));
        var old = scene.pod().getMetadata().getName();
        patch(scene, "{\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"quorate.io/group\":\"db\"}},"
                + "\"spec\":{\"nodeSelector\":null}}}}");
        assertThat(scene.awaitReason("Stalled", "InvalidWorkload")).contains("set it to Recreate");

        patch(scene, "{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}");
        scene.until("the old pod is deleted", s -> pod(s, old).getMetadata().getDeletionTimestamp() != null);
        assertThat(scene.awaitReason("Exclusive", "NotGated")).contains(old);
        assertThat(scene.pods()).filteredOn(p -> !p.getMetadata().getName().equals(old)).allMatch(Scene::gated);
        scene.kubectl("label", "pod", old, "kwok.quorate.io/slow-stop-");

        scene.awaitActive(1);
    }

    private static void patch(Scene scene, String change) { change(scene, "deployment", "db", change); }

    private static void change(Scene scene, String kind, String name, String change) {
        scene.kubectl("patch", kind, name, "--type=merge", "-p", change);
    }

    private static Pod pod(Scene scene, String name) {
        return scene.client().pods().inNamespace(scene.namespace()).withName(name).get();
    }

    /** {@link Scene#pod} leaves the pods of Jobs out, which are fences elsewhere. */
    private static void awaitReady(Scene scene, int number) {
        scene.until("active on node " + number, s -> s.condition("Ready").orElseThrow().getStatus().equals("True")
                && s.group().getStatus().activeNode().equals(s.node(number).name()));
    }
}
