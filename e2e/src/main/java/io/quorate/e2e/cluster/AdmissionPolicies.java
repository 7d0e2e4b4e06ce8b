package io.quorate.e2e.cluster;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;

/**
 * Waits until the API server enforces the admission policies that it has stored. It reloads them once a second, so a pod that is
 * created right after {@code helm install} can miss the scheduling gate.
 *
 * <p>Each reload covers all policies of a kind, and the API server's caches receive them in order. So when a new marker policy is
 * enforced, all earlier ones of its kind are too. A marker rejects the ConfigMap that has its name.
 */
public final class AdmissionPolicies {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String MUTATING_MARKER = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: %1$s}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [%1$s]}
              reinvocationPolicy: Never
              mutations:
              - patchType: JSONPatch
                jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/missing'}]"}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec: {policyName: %1$s}
            """;
    private static final String VALIDATING_MARKER = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: %1$s}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps], resourceNames: [%1$s]}
              validations: [{expression: "false"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec: {policyName: %1$s, validationActions: [Deny]}
            """;

    private AdmissionPolicies() {}

    public static void awaitEnforced(KubernetesClient client) {
        if (client.supports("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy")) {
            awaitMarker(client, MUTATING_MARKER);
        }
        awaitMarker(client, VALIDATING_MARKER);
    }

    private static void awaitMarker(KubernetesClient client, String manifest) {
        // The name is unique, because a deleted marker also stays in effect until the next reload.
        var name = "marker-" + UUID.randomUUID();
        var marker = client.resourceList(manifest.formatted(name));
        marker.create();
        Awaitility.await("the API server enforces the admission policies").atMost(TIMEOUT)
                .until(() -> isRejectedByMarker(client, name));
        marker.delete();
    }

    private static boolean isRejectedByMarker(KubernetesClient client, String name) {
        try {
            client.resource(new ConfigMapBuilder().withNewMetadata().withNamespace("default").withName(name)
                    .endMetadata().build())
                    .dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            if (e.getMessage().contains("with binding '" + name + "' denied request")) {
                return true;
            }
            throw e;
        }
    }
}
