package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.RemediationSteps;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.observe.node.Fences;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes are lost, or about to be, and another operator is asked to switch them off, or does so by itself. */
@OnCluster
class RemediationTest {

    @Test
    @Sharded
    void when_its_job_fails_another_operators_remediation_is_asked_for_and_taken_back_when_the_node_is_back(
            Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, FencingSteps.IPMI.replace("order: 10", "order: 5"));
        RemediationSteps.createMethod(scene, "Never");
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        FencingSteps.endJob(scene, "Failed");
        RemediationSteps.awaitRemediation(scene);
        scene.until("the NodeFence reports that no controller handles the remediation",
                s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow()
                        .getMessage()
                        .contains("has no conditions yet; check that its remediation operator is running"));
        RemediationSteps.succeed(scene);
        scene.awaitActive(2);

        scene.node(1).boot();

        scene.until("it is taken back", s -> RemediationSteps.remediations(s).isEmpty());
        scene.awaitActive(2);
    }

    /** So does Self Node Remediation: Kubernetes is to delete the pods for the taint, and Quorate holds one of them. */
    @Test
    @Sharded
    void a_remediation_that_waits_until_no_deleted_pod_is_left_on_the_node_comes_to_its_end(Scene scene) {
        RemediationSteps.createMethod(scene, "Never");
        scene.create(GROUP + "  fencing: {evidence: [NodeFenced]}", STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);

        scene.node(1).crash();
        RemediationSteps.awaitRemediation(scene);
        RemediationSteps.setConditions(scene,
                "{\"type\":\"Processing\",\"status\":\"True\"},{\"type\":\"Succeeded\",\"status\":\"Unknown\"}");
        scene.until("it is under way", s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow().getMessage()
                .endsWith("Remedy " + s.namespace() + "/" + s.node(1).name()));
        scene.declareOff(1);

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
        scene.until("it waits for no pod", s -> s.client().pods().inNamespace(s.namespace())
                .withField("spec.nodeName", s.node(1).name()).list().getItems().isEmpty());
    }

    @Test
    void a_node_that_somebody_else_is_about_to_reboot_is_left_while_it_answers(Scene scene) {
        RemediationSteps.createMethod(scene, "Never");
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
        assertThat(FencingSteps.fence(scene)).isEmpty();

        scene.kubectl("delete", RemediationSteps.RESOURCE, "$1-x7k2p");

        scene.until("it could take over", s -> s.group().getStatus().owners().getFirst().reason().equals("Eligible"));
    }

    @Test
    @Sharded
    void what_was_deleted_after_a_remediation_needs_another_one(Scene scene) {
        RemediationSteps.createMethod(scene, "Never");
        var paused = List.of("web", "cache");
        paused.forEach(g -> scene.create(Scene.as(g, GROUP), Scene.as(g, STATEFUL_SET)));
        scene.create(GROUP, STATEFUL_SET);
        scene.operator();
        FencingSteps.awaitActive(scene, "db", 1);
        paused.forEach(g -> FencingSteps.awaitActive(scene, g, 1));
        paused.forEach(g -> run(scene, g, "Paused"));

        scene.node(1).crash();
        RemediationSteps.awaitRemediation(scene);
        var first = uid(scene);
        RemediationSteps.succeed(scene);
        FencingSteps.awaitActive(scene, "db", 2);
        run(scene, "web", "Always");
        scene.until("another is asked for", s -> !uid(s).equals(first));
        assertThat(scene.activeNode("web")).isNotEqualTo(scene.node(2).name());
        RemediationSteps.succeed(scene);
        FencingSteps.awaitActive(scene, "web", 2);

        a1_what_was_not_deleted_runs_again_after_a_boot_and_no_earlier_fence_speaks_of_it(scene);
    }

    private static void a1_what_was_not_deleted_runs_again_after_a_boot_and_no_earlier_fence_speaks_of_it(Scene scene) {
        scene.node(1).boot();
        scene.until("what was not deleted runs again", s -> {
            var pod = s.client().pods().inNamespace(s.namespace()).withName("cache-0").get();
            return KwokNode.runs(pod) && pod.getStatus().getContainerStatuses().getFirst().getRestartCount() == 1;
        });
        scene.until("the remediation is taken back", s -> RemediationSteps.remediations(s).isEmpty());
        scene.node(1).crash();
        run(scene, "cache", "Always");
        RemediationSteps.awaitRemediation(scene);
        assertThat(scene.activeNode("cache")).isNotEqualTo(scene.node(2).name());
        RemediationSteps.succeed(scene);

        FencingSteps.awaitActive(scene, "cache", 2);
    }

    private static void run(Scene scene, String group, String policy) {
        scene.kubectl("patch", "rg", group, "--type=merge", "-p", "{\"spec\":{\"run\":\"" + policy + "\"}}");
    }

    private static String uid(Scene scene) { return RemediationSteps.remediation(scene).getMetadata().getUid(); }
}
