package io.quorate.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the main stories under real Kyverno. Its webhooks would affect the other tests on the shared cluster, so this test runs only on
 * request: {@code -Dkyverno=DIRECTORY} names a Kyverno source tree in which {@code go build ./cmd/kyverno} has been run.
 */
@OnCluster
@EnabledIfSystemProperty(named = "kyverno", matches = ".+")
class KyvernoTest {
    private static final String SETUP = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kyverno}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kyverno-metrics}
            """;
    private static final String POLICY = """
            apiVersion: kyverno.io/v1
            kind: ClusterPolicy
            metadata: {name: company, annotations: {pod-policies.kyverno.io/autogen-controllers: none}}
            spec:
              background: false
              rules:
              - name: registry
                match: {any: [{resources: {kinds: [Pod], namespaces: [$0]}}]}
                validate:
                  failureAction: Enforce
                  message: this registry is not allowed
                  pattern: {metadata: {labels: {app: "?*"}}, spec: {containers: [{image: "registry.example/*"}]}}
              - name: defaults
                match: {any: [{resources: {kinds: [Pod], namespaces: [$0]}}]}
                mutate:
                  patchStrategicMerge:
                    metadata: {labels: {team: shop}}
                    spec: {containers: [{(name): "*", resources: {limits: {+(memory): 1Gi}}}]}
              - name: pool
                match: {any: [{resources: {kinds: [Pod], namespaces: [$0], operations: [%s]}}]}
                mutate:
                  patchStrategicMerge:
                    spec:
                      affinity:
                        nodeAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]
            """;

    @Test
    void a_workload_starts_fails_over_and_is_released_and_a_rule_that_removes_the_pin_keeps_the_gate_closed(
            Scene scene) {
        var kyverno = start(scene, Path.of(System.getProperty("kyverno")));
        try {
            apply(scene, POLICY.formatted("CREATE"));
            scene.awaitRejection("this registry is not allowed", "run", "other", "--image=none", "--dry-run=server");
            scene.active(Scene.STATEFUL_SET.replace("image: none", "image: registry.example/db"));
            assertThat(scene.pod().getMetadata().getLabels()).containsEntry("team", "shop");

            scene.loseNode(1);
            scene.awaitActive(2);

            apply(scene, POLICY.formatted("CREATE, UPDATE"));
            scene.awaitRejection("pod updates may not change", "annotate", "pod", "db-0", "a=b", "--dry-run=server");
            scene.kubectl("delete", "pod", "db-0", "--timeout=2m");
            assertThat(scene.awaitReason("Stalled", "WriteRefused")).contains("rewrites nodeAffinity");
            assertThat(scene.pod()).matches(Scene::gated);

            apply(scene, POLICY.formatted("CREATE"));
            scene.awaitActive(2);
            scene.kubectl("delete", "rg", "db", "--timeout=2m");
            assertThat(scene.pod()).matches(Scene::ready).matches(pod -> pod.getMetadata().getFinalizers().isEmpty());
        } finally {
            kyverno.kill();
        }
    }

    /** Retries, because Kyverno's own webhook rejects policies until it has started. */
    private static void apply(Scene scene, String policy) {
        var file = scene.file(policy);
        scene.until("Kyverno accepts the policy", s -> s.kubectl("apply", "-f", file).contains("company"));
    }

    private static ChildProcess start(Scene scene, Path source) {
        scene.kubectl("apply", "--server-side", "-R", "-f", source.resolve("config/crds").toString());
        scene.kubectl("create", "namespace", "kyverno");
        scene.createIn("kyverno", SETUP);
        var port = Ports.choose().api();
        return ChildProcess.start("kyverno",
                List.of(source.resolve("kyverno").toString(), "--kubeconfig=" + scene.plane().adminKubeconfig(),
                        "--serverIP=127.0.0.1:" + port, "--webhookServerHost=::ffff:127.0.0.1",
                        "--webhookServerPort=" + port,
                        "--caSecretName=ca", "--tlsSecretName=tls", "--disableMetrics",
                        "--controllerRuntimeMetricsAddress=0",
                        "--admissionReports=false"),
                Map.of("KYVERNO_NAMESPACE", "kyverno", "KYVERNO_SERVICEACCOUNT_NAME", "kyverno", "KYVERNO_DEPLOYMENT",
                        "kyverno",
                        "KYVERNO_POD_NAME", "kyverno", "INIT_CONFIG", "kyverno", "METRICS_CONFIG", "kyverno-metrics"),
                scene.plane().log("kyverno"));
    }
}
