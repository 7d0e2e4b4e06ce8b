package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodStatus;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.observe.node.Fences;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is wrong with fencing is said before the first node is lost, and what is wrongly said of a node is no evidence. */
@OnCluster
class FencingMethodTest {

    private static final String JOB = FencingSteps.IPMI;
    private static final String BY_HAND = """
            apiVersion: quorate.io/v1alpha1
            kind: NodeFence
            metadata: {name: $1.%1$s, labels: {quorate.io/operator: $0}}
            spec: {node: $1, bootID: %2$s, covers: [%3$s], reason: ByHand}
            """;

    @Test
    void a_method_says_what_it_lacks_and_the_group_does_not_count_on_it(Scene scene) {
        scene.create(JOB,
                FencingSteps.JOB_TEMPLATE.replace("[jobs], verbs: [get, create, delete]", "[jobs], verbs: [get]"));
        scene.active(STATEFUL_SET);
        assertThat(ready(scene, "False")).contains("Forbidden", "cannot create resource \"jobs\"", "to allow the"
                + " request");
        scene.until("the group does not count on it", s -> s.condition("ReadyToFailOver").orElseThrow().getMessage()
                .contains("Its FencingMethod is not Ready"));

        scene.create(FencingSteps.JOB_TEMPLATE);

        assertThat(ready(scene, "True")).contains("TemplateFound");
        scene.awaitReason("ReadyToFailOver", "SuccessorReady");
        assertThat(scene.kubectl("get", "fencingmethods", "$1-ipmi").lines().map(l -> l.replaceAll(" +", " ")))
                .satisfiesExactly(l -> assertThat(l).isEqualTo("NAME ORDER TYPE NODES READY REASON AGE"),
                        l -> assertThat(l).contains("ipmi 10 Job 1 True TemplateFound"));
        scene.kubectl("label", "node", "$2", "--overwrite", "kubernetes.io/hostname=$1");
        scene.until("it selects two nodes", s -> status(s).orElseThrow().nodes() == 2);
        assertThat(scene.client().batch().v1().jobs().inNamespace(scene.namespace()).list().getItems()).isEmpty();
    }

    @Test
    void a_remediation_that_cannot_be_made_is_known_before_it_is_needed(Scene scene) {
        var method = FencingSteps.METHOD.formatted("ipmi", 10, """
                type: RemediationTemplate
                  remediationTemplate: {apiVersion: %s, kind: %s, name: fence-ipmi, namespace: $0}
                """.strip());
        scene.create(FencingSteps.JOB_TEMPLATE, method.formatted("v1", "PodTemplate"));
        scene.operator();
        assertThat(ready(scene, "False")).contains("Refused", "spec.containers: Required value",
                "correct the template");

        scene.create(method.formatted("fence.nobody.io/v1", "NobodysTemplate"));
        scene.until("there is no such kind", s -> ready(s, "False").matches("(?s).*NobodysTemplate \\S+ does not"
                + " exist.*"));
    }

    @Test
    @Sharded
    void a_job_that_ends_well_is_not_believed_while_that_boot_is_heard_of(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, JOB);
        scene.active(STATEFUL_SET);
        var pod = scene.pod().getMetadata().getUid();

        scene.create(BY_HAND.formatted("other-boot", "none", pod));
        assertThat(result(scene, "other-boot", "NodeReturned")).contains("a different boot than the one to be fenced");
        assertThat(FencingSteps.jobPod(scene)).isEmpty();

        scene.create(BY_HAND.formatted("trial", scene.node(1).bootId(), pod));
        scene.until("a fencing Job runs", s -> FencingSteps.jobPod(s).isPresent());
        scene.kubectl("patch", "pod", FencingSteps.jobPod(scene).orElseThrow(), "--subresource=status", "-p",
                "{\"status\":{\"phase\":\"Succeeded\"}}");

        assertThat(result(scene, "trial", "Contradicted")).contains("succeed only if the node is powered off");
        scene.awaitActive(1);
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(pod);

        scene.create(BY_HAND.formatted("again", scene.node(1).bootId(), "none"));
        scene.until("the Job runs again", s -> s.pods().stream().filter(Scene::ofJob).count() == 2);
        scene.node(1).crash();
        FencingSteps.endJob(scene, "Succeeded");
        scene.until("the node counts as lost", s -> s.pods().stream().filter(Scene::ofJob).count() == 3);
        assertThat(result(scene, "again", "MethodSucceeded")).contains("has fenced the node");
    }

    @Test
    @Sharded
    void nothing_is_deleted_for_a_method_that_cannot_be_used_and_it_is_used_once_it_can(Scene scene) {
        scene.create(JOB,
                FencingSteps.JOB_TEMPLATE.replace("[jobs], verbs: [get, create, delete]", "[jobs], verbs: [get]"));
        scene.active(STATEFUL_SET);
        ready(scene, "False");
        var pod = scene.pod().getMetadata().getUid();

        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(pod);
        scene.create(FencingSteps.JOB_TEMPLATE);

        FencingSteps.endJob(scene, "Succeeded");
        scene.awaitActive(2);
    }

    @Test
    void who_may_create_fences_may_not_have_a_node_fenced_by_that(Scene scene) {
        scene.create("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: $0-fences}
                rules: [{apiGroups: [quorate.io], resources: [nodefences], verbs: [get, create, patch]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: $0-fences}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: $0-fences}
                subjects: [{kind: User, name: $0-user}]
                """);
        var fence = BY_HAND.formatted("by-hand", "b", "p");

        refused(scene, fence,
                "requires the verb fence on nodefences.quorate.io, which the ClusterRole quorate-attester grants");
        refused(scene, fence.replace("reason: ByHand", "attestation: {by: $0-user, statement: pulled the plug}"),
                "requires the verb attest on nodefences.quorate.io, which the ClusterRole quorate-attester grants");
    }

    private static void refused(Scene scene, String manifest, String why) {
        scene.awaitRejection(why, "create", "-f", scene.file(manifest), "--as=$0-user");
    }

    private static Optional<FencingMethodStatus> status(Scene scene) {
        return Optional.ofNullable(scene.client().resources(FencingMethod.class)
                .withName(scene.node(1).name() + "-ipmi").get()).map(FencingMethod::getStatus);
    }

    /** Waits until the method is Ready, or is not; reason and message come back. */
    private static String ready(Scene scene, String status) {
        scene.until("Ready is " + status,
                s -> status(s).orElseThrow().conditions().getFirst().getStatus().equals(status));
        var condition = status(scene).orElseThrow().conditions().getFirst();
        return condition.getReason() + ": " + condition.getMessage();
    }

    private static String result(Scene scene, String fence, String reason) {
        var name = scene.node(1).name() + "." + fence;
        scene.until(fence + ": " + reason,
                s -> Fences.condition(s.client().resources(NodeFence.class).withName(name).get()).orElseThrow()
                        .getReason().equals(reason));
        return Fences.condition(scene.client().resources(NodeFence.class).withName(name).get()).orElseThrow()
                .getMessage();
    }
}
