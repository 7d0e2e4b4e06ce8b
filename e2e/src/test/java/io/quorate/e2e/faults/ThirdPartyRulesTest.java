package io.quorate.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import org.junit.jupiter.api.Test;

/** Tests groups in a namespace with admission rules and APIs that belong to other tools. */
@OnCluster
class ThirdPartyRulesTest {

    private static final String CEILING = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: ceiling}
            spec: {limits: [{type: Pod, max: {memory: 4Gi}}]}
            """;

    private static final String LICENCES = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: licences.$0.example.com}
            spec:
              group: $0.example.com
              scope: Namespaced
              names: {kind: Licence, plural: licences}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
              - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: $0-licences, labels: {quorate.io/watched: "true"}}
            rules: [{apiGroups: [$0.example.com], resources: [licences], verbs: [get]}]
            """;

    private static final String NEWER_POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: $0}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $0}}
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
              validations: [{expression: "object.metadata.uid != '%s'", message: this pod is no longer allowed}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: $0}
            spec: {policyName: $0, validationActions: [Deny]}
            """;

    @Test
    @Sharded
    void a_group_starts_and_fails_over_where_pods_must_have_limits(Scene scene) {
        scene.create(CEILING);
        scene.awaitRejection("maximum memory", "run", "other", "--image=none", "--dry-run=server");
        var operator = scene
                .active(Scene.STATEFUL_SET.replace("image: none", "image: none, resources: {limits: {memory: 1Mi}}"));

        // The next operator has no earlier answer, and no pod is gated.
        operator.close();
        scene.operator();
        scene.awaitRenewals(2);
        scene.loseNode(1);

        scene.awaitActive(2);
    }

    @Test
    @Sharded
    void a_group_fails_over_although_a_newer_policy_rejects_updates_of_its_old_pod(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        scene.create(NEWER_POLICY.formatted(scene.pod().getMetadata().getUid()));
        scene.awaitRejection("no longer allowed", "annotate", "pod", "db-0", "a=b", "--dry-run=server");

        scene.loseNode(1);

        scene.awaitActive(2);
        scene.kubectl("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", "$0");
    }

    @Test
    @Sharded
    void a_group_notices_a_lost_node_although_its_referenced_object_cannot_be_read(Scene scene) {
        scene.create(LICENCES);
        scene.kubectl("wait", "crd", "licences.$0.example.com", "--for=condition=Established");
        scene.create("apiVersion: $0.example.com/v1\nkind: Licence\nmetadata: {name: site}\n", Scene.GROUP + """
                  resources:
                  - {name: licence, ref: {apiVersion: $0.example.com/v2, kind: Licence, name: site}}
                  - {name: main, after: [licence]}
                """, Scene.STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        assertThatThrownBy(() -> scene.kubectl("patch", "rg", "db", "--type=json", "-p",
                "[{op: replace, path: /spec/resources/0/ref/name, value: '${SITE}'}]"))
                .hasMessageContaining("must be the name of the object");

        scene.kubectl("patch", "crd", "licences.$0.example.com", "--type=merge", "-p", """
                spec:
                  conversion:
                    strategy: Webhook
                    webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: $0, name: none}}}
                """);
        try {
            scene.until("the group reports the error",
                    s -> s.group().getStatus().toString().contains("Licence site cannot be read"));
            assertThat(scene.pod()).matches(Scene::ready);
            scene.loseNode(1);
            scene.awaitReason("Exclusive", "NoOtherInstance");
        } finally {
            scene.kubectl("patch", "crd", "licences.$0.example.com", "--type=merge", "-p",
                    "spec: {conversion: {strategy: None, webhook: null}}");
        }

        scene.awaitActive(2);
        scene.kubectl("delete", "crd/licences.$0.example.com", "clusterrole/$0-licences");
    }
}
