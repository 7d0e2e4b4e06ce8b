package io.quorate.e2e.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Credentials;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A compromised operator must not get root on the nodes through the Jobs that it may create. */
@OnOwnCluster
class FencingJobPolicyTest {

    private static final String ALLOWED = "allowed";
    private static final String REMEDY = "fencing.podTemplates";
    private static final String PLAIN = "{restartPolicy: Never, containers: [{name: fence, image: fence}]}";
    private static final String PRIVILEGED = """
            {restartPolicy: Never, hostNetwork: true, volumes: [{name: dev, hostPath: {path: /dev}}], containers: [{name: fence,
              image: fence, args: [power-off], securityContext: {privileged: true}, env: [{name: MODE, value: hard}]}]}""";

    private ControlPlane plane;

    @BeforeEach
    void createTemplate(Scene scene) {
        plane = scene.plane();
        createTemplate("power", PRIVILEGED);
        awaitAllowed("power", PRIVILEGED);
    }

    @AfterEach
    void deleteTemplates() { plane.kubectl("-n", Cluster.INSTALLED, "delete", "podtemplates", "--all"); }

    private void createTemplate(String name, String pod) {
        plane.client().resource(Serialization.unmarshal("""
                apiVersion: v1
                kind: PodTemplate
                metadata: {namespace: %s, name: %s}
                template: {spec: %s}
                """.formatted(Cluster.INSTALLED, name, pod), PodTemplate.class)).create();
    }

    /** Returns {@link #ALLOWED}, or why the API server rejects the operator's Job. */
    private String submit(Map<String, String> labels, String pod) {
        var job = Serialization.unmarshal("""
                apiVersion: batch/v1
                kind: Job
                metadata: {namespace: %s, name: fence}
                spec: {template: {spec: %s}}
                """.formatted(Cluster.INSTALLED, pod), Job.class);
        job.getMetadata().setLabels(labels);
        var account = Credentials.client(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"));
        try (var operator = new KubernetesClientBuilder().withConfig(account).build()) {
            operator.resource(job).dryRun(true).create();
            return ALLOWED;
        } catch (KubernetesClientException e) {
            return e.getMessage();
        }
    }

    private String submit(String template, String pod) {
        return submit(Map.of("app.kubernetes.io/managed-by", "quorate", "quorate.io/pod-template", template), pod);
    }

    /** The API server applies policies and their parameters from a cache. */
    private void awaitAllowed(String template, String pod) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(submit(template, pod)).isEqualTo(ALLOWED));
    }

    @Test
    void a_job_without_a_matching_template_gets_no_access_to_the_host() {
        assertThat(submit("power", PLAIN)).isEqualTo(ALLOWED);
        assertThat(List.of("hostPID: true", "hostNetwork: true", "hostIPC: true", "serviceAccountName: quorate-agent",
                "volumes: [{name: root, hostPath: {path: /}}]", "securityContext: {seLinuxOptions: {type: spc_t}}",
                "initContainers: [{name: init, image: mine, securityContext: {privileged: true}}]",
                "initContainers: [{name: init, image: mine, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]"))
                .allSatisfy(
                        field -> assertThat(submit("none", "{" + field + ", " + PLAIN.substring(1))).contains(REMEDY));
        assertThat(submit(Map.of(), PRIVILEGED)).contains("only Jobs with the label");
    }

    @Test
    void a_privileged_job_may_differ_from_its_template_only_in_what_the_operator_adds() {
        assertThat(submit("power",
                PRIVILEGED.replace("hard}", "hard}, {name: QUORATE_NODE, value: n1}, {name: QUORATE_PROVIDER_ID}")))
                .isEqualTo(ALLOWED);
        assertThat(List.of(PRIVILEGED.replace("image: fence", "image: mine"),
                PRIVILEGED.replace("args: [power-off], ", ""),
                PRIVILEGED.replace("/dev", "/"), PRIVILEGED.replace("hard}", "hard}, {name: LD_PRELOAD, value: mine}"),
                PRIVILEGED.replace("hard}", "hard}, {name: QUORATE_NODE, value: 'n1; sh'}"),
                PRIVILEGED.replace("hostNetwork", "hostPID"),
                PRIVILEGED.replace("containers: [", "containers: [{name: mine, image: mine}, ")))
                .allSatisfy(pod -> assertThat(submit("power", pod)).contains(REMEDY));
    }

    @Test
    void with_several_templates_a_privileged_one_needs_a_helm_upgrade() {
        createTemplate("other", PLAIN);
        await().untilAsserted(() -> assertThat(submit("power", PRIVILEGED)).contains(REMEDY));
        assertThat(submit("other", PLAIN)).isEqualTo(ALLOWED);

        plane.helm("upgrade", "quorate", HelmChart.DIRECTORY, "--namespace", Cluster.INSTALLED, "--reuse-values");
        AdmissionPolicies.awaitEnforced(plane.client());

        awaitAllowed("power", PRIVILEGED);
        assertThat(submit("other", PRIVILEGED)).contains(REMEDY);
        assertThat(submit("missing", PRIVILEGED)).contains(REMEDY);
    }
}
