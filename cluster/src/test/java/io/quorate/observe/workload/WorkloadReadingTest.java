package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.core.record.Workload;
import io.quorate.fixture.Manifests;
import io.quorate.port.client.KubernetesApi;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnableKubernetesMockClient(crud = true, https = false)
class WorkloadReadingTest {

    KubernetesClient client;

    @Test
    void without_a_pod_there_is_no_workload() {
        assertThat(read().workload()).isEqualTo(new Workload.None());
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            StatefulSet | {}
            StatefulSet | {replicas: 1}
            StatefulSet | {replicas: 0}
            Deployment  | {strategy: {type: Recreate}}
            Deployment  | {strategy: {type: Recreate}, replicas: 1}
            Deployment  | {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}}
            Deployment  | {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0%}}}
            """)
    void a_workload_of_the_right_shape_is_valid(String kind, String spec) {
        controller(kind, "db", spec);
        var pod = kind.equals("Deployment") ? replicaSetOf("db") : pod("StatefulSet", "db");

        assertThat(read(pod).workload()).isEqualTo(new Workload.Valid(kind, "db"));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            StatefulSet | {replicas: 2}                        | StatefulSet db: spec.replicas is 2, but a group runs only one instance; set it to 1
            Deployment  | {replicas: 3, strategy: {type: Recreate}} | Deployment db: spec.replicas is 3, but a group runs only one instance; set it to 1
            Deployment  | {strategy: {type: RollingUpdate}}    | Deployment db: spec.strategy starts the new pod while the old one is still running; set it to Recreate: kubectl -n shop patch deployment db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
            Deployment  | {strategy: {rollingUpdate: {maxSurge: 1%}}} | Deployment db: spec.strategy starts the new pod
            Deployment  | {strategy: {rollingUpdate: {maxSurge: 1}}}  | Deployment db: spec.strategy starts the new pod
            Deployment  | {}                                   | Deployment db: spec.strategy starts the new pod
            StatefulSet | {template: {metadata: {labels: {quorate.io/group: orders-db}}, spec: {nodeName: w1}}} | StatefulSet db: spec.template.spec.nodeName is w1
            """)
    void a_workload_of_the_wrong_shape_says_what_to_set(String kind, String spec, String told) {
        controller(kind, "db", spec);
        var pod = kind.equals("Deployment") ? replicaSetOf("db") : pod("StatefulSet", "db");

        assertProblem(told, pod);
    }

    @ParameterizedTest
    @CsvSource({"example.com/v1, Job, Job.example.com",
            "apps.kruise.io/v1beta1, StatefulSet, StatefulSet.apps.kruise.io",
            "v1, ReplicationController, ReplicationController"})
    void any_controller_is_valid_and_is_not_taken_for_a_built_in_kind(String api, String kind, String recorded) {
        assertThat(read(pod(api, kind, "db")).workload()).isEqualTo(new Workload.Valid(recorded, "db"));
    }

    @Test
    void a_daemon_set_is_invalid() {
        assertProblem("DaemonSet db ties each of its pods to one node", pod("DaemonSet", "db"));
    }

    @Test
    void an_opaque_controller_without_pods_gives_way_to_another() {
        var last = Optional.of(new Workload.Valid("Machine.example.com", "old"));

        assertThat(read(last).workload()).isEqualTo(last.get());
        assertThat(read(last, gated(pod("example.com/v1", "Machine", "new"))).workload())
                .isEqualTo(new Workload.Valid("Machine.example.com", "new"));
    }

    @Test
    void unlabelled_pods_of_an_opaque_controller_count_if_they_have_the_same_containers() {
        UnaryOperator<String> create = container -> client
                .resource(new PodBuilder(pod("example.com/v1", "Machine", "db")).editMetadata().withName(container)
                        .withUid(null).endMetadata().editSpec().addNewContainer().withName(container).endContainer()
                        .endSpec().build())
                .create().getMetadata().getName();
        var twin = create.apply("compute");
        var _ = create.apply("exporter");
        var next = new PodBuilder(gated(pod("example.com/v1", "Machine", "db"))).editSpec().addNewContainer()
                .withName("compute").endContainer().endSpec().build();

        assertThat(new WorkloadReading(new KubernetesApi(client, "quorate-system")).others("shop", "orders-db",
                read(next).maker().orElseThrow()))
                .extracting(p -> p.getMetadata().getName()).containsExactly(twin);
    }

    @Test
    void a_bare_pod_is_its_own_workload() {
        assertThat(read(bare()).workload()).isEqualTo(new Workload.Valid("Pod", "db-0"));
    }

    @Test
    void a_job_runs_one_pod_at_a_time() {
        job("db", "{parallelism: 1, completions: 3}");
        job("wide", "{parallelism: 2}");

        assertThat(read(pod("batch/v1", "Job", "db")).workload()).isEqualTo(new Workload.Valid("Job", "db"));
        assertProblem("Job wide: spec.parallelism is 2, but a group runs only one instance; set it to 1",
                pod("batch/v1", "Job", "wide"));
        assertThat(read(pod("batch/v1", "Job", "gone")).workload()).isEqualTo(new Workload.None());
    }

    private void job(String name, String spec) {
        client.resource(
                "---\n{apiVersion: batch/v1, kind: Job, metadata: {namespace: shop, name: " + name + "}, spec: " + spec
                        + "}")
                .create();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            StatefulSet | {template: {metadata: {labels: {app: db}}}}
            StatefulSet | {template: {metadata: {labels: {quorate.io/group: other}}}}
            Deployment  | {strategy: {type: Recreate}, template: {metadata: {labels: {app: db}}}}
            """)
    void a_template_without_the_label_would_send_the_next_pod_past_the_gate(String kind, String spec) {
        controller(kind, "db", spec);
        var pod = kind.equals("Deployment") ? replicaSetOf("db") : pod("StatefulSet", "db");

        assertProblem(kind + " db: spec.template.metadata.labels lacks quorate.io/group: orders-db, so its next pod"
                + " would start without the scheduling gate; add the label", pod);
    }

    @Test
    void a_paused_deployment_makes_its_next_pod_as_it_made_the_last() {
        controller("Deployment", "db", "{paused: true, strategy: {type: Recreate}, " + LABELLED + "}");
        var pod = replicaSetOf("db");

        assertProblem("Deployment db: spec.paused is true", pod);

        client.apps().replicaSets().inNamespace("shop").withName("db-1").edit(s -> s.edit().withNewSpec()
                .withNewTemplate().withNewMetadata().addToLabels("quorate.io/group", "orders-db").endMetadata()
                .endTemplate().endSpec().build());
        assertThat(read(pod).workload()).isEqualTo(new Workload.Valid("Deployment", "db"));
    }

    @ParameterizedTest
    @CsvSource({"1, db-1, false", "0, db-2, false", "1, db-2, true"})
    void a_partition_keeps_the_template_of_a_pod_that_never_passed_the_gate(long seen, String current, boolean valid) {
        controller("StatefulSet", "db", "{updateStrategy: {rollingUpdate: {partition: 1}}, " + LABELLED + "}, status: "
                + "{observedGeneration: " + seen + ", currentRevision: " + current + ", updateRevision: db-2}");
        var found = pod("StatefulSet", "db");
        var admitted = found.edit().editSpec().withNewAffinity().withNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution().addNewNodeSelectorTerm().addNewMatchField()
                .withKey("metadata.name").withOperator("In").endMatchField().endNodeSelectorTerm()
                .endRequiredDuringSchedulingIgnoredDuringExecution().endNodeAffinity().endAffinity().endSpec().build();

        assertThat(read(found).workload()).isInstanceOf(valid ? Workload.Valid.class : Workload.Invalid.class);
        assertThat(read(gated(found)).workload()).isInstanceOf(Workload.Valid.class);
        assertThat(read(admitted).workload()).isInstanceOf(Workload.Valid.class);
    }

    @Test
    void pods_of_a_deployment_from_before_its_label_are_found() {
        controller("Deployment", "db", "{strategy: {type: Recreate}, selector: {matchLabels: {app: db}}}");
        var labelled = replicaSetOf("db", "db-2");
        replicaSetOf("db", "db-1");
        replicaSet("other-1", owner("apps/v1", "Deployment", "other"));
        for (var set : List.of("db-1", "other-1", "gone-1")) {
            client.resource(
                    "---\n{apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: " + set
                            + "-x, labels: {app: db},"
                            + " ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: " + set
                            + ", controller: true}]}, spec: {}, status: {}}")
                    .create();
        }
        var reading = new WorkloadReading(new KubernetesApi(client, "quorate-system"));

        assertThat(reading.others("shop", "orders-db",
                reading.of("shop", "orders-db", "main", List.of(labelled), Optional.empty(),
                        Instant.EPOCH, false).maker().orElseThrow()))
                .extracting(p -> p.getMetadata().getName()).containsExactlyInAnyOrder("db-1-x", "gone-1-x");
    }

    @Test
    void a_replica_set_of_another_controller_needs_the_label_in_its_template() {
        client.resource(
                "---\n{apiVersion: apps/v1, kind: ReplicaSet, metadata: {namespace: shop, name: db-1, ownerReferences: ["
                        + owner("argoproj.io/v1alpha1", "Rollout", "db")
                        + "]}, spec: {template: {metadata: {labels: {app: db}}}}}")
                .create();

        assertProblem("ReplicaSet db-1: spec.template.metadata.labels lacks quorate.io/group",
                pod("ReplicaSet", "db-1"));
    }

    @Test
    void two_workloads_with_the_label_are_one_too_many() {
        controller("StatefulSet", "db", "{}");
        controller("Deployment", "db", "{strategy: {type: Recreate}}");

        assertProblem("several workloads carry the group's label (StatefulSet db, Deployment db)",
                pod("StatefulSet", "db"), replicaSetOf("db"));
    }

    private static final Optional<Workload.Valid> WEB = Optional.of(new Workload.Valid("Deployment", "web"));
    private static final String LABELLED = "template: {metadata: {labels: {quorate.io/group: orders-db}}}";

    @Test
    void what_comes_to_the_workload_that_the_group_runs_waits_and_is_told_how_to_run() {
        controller("Deployment", "web", "{strategy: {type: Recreate}, " + LABELLED + "}");
        job("cron-1", "{" + LABELLED + "}");
        var web = replicaSetOf("web");
        var cron = gated(pod("batch/v1", "Job", "cron-1"));

        assertThat(read(WEB, web, cron)).returns(WEB.get(), WorkloadReading.Found::workload)
                .satisfies(f -> assertThat(f.aside()).hasEntrySatisfying("cron-1", why -> assertThat(why)
                        .startsWith("Job cron-1 is not the group's workload, which is Deployment web; ")
                        .contains("list both main and NAME in spec.resources")
                        .endsWith("kubectl -n shop delete job cron-1")));
        assertThat(read(WEB, gated(web), cron).aside()).containsOnlyKeys("cron-1");
        // While the next pod of its own is still to come, too.
        assertThat(read(WEB, cron)).returns(WEB.get(), WorkloadReading.Found::workload)
                .satisfies(f -> assertThat(f.aside()).containsOnlyKeys("cron-1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas: 0, " + LABELLED, "template: {metadata: {labels: {app: web}}}"})
    void what_makes_no_pod_for_the_group_any_more_gives_way(String spec) {
        controller("Deployment", "web", "{strategy: {type: Recreate}, " + spec + "}");
        job("cron-1", "{" + LABELLED + "}");
        var cron = gated(pod("batch/v1", "Job", "cron-1"));

        assertThat(read(WEB, replicaSetOf("web"), cron)).returns(new Workload.Valid("Job", "cron-1"),
                WorkloadReading.Found::workload).satisfies(f -> assertThat(f.aside()).isEmpty());
    }

    @Test
    void where_nothing_is_recorded_what_runs_is_the_groups_own() {
        controller("Deployment", "web", "{strategy: {type: Recreate}, " + LABELLED + "}");
        job("cron-1", "{" + LABELLED + "}");
        var cron = gated(pod("batch/v1", "Job", "cron-1"));

        assertThat(read(replicaSetOf("web"), cron).workload()).isEqualTo(WEB.get());
    }

    @Test
    void where_nothing_has_run_yet_the_workload_that_is_no_job_is_the_groups_own() {
        controller("Deployment", "web", "{strategy: {type: Recreate}, " + LABELLED + "}");
        job("hook", "{" + LABELLED + "}");
        job("cron-1", "{" + LABELLED + "}");
        var web = gated(replicaSetOf("web"));
        var hook = gated(pod("batch/v1", "Job", "hook"));
        var cron = gated(pod("batch/v1", "Job", "cron-1"));

        assertThat(read(hook, web, cron)).returns(WEB.get(), WorkloadReading.Found::workload)
                .satisfies(f -> assertThat(f.aside()).containsOnlyKeys("hook", "cron-1"));
        // It was let through earlier, and goes on.
        assertThat(read(pod("batch/v1", "Job", "hook"), web).workload()).isEqualTo(new Workload.Valid("Job", "hook"));
    }

    @Test
    void two_jobs_are_one_too_many_and_so_are_two_that_are_none() {
        controller("Deployment", "web", "{strategy: {type: Recreate}, " + LABELLED + "}");
        controller("StatefulSet", "db", "{" + LABELLED + "}");
        job("hook", "{" + LABELLED + "}");
        job("cron-1", "{" + LABELLED + "}");
        var hook = gated(pod("batch/v1", "Job", "hook"));

        assertProblem("several workloads carry the group's label (Job hook, Job cron-1); keep the label in only one"
                + " pod template, or, to run both on the same node, label the second template", hook,
                gated(pod("batch/v1", "Job", "cron-1")));
        assertProblem("several workloads carry the group's label (Deployment web, StatefulSet db, Job hook)",
                gated(replicaSetOf("web")), gated(pod("StatefulSet", "db")), hook);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                | db-0
            {replicas: 1, ordinals: {start: 1}} | db-1
            """)
    void of_a_stateful_set_that_was_scaled_down_the_pod_that_it_keeps_is_the_next(String spec, String kept) {
        controller("StatefulSet", "db", spec);
        var pods = Stream.of("db-0", "db-1").map(name -> gated(new PodBuilder(pod("StatefulSet", "db")).editMetadata()
                .withName(name).withUid(name).endMetadata().build())).toArray(Pod[]::new);

        assertThat(read(pods).aside()).hasSize(1).doesNotContainKey(kept)
                .containsValue("StatefulSet db deletes this pod once " + kept + " is ready");
    }

    private static Pod gated(Pod pod) {
        return new PodBuilder(pod).editSpec().addNewSchedulingGate("quorate.io/quorum").endSpec().build();
    }

    @Test
    void pods_of_two_revisions_have_one_workload() {
        controller("Deployment", "db", "{strategy: {type: Recreate}}");

        assertThat(read(replicaSetOf("db"), replicaSetOf("db", "db-2")).workload())
                .isEqualTo(new Workload.Valid("Deployment", "db"));
    }

    @Test
    void a_pod_whose_replica_set_is_gone_says_nothing_of_the_workload_there_is() {
        controller("Deployment", "db", "{strategy: {type: Recreate}}");

        assertThat(read(pod("ReplicaSet", "db-0"), replicaSetOf("db")).workload())
                .isEqualTo(new Workload.Valid("Deployment", "db"));
        assertThat(read(pod("ReplicaSet", "db-0")).workload()).isEqualTo(new Workload.None());
    }

    @Test
    void a_controller_that_is_gone_is_no_workload() {
        assertThat(read(pod("StatefulSet", "db")).workload()).isEqualTo(new Workload.None());
        assertThat(read(replicaSetOf("db")).workload()).isEqualTo(new Workload.None());
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', nullValues = "none", textBlock = """
            {}                                                   | 1 | db-2
            {updateStrategy: {type: OnDelete}}                   | 1 | db-2
            {updateStrategy: {rollingUpdate: {partition: 0}}}    | 1 | db-2
            {updateStrategy: {rollingUpdate: {partition: 1}}}    | 1 | none
            {}                                                   | 0 | none
            """)
    void b7_a_revision_is_named_only_where_a_new_pod_would_have_it(String spec, long observed, String revision) {
        var set = "---\n{apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: shop, name: db, generation: 1}, spec: "
                + spec + ", status: {observedGeneration: " + observed + ", updateRevision: db-2}}";
        client.resource(set).create();

        assertThat(read(gated(pod("StatefulSet", "db"))).revision()).isEqualTo(Optional.ofNullable(revision));
    }

    private void assertProblem(String told, Pod... pods) {
        assertThat(read(pods).workload()).isInstanceOfSatisfying(Workload.Invalid.class,
                w -> assertThat(w.problems()).singleElement().asString().startsWith(told));
    }

    private WorkloadReading.Found read(Pod... pods) {
        return read(Optional.empty(), pods);
    }

    private WorkloadReading.Found read(Optional<Workload.Valid> last, Pod... pods) {
        return new WorkloadReading(new KubernetesApi(client, "quorate-system")).of("shop", "orders-db", "main",
                Arrays.asList(pods),
                last, Instant.EPOCH, false);
    }

    private void controller(String kind, String name, String spec) {
        client.resource("---\n{apiVersion: apps/v1, kind: " + kind + ", metadata: {namespace: shop, name: " + name
                + "}, spec: " + spec + "}").create();
    }

    private Pod replicaSetOf(String deployment) { return replicaSetOf(deployment, deployment + "-1"); }

    /** A pod of this ReplicaSet of the Deployment. */
    private Pod replicaSetOf(String deployment, String set) {
        replicaSet(set, owner("apps/v1", "Deployment", deployment));
        return pod("ReplicaSet", set);
    }

    private void replicaSet(String name, String owner) {
        client.resource("---\n{apiVersion: apps/v1, kind: ReplicaSet, metadata: {namespace: shop, name: " + name
                + ", ownerReferences: [" + owner + "]}}").create();
    }

    private static Pod bare() {
        return Manifests.read("{apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: shop, "
                + "ownerReferences: [{apiVersion: v1, kind: Node, name: w1}]}, spec: {}}", Pod.class);
    }

    private static Pod pod(String kind, String controller) { return pod("apps/v1", kind, controller); }

    private static Pod pod(String api, String kind, String controller) {
        return Manifests.read("{apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: shop, uid: " + controller
                + ", ownerReferences: [" + owner(api, kind, controller) + "]}, spec: {}, status: {}}", Pod.class);
    }

    private static String owner(String api, String kind, String name) {
        return List.of("apiVersion: " + api, "kind: " + kind, "name: " + name, "controller: true").toString()
                .replace('[', '{').replace(']', '}');
    }
}
