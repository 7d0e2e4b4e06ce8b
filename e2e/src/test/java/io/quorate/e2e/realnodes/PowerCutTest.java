package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.fixture.realnode.Story;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The patent's second scenario on real nodes with agents: all nodes lose power, and two return. */
@Isolated
@OnRealNodes
@Sharded
@EnabledIfSystemProperty(named = "quorate.full", matches = "true")
class PowerCutTest {

    private static final int NODES = 9;
    private static final String MOUNT_REFUSED = "cannot start until its group is permitted to run on this node";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    @Test
    void when_two_of_nine_nodes_return_only_the_group_that_lists_both_runs() {
        try (var cluster = RealCluster.withAgents(dir, NODES);
                var both = new Story(cluster, "both", List.of("n1", "n4", "n7"));
                var one = new Story(cluster, "one", List.of("n4", "n5", "n6"));
                var none = new Story(cluster, "none", List.of("n2", "n5", "n8"))) {
            var groups = List.of(both, one, none);
            groups.forEach(Story::beginsByVotes);

            cluster.plane().stopApiServer();
            IntStream.rangeClosed(1, NODES).forEach(i -> cluster.node(i).powerOff());
            var last = groups.stream().map(s -> s.writes().last()).toList();
            var refusedBefore = refusedMounts(cluster);
            cluster.plane().startApiServer();
            Stream.of(1, 4).forEach(i -> cluster.node(i).boot());

            both.until("the instance writes again", () -> !both.writes().last().equals(last.getFirst()));
            one.until("the pod waits for votes", () -> refusedMounts(cluster) > refusedBefore);
            // The pod may be a new one, because Quorate does not wait for the kubelet's mount backoff after a reboot.
            assertThat(both.writes().last().node()).isEqualTo(last.getFirst().node());
            assertThat(both.writes().last().epoch()).isEqualTo(last.getFirst().epoch());
            assertThat(both.writes().fouls()).isEmpty();
            assertThat(one.writes().last()).isEqualTo(last.get(1));
            assertThat(none.writes().last()).isEqualTo(last.get(2));

            cluster.node(5).boot();
            one.until("the instance writes again", () -> !one.writes().last().equals(last.get(1)));
        }
    }

    /** Returns how often the agent on node 4 has refused to mount a pod's CSI volume. */
    private static long refusedMounts(RealCluster cluster) {
        return cluster.node(4).said("agent").lines().filter(l -> l.contains(MOUNT_REFUSED)).count();
    }
}
