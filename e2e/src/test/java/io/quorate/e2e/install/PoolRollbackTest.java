package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.e2e.cluster.OperatorProcess;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.ReleasedOperator;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls the operator back while a group has {@code spec.owners}, which 0.1.0 does not know. */
@OnOwnCluster
@Sharded
class PoolRollbackTest {
    @Test
    void version_0_1_0_leaves_a_group_with_owners_alone(Scene scene, @TempDir Path dir) throws IOException {
        var released = ReleasedOperator.of(ReleasedOperator.WITH_AGENTS, dir);
        scene.create(Scene.POOL_GROUP, Scene.STATEFUL_SET);
        var settings = TestOperator.installed(scene.namespace(), Optional.empty());
        try (var _ = scene.operator(settings)) {
            scene.awaitReason("Ready", "Active");
        }
        var pod = scene.pod().getMetadata();
        var record = scene.record().getData();
        var spec = scene.group().getSpec();

        try (var _ = start(scene, released)) {
            assertThat(scene.awaitReason("Stalled", "SpecUnreadable")).contains("spec.owners");
            scene.awaitRenewals(3);
        }

        assertThat(scene.pod().getMetadata()).isEqualTo(pod);
        assertThat(scene.record().getData()).isEqualTo(record);
        assertThat(scene.group().getSpec()).isEqualTo(spec);
        scene.operator(settings);
        scene.awaitReason("Ready", "Active");
        assertThat(scene.pod().getMetadata().getUid()).isEqualTo(pod.getUid());
    }

    @Test
    void version_0_2_0_manages_a_group_only_once_its_unhealthy_conditions_are_removed(Scene scene, @TempDir Path dir)
            throws IOException {
        scene.create(Scene.GROUP.replace("12s}", "12s, unhealthyConditions: [{type: StorageLost}]}"),
                Scene.STATEFUL_SET);

        try (var _ = start(scene, ReleasedOperator.of(ReleasedOperator.V0_2_0, dir))) {
            assertThat(scene.awaitReason("Stalled", "SpecUnreadable")).contains("spec.failover.unhealthyConditions");
            scene.create(Scene.GROUP);
            scene.awaitActive(1);
        }
    }

    @Test
    void version_0_2_0_moves_a_group_among_the_owners_that_this_version_selected(Scene scene, @TempDir Path dir)
            throws IOException {
        var released = ReleasedOperator.of(ReleasedOperator.V0_2_0, dir);
        scene.create(Scene.POOL_GROUP, Scene.STATEFUL_SET);
        try (var _ = scene.operator(TestOperator.installed(scene.namespace(), Optional.empty()))) {
            scene.awaitReason("Ready", "Active");
        }
        var before = scene.group().getStatus();

        try (var _ = start(scene, released)) {
            scene.plane().kubectl("cordon", before.activeNode());
            scene.plane().client().resource(scene.pod()).delete();
            scene.until("the group has a new epoch", s -> s.group().getStatus().epoch() > before.epoch());
            scene.awaitReason("Ready", "Active");
        }

        assertThat(scene.pod().getSpec().getNodeName()).isNotEqualTo(before.activeNode())
                .isIn(before.owners().stream().map(OwnerStatus::node).toList());
    }

    private static OperatorProcess start(Scene scene, ReleasedOperator released) {
        return OperatorProcess.start(scene.plane(), Cluster.INSTALLED, released.classes(),
                Map.of("QUORATE_KUBELET_MANAGERS", "kubelet,kwok"));
    }
}
