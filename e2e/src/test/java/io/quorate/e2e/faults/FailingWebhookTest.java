package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.DEPLOYMENT;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.v1alpha1.Names;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import org.junit.jupiter.api.Test;

/** Tests groups whose pods are subject to a third-party admission webhook that is unreachable. */
@OnCluster
class FailingWebhookTest {

    private static final String FAILED = "failed calling webhook";
    private static final String WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: $0}
            webhooks:
            - name: none.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $0}}
              clientConfig: {service: {namespace: $0, name: none}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [%s], resources: [pods]}]
            """;

    private static void installFailingWebhook(Scene scene, String operations) {
        scene.create(WEBHOOK.formatted(operations));
        scene.until("the API server calls the webhook", s -> String.valueOf(
                catchThrowable(() -> s.kubectl("run", "other", "--image=none", "--dry-run=server"))).contains(FAILED));
    }

    private static void removeWebhook(Scene scene) { scene.kubectl("delete", "validatingwebhookconfiguration", "$0"); }

    @Test
    void a_group_reports_the_rejection_and_relocates_only_when_its_next_pod_would_be_admitted(Scene scene) {
        scene.create(Scene.GROUP, STATEFUL_SET);
        scene.until("the pod is gated", s -> Scene.gated(s.pod()));
        installFailingWebhook(scene, "CREATE");
        scene.operator();
        assertThat(scene.awaitReason("ReadyToFailOver", "PodRefused")).contains(FAILED);

        scene.create("""
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: maintenance}
                spec: {group: db, to: $2, until: "2099-01-01T00:00:00Z"}
                """);

        scene.until("the Relocation reports the webhook's error",
                s -> s.kubectl("get", "relocation", "-o", "json").contains(FAILED));
        assertThat(scene.pod()).matches(Scene::ready);
        removeWebhook(scene);
        scene.awaitActive(2);
    }

    /** The ReplicaSet controller creates the pods, and retries as soon as the ReplicaSet changes. */
    @Test
    @Sharded
    void the_replica_set_of_a_deployment_is_annotated_to_retry_a_rejected_pod(Scene scene) {
        scene.active(DEPLOYMENT);
        installFailingWebhook(scene, "CREATE");

        scene.kubectl("delete", "pod", "--all");

        assertThat(scene.awaitReason("Stalled", "PodRefused")).contains(FAILED);
        scene.until("the ReplicaSet is annotated",
                s -> s.kubectl("get", "replicaset", "-o", "json").contains(Names.WOKEN));
        removeWebhook(scene);
        scene.awaitActive(1);
    }

    @Test
    @Sharded
    void the_status_stays_accurate_while_the_webhook_rejects_the_operators_write(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        installFailingWebhook(scene, "CREATE, UPDATE");

        scene.declareOff(1);

        assertThat(scene.awaitReason("Stalled", "WriteRefused")).contains(FAILED);
        scene.awaitReason("Exclusive", "NoOtherInstance");
        assertThat(scene.group().getStatus().toString()).doesNotContain("may still be running");
        removeWebhook(scene);
        scene.awaitActive(2);
    }
}
