package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Taint;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.config.Settings;
import io.quorate.e2e.cluster.AuditLog;
import io.quorate.e2e.cluster.Nodes;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.observe.node.Fences;
import io.quorate.observe.workload.SharedVolumes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes are lost, and something real switches them off; or a person says that they are. */
@OnCluster
class FencingTest {

    @Test
    void a_lost_node_is_switched_off_by_a_job_and_the_group_moves(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE,
                FencingSteps.METHOD.formatted("ipmi", 10, "type: Job\n  job: {podTemplate: fence-ipmi}"));
        scene.active(STATEFUL_SET);
        var first = scene.pod().getMetadata().getUid();

        scene.node(1).crash();
        scene.until("a fencing Job runs", s -> FencingSteps.jobPod(s).isPresent());

        var fence = FencingSteps.fence(scene).orElseThrow();
        assertThat(fence.getSpec()).returns(scene.node(1).name(), s -> s.node()).returns("NodeSilent",
                s -> s.reason()).returns(List.of(first), s -> s.covers());
        assertThat(scene.condition("Active").orElseThrow().getStatus()).isNotEqualTo("True");
        var pod = FencingSteps.jobPod(scene).orElseThrow();
        scene.kubectl("patch", "pod", pod, "--subresource=status", "-p", "{\"status\":{\"phase\":\"Succeeded\"}}");

        scene.awaitActive(2);
        assertThat(FencingSteps.succeededReason(scene)).contains("MethodSucceeded");
        assertThat(scene.record().getData().get("instances")).doesNotContain(first);
        assertThat(scene.group().getStatus().history().getFirst()).returns("NodeFenced", h -> h.evidence());
    }

    /** Kubernetes calls it Ready for some 40 s more. The scheduler would take the third one. */
    @Test
    @Sharded
    void a_job_waits_for_no_node_that_is_lost_at_the_same_time(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE.replace("nodeSelector: {kubernetes.io/hostname: $2}", """
                affinity:
                      nodeAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$2, $3]}]}]
                        preferredDuringSchedulingIgnoredDuringExecution:
                        - weight: 100
                          preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$3]}]}
                """.strip()), FencingSteps.IPMI);
        scene.active(STATEFUL_SET);

        scene.node(3).crash();
        scene.node(1).crash();

        FencingSteps.endJob(scene, "Succeeded");
        scene.until("it is switched off", s -> FencingSteps.succeededReason(s).equals(Optional.of("MethodSucceeded")));
        assertThat(FencingSteps.fence(scene).orElseThrow().getStatus().attempts()).hasSize(1);
    }

    @Test
    @Sharded
    void a_fenced_node_is_out_of_service_until_it_has_booted_and_its_volumes_are_detached(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, FencingSteps.METHOD.formatted("ipmi", 10,
                "type: Job\n  job: {podTemplate: fence-ipmi}\n  outOfService: AfterFence"), """
                        apiVersion: storage.k8s.io/v1
                        kind: VolumeAttachment
                        metadata: {name: $1-disk}
                        spec: {attacher: none, nodeName: $1, source: {persistentVolumeName: disk}}
                        """);
        scene.active(STATEFUL_SET);

        scene.node(1).crash();
        scene.until("a fencing Job runs", s -> FencingSteps.jobPod(s).isPresent());
        assertThat(outOfService(scene)).isEmpty();
        scene.kubectl("patch", "pod", FencingSteps.jobPod(scene).orElseThrow(), "--subresource=status", "-p",
                "{\"status\":{\"phase\":\"Succeeded\"}}");

        scene.until("it is declared out of service", s -> outOfService(s).equals("quorate"));
        scene.awaitActive(2);

        scene.node(1).boot();
        scene.node(1).awaitReady();
        scene.until("the group says what n1 waits for", s -> s.group().getStatus().owners().getFirst().message()
                .contains("volumes are detached"));
        assertThat(outOfService(scene)).isEqualTo("quorate");
        scene.kubectl("delete", "volumeattachment", scene.node(1).name() + "-disk");

        scene.until("it is in service again", s -> outOfService(s).isEmpty());
        scene.until("it could take over", s -> s.group().getStatus().owners().getFirst().reason().equals("Eligible"));
    }

    /** Nothing tells such a node from one that was never off. */
    @Test
    @Sharded
    void a_fenced_node_that_goes_on_in_the_same_boot_serves_again_once_a_person_has_taken_its_taint_off(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, FencingSteps.METHOD.formatted("ipmi", 10,
                "type: Job\n  job: {podTemplate: fence-ipmi}\n  outOfService: AfterFence"));
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        FencingSteps.endJob(scene, "Succeeded");
        scene.until("it is declared out of service", s -> outOfService(s).equals("quorate"));
        scene.awaitActive(2);

        scene.node(1).bootAsContainer();

        var command = "kubectl taint node " + scene.node(1).name() + " node.kubernetes.io/out-of-service-";
        scene.until("the group says what to do", s -> s.condition("Ready").orElseThrow().getMessage()
                .endsWith("Make sure that the machine was powered off, then run `" + command + "`."));
        assertThat(outOfService(scene)).isEqualTo("quorate");
        scene.kubectl(command.split(" ", 2)[1].split(" "));
        scene.until("it could take over", s -> s.group().getStatus().owners().getFirst().reason().equals("Eligible"));
        assertThat(scene.condition("Ready").orElseThrow().getMessage()).doesNotContain("kubectl");
    }

    private static String outOfService(Scene scene) {
        return scene.client().nodes().withName(scene.node(1).name()).get().getSpec().getTaints().stream()
                .filter(t -> t.getKey().equals(Nodes.TAINT)).map(Taint::getValue).findFirst().orElse("");
    }

    /** Which of them is the third is decided by who asks first. */
    @Test
    @Sharded
    void of_three_nodes_that_are_lost_at_once_two_are_fenced_and_evidence_for_the_third_counts_at_once(Scene scene) {
        var zone = "topology.kubernetes.io/zone";
        scene.kubectl("label", "node", "$1", zone + "=$0");
        scene.create(FencingSteps.JOB_TEMPLATE,
                FencingSteps.METHOD.formatted("zone", 10, "type: Job\n  job: {podTemplate: fence-ipmi}")
                        .replace("kubernetes.io/hostname: $1", zone + ": $0"));
        try (var second = another(scene, "n4", zone); var third = another(scene, "n5", zone)) {
            var homes = Map.of(scene.node(1).name(), "db", second.name(), "web", third.name(), "cache");
            homes.forEach((node, g) -> scene.create(Scene.as(g, GROUP).replace("$1", node), Scene.as(g, STATEFUL_SET)));
            scene.operator(new Settings(scene.namespace(), Set.of(scene.namespace()), Optional.empty(),
                    TestOperator.NODE_DOWN_AFTER, Duration.ZERO, 30, Set.of("kubelet", "kwok"), SharedVolumes.DEFAULT,
                    false));
            homes.forEach((node, g) -> scene.until(g + " is active", s -> s.activeNode(g).equals(node)));

            Stream.of(scene.node(1), second, third).forEach(KwokNode::crash);
            scene.until("two are fenced and one waits", s -> held(s, homes.keySet()).count() == 1
                    && s.client().batch().v1().jobs().inNamespace(s.namespace()).list().getItems().size() == 2);
            var left = held(scene, homes.keySet()).findFirst().orElseThrow();
            scene.kubectl("taint", "node", left, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");

            FencingSteps.awaitActive(scene, homes.get(left), 2);
            assertThat(scene.group(homes.get(left)).getStatus().history().getFirst().evidence())
                    .isEqualTo("OutOfService");
        }
    }

    private static KwokNode another(Scene scene, String name, String zone) {
        var node = new KwokNode(scene.plane(), scene.namespace() + "-" + name, Duration.ofSeconds(1),
                Map.of(zone, scene.namespace()));
        node.boot();
        node.awaitReady();
        return node;
    }

    /** Those of the nodes that the brake holds back. */
    private static Stream<String> held(Scene scene, Set<String> nodes) {
        return scene.client().resources(NodeFence.class).list().getItems().stream()
                .filter(f -> nodes.contains(f.getSpec().node()))
                .filter(f -> Fences.condition(f).orElseThrow().getMessage()
                        .startsWith("Fencing is rate limited: at most 2 of the 3 nodes"))
                .map(f -> f.getSpec().node());
    }

    /** P2, P4: what a node's loss costs grows with the groups that ran there, and with nothing else. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 20})
    @Sharded
    void groups_on_a_lost_node_are_served_by_one_or_two_attempts(int groups, Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE,
                FencingSteps.METHOD.formatted("ipmi", 10, "type: Job\n  job: {podTemplate: fence-ipmi}"));
        var names = IntStream.range(0, groups).mapToObj(i -> "web-" + i).toList();
        names.forEach(n -> scene.create(GROUP.replace("{name: db}", "{name: " + n + "}"),
                STATEFUL_SET.replace(": db", ": " + n)));
        scene.operator();
        names.forEach(n -> FencingSteps.awaitActive(scene, n, 1));
        scene.awaitRest();
        var mark = scene.plane().audit().mark();

        scene.node(1).crash();
        // The first attempt lasts until all have asked: those that asked while it ran need one more, and no third.
        scene.until("all have asked", s -> covered(s).count() == groups);
        scene.until("all are active on the next node", s -> {
            s.pods().stream().filter(p -> Scene.ofJob(p) && p.getStatus().getPhase().equals("Running"))
                    .forEach(p -> s.kubectl("patch", "pod", p.getMetadata().getName(), "--subresource=status", "-p",
                            "{\"status\":{\"phase\":\"Succeeded\"}}"));
            return names.stream().allMatch(n -> s.activeNode(n).equals(s.node(2).name()));
        });
        scene.awaitRest();

        assertThat(scene.client().batch().v1().jobs().inNamespace(scene.namespace()).list().getItems())
                .hasSizeBetween(1, 2);
        // What was refused changed nothing; on a busy machine more of them meet.
        var written = scene.written(mark).filter(AuditLog.Write::succeeded).filter(w -> !w.name().equals("cluster"))
                .map(AuditLog.Write::resource).toList();
        var events = written.stream().filter("events"::equals).count();
        System.out.printf("a node is lost with %d groups: %d writes and %d events%n", groups, written.size() - events,
                events);
        // The first attempt is held here, and who waits for it says so: up to four more each than without.
        assertThat(written.size() - events).isLessThanOrEqualTo(24L * groups + 12);
    }

    /** Pods on node 1 whose stop somebody has asked to prove. */
    private static Stream<String> covered(Scene scene) {
        return scene.client().resources(NodeFence.class).list().getItems().stream().map(NodeFence::getSpec)
                .filter(f -> f.node().equals(scene.node(1).name())).flatMap(f -> f.covers().stream()).distinct();
    }

    @Test
    void when_nothing_can_fence_the_node_a_person_is_asked_and_believed(Scene scene) throws Exception {
        var remedy = failToFenceNode1(scene);
        var boot = scene.node(1).bootId();
        assertThat(FencingSteps.succeededReason(scene)).contains("MethodsExhausted");

        assertThat(confirm(scene, "admin", scene.node(1).name(), "--boot-id", boot, "--statement", "pulled the plug"))
                .contains("has ended", scene.namespace() + "/db: db-0");

        scene.awaitActive(2);
        assertThat(remedy).contains(scene.node(1).name());
        assertThat(scene.group().getStatus().history().getFirst()).returns("Attested", h -> h.evidence());
    }

    @Test
    @Sharded
    void a_confirmation_needs_the_right_boot_id_and_the_permission(Scene scene) throws Exception {
        failToFenceNode1(scene);
        var boot = scene.node(1).bootId();

        assertThat(confirm(scene, "admin", scene.node(1).name())).contains("which boot", "--boot-id " + boot);
        assertThat(confirm(scene, "admin", scene.node(1).name(), "--boot-id", "other")).contains("is not a boot of");
        assertThat(confirm(scene, "editor", scene.node(1).name(), "--boot-id", boot)).contains("forbidden");
    }

    /** Returns the message with which the group asks for a person. */
    private static String failToFenceNode1(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE,
                FencingSteps.METHOD.formatted("ipmi", 10, "type: Job\n  job: {podTemplate: fence-ipmi}"));
        scene.active(STATEFUL_SET);

        scene.node(1).crash();
        scene.until("a fencing Job runs", s -> FencingSteps.jobPod(s).isPresent());
        scene.kubectl("patch", "pod", FencingSteps.jobPod(scene).orElseThrow(), "--subresource=status", "-p",
                "{\"status\":{\"phase\":\"Failed\"}}");
        return scene.awaitReason("Stalled", "FenceNeeded");
    }

    @Test
    void nobody_speaks_for_others_or_writes_results(Scene scene) {
        var fence = """
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                metadata: {name: $1.by-hand, labels: {quorate.io/operator: %s}}
                spec:
                  node: $1
                  bootID: b
                  covers: [u]
                  attestation: {by: somebody-else, statement: I have heard so}
                """.formatted(scene.namespace());

        assertThat(refused(() -> scene.create(fence))).contains("must be your own user name");
    }

    private static String refused(Runnable what) {
        try {
            what.run();
            return "it was not refused";
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }

    /** As people call it: a process of its own, with their kubeconfig. What it says comes back. */
    private static String confirm(Scene scene, String user, String... args) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(Cli.command("confirm-stopped", args)).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", scene.plane().kubeconfig(user).toString());
        var process = builder.start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
