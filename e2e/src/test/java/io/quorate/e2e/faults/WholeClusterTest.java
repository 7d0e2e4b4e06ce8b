package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Installation;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests cluster-wide faults: a missing admission policy, groups written for a later version, and most nodes missing
 * their heartbeats.
 */
@OnOwnCluster
@Sharded
class WholeClusterTest {

    private ControlPlane plane;
    private Scene scene;

    @BeforeEach
    void setUp(Scene scene) {
        this.scene = scene;
        plane = scene.plane();
    }

    @Test
    void no_group_starts_without_the_gate_policy() {
        plane.kubectl("delete", Installation.webhookPort(plane).isPresent()
                ? "mutatingwebhookconfiguration"
                : "mutatingadmissionpolicybinding", "quorate-gate");
        plane.kubectl("delete", "validatingadmissionpolicybinding", "quorate-gate-required");
        // The API server applies a policy change after a short delay.
        scene.until("new pods have no gate", s -> s.kubectl("run", "probe", "--image=none",
                "--labels=quorate.io/group=db", "--dry-run=server", "-o", "jsonpath={.spec.schedulingGates}")
                .isBlank());
        scene.create(GROUP, STATEFUL_SET.replace("containers:",
                "schedulingGates: [{name: quorate.io/quorum}]\n      containers:"));
        scene.operator();

        assertThat(scene.awaitReason("Stalled", "InvalidWorkload")).contains("quorate-gate is missing",
                "reinstall the chart");
        assertThat(scene.pod()).matches(Scene::gated);

        plane.helm("upgrade", "quorate", Path.of("../charts/quorate").toAbsolutePath().toString(), "--namespace",
                Cluster.INSTALLED, "--reuse-values");
        scene.awaitActive(1);
    }

    @Test
    void a_group_written_for_a_later_version_is_left_unchanged_and_does_not_affect_others() {
        plane.kubectl("patch", "crd", "resourcegroups.quorate.io", "--type=json", "-p", """
                [{"op": "add", "value": "Sometimes",
                  "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/run/enum/-"}]""");
        scene.until("the schema accepts the new value", s -> s.kubectl("apply", "-f", s.file(Scene.as("odd", GROUP)
                + "  run: Sometimes\n")).contains("odd"));
        scene.create(GROUP, STATEFUL_SET);
        scene.operator();

        scene.awaitActive(1);
        scene.until("the group reports the unknown value",
                s -> stalledMessage("odd").contains("spec.run (Sometimes) is not known"));

        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"run\":\"Sometimes\"}}");
        scene.until("the running group reports the unknown value", s -> stalledMessage("db").contains("its running"
                + " pods keep running"));
        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"run\":\"Always\"}}");
        scene.awaitActive(1);
        assertThat(scene.group().getStatus().epoch()).isEqualTo(1);
    }

    /** Reads the message with kubectl, because the Java model cannot parse the unknown value either. */
    private String stalledMessage(String group) {
        return scene.kubectl("get", "rg", group, "-o", "jsonpath={.status.conditions[?(@.type=='Stalled')].message}");
    }

    @Test
    void b8_most_nodes_that_fall_silent_at_once_are_lost_only_if_they_stay_so() {
        var extraNodes = Stream.of("more-1", "more-2", "more-3").map(n -> new KwokNode(plane, n, Duration.ofSeconds(1)))
                .toList();
        KwokNode.bootAll(extraNodes);
        scene.create(FencingSteps.PERSON);
        try {
            var silent = List.of(scene.node(1), scene.node(2), scene.node(3), extraNodes.getFirst());
            OutageTest.assertNoLoss(scene, () -> silent.forEach(KwokNode::hang),
                    _ -> scene.awaitReason("Quorate", "OperatorBlind"),
                    () -> silent.forEach(KwokNode::resume));

            Stream.of(scene.node(1), scene.node(2), extraNodes.get(0), extraNodes.get(1)).forEach(KwokNode::crash);
            scene.awaitReason("Quorate", "OperatorBlind");
            assertThat(isPodDeleted()).isFalse();
            scene.until("the nodes count as lost and the pod is deleted", s -> isPodDeleted());
            scene.awaitReason("Quorate", "VotesMissing");
            scene.declareOff(1);
            scene.node(2).boot();
            scene.until("the group is active on another node", s -> Scene.ready(s.pod())
                    && !s.pod().getSpec().getNodeName().equals(s.node(1).name()));
        } finally {
            extraNodes.forEach(KwokNode::close);
            extraNodes.forEach(n -> plane.client().nodes().withName(n.name()).delete());
        }
    }

    private boolean isPodDeleted() {
        return scene.client().pods().inNamespace(scene.namespace()).withName("db-0").get().getMetadata()
                .getDeletionTimestamp() != null;
    }
}
