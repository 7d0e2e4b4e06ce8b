package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.DEPLOYMENT;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.v1alpha1.Names;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import org.junit.jupiter.api.Test;

/** Somebody else's webhook is asked about the pods of a group, and nobody answers. */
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

    private static void fails(Scene scene, String operations) {
        scene.create(WEBHOOK.formatted(operations));
        scene.until("the webhook counts", s -> String.valueOf(
                catchThrowable(() -> s.kubectl("run", "other", "--image=none", "--dry-run=server"))).contains(FAILED));
    }

    private static void isMended(Scene scene) { scene.kubectl("delete", "validatingwebhookconfiguration", "$0"); }

    @Test
    void a_group_says_so_beforehand_and_is_moved_only_once_its_next_pod_would_be_taken(Scene scene) {
        scene.create(Scene.GROUP, STATEFUL_SET);
        scene.until("it waits", s -> Scene.gated(s.pod()));
        fails(scene, "CREATE");
        scene.operator();
        assertThat(scene.awaitReason("ReadyToFailOver", "PodRefused")).contains(FAILED);

        scene.create("""
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: maintenance}
                spec: {group: db, to: $2, until: "2099-01-01T00:00:00Z"}
                """);

        scene.until("it is told why not", s -> s.kubectl("get", "relocation", "-o", "json").contains(FAILED));
        assertThat(scene.pod()).matches(Scene::ready);
        isMended(scene);
        scene.awaitActive(2);
    }

    /** It is the ReplicaSet that tries again, once it has changed. */
    @Test
    void a_deployment_whose_next_pod_was_refused_is_woken_down_to_its_replica_set(Scene scene) {
        scene.active(DEPLOYMENT);
        fails(scene, "CREATE");

        scene.kubectl("delete", "pod", "--all");

        assertThat(scene.awaitReason("Stalled", "PodRefused")).contains(FAILED);
        scene.until("it is woken", s -> s.kubectl("get", "replicaset", "-o", "json").contains(Names.WOKEN));
        isMended(scene);
        scene.awaitActive(1);
    }

    @Test
    void while_the_operators_own_write_fails_the_rest_of_the_status_stays_true(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        fails(scene, "CREATE, UPDATE");

        scene.declareOff(1);

        assertThat(scene.awaitReason("Stalled", "WriteRefused")).contains(FAILED);
        scene.awaitReason("Exclusive", "NoOtherInstance");
        assertThat(scene.group().getStatus().toString()).doesNotContain("may still run");
        isMended(scene);
        scene.awaitActive(2);
    }
}
