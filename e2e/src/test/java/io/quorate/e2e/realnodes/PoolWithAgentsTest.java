package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.fixture.realnode.Story;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Replaces the owners of a group that runs by its agents' votes, on five real nodes without a fencing method. */
@Isolated("five nodes need the whole machine")
@OnRealNodes
@Sharded
class PoolWithAgentsTest {
    private static final String OWNERS = "jsonpath={.status.owners[*].node}";

    @Test
    void standbys_are_replaced_without_a_gap_and_the_active_node_can_fail_at_any_step(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        try (var cluster = RealCluster.withAgents(dir.resolve("plane"), 5); var story = new Story(cluster, "shop")) {
            var first = story.begins();
            story.kubectl("label", "node", "--all", "pool=db");
            story.kubectl("patch", "rg", "db", "--type=merge", "-p",
                    "spec: {nodes: null, owners: {selector: {matchLabels: {pool: db}}}}");
            story.awaitVotes();

            story.kubectl("cordon", "n2", "n3");
            story.until("both standbys are replaced", () -> Set.copyOf(owners(story)).equals(Set.of("n1", "n4", "n5"))
                    && story.epoch() == first.epoch() + 2);
            story.awaitVotes();
            List.of(2, 3).forEach(number -> story.node(number).linkDown());
            story.hasGoneOn(first);
            List.of(2, 3).forEach(number -> story.node(number).linkUp());
            List.of(2, 3).forEach(number -> story.node(number).awaitReady());
            story.kubectl("uncordon", "n2", "n3");

            for (var step : Step.values()) {
                losePowerAt(step, story, cluster);
            }
        }
    }

    /** The steps of a replacement, as the active node's agent experiences them. */
    private enum Step {
        BEFORE_THE_NEW_LIST, AT_THE_NEW_EPOCH, UNDER_THE_NEW_VOTERS
    }

    private static void losePowerAt(Step step, Story story, RealCluster cluster) {
        story.awaitVotes();
        story.until("all owners are online",
                () -> story.kubectl("get", "rg", "db", "-o", "jsonpath={.status.quorum.summary}").equals("3/3"));
        var before = story.writes().last();
        var epoch = story.epoch();
        var active = story.node(Integer.parseInt(before.node().substring(1)));
        var standby = owners(story).stream().filter(n -> !n.equals(active.name())).findFirst().orElseThrow();

        if (step == Step.BEFORE_THE_NEW_LIST) {
            active.powerOff();
        }
        story.kubectl("cordon", standby);
        story.until("the standby is replaced", () -> story.epoch() > epoch);
        if (step == Step.UNDER_THE_NEW_VOTERS) {
            story.awaitVotes();
        }
        if (step != Step.BEFORE_THE_NEW_LIST) {
            active.powerOff();
        }

        story.awaitAnother(before);
        assertThat(story.evidence()).as(step.name()).isEqualTo("SelfFenced");
        assertThat(owners(story)).hasSize(3).doesNotContain(standby);
        story.kubectl("uncordon", standby);
        active.repair();
        cluster.awaitAgents(5);
    }

    private static List<String> owners(Story story) {
        return List.of(story.kubectl("get", "rg", "db", "-o", OWNERS).strip().split(" "));
    }
}
