package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import org.junit.jupiter.api.Test;

/** Runs the main stories in a namespace with the admission rules that platform teams commonly apply. */
@OnCluster
class CompanyPoliciesTest {

    private static final String POLICIES = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: ceiling}
            spec: {limits: [{type: Pod, max: {memory: 4Gi}}]}
            ---
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: team}
            spec: {hard: {limits.memory: 3Gi}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: $0}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $0}}
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
              validations:
              - {expression: "object.spec.containers.all(c, c.image.startsWith('%s/'))", message: this registry is not allowed}
              - {expression: "has(object.metadata.ownerReferences) && 'app' in object.metadata.labels", message: pods need an owner and an app}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: $0}
            spec: {policyName: $0, validationActions: [Deny]}
            """;

    private static final String COMPLIANT = """
            image: registry.example/db, resources: {limits: {memory: 2Gi}}, securityContext: {runAsNonRoot: true, \
            allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}""";

    /** Keeps all pods on nodes with a hostname label, by overwriting their affinity as Kyverno and Gatekeeper do. */
    private static final String NODE_POOL = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: $0}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $0}}
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [%s], resources: [pods]}]
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: |-
                    [JSONPatch{op: 'add', path: '/spec/affinity', value: {'nodeAffinity': {
                      'requiredDuringSchedulingIgnoredDuringExecution': {'nodeSelectorTerms': [
                        {'matchExpressions': [{'key': 'kubernetes.io/hostname', 'operator': 'Exists'}]}]}}}}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: $0}
            spec: {policyName: $0}
            """;

    private static final String UNFENCED = GROUP + "  fencing: {evidence: [Unfenced]}\n";

    @Test
    void a_compliant_workload_starts_fails_over_moves_and_is_released(Scene scene) {
        scene.kubectl("label", "namespace", "$0", "pod-security.kubernetes.io/enforce=restricted");
        scene.create(POLICIES.formatted("registry.example"));
        AdmissionPolicies.awaitEnforced(scene.client());
        var operator = scene.active(STATEFUL_SET.replace("image: none", COMPLIANT));

        // The next operator has no earlier answers, and no pod is gated.
        operator.close();
        scene.operator();
        scene.awaitRenewals(2);
        scene.loseNode(1);
        scene.awaitActive(2);
        assertThat(scene.awaitWarning("ResourceGroup", "FailedOver"))
                .startsWith("Failed over from " + scene.node(1).name() + " to " + scene.node(2).name() + " in ");

        scene.create("""
                apiVersion: quorate.io/v1alpha1
                kind: Relocation
                metadata: {name: maintenance}
                spec: {group: db, to: $3, until: "2099-01-01T00:00:00Z"}
                """);
        scene.awaitActive(3);
        scene.kubectl("delete", "rg", "db", "--timeout=2m");
        assertThat(scene.pod()).matches(Scene::ready).matches(pod -> pod.getMetadata().getFinalizers().isEmpty());
        scene.kubectl("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", "$0");
    }

    @Test
    @Sharded
    void a_newer_policy_that_would_reject_the_next_pod_is_reported_before_a_failure(Scene scene) {
        scene.create(UNFENCED, STATEFUL_SET.replace("image: none", COMPLIANT));
        var operator = scene.operator();
        scene.awaitReason("ReadyToFailOver", "SuccessorReady");

        scene.create(POLICIES.formatted("other.example"));
        scene.awaitRejection("not allowed", "annotate", "pod", "db-0", "a=b", "--dry-run=server");
        // A new operator checks at once, and not only after 15 minutes.
        operator.close();
        scene.operator();

        assertThat(scene.awaitReason("ReadyToFailOver", "PodRefused")).contains("this registry is not allowed");
        scene.kubectl("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", "$0");
    }

    @Test
    @Sharded
    void a_mutation_that_removes_the_pin_is_foreseen_and_never_opens_the_gate(Scene scene) {
        scene.create(UNFENCED, STATEFUL_SET);
        var operator = scene.operator();
        scene.awaitActive(1);
        scene.create(NODE_POOL.formatted("CREATE, UPDATE"));
        scene.awaitRejection("pod updates may not change", "annotate", "pod", "db-0", "a=b", "--dry-run=server");
        operator.close();
        scene.operator();
        assertThat(scene.awaitReason("ReadyToFailOver", "PodRefused")).contains("rewrites spec.affinity.nodeAffinity");

        // The mutation also makes every update of the old pod invalid, including the removal of its finalizer.
        scene.kubectl("delete", "pod", "db-0", "--timeout=2m");
        assertThat(scene.awaitReason("Stalled", "WriteRefused")).contains("rewrites nodeAffinity");
        assertThat(scene.pod()).matches(Scene::gated);

        scene.create(NODE_POOL.formatted("CREATE"));
        scene.awaitActive(1);
        scene.kubectl("delete", "mutatingadmissionpolicybinding,mutatingadmissionpolicy", "$0");
    }
}
