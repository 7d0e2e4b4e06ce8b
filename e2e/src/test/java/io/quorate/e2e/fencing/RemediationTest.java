package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.observe.node.Fences;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes are lost, or about to be, and another operator is asked to switch them off, or does so by itself. */
@OnCluster
public class RemediationTest {

    static final String REMEDIES = "remedys.fence.example.com";
    /** Another operator's kinds: what it does, and the template of that. */
    private static final String REMEDIATION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %1$ss.fence.example.com}
            spec:
              group: fence.example.com
              names: {kind: %2$s, plural: %1$ss, singular: %1$s}
              scope: Namespaced
              versions:
              - name: v1
                served: true
                storage: true
                subresources: {status: {}}
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;
    private static final String REMEDIATION_RIGHTS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: remedies, labels: {quorate.io/remediation: "true"}}
            rules: [{apiGroups: [fence.example.com], resources: ["*"], verbs: [get, list, watch, create, delete]}]
            """;

    @Test
    void when_its_job_fails_another_operators_remediation_is_asked_for_and_taken_back_when_the_node_is_back(
            Scene scene) {
        scene.create(FencingTest.JOB, FencingTest.IPMI.replace("order: 10", "order: 5"));
        remediation(scene, "Never");
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        FencingTest.endJob(scene, "Failed");
        awaitRemediation(scene);
        scene.until("it says that nobody looks after it",
                s -> FencingTest.fence(s).flatMap(Fences::condition).orElseThrow()
                        .getMessage().contains("has no conditions yet: does the operator of its kind run?"));
        succeed(scene);
        scene.awaitActive(2);

        scene.node(1).boot();

        scene.until("it is taken back", s -> remedies(s).isEmpty());
        scene.awaitActive(2);
    }

    /** So does Self Node Remediation: Kubernetes is to delete the pods for the taint, and Quorate holds one of them. */
    @Test
    void a_remediation_that_waits_until_no_deleted_pod_is_left_on_the_node_comes_to_its_end(Scene scene) {
        remediation(scene, "Never");
        scene.create(GROUP + "  fencing: {evidence: [NodeFenced]}", STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);

        scene.node(1).crash();
        awaitRemediation(scene);
        say(scene, "{\"type\":\"Processing\",\"status\":\"True\"},{\"type\":\"Succeeded\",\"status\":\"Unknown\"}");
        scene.until("it is under way", s -> FencingTest.fence(s).flatMap(Fences::condition).orElseThrow().getMessage()
                .endsWith("Remedy " + s.namespace() + "/" + s.node(1).name()));
        scene.declareOff(1);

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
        scene.until("it waits for no pod", s -> s.client().pods().inNamespace(s.namespace())
                .withField("spec.nodeName", s.node(1).name()).list().getItems().isEmpty());
    }

    @Test
    void a_node_that_somebody_else_is_about_to_reboot_is_left_while_it_answers(Scene scene) {
        remediation(scene, "Never");
        scene.active(STATEFUL_SET);

        scene.create("""
                apiVersion: fence.example.com/v1
                kind: Remedy
                metadata: {name: $1-x7k2p, annotations: {remediation.medik8s.io/node-name: $1}}
                """);

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("Remediation", h -> h.reason())
                .returns("StopProof", h -> h.evidence());
        assertThat(scene.group().getStatus().owners().getFirst()).returns("Remediation", o -> o.reason());
        assertThat(FencingTest.fence(scene)).isEmpty();

        scene.kubectl("delete", REMEDIES, "$1-x7k2p");

        scene.until("it could take over", s -> s.group().getStatus().owners().getFirst().reason().equals("Eligible"));
    }

    @Test
    void what_was_deleted_after_a_remediation_needs_another_one(Scene scene) {
        remediation(scene, "Never");
        var paused = List.of("web", "cache");
        paused.forEach(g -> scene.create(Scene.as(g, GROUP), Scene.as(g, STATEFUL_SET)));
        scene.create(GROUP, STATEFUL_SET);
        scene.operator();
        FencingTest.awaitActive(scene, "db", 1);
        paused.forEach(g -> FencingTest.awaitActive(scene, g, 1));
        paused.forEach(g -> run(scene, g, "Paused"));

        scene.node(1).crash();
        awaitRemediation(scene);
        var first = uid(scene);
        succeed(scene);
        FencingTest.awaitActive(scene, "db", 2);
        run(scene, "web", "Always");
        scene.until("another is asked for", s -> !uid(s).equals(first));
        assertThat(scene.activeNode("web")).isNotEqualTo(scene.node(2).name());
        succeed(scene);
        FencingTest.awaitActive(scene, "web", 2);

        a1_what_was_not_deleted_runs_again_after_a_boot_and_no_earlier_fence_speaks_of_it(scene);
    }

    private static void a1_what_was_not_deleted_runs_again_after_a_boot_and_no_earlier_fence_speaks_of_it(Scene scene) {
        scene.node(1).boot();
        scene.until("what was not deleted runs again", s -> {
            var pod = s.client().pods().inNamespace(s.namespace()).withName("cache-0").get();
            return KwokNode.runs(pod) && pod.getStatus().getContainerStatuses().getFirst().getRestartCount() == 1;
        });
        scene.until("the remediation is taken back", s -> remedies(s).isEmpty());
        scene.node(1).crash();
        run(scene, "cache", "Always");
        awaitRemediation(scene);
        assertThat(scene.activeNode("cache")).isNotEqualTo(scene.node(2).name());
        succeed(scene);

        FencingTest.awaitActive(scene, "cache", 2);
    }

    private static void run(Scene scene, String group, String policy) {
        scene.kubectl("patch", "rg", group, "--type=merge", "-p", "{\"spec\":{\"run\":\"" + policy + "\"}}");
    }

    public static void awaitRemediation(Scene scene) {
        scene.until("it is asked for", s -> s.node(1).name().equals(remedy(s).getMetadata().getName())
                && "fence_ipmilan".equals(remedy(s).get("spec", "agent")));
    }

    private static String uid(Scene scene) { return remedy(scene).getMetadata().getUid(); }

    private static GenericKubernetesResource remedy(Scene scene) { return remedies(scene).getFirst(); }

    public static List<GenericKubernetesResource> remedies(Scene scene) {
        return scene.client().genericKubernetesResources("fence.example.com/v1", "Remedy")
                .inNamespace(scene.namespace()).list().getItems();
    }

    public static void succeed(Scene scene) { say(scene, "{\"type\":\"Succeeded\",\"status\":\"True\"}"); }

    /** The other operator writes conditions. */
    private static void say(Scene scene, String conditions) {
        scene.kubectl("patch", REMEDIES, scene.node(1).name(), "--type=merge", "--subresource=status", "-p",
                "{\"status\":{\"conditions\":[" + conditions + "]}}");
    }

    /** A method that uses another operator's kind of remediation. */
    public static void remediation(Scene scene, String outOfService) {
        scene.create(REMEDIATION.formatted("remedy", "Remedy"),
                REMEDIATION.formatted("remedytemplate", "RemedyTemplate"), REMEDIATION_RIGHTS);
        scene.until("the template is there", s -> {
            s.create("""
                    apiVersion: fence.example.com/v1
                    kind: RemedyTemplate
                    metadata: {name: ipmi}
                    spec: {template: {spec: {agent: fence_ipmilan}}}
                    """);
            return true;
        });
        scene.create(FencingTest.METHOD.formatted("far", 10, """
                type: RemediationTemplate
                  remediationTemplate: {apiVersion: fence.example.com/v1, kind: RemedyTemplate, name: ipmi, namespace: $0}
                  outOfService: %s
                """.formatted(outOfService).strip()));
    }
}
