package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.config.Settings;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.observe.workload.SharedVolumes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What helm makes of the chart's values, and whether the API server would take it. */
@OnCluster
class ChartTest {

    private static final List<String> OF_PODS = List.of("quorate-binding", "quorate-epoch", "quorate-gate",
            "quorate-gate-check", "quorate-gate-opening", "quorate-gate-required", "quorate-group-labels",
            "quorate-last-word", "quorate-operator-pods", "quorate-stop-proof");
    private static final List<String> OF_RECORDS = List.of("quorate-operator-records", "quorate-record-epoch",
            "quorate-records");

    @Test
    void with_the_default_values_two_replicas_look_after_all_namespaces(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane);

        var deployment = one(made, Deployment.class, "quorate");
        assertThat(deployment.getSpec().getReplicas()).isEqualTo(2);
        var pod = deployment.getSpec().getTemplate().getSpec();
        assertThat(pod.getServiceAccountName()).isEqualTo("quorate");
        assertThat(pod.getContainers()).singleElement().satisfies(c -> {
            assertThat(c.getImage()).isEqualTo("quorate/operator:0.3.0");
            assertThat(c.getLivenessProbe().getHttpGet().getPath()).isEqualTo("/healthz");
            assertThat(c.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/readyz");
            assertThat(c.getEnv()).extracting(EnvVar::getName, EnvVar::getValue).contains(
                    tuple("QUORATE_WATCH_NAMESPACES", null),
                    tuple("QUORATE_LEASE_NAME", "quorate"),
                    tuple("QUORATE_NODE_DOWN_AFTER", "20s"),
                    tuple("QUORATE_MASS_SILENCE_DELAY", "60s"),
                    tuple("QUORATE_KUBELET_MANAGERS", "kubelet,k3s,kubelite"),
                    tuple("QUORATE_FENCE_SHARE", "30"));
        });
        assertThat(one(made, Job.class, "quorate-check-uninstall")).satisfies(j -> {
            assertThat(j.getMetadata().getAnnotations()).containsEntry("helm.sh/hook", "pre-delete");
            assertThat(j.getSpec().getTemplate().getSpec().getContainers()).singleElement().satisfies(c -> {
                assertThat(c.getImage()).isEqualTo("quorate/operator:0.3.0");
                assertThat(c.getArgs()).containsExactly("check-uninstall");
            });
        });
        assertThat(resources(one(made, ClusterRole.class, "quorate-operator").getRules())).contains("pods",
                "resourcegroups");
        assertThat(one(made, ClusterRole.class, "quorate-operator").getRules())
                .filteredOn(rule -> rule.getResources().contains("volumeattachments"))
                .flatExtracting(PolicyRule::getVerbs).containsExactly("get");
        assertThat(all(made, Role.class, "quorate-operator")).isEmpty();
        assertThat(OF_PODS).allSatisfy(p -> assertThat(selected(made, p)).isEmpty());
        assertThat(OF_RECORDS).allSatisfy(p -> assertThat(selected(made, p)).isEmpty());
    }

    @Test
    void a_disruption_budget_keeps_one_replica_unless_there_is_only_one(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane);

        var budget = one(made, PodDisruptionBudget.class, "quorate").getSpec();
        assertThat(budget.getMinAvailable().getIntVal()).isOne();
        assertThat(budget.getSelector()).isEqualTo(one(made, Deployment.class, "quorate").getSpec().getSelector());
        assertThat(HelmChart.template(plane, "--set", "operator.replicas=1"))
                .doesNotContain("kind: PodDisruptionBudget");
    }

    @Test
    void with_watched_namespaces_rights_and_policies_hold_there_and_nowhere_else(ControlPlane plane)
            throws IOException {
        var made = HelmChart.dryRun(plane, "--set", "watchNamespaces={kube-public,default}");

        assertThat(one(made, Deployment.class, "quorate").getSpec().getTemplate().getSpec().getContainers().getFirst()
                .getEnv()).extracting(EnvVar::getValue).contains("kube-public,default");
        assertThat(one(made, Job.class, "quorate-check-uninstall").getSpec().getTemplate().getSpec().getContainers()
                .getFirst().getArgs()).contains("--namespaces=kube-public,default");
        var roles = all(made, Role.class, "quorate-operator");
        assertThat(roles).extracting(r -> r.getMetadata().getNamespace()).containsExactlyInAnyOrder("kube-public",
                "default");
        assertThat(roles).allSatisfy(r -> assertThat(r.getRules()).isEqualTo(roles.getFirst().getRules()));
        assertThat(resources(roles.getFirst().getRules())).contains("pods", "configmaps", "resourcegroups", "events");
        assertThat(all(made, Role.class, "quorate-drain-check")).hasSameSizeAs(roles);
        assertThat(all(made, ClusterRole.class, "quorate-drain-check")).isEmpty();
        assertThat(resources(one(made, ClusterRole.class, "quorate-operator").getRules())).contains("nodes",
                "nodefences", "fencingmethods").doesNotContain("pods", "configmaps", "resourcegroups", "events");
        assertThat(OF_PODS).allSatisfy(
                p -> assertThat(selected(made, p)).containsExactly("kube-public", "default"));
        assertThat(OF_RECORDS).allSatisfy(
                p -> assertThat(selected(made, p)).containsExactly("kube-public", "default", Cluster.INSTALLED));
    }

    /** What their versions look like, and what they add to Kubernetes. {@link UninstallTest} has the rules of GKE and Talos, {@link io.quorate.e2e.realnodes.OperatorPodTest} those of Talos for agents. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"GKE, -gke.1134000, v1, 65532", "k3s, +k3s1, v1, 65532", "kind or MicroK8s or Talos, '', v1, 65532",
            "OpenShift, '', security.openshift.io/v1, "})
    @Sharded
    void it_runs_as_the_user_that_the_platform_permits(String platform, String suffix, String api, Long user,
            ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane, "--kube-version", HelmChart.kubeVersion(plane) + suffix, "--api-versions",
                api);

        assertThat(List.of(one(made, Deployment.class, "quorate").getSpec().getTemplate().getSpec(),
                one(made, Job.class, "quorate-check-uninstall").getSpec().getTemplate().getSpec())).as(platform)
                .allSatisfy(p -> assertThat(p.getSecurityContext()).returns(true, s -> s.getRunAsNonRoot())
                        .returns(user, s -> s.getRunAsUser()).returns(user, s -> s.getRunAsGroup()));
    }

    /** Else OpenShift makes no pod that uses the host's network. */
    @Test
    void agents_may_do_on_OpenShift_what_they_need(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane, "--set", "agent.enabled=true", "--api-versions", "security.openshift.io/v1");

        assertThat(one(made, RoleBinding.class, "quorate-agent").getRoleRef().getName())
                .isEqualTo("system:openshift:scc:privileged");
    }

    @Test
    @Sharded
    void agents_look_for_the_kubelet_where_the_platform_has_it(ControlPlane plane) throws IOException {
        looksIn("/var/lib/kubelet", HelmChart.dryRun(plane));
        looksIn("/data/kubelet", HelmChart.dryRun(plane, "--set", "agent.kubeletFolder=/data/kubelet"));
        looksIn("/data/kubelet", HelmChart.dryRun(plane, "--set", "agent.kubeletFolder=/data/kubelet/"));
        looksIn("/var/lib/k0s/kubelet",
                HelmChart.dryRun(plane, "--kube-version", HelmChart.kubeVersion(plane) + "+k0s"));

        var nodes = plane.client().nodes();
        var microK8s = new NodeBuilder().withNewMetadata().withName("micro").addToLabels("microk8s.io/cluster", "true")
                .endMetadata().build();
        nodes.resource(microK8s).create();
        try {
            looksIn("/var/snap/microk8s/common/var/lib/kubelet", HelmChart.dryRun(plane, "--dry-run=server"));
        } finally {
            nodes.resource(microK8s).delete();
        }
    }

    private static void looksIn(String folder, List<HasMetadata> made) {
        var pod = one(made, DaemonSet.class, "quorate-agent").getSpec().getTemplate().getSpec();
        var needed = Stream.of("pods", "plugins/quorate.io", "plugins_registry", "pod-resources")
                .map(d -> folder + "/" + d).toList();
        assertThat(pod.getVolumes()).filteredOn(v -> v.getHostPath() != null).map(v -> v.getHostPath().getPath())
                .filteredOn(path -> path.startsWith(folder)).isEqualTo(needed);
        assertThat(pod.getContainers().getFirst()).satisfies(c -> {
            assertThat(c.getVolumeMounts()).extracting(VolumeMount::getMountPath).containsAll(needed);
            assertThat(c.getEnv()).extracting(EnvVar::getValue).contains(folder);
        });
    }

    @Test
    void the_network_policy_opens_only_the_ports_in_use_and_only_to_the_given_peers(ControlPlane plane)
            throws IOException {
        assertThat(ingress(plane, "admission.gate=Webhook,networkPolicy.agentsFrom[0].ipBlock.cidr=10.0.0.0/16"))
                .isEqualTo(Map.of(8080, List.of(), 8443, List.of("10.0.0.0/16"), 10250, List.of()));
        assertThat(ingress(plane, "admission.gate=Webhook,agent.enabled=false")).containsOnlyKeys(8080, 10250);
        assertThat(named(HelmChart.dryRun(plane, "--set", "networkPolicy.enabled=false"), "NetworkPolicy")).isEmpty();
    }

    /** Returns the allowed address ranges by port. */
    private static Map<Integer, List<String>> ingress(ControlPlane plane, String values) throws IOException {
        var policy = one(HelmChart.dryRun(plane, "--set", values), NetworkPolicy.class, "quorate").getSpec();
        assertThat(policy.getPodSelector().getMatchLabels()).containsEntry("app.kubernetes.io/component", "operator");
        return policy.getIngress().stream()
                .collect(Collectors.toMap(rule -> rule.getPorts().getFirst().getPort().getIntVal(),
                        rule -> rule.getFrom().stream().map(peer -> peer.getIpBlock().getCidr()).toList()));
    }

    @Test
    void the_chart_and_the_operator_have_the_same_exclusive_drivers_unless_the_value_is_set(ControlPlane plane)
            throws IOException {
        assertThat(exclusiveDrivers(HelmChart.dryRun(plane))).isEqualTo(SharedVolumes.DEFAULT.exclusiveDrivers());
        assertThat(exclusiveDrivers(HelmChart.dryRun(plane, "--set", "fencing.exclusiveDrivers=null")))
                .isEqualTo(SharedVolumes.DEFAULT.exclusiveDrivers());
        assertThat(exclusiveDrivers(HelmChart.dryRun(plane, "--set-json", "fencing.exclusiveDrivers=[]"))).isEmpty();
    }

    private static Set<String> exclusiveDrivers(List<HasMetadata> made) {
        var env = one(made, Deployment.class, "quorate").getSpec().getTemplate().getSpec().getContainers().getFirst()
                .getEnv().stream()
                .filter(e -> e.getValueFrom() == null)
                .collect(Collectors.toMap(EnvVar::getName, e -> Objects.requireNonNullElse(e.getValue(), "")));
        return Settings.from(env).sharedVolumes().exclusiveDrivers();
    }

    @Test
    void only_a_watchdog_makes_the_guard_privileged(ControlPlane plane) throws IOException {
        var without = agentPod(HelmChart.dryRun(plane));
        var with = agentPod(
                HelmChart.dryRun(plane, "--set", "agent.watchdog.device=/dev/watchdog1,agent.watchdog.timeout=10s"));

        assertThat(without.findValues("privileged")).isEmpty();
        assertThat(without.at("/containers/1/volumeMounts").findValuesAsText("mountPath"))
                .containsExactly("/run/quorate", "/host/cgroup");
        assertThat(with.at("/containers/0/securityContext")).isEqualTo(without.at("/containers/0/securityContext"));
        assertThat(with.at("/containers/1/securityContext/privileged").asBoolean()).isTrue();
        assertThat(with.at("/containers/1/args").valueStream().map(JsonNode::asText)).endsWith("/dev/watchdog1", "10");
    }

    private static JsonNode agentPod(List<HasMetadata> made) {
        return json(one(made, DaemonSet.class, "quorate-agent")).at("/spec/template/spec");
    }

    @Test
    void pods_avoid_the_nodes_that_cannot_run_them(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane);

        assertThat(excludedLabelValues(one(made, DaemonSet.class, "quorate-agent"))).containsExactly("fargate",
                "virtual-kubelet");
        assertThat(List.of(one(made, Deployment.class, "quorate"), one(made, Job.class, "quorate-check-uninstall")))
                .allSatisfy(workload -> assertThat(excludedLabelValues(workload)).containsExactly("windows"));
    }

    private static List<String> excludedLabelValues(HasMetadata workload) {
        return json(workload).at("/spec/template/spec/affinity/nodeAffinity").findPath("matchExpressions").valueStream()
                .filter(e -> e.path("operator").asText().equals("NotIn")).map(e -> e.at("/values/0").asText()).toList();
    }

    @Test
    void the_operator_and_the_agents_have_separate_log_levels(ControlPlane plane) throws IOException {
        assertThat(logLevels(HelmChart.dryRun(plane, "--set", "operator.logLevel=debug,agent.logLevel=warn")))
                .isEqualTo(Map.of("operator", "debug", "agent", "warn", "guard", "warn"));
    }

    /** Setting a value to null removes it, as {@code helm upgrade --reuse-values} from 0.1.0 does. */
    @Test
    void values_that_an_older_release_did_not_have_get_their_defaults(ControlPlane plane) throws IOException {
        var absent = new String[]{"--set",
                "operator.logLevel=null,agent.logLevel=null,agent.watchdog=null,networkPolicy=null"};

        assertThat(HelmChart.template(plane, absent)).isEqualTo(HelmChart.template(plane));
        assertThat(logLevels(HelmChart.dryRun(plane, absent)))
                .isEqualTo(Map.of("operator", "info", "agent", "info", "guard", "info"));
    }

    /** The value of {@code QUORATE_LOG_LEVEL}, by container name. */
    private static Map<String, String> logLevels(List<HasMetadata> made) {
        return Stream.of(one(made, Deployment.class, "quorate").getSpec().getTemplate(),
                one(made, DaemonSet.class, "quorate-agent").getSpec().getTemplate())
                .flatMap(pod -> pod.getSpec().getContainers().stream())
                .collect(Collectors.toMap(Container::getName, c -> c.getEnv().stream()
                        .filter(e -> e.getName().equals("QUORATE_LOG_LEVEL")).findFirst().orElseThrow().getValue()));
    }

    @Test
    void every_policy_is_bound_and_all_but_one_deny(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane);

        var policies = named(made, "AdmissionPolicy");
        assertThat(policies).contains("quorate-gate-required", "quorate-fences").containsAll(OF_RECORDS);
        assertThat(named(made, "AdmissionPolicyBinding")).containsExactlyInAnyOrderElementsOf(policies);
        assertThat(made).filteredOn(m -> m.getKind().equals("ValidatingAdmissionPolicyBinding"))
                .filteredOn(m -> !json(m).at("/spec/validationActions/0").asText().equals("Deny"))
                .extracting(m -> m.getMetadata().getName()).containsExactly("quorate-two-nodes");
    }

    /** The leader may die together with the controller manager, before the other replica is ready. */
    @Test
    void agents_can_reach_a_replica_that_is_not_listed_as_ready_yet(ControlPlane plane) throws IOException {
        var service = one(HelmChart.dryRun(plane), Service.class, "quorate-agents");

        assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
    }

    /** Elsewhere nobody has the rights of the webhook, and it is not there. */
    @Test
    void before_kubernetes_1_36_the_operator_puts_on_the_gate(ControlPlane plane) throws IOException {
        var made = HelmChart.dryRun(plane, "--kube-version", "1.35.3", "--set",
                "watchNamespaces={kube-public,default}");

        var webhook = one(made, MutatingWebhookConfiguration.class, "quorate-gate").getWebhooks().getFirst();
        assertThat(webhook.getFailurePolicy()).isEqualTo("Fail");
        assertThat(webhook.getClientConfig().getService()).returns("quorate-webhook", s -> s.getName())
                .returns(Cluster.INSTALLED, s -> s.getNamespace()).returns("/gate", s -> s.getPath());
        assertThat(webhook.getObjectSelector().getMatchExpressions()).extracting(LabelSelectorRequirement::getKey)
                .containsExactly("quorate.io/group", "quorate.io/group");
        assertThat(selected(made, "quorate-gate")).containsExactly("kube-public", "default");
        assertThat(named(made, "AdmissionPolicy")).doesNotContain("quorate-gate").contains("quorate-gate-required");
        assertThat(one(made, Deployment.class, "quorate").getSpec().getTemplate().getSpec().getContainers().getFirst()
                .getEnv()).extracting(EnvVar::getName).contains("QUORATE_WEBHOOK_PORT");
        assertThat(HelmChart.template(plane, "--kube-version", "1.36.0"))
                .doesNotContain("MutatingWebhookConfiguration");
        assertThat(HelmChart.template(plane, "--kube-version", "1.36.0", "--set", "admission.drainProtection=false"))
                .doesNotContain("QUORATE_WEBHOOK_PORT", "WebhookConfiguration");
    }

    @Test
    void a_way_to_put_on_the_gate_that_cannot_work_is_refused(ControlPlane plane) {
        assertThatThrownBy(
                () -> HelmChart.template(plane, "--set", "admission.gate=Policy", "--kube-version", "1.35.3"))
                .hasMessageContaining("admission.gate: \"Policy\" requires Kubernetes 1.36 or later,"
                        + " but the cluster runs v1.35.3; use Auto");
        assertThatThrownBy(() -> HelmChart.template(plane, "--set", "admission.gate=Webhook,operator.enabled=false"))
                .hasMessageContaining("admission.webhookURL: is required when the operator runs outside the cluster");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "admission.gate=Never | '/admission/gate': value must be one of 'Auto', 'Policy', 'Webhook'",
            "admission.webhookURL=http://a | admission.webhookURL: \"http://a\" is not a valid URL; use the form https://",
            "operator.nodeDownAfter=5s | operator.nodeDownAfter: \"5s\" is out of range; it must be from 12s to 1h",
            "operator.nodeDownAfter=20 | operator.nodeDownAfter: \"20\" is not a valid duration; use a value such as 20s",
            "operator.nodeDownAfter=soon | operator.nodeDownAfter: \"soon\" is not a valid duration; use a value such as 20s",
            "operator.massSilenceDelay=61m | operator.massSilenceDelay: \"61m\" is out of range; it must be from 0s to 1h",
            "operator.leaseName=a.b | operator.leaseName: \"a.b\" is not a valid Lease name; use up to 63 lowercase letters",
            "operator.image.repository= | operator.image.repository: must not be empty; set it to the repository of the operator's image",
            "operator.image.repository=registry.example.com:5000/quorate:1.0 | includes a tag; move the tag to operator.image.tag",
            "operator.kubeletManagers={} | operator.kubeletManagers[0]: \"\" is not a valid field manager name; use one name per entry",
            "operator.logLevel=trace | '/operator/logLevel': value must be one of 'debug', 'info', 'warn', 'error'",
            "agent.logLevel=trace | '/agent/logLevel': value must be one of 'debug', 'info', 'warn', 'error'",
            "networkPolicy.enabled=no | '/networkPolicy/enabled': got string, want boolean",
            "operator.replicas=0 | '/operator/replicas': minimum: got 0, want 1",
            "serviceAccount.name=x_y | serviceAccount.name: \"x_y\" is not a valid ServiceAccount name; use up to 63",
            "fencing.exclusiveDrivers={a/b} | fencing.exclusiveDrivers[0]: \"a/b\" is not a valid CSI driver name; use one name per entry",
            "fencing.share=200 | '/fencing/share': maximum: got 200, want 100",
            "agent.enabled=true,agent.hold=1s | agent.hold: \"1s\" is out of range; it must be from 3s to 30s",
            "agent.watchdog.device=watchdog | agent.watchdog.device: \"watchdog\" is not a valid absolute path; use a path such as /dev/watchdog",
            "agent.watchdog.device=/dev/../x | agent.watchdog.device: \"/dev/../x\" is not a valid absolute path",
            "agent.watchdog.device=/dev/watchdog,agent.watchdog.timeout=30s | agent.watchdog.timeout: \"30s\" is out of range; it must be from 5s to 10s",
            "agent.watchdog.device=/dev/watchdog,agent.watchdog.timeout=5 | agent.watchdog.timeout: \"5\" is not a valid duration",
            "agent.watchdog.device=/dev/watchdog,agent.hold=19s | agent.hold: \"19s\" is too long for an agent.watchdog.timeout of 5s; use at most 18s",
            "agent.enabled=true,agent.folder=here | agent.folder: \"here\" is not a valid absolute path; use a path such as /var",
            "agent.enabled=true,agent.operatorURL=a | agent.operatorURL: \"a\" is not a valid URL; use the form https://",
            "watchNamespaces={shop,Web} | watchNamespaces[1]: \"Web\" is not a valid namespace name; use one name per entry",
            "watchNamespaces={shop,shop} | '/watchNamespaces': items at 0 and 1 are equal",
            "operatr.enabled=true | additional properties 'operatr' not allowed"})
    void a_wrong_value_is_refused_before_anything_is_installed(String value, String told, ControlPlane plane) {
        assertThatThrownBy(() -> HelmChart.template(plane, "--set", value)).isInstanceOf(CommandFailed.class)
                .hasMessageContaining(told);
    }

    @ParameterizedTest
    @CsvSource({"registry.example.com:5000/quorate, v1", "registry.example.com/quorate@sha256, c0ffee"})
    void a_repository_may_have_a_port_or_take_a_digest(String repository, String tag, ControlPlane plane) {
        assertThat(HelmChart.template(plane, "--set",
                "operator.image.repository=" + repository + ",operator.image.tag=" + tag))
                .contains(repository + ":" + tag);
    }

    private static <T extends HasMetadata> List<T> all(List<HasMetadata> made, Class<T> type, String name) {
        return made.stream().filter(type::isInstance).map(type::cast)
                .filter(m -> m.getMetadata().getName().equals(name)).toList();
    }

    private static <T extends HasMetadata> T one(List<HasMetadata> made, Class<T> type, String name) {
        return assertThat(all(made, type, name)).singleElement().actual();
    }

    private static List<String> named(List<HasMetadata> made, String kind) {
        return made.stream().filter(m -> m.getKind().endsWith(kind)).map(m -> m.getMetadata().getName()).toList();
    }

    private static List<String> resources(List<PolicyRule> rules) {
        return rules.stream().flatMap(r -> r.getResources().stream()).toList();
    }

    /** The namespaces in which a policy or webhook holds; empty if in all. */
    private static List<String> selected(List<HasMetadata> made, String policy) {
        var found = made.stream().filter(m -> m.getMetadata().getName().equals(policy)
                && (m.getKind().endsWith("AdmissionPolicy") || m instanceof MutatingWebhookConfiguration))
                .map(ChartTest::json).toList();
        return assertThat(found).singleElement().actual().findPath("namespaceSelector").path("matchExpressions")
                .valueStream().flatMap(e -> e.path("values").valueStream()).map(JsonNode::asText).toList();
    }

    private static JsonNode json(HasMetadata object) {
        return Objects.requireNonNull(Serialization.unmarshal(Serialization.asJson(object), JsonNode.class));
    }
}
