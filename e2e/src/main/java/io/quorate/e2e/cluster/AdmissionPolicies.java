package io.quorate.e2e.cluster;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Waits until the API server enforces the admission policies that it has stored. It reloads them once a second, so a pod that is
 * created right after {@code helm install} can miss the scheduling gate.
 *
 * <p>The API server's caches receive the policies of a kind in order. So when a new marker policy is enforced, all earlier ones of its
 * kind are cached, and the later reload that drops the marker includes them all. A marker rejects the ConfigMap that has its name.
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
        var manifests = client.supports("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy")
                ? List.of(MUTATING_MARKER, VALIDATING_MARKER)
                : List.of(VALIDATING_MARKER);
        var markers = manifests.stream()
                .collect(Collectors.toMap(_ -> "marker-" + UUID.randomUUID(), manifest -> manifest));

        markers.forEach((name, manifest) -> client.resourceList(manifest.formatted(name)).create());
        Awaitility.await("the marker policies are enforced").atMost(TIMEOUT)
                .until(() -> markers.keySet().stream().allMatch(name -> isRejectedByMarker(client, name)));
        markers.forEach((name, manifest) -> client.resourceList(manifest.formatted(name)).delete());
        Awaitility.await("the marker policies are no longer enforced").atMost(TIMEOUT)
                .until(() -> markers.keySet().stream().noneMatch(name -> isRejectedByMarker(client, name)));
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
