package io.quorate.e2e.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.reason.Reason;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice in the status, and sees the group recover. {@code -Dcase=REGEX} selects troubles by name. */
@OnCluster
class AdviceTest {

    @Test
    void every_reason_that_needs_a_person_has_a_trouble() {
        assertThat(Trouble.values()).extracting(Trouble::reason).containsAll(
                Stream.of(Reason.values()).filter(r -> r.severity() == Reason.Severity.NEEDS_PERSON).toList());
    }

    static List<Arguments> troubles() {
        return Shard.select("troubles", Stream.of(Trouble.values())
                .filter(trouble -> !trouble.isClusterWide() && trouble.name().matches(System.getProperty("case", ".*")))
                .flatMap(Trouble::cases)
                .toList());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("troubles")
    @Tag(Tags.SHARDED)
    void the_first_advice_ends_the_stall(Trouble trouble, Story.Owners owners, Scene scene) {
        trouble.play(scene, owners);
    }

    @Test
    void the_advice_for_cordoned_owners_ends_the_outage(Scene scene) {
        Trouble.ALL_OWNERS_ARE_CORDONED.play(scene, Story.Owners.FIXED);
    }

    @Test
    @Sharded
    void a_pool_that_was_stopped_overnight_is_told_of_a_lasting_remedy(Scene scene) {
        new Story(scene, Story.Owners.POOL).start();
        scene.owners().stream().map(scene::node).forEach(scene::removeNode);
        scene.awaitReason("Quorate", "VotesMissing");
        var next = Stream.generate(() -> scene.addNode(Map.of()).name()).limit(3).toList();

        assertThat(scene.awaitReason("Stalled", "FenceNeeded")).contains("NodeDeleted", "without a nodeSelector");
        assertThat(scene.plugin("explain db").out()).doesNotContain("under the name", "with a node that exists",
                "Add 1 node");
        var lasting = scene.group().getStatus().advice().stream().filter(a -> a.text().contains("NodeDeleted"));
        new OnCall(scene, lasting.findFirst().orElseThrow()).edit("s/^  fencing:$/&\\n    evidence: [NodeDeleted]/");

        assertThat(scene.awaitActive().name()).isIn(next);
    }

    @Test
    @Sharded
    void a_pool_that_shrank_while_idle_is_told_at_once_how_many_nodes_to_add(Scene scene) {
        new Story(scene, Story.Owners.POOL).start(Scene.DEPLOYMENT);
        scene.kubectl("scale", "deployment", "db", "--replicas=0");
        scene.until("the pod is gone", s -> s.pods().isEmpty());
        scene.standbys().forEach(scene::removeNode);

        scene.kubectl("scale", "deployment", "db", "--replicas=1");

        scene.awaitReason("Quorate", "VotesMissing");
        new OnCall(scene, scene.group().getStatus().advice().getFirst()).isTold("Add 2 nodes that match pool=",
                "An autoscaler adds no node for a gated pod", "placeholder");
        assertThat(scene.plugin("explain db").out()).contains("Add 2 nodes").doesNotContain("kubectl edit");
        scene.addNode(Map.of());
        scene.awaitActive();
    }
}
