package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.Workload;
import io.quorate.port.Api;
import io.quorate.port.client.KubernetesApi;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class IdleReadingTest {

    private static final String MAIN = "{quorate.io/group: orders-db}";

    KubernetesClient client;
    /** The mock server selects no events. */
    private List<Event> told = List.of();

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            StatefulSet | replicas: 0   | {} | StatefulSet db: spec.replicas is 0; set it to 1 to run the workload
            Deployment  | replicas: 0   | {} | Deployment db: spec.replicas is 0; set it to 1 to run the workload
            Job         | suspend: true | {} | Job db: spec.suspend is true; set it to false to run the Job
            """)
    void a_workload_that_makes_no_pod_says_why(String kind, String spec, String status, String why) {
        create(kind, spec, MAIN, status);

        assertThat(read(kind, "main")).isEqualTo(new Workload.Idle(why));
    }

    @Test
    void a_job_that_has_done_its_work_is_told_from_one_that_failed() {
        create("Job", "suspend: false", MAIN, "{conditions: [{type: Complete, status: 'True'}]}");

        assertThat(read("Job", "main")).isEqualTo(new Workload.Done("Job db has completed", true));
        client.batch().v1().jobs().inNamespace("shop").withName("db").delete();
        assertThat(read("Job", "main")).isEqualTo(new Workload.None());
        create("Job", "suspend: true", MAIN, "{conditions: [{type: SuccessCriteriaMet, status: 'True'}, "
                + "{type: Failed, status: 'True', message: too often}]}");
        assertThat(read("Job", "main")).isEqualTo(
                new Workload.Failed("Job db has failed: too often; delete and recreate it", false));
        client.batch().v1().jobs().inNamespace("shop").withName("db").edit(j -> j.edit().editMetadata()
                .addNewOwnerReference().withKind("CronJob").endOwnerReference().endMetadata().build());
        assertThat(read("Job", "main")).isEqualTo(new Workload.Failed("Job db has failed: too often", true));
    }

    @Test
    void a_job_that_is_gone_has_failed_unless_it_is_known_to_have_finished_or_comes_again() {
        var reading = new IdleReading(new KubernetesApi(client, "quorate-system"));
        assertThat(reading.afterJob("shop", "orders-db", "main", "db", true)).isInstanceOf(Workload.Done.class);
        assertThat(reading.afterJob("shop", "orders-db", "main", "db", false))
                .isEqualTo(new Workload.Failed("Job db was deleted before Quorate saw it succeed; recreate it", false));

        client.resource("---\n{apiVersion: batch/v1, kind: CronJob, metadata: {namespace: shop, name: nightly},"
                + " spec: {jobTemplate: {spec: {template: {metadata: {labels: " + MAIN + "}}}}}}").create();

        assertThat(reading.afterJob("shop", "orders-db", "main", "db", false))
                .isEqualTo(new Workload.Done("CronJob nightly is waiting for its next run", false));
    }

    @Test
    void a_workload_whose_next_pod_is_refused_says_so_in_its_controllers_words() {
        create("Deployment", "replicas: 1", MAIN,
                "{conditions: [{type: ReplicaFailure, status: 'True', message: exceeded quota}]}");
        create("StatefulSet", "replicas: 1", MAIN, "{}");
        told = List.of(event("1969-12-31T23:59:59Z", "of the pod before"),
                event("1970-01-01T00:00:02Z", "the same again"),
                event("1970-01-01T00:00:01Z", "failed calling webhook"));

        assertThat(read("Deployment", "main")).isEqualTo(new Workload.Refused(new Workload.Valid("Deployment", "db"),
                "exceeded quota", Instant.EPOCH, Instant.EPOCH));
        assertThat(read("StatefulSet", "main")).isEqualTo(new Workload.Refused(new Workload.Valid("StatefulSet", "db"),
                "failed calling webhook", Instant.EPOCH, Instant.EPOCH));
    }

    @Test
    void an_annotation_that_somebody_else_wrote_is_no_time() {
        create("Deployment", "replicas: 1", MAIN,
                "{conditions: [{type: ReplicaFailure, status: 'True', message: exceeded quota}]}");
        client.apps().deployments().inNamespace("shop").withName("db")
                .edit(d -> d.edit().editMetadata().addToAnnotations(Names.WOKEN, "yesterday").endMetadata().build());

        assertThat(read("Deployment", "main")).isEqualTo(new Workload.Refused(new Workload.Valid("Deployment", "db"),
                "exceeded quota", Instant.EPOCH, Instant.EPOCH));
    }

    private static Event event(String time, String message) {
        return new EventBuilder().withNewMetadata().withCreationTimestamp(time).endMetadata().withLastTimestamp(time)
                .withMessage(message).build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            StatefulSet | replicas: 1
            Deployment  | paused: false
            Job         | suspend: false
            """)
    void one_that_is_about_to_make_the_next_pod_is_waited_for(String kind, String spec) {
        create(kind, spec, MAIN, "{conditions: [{type: Failed, status: 'False'}]}");

        assertThat(read(kind, "main")).isEqualTo(new Workload.Valid(kind, "db"));
    }

    @Test
    void one_that_is_gone_or_has_left_the_group_or_the_resource_is_none() {
        assertThat(read("StatefulSet", "main")).isEqualTo(new Workload.None());
        create("StatefulSet", "replicas: 0", "{app: db}", "{}");
        create("Deployment", "replicas: 0", "{quorate.io/group: orders-db, quorate.io/resource: exporter}", "{}");

        assertThat(read("StatefulSet", "main")).isEqualTo(new Workload.None());
        assertThat(read("Deployment", "main")).isEqualTo(new Workload.None());
        assertThat(read("Deployment", "exporter")).isInstanceOf(Workload.Idle.class);
    }

    private void create(String kind, String spec, String labels, String status) {
        client.resource("---\n{apiVersion: " + (kind.equals("Job") ? "batch" : "apps") + "/v1, kind: " + kind
                + ", metadata: {namespace: shop, name: db}, spec: {" + spec + ", template: {metadata: {labels: "
                + labels
                + "}}}, status: " + status + "}").create();
    }

    private Workload read(String kind, String resource) {
        var api = new KubernetesApi(client, "quorate-system");
        var listing = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (proxy, method, arguments) -> method.getName().equals("events") ? told : method.invoke(api, arguments));
        return new IdleReading(listing).of("shop", "orders-db", resource,
                new Workload.Valid(kind, "db"), Instant.EPOCH);
    }
}
