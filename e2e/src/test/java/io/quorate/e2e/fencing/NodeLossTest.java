package io.quorate.e2e.fencing;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.OwnerStatus.Vote;
import io.quorate.e2e.fixture.Breakpoints;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.kwok.KwokNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ways in which a node is lost and comes back, and what people do about it meanwhile. */
@OnCluster
@Sharded
class NodeLossTest {

    @Test
    void a_node_that_hangs_and_returns_stops_what_was_deleted_meanwhile_and_only_then_another_starts(Scene scene) {
        scene.create(FencingSteps.PERSON);
        scene.active(STATEFUL_SET);
        var first = scene.pod().getMetadata().getUid();

        scene.node(1).hang();
        awaitDeleted(scene);
        scene.node(1).resume();
        scene.until("its kubelet looks after its pods again, and has stopped it", s -> {
            s.node(1).sync();
            return s.pods().stream().noneMatch(p -> p.getMetadata().getUid().equals(first) && KwokNode.runs(p));
        });

        awaitAnother(scene, first);
        assertThat(scene.group().getStatus().epoch()).isEqualTo(2);
        assertThat(scene.group().getStatus().history().getFirst().evidence()).isEqualTo("StopProof");
    }

    /** Its stop takes a while: so long nothing else begins, whatever is said of the node. */
    @ParameterizedTest
    @CsvSource({"Failed, NodeReturned", "Succeeded, Contradicted"})
    void a_node_that_returns_after_its_fence_was_asked_for_speaks_for_itself(String job, String verdict, Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, FencingSteps.IPMI.replace("timeout: 1m", "timeout: 1h"),
                GROUP + "  fencing: {stopTimeout: 1h}\n", STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        var first = scene.pod().getMetadata().getUid();
        scene.kubectl("label", "pod", "db-0", "kwok.quorate.io/slow-stop=true");

        scene.node(1).hang();
        scene.until("a fencing Job has begun", s -> s.client().batch().v1().jobs().inNamespace(s.namespace()).list()
                .getItems().stream().anyMatch(j -> Objects.equals(j.getStatus().getReady(), 1)));
        scene.node(1).resume();
        scene.until("the node is heard of", s -> s.group().getStatus().owners().getFirst().vote() == Vote.Counted);
        FencingSteps.endJob(scene, job);

        scene.until("the fence is " + verdict, s -> FencingSteps.succeededReason(s).orElseThrow().equals(verdict));
        assertThat(scene.pods()).filteredOn(p -> !Scene.ofJob(p)).singleElement()
                .returns(first, p -> p.getMetadata().getUid());
        scene.kubectl("label", "pod", "db-0", "kwok.quorate.io/slow-stop-");
        awaitAnother(scene, first);
        assertThat(scene.group().getStatus().history().getFirst().evidence()).isEqualTo("StopProof");
    }

    @Test
    void a_pod_bound_just_before_the_loss_is_not_started_late(Scene scene) {
        var first = boundJustBeforeTheLoss(scene);

        scene.node(1).crash();
        scene.declareOff(1);
        scene.awaitActive(2);
        scene.node(1).boot();
        scene.node(1).awaitReady();

        scene.awaitActive(2);
        assertThat(scene.pods()).singleElement().satisfies(p -> assertThat(p.getMetadata().getUid()).isNotEqualTo(
                first.getMetadata().getUid()));
    }

    @Test
    void a_pod_bound_just_before_the_loss_and_started_late_is_stopped_before_another_begins(Scene scene) {
        var first = boundJustBeforeTheLoss(scene, "kwok.quorate.io/slow-stop=true");

        scene.node(1).resume();
        startLate(scene, first);
        scene.until("the node is heard of", s -> s.group().getStatus().owners().getFirst().vote() == Vote.Counted);
        scene.awaitRest();
        assertThat(scene.pods()).singleElement().matches(KwokNode::runs);
        scene.kubectl("label", "pod", "db-0", "kwok.quorate.io/slow-stop-");

        awaitAnother(scene, first.getMetadata().getUid());
        assertThat(scene.group().getStatus().epoch()).isEqualTo(2);
    }

    /** @param labels of the pod, before it is deleted: KWOK hears of one after the other */
    private static Pod boundJustBeforeTheLoss(Scene scene, String... labels) {
        scene.create(FencingSteps.PERSON, GROUP, STATEFUL_SET);
        var opening = Breakpoints.before(Breakpoints.opening());
        scene.operator(opening);
        opening.await();
        scene.node(1).hang();
        opening.release();
        scene.until("the pod is bound", s -> s.pods().getFirst().getSpec().getNodeName() != null);
        for (var label : labels) {
            scene.kubectl("label", "pod", "db-0", label);
        }
        awaitDeleted(scene);
        var pod = scene.pods().getFirst();
        assertThat(pod.getSpec().getNodeName()).isEqualTo(scene.node(1).name());
        return pod;
    }

    /** As a kubelet that had seen the pod before its deletion, and was about to start it: KWOK never starts it then. */
    private static void startLate(Scene scene, Pod pod) {
        scene.kubectl("patch", "pod", "db-0", "--subresource=status", "--field-manager=kwok", "-p", """
                {"status":{"phase":"Running","containerStatuses":[{"name":"app","image":"none","imageID":"","ready":true,
                "started":true,"restartCount":0,"containerID":"kwok://%s","state":{"running":{"startedAt":"%s"}}}]}}
                """.formatted(pod.getMetadata().getUid(), Instant.now()));
    }

    @Test
    void what_a_user_deletes_by_force_on_a_lost_node_is_still_waited_for(Scene scene) {
        scene.active(STATEFUL_SET);
        var first = scene.pod().getMetadata().getUid();
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");

        scene.kubectlAs("editor", "delete", "pod", "db-0", "--force", "--grace-period=0", "--wait=false");

        scene.until("it is deleted", s -> s.pods().getFirst().getMetadata().getDeletionTimestamp() != null);
        assertThat(scene.awaitReason("Stalled", "FenceNeeded")).contains("db-0 may still be running on "
                + scene.node(1).name());
        assertThat(scene.pods()).singleElement().satisfies(p -> assertThat(p.getMetadata().getUid()).isEqualTo(first));
        scene.declareOff(1);
        scene.awaitActive(2);
    }

    @Test
    void a8_another_machine_of_the_same_name_speaks_for_itself_only(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.node(1).hang();

        try (var other = new KwokNode(scene.plane(), scene.node(1).name(), Duration.ofSeconds(1))) {
            other.boot();

            scene.until("it is told apart", s -> s.condition("Stalled").orElseThrow().getMessage()
                    .contains("A different machine now has the name " + s.node(1).name()));
            scene.kubectl("delete", "pod", "db-0", "--wait=false");
            scene.until("its kubelet says that the pod has ended", s -> s.pods().getFirst().getStatus().getPhase()
                    .equals("Failed"));
            scene.awaitRest();
            assertThat(scene.pods()).as("nothing else is started").hasSize(1);
            assertThat(scene.group().getStatus().epoch()).isEqualTo(1);
        }
    }

    @Test
    void a10_a_lost_node_that_is_taken_off_the_list_is_still_waited_for(Scene scene) {
        scene.active(STATEFUL_SET);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");

        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"nodes\":[\"$2\",\"$3\"]}}");
        scene.until("the new list is looked at", s -> s.group().getStatus().owners().size() == 2);

        assertThat(scene.awaitReason("Stalled", "FenceNeeded")).contains("db-0 may still be running on "
                + scene.node(1).name());
        scene.declareOff(1);
        scene.awaitActive(2);
    }

    @Test
    void a11_a_deleted_node_proves_nothing_until_it_is_registered_again(Scene scene) {
        scene.active(STATEFUL_SET);
        var first = scene.pod().getMetadata().getUid();
        scene.node(1).crash();

        scene.kubectl("delete", "node", "$1");

        scene.awaitReason("Stalled", "FenceNeeded");
        // Its silence may be noticed before that.
        scene.until("it is said that the node is gone", s -> s.condition("Stalled").orElseThrow().getMessage()
                .contains(s.node(1).name() + " (no Node object)"));
        assertThat(scene.pods()).singleElement().satisfies(p -> assertThat(p.getMetadata().getUid()).isEqualTo(first));
        scene.node(1).boot();
        scene.until("the group is active again", s -> s.condition("Ready").orElseThrow().getStatus().equals("True"));
    }

    @Test
    void b5_a_machine_that_is_gone_with_its_node_is_asked_for_at_its_provider(Scene scene) {
        scene.create(FencingSteps.JOB_TEMPLATE, """
                apiVersion: quorate.io/v1alpha1
                kind: FencingMethod
                metadata: {name: $0-provider, labels: {quorate.io/operator: $0}}
                spec: {type: Job, timeout: 2m, job: {podTemplate: fence-ipmi}}
                """);
        scene.create(GROUP, STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);

        scene.node(1).crash();
        scene.kubectl("delete", "node", "$1");
        scene.until("a Job asks", s -> s.pods().stream().anyMatch(p -> Scene.ofJob(p)
                && "Running".equals(p.getStatus().getPhase())));
        var job = scene.pods().stream().filter(Scene::ofJob).findFirst().orElseThrow();
        assertThat(job.getSpec().getContainers().getFirst().getEnv())
                .extracting(EnvVar::getName, e -> Objects.toString(e.getValue(), ""))
                .contains(tuple("QUORATE_NODE", scene.node(1).name()),
                        tuple("QUORATE_BOOT_ID", scene.node(1).bootId()))
                .extracting(t -> t.toList().getFirst())
                .contains("QUORATE_NODE_ADDRESS", "QUORATE_PROVIDER_ID");
        scene.kubectl("patch", "pod", job.getMetadata().getName(), "--subresource=status", "-p",
                "{\"status\":{\"phase\":\"Succeeded\"}}");

        scene.awaitActive(2);
    }

    @Test
    void b6_a_stop_that_hangs_on_a_node_that_answers_makes_the_node_be_fenced(Scene scene) {
        scene.create(FencingSteps.PERSON, GROUP + "  fencing: {stopTimeout: 0s}\n", STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        scene.kubectl("label", "pod", "db-0", "kwok.quorate.io/slow-stop=true");

        scene.kubectl("delete", "pod", "db-0", "--wait=false");

        scene.until("a fence is asked for, and says why", s -> s.client().resources(NodeFence.class).list().getItems()
                .stream().map(NodeFence::getSpec)
                .anyMatch(f -> f.node().equals(s.node(1).name()) && f.reason().equals("StopOverdue")));
        assertThat(scene.pods()).hasSize(1);
        scene.kubectl("label", "pod", "db-0", "kwok.quorate.io/slow-stop-");
        scene.until("the group is active again", s -> s.condition("Ready").orElseThrow().getStatus().equals("True"));
    }

    /** A kubelet with nodeLeaseDurationSeconds: 60. */
    @Test
    void a_node_that_renews_its_lease_less_often_is_not_lost_between_two_renewals(Scene scene) {
        try (var slow = new KwokNode(scene.plane(), scene.namespace() + "-slow", Duration.ofSeconds(15))) {
            KwokNode.bootAll(List.of(slow));
            scene.create(FencingSteps.PERSON, GROUP.replace("$1", slow.name()), STATEFUL_SET);
            scene.operator(TestOperator.settings(scene.namespace(), Duration.ofSeconds(12), Duration.ZERO));
            scene.until("it is active there", s -> s.activeNode("db").equals(slow.name()));
            var first = scene.pod().getMetadata().getUid();

            var renewals = new HashSet<>();
            scene.until("its Lease is renewed some times", s -> renewals.add(s.client().leases()
                    .inNamespace("kube-node-lease").withName(slow.name()).get().getSpec().getRenewTime())
                    && renewals.size() > 3);

            assertThat(scene.pod().getMetadata().getUid()).isEqualTo(first);
            assertThat(scene.group().getStatus().epoch()).isEqualTo(1);
            assertThat(scene.group().getStatus().owners().getFirst().message()).contains("renews its Lease less often");
        }
    }

    @Test
    void c3_a_group_is_not_called_suspended_while_its_instance_may_run_unseen(Scene scene) {
        scene.active(STATEFUL_SET);

        scene.node(2).crash();
        scene.node(1).crash();

        scene.awaitReason("Suspended", "StopNotProven");
        scene.declareOff(1);
        scene.until("it is proven", s -> s.condition("Suspended").orElseThrow().getStatus().equals("True"));
    }

    /** The status tells of the former one until the group has nothing to do. */
    private static void awaitAnother(Scene scene, String first) {
        scene.until("another instance is active", s -> {
            var told = s.group().getStatus().resources().getFirst();
            return !told.podUID().equals(first) && told.podUID().equals(s.pod().getMetadata().getUid())
                    && s.condition("Ready").orElseThrow().getStatus().equals("True");
        });
    }

    private static void awaitDeleted(Scene scene) {
        scene.until("the lost instance is deleted", s -> s.pods().stream().anyMatch(p -> p.getMetadata()
                .getDeletionTimestamp() != null));
    }
}
