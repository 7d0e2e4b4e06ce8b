package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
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
 * The operators of medik8s are asked with the fields that their CRDs have, and answer with the conditions that they write. The CRDs here
 * are extracts; {@code -Dmedik8s.crds=FOLDER} takes the whole ones, as their repositories have them in {@code config/crd/bases}.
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
    private static final String RIGHTS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: "remediations-of-%1$s", labels: {quorate.io/remediation: "true"}}
            rules: [{apiGroups: [%1$s], resources: ["*"], verbs: [get, list, watch, create, delete]}]
            """;

    /** What is declared, and what is asked for then: with the defaults of their CRDs. */
    enum Remediation {
        SelfNodeRemediation("self-node-remediation.medik8s.io", """
                {type: object, properties: {remediationStrategy: {type: string, default: Automatic,
                  enum: [Automatic, ResourceDeletion, OutOfServiceTaint]}}}""", "{}",
                Map.of("remediationStrategy", "Automatic")) {
            // It says nothing more before no pod is left on the node.
            @Override
            void succeeds(Scene scene) {
                say(scene, "Processing", "True");
                scene.until("it is under way", s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow()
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
            void succeeds(Scene scene) { say(scene, "FenceAgentActionSucceeded", "True"); }
        },
        MachineDeletionRemediation("machine-deletion-remediation.medik8s.io", "{type: object}", "{}", Map.of()) {
            // Its Node goes with the machine, and it has succeeded once another one has come in its place.
            @Override
            void succeeds(Scene scene) {
                say(scene, "Processing", "True");
                scene.kubectl("delete", "node", "$1");
                scene.until("the Node is known to be gone",
                        s -> s.group().getStatus().owners().getFirst().reason().equals("NodeMissing"));
                say(scene, "Succeeded", "True");
            }
        };

        private final String group;
        private final String schema;
        private final String declared;
        private final Map<String, Object> asked;

        Remediation(String group, String schema, String declared, Map<String, Object> asked) {
            this.group = group;
            this.schema = schema;
            this.declared = declared;
            this.asked = asked;
        }

        abstract void succeeds(Scene scene);

        private String plural() { return name().toLowerCase(Locale.ROOT) + "s." + group; }

        /** As a group's node is lost. */
        void isAskedFor(Scene scene) {
            guards(scene, GROUP + "  fencing: {evidence: [NodeFenced]}");
            scene.node(1).crash();
            scene.until("it is asked for", s -> !objects(s).isEmpty());
        }

        void guards(Scene scene, String resourceGroup) {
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
            scene.create(RIGHTS.formatted(group));
            scene.until("the template is there", s -> {
                s.create("""
                        apiVersion: %s/v1alpha1
                        kind: %sTemplate
                        metadata: {name: default}
                        spec: {template: {spec: %s}}
                        """.formatted(group, name(), declared));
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

        void say(Scene scene, String type, String status) {
            scene.kubectl("patch", plural(), scene.node(1).name(), "--type=merge", "--subresource=status", "-p", """
                    {"status": {"conditions": [{"type": "%s", "status": "%s", "reason": "RemediationStarted",
                      "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}""".formatted(type, status));
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_group_leaves_a_lost_node_once_the_other_operator_has_rebooted_it(Remediation kind, Scene scene) {
        kind.isAskedFor(scene);
        assertThat(kind.objects(scene)).singleElement().satisfies(o -> {
            assertThat(o.getMetadata().getName()).isEqualTo(scene.node(1).name());
            assertThat(o.<Map<String, Object>>get("spec")).isEqualTo(kind.asked);
        });
        kind.succeeds(scene);

        scene.awaitActive(2);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
    }

    @ParameterizedTest
    @EnumSource(names = {"SelfNodeRemediation", "FenceAgentsRemediation"})
    void none_is_begun_beside_that_of_node_health_check(Remediation kind, Scene scene) {
        kind.guards(scene, GROUP);
        scene.node(1).crash();
        scene.create("""
                apiVersion: %s/v1alpha1
                kind: %s
                metadata:
                  name: $1-x7k2p
                  annotations: {remediation.medik8s.io/node-name: $1, remediation.medik8s.io/template-name: default}
                spec: %s
                """.formatted(kind.group, kind, kind.declared));

        scene.until("the fence waits for it",
                s -> FencingSteps.fence(s).flatMap(Fences::condition).orElseThrow().getMessage().contains("x7k2p"));
        scene.declareOff(1);

        scene.awaitActive(2);
        assertThat(kind.objects(scene)).hasSize(1);
    }

    /** On bare metal the next machine may have the old name. */
    @Test
    void a_machine_whose_name_another_has_by_now_is_gone_once_it_was_deleted(Scene scene) {
        var kind = Remediation.MachineDeletionRemediation;
        kind.isAskedFor(scene);
        kind.say(scene, "Processing", "True");
        scene.kubectl("delete", "node", "$1");
        scene.until("the Node is known to be gone",
                s -> s.group().getStatus().owners().getFirst().reason().equals("NodeMissing"));
        scene.awaitReason("Stalled", "NoPersonNeeded");

        try (var other = new KwokNode(scene.plane(), scene.node(1).name(), Duration.ofSeconds(1))) {
            other.boot();
            other.awaitReady();
            kind.say(scene, "Succeeded", "True");

            scene.until("the group runs again", s -> s.condition("Ready").orElseThrow().getReason().equals("Active"));
        }
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
    }
}
