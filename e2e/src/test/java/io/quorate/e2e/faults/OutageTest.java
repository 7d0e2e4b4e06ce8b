package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The API server is away, or etcd behind it. */
@OnOwnCluster
@Sharded
class OutageTest {

    /** Ten minutes where there is time. */
    private static final Duration AWAY = Boolean.getBoolean("quorate.full")
            ? Duration.ofMinutes(10)
            : Duration.ofMinutes(1);

    /** A node tries to renew its Lease again after up to 7 s; the scheduler asks for nodes again after up to a minute. */
    private static final Duration COMES_BACK = Duration.ofMinutes(1);

    private ControlPlane plane;
    private Scene scene;

    @BeforeEach
    void begin(Scene scene) {
        this.scene = scene;
        plane = scene.plane();
    }

    /** It ends whatever comes of it: others follow here. */
    private static void outage(Runnable begins, Runnable meanwhile, Runnable ends) {
        begins.run();
        try {
            meanwhile.run();
        } finally {
            ends.run();
        }
    }

    @Test
    void an_api_server_that_is_away_is_no_loss_of_nodes_and_the_operator_goes_on_when_it_is_back() {
        assertNoLoss(scene, plane::stopApiServer, away(AWAY), plane::startApiServer);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        scene.declareOff(1);
        scene.awaitActive(2);
    }

    @Test
    void a_node_that_dies_while_the_api_server_is_away_is_lost_a_while_after_that_and_no_other() {
        scene.create(FencingSteps.PERSON, GROUP, STATEFUL_SET,
                Scene.as("beside", GROUP.replace("$1, $2", "$2, $1")), Scene.as("beside", STATEFUL_SET));
        var operator = scene.operator(TestOperator.settings(scene.namespace(), COMES_BACK));
        scene.awaitActive("db", 1);
        scene.awaitActive("beside", 2);
        var beside = pod("beside").getMetadata().getUid();

        outage(plane::stopApiServer, () -> {
            scene.node(1).crash();
            away(TestOperator.NODE_DOWN_AFTER.multipliedBy(2)).accept(operator);
        }, plane::startApiServer);

        scene.until("the others are heard again, and it is not lost yet",
                s -> s.group().getStatus().quorum().summary().equals("2/3") && first().equals("Unproven"));
        assertThat(deleted("db")).isFalse();
        scene.until("it is believed, and what ran there deleted", s -> deleted("db"));
        scene.declareOff(1);
        scene.awaitActive("db", 2);
        assertThat(pod("beside").getMetadata().getUid()).isEqualTo(beside);
        assertThat(scene.group("beside").getStatus().epoch()).isEqualTo(1);
    }

    private Pod pod(String group) {
        return scene.client().pods().inNamespace(scene.namespace()).withName(group + "-0").get();
    }

    private boolean deleted(String group) { return pod(group).getMetadata().getDeletionTimestamp() != null; }

    /** How it stands with the first owner. */
    private String first() {
        return scene.group().getStatus().owners().getFirst().reason();
    }

    @Test
    void an_etcd_that_is_started_again_is_no_loss_of_nodes_either() {
        assertNoLoss(scene, plane::stopEtcd, away(TestOperator.NODE_DOWN_AFTER.multipliedBy(2)), plane::startEtcd);
    }

    private static Consumer<TestOperator> away(Duration lasts) {
        return operator -> Awaitility.await("away").atMost(lasts.plus(Scene.PATIENCE))
                .until(() -> operator.sinceContact().compareTo(lasts) > 0);
    }

    /** Of an outage, seen by an operator that it begins for. */
    static void assertNoLoss(Scene scene, Runnable begins, Consumer<TestOperator> lasts, Runnable ends) {
        scene.create(GROUP, STATEFUL_SET);
        var operator = scene.operator(TestOperator.settings(scene.namespace(), COMES_BACK));
        scene.awaitActive(1);
        scene.until("all votes are counted", s -> s.group().getStatus().quorum().summary().equals("3/3"));
        var uid = scene.pod().getMetadata().getUid();
        var losses = losses(scene);

        outage(begins, () -> lasts.accept(operator), ends);

        scene.until("it sees again", s -> operator.sinceContact().compareTo(Duration.ofSeconds(3)) < 0);
        scene.awaitActive(1);
        assertThat(scene.pod().getMetadata().getUid()).as(scene::told).isEqualTo(uid);
        assertThat(losses(scene)).as(() -> "no node was declared down: " + scene.told()).isEqualTo(losses);
    }

    @Test
    void who_has_lost_the_lead_meanwhile_stands_by_and_leads_again_in_the_same_process() {
        scene.create(GROUP, STATEFUL_SET);
        try (var operator = process()) {
            scene.awaitActive(1);
            outage(plane::stopApiServer, () -> Awaitility.await("the lead is lost").atMost(Scene.PATIENCE)
                    .until(() -> operator.said().contains("restarts as a standby")), plane::startApiServer);

            scene.node(1).crash();
            scene.awaitReason("Stalled", "FenceNeeded");
            scene.declareOff(1);
            scene.awaitActive(2);
            assertThat(operator.alive()).as("the process goes on").isTrue();
        }
    }

    private OperatorProcess process() {
        return OperatorProcess.start(plane, Cluster.INSTALLED, Map.of("QUORATE_WATCH_NAMESPACES", scene.namespace(),
                "QUORATE_NODE_DOWN_AFTER", "12s", "QUORATE_MASS_SILENCE_DELAY", "0s",
                "QUORATE_KUBELET_MANAGERS", "kubelet,kwok"));
    }

    @Test
    void an_operator_that_starts_while_the_api_server_is_away_waits_for_it() {
        scene.create(GROUP, STATEFUL_SET);
        try (var operator = process()) {
            operator.signal("STOP");
            outage(plane::stopApiServer, () -> {
                operator.signal("CONT");
                Awaitility.await("it has tried").atMost(Scene.PATIENCE)
                        .until(() -> operator.said().contains("Connect"));
            }, plane::startApiServer);

            scene.awaitActive(1);
        }
    }

    /** What the records say of each node's end. */
    private static Map<String, String> losses(Scene scene) {
        return scene.client().configMaps().inNamespace(scene.namespace()).withLabel("quorate.io/record", "node").list()
                .getItems().stream().collect(Collectors.toMap(m -> m.getMetadata().getName(),
                        m -> m.getData().get("recovery") + " " + m.getData().get("losses")));
    }
}
