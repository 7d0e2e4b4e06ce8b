package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.observe.node.Fences;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that Quorate creates remediations that match the medik8s CRDs, and understands the conditions that the medik8s
 * operators write. The CRDs here are excerpts. {@code -Dmedik8s.crds=DIRECTORY} uses the complete ones, from {@code
 * config/crd/bases} in the medik8s repositories.
 */
@OnCluster
class Medik8sTest {

    private static final String CONDITIONS = """
            {type: object, properties: {conditions: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type],
              items: {type: object, required: [lastTransitionTime, message, reason, status, type], properties: {
                lastTransitionTime: {type: string, format: date-time}, message: {type: string},
                reason: {type: string, minLength: 1}, status: {type: string, enum: ["True", "False", Unknown]},
                type: {type: string}, observedGeneration: {type: integer, format: int64}}}}}}""";
    private static final String CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %1$ss.%2$s}
            spec:
              group: %2$s
              names: {kind: %3$s, plural: %1$ss, singular: %1$s}
              scope: Namespaced
              versions:
              - name: v1alpha1
                served: true
                storage: true
                subresources: {status: {}}
                schema: {openAPIV3Schema: {type: object, properties: {spec: %4$s, status: %5$s}}}
            """;
    private static final String RBAC = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: "remediations-of-%1$s", labels: {quorate.io/remediation: "true"}}
            rules: [{apiGroups: [%1$s], resources: ["*"], verbs: [get, list, watch, create, delete]}]
            """;

    /**
     * Each kind of remediation, with its template's spec and the spec expected after the CRD's defaults are applied.
     */
    enum Remediation {
        SelfNodeRemediation("self-node-remediation.medik8s.io", """
                {type: object, properties: {remediationStrategy: {type: string, default: Automatic,
                  enum: [Automatic, ResourceDeletion, OutOfServiceTaint]}}}""", "{}",
                Map.of("remediationStrategy", "Automatic")) {
            // This operator reports no further condition until the node has no pods left.
            @Override
            void succeed(Scene scene) {
                setCondition(scene, "Processing", "True");
                scene.until("the fence is in progress",
                        s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow()
                                .getMessage().endsWith(s.node(1).name()));
                scene.declareOff(1);
            }
        },
        FenceAgentsRemediation("fence-agents-remediation.medik8s.io", """
                {type: object, required: [agent], properties: {agent: {type: string, pattern: "fence_.+"},
                  sharedparameters: {type: object, additionalProperties: {type: string}},
                  nodeparameters: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}},
                  sharedSecretName: {type: string}, nodeSecretNames: {type: object, additionalProperties: {type: string}},
                  retrycount: {type: integer, default: 5}, retryinterval: {type: string, default: 5s},
                  timeout: {type: string, default: 60s}, remediationStrategy: {type: string,
                    default: ResourceDeletion, enum: [ResourceDeletion, OutOfServiceTaint]}}}""",
                "{agent: fence_ipmilan, sharedparameters: {--action: reboot}, sharedSecretName: ipmi}",
                Map.of("agent", "fence_ipmilan", "sharedparameters", Map.of("--action", "reboot"), "sharedSecretName",
                        "ipmi", "retrycount", 5,
                        "retryinterval", "5s", "timeout", "60s", "remediationStrategy", "ResourceDeletion")) {
            @Override
            void succeed(Scene scene) { setCondition(scene, "FenceAgentActionSucceeded", "True"); }
        },
        MachineDeletionRemediation("machine-deletion-remediation.medik8s.io", "{type: object}", "{}", Map.of()) {
            // The Node is deleted with the machine. The remediation succeeds once a replacement has joined.
            @Override
            void succeed(Scene scene) {
                setCondition(scene, "Processing", "True");
                scene.kubectl("delete", "node", "$1");
                scene.until("the group reports the missing Node",
                        s -> s.group().getStatus().owners().getFirst().reason().equals("NodeMissing"));
                setCondition(scene, "Succeeded", "True");
            }
        };

        private final String group;
        private final String schema;
        private final String templateSpec;
        private final Map<String, Object> expectedSpec;

        Remediation(String group, String schema, String templateSpec, Map<String, Object> expectedSpec) {
            this.group = group;
            this.schema = schema;
            this.templateSpec = templateSpec;
            this.expectedSpec = expectedSpec;
        }

        abstract void succeed(Scene scene);

        private String plural() { return name().toLowerCase(Locale.ROOT) + "s." + group; }

        /** Starts a group, crashes its node, and waits until Quorate has created the remediation. */
        void trigger(Scene scene) {
            startGroup(scene, GROUP + "  fencing: {evidence: [NodeFenced]}");
            scene.node(1).crash();
            scene.until("the remediation is created", s -> !objects(s).isEmpty());
        }

        void startGroup(Scene scene, String resourceGroup) {
            install(scene);
            scene.create(resourceGroup, STATEFUL_SET);
            scene.operator();
            scene.awaitActive(1);
        }

        private void install(Scene scene) {
            var singular = name().toLowerCase(Locale.ROOT);
            Optional.ofNullable(System.getProperty("medik8s.crds")).ifPresentOrElse(
                    folder -> scene.kubectl("apply", "--server-side", "-f", folder),
                    () -> scene.create(CRD.formatted(singular, group, name(), schema, CONDITIONS),
                            CRD.formatted(singular + "template", group, name() + "Template",
                                    "{type: object, properties: {template: {type: object, properties: {spec: " + schema
                                            + "}}}}",
                                    "{type: object}")));
            scene.create(RBAC.formatted(group));
            scene.until("the template is created", s -> {
                s.create("""
                        apiVersion: %s/v1alpha1
                        kind: %sTemplate
                        metadata: {name: default}
                        spec: {template: {spec: %s}}
                        """.formatted(group, name(), templateSpec));
                return true;
            });
            scene.create(FencingSteps.METHOD.formatted("medik8s", 10, """
                    type: RemediationTemplate
                      remediationTemplate: {apiVersion: %s/v1alpha1, kind: %sTemplate, name: default, namespace: $0}
                    """.formatted(group, name()).strip()));
        }

        List<GenericKubernetesResource> objects(Scene scene) {
            return scene.client().genericKubernetesResources(group + "/v1alpha1", name()).inNamespace(scene.namespace())
                    .list().getItems();
        }

        void setCondition(Scene scene, String type, String status) {
            scene.kubectl("patch", plural(), scene.node(1).name(), "--type=merge", "--subresource=status", "-p", """
                    {"status": {"conditions": [{"type": "%s", "status": "%s", "reason": "RemediationStarted",
                      "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}""".formatted(type, status));
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_group_fails_over_once_the_remediation_has_succeeded(Remediation kind, Scene scene) {
        kind.trigger(scene);
        assertThat(kind.objects(scene)).singleElement().satisfies(o -> {
            assertThat(o.getMetadata().getName()).isEqualTo(scene.node(1).name());
            assertThat(o.<Map<String, Object>>get("spec")).isEqualTo(kind.expectedSpec);
        });
        kind.succeed(scene);

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
    }

    @ParameterizedTest
    @EnumSource(names = {"SelfNodeRemediation", "FenceAgentsRemediation"})
    @Sharded
    void no_second_remediation_is_created_beside_that_of_node_health_check(Remediation kind, Scene scene) {
        kind.startGroup(scene, GROUP);
        scene.node(1).crash();
        scene.create("""
                apiVersion: %s/v1alpha1
                kind: %s
                metadata:
                  name: $1-x7k2p
                  annotations: {remediation.medik8s.io/node-name: $1, remediation.medik8s.io/template-name: default}
                spec: %s
                """.formatted(kind.group, kind, kind.templateSpec));

        scene.until("the fence waits for the existing remediation",
                s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow().getMessage().contains("x7k2p"));
        scene.declareOff(1);

        scene.awaitActive(2);
        assertThat(kind.objects(scene)).hasSize(1);
    }

    /** On bare metal, the replacement machine may have the same name. */
    @Test
    @Sharded
    void a_deleted_machine_counts_as_fenced_even_if_its_replacement_has_the_same_name(Scene scene) {
        var kind = Remediation.MachineDeletionRemediation;
        kind.trigger(scene);
        kind.setCondition(scene, "Processing", "True");
        scene.kubectl("delete", "node", "$1");
        scene.until("the group reports the missing Node",
                s -> s.group().getStatus().owners().getFirst().reason().equals("NodeMissing"));
        scene.awaitReason("Stalled", "NoPersonNeeded");

        try (var other = new KwokNode(scene.plane(), scene.node(1).name(), Duration.ofSeconds(1))) {
            other.boot();
            other.awaitReady();
            kind.setCondition(scene, "Succeeded", "True");

            scene.until("the group runs again", s -> s.condition("Ready").orElseThrow().getReason().equals("Active"));
        }
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
    }
}
