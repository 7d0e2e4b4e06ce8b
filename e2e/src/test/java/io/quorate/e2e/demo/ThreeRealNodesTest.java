package io.quorate.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.narrate.Timeline;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@code e2e/demo --real-nodes} plays; {@link io.quorate.e2e.realnodes.RealNodesTest} plays the same and more, piece by piece. */
@EnabledIfSystemProperty(named = "quorate.full", matches = "true")
@Isolated
@OnRealNodes
@Sharded
class ThreeRealNodesTest {

    @Test
    void every_statement_of_the_four_acts_holds(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        var programs = NodePrograms.ready(System.out::println);
        var binaries = Binaries.ready(System.out::println);
        var timeline = new Timeline(System.out, Instant.now(), false);
        try (var network = NodeNetwork.make(programs);
                var plane = ControlPlane.start(dir,
                        ControlPlane.Options.of(binaries).forRealNodes(network, ThreeRealNodes.NODES));
                var story = new ThreeRealNodes(plane, network, programs, Path.of("../charts/quorate").toAbsolutePath(),
                        timeline)) {
            assertThat(story.play()).isEmpty();
        }
    }
}
