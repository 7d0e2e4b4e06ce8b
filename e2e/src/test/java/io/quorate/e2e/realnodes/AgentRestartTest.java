package io.quorate.e2e.realnodes;

import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The kubelet restarts a killed agent or guard in time for the default {@code agent.hold}. Each test kills them on another node,
 * because the kubelet delays a second restart.
 */
@Isolated("beside other clusters on two cores, a restart takes longer than the hold")
@OnRealNodes
@Tag(Tags.AGENT_FAULTS)
@Tag(Tags.CI)
class AgentRestartTest {

    private static final String AGENT = "io.quorate.agent.Main";
    private static final String AGENT_AND_GUARD = "io.quorate.agent";

    @TempDir
    static Path dir;

    @AutoClose
    private static NodesWithAgents nodes;

    @BeforeAll
    static void boot() { nodes = new NodesWithAgents(dir, "restarts"); }

    @Test
    void a_group_keeps_running_while_its_agent_restarts_and_can_then_fail_over() {
        try (var story = nodes.next()) {
            var before = story.begins();
            story.awaitVotes();

            story.node(1).signal("KILL", AGENT);

            story.hasGoneOn(before);
            story.node(1).linkDown();
            story.awaitActiveByVotes(2);
        }
    }

    /** The group may stay or fail over, depending on how soon the new kubelet restarts the agent and the guard. */
    @Test
    void a_group_has_one_instance_when_agent_guard_and_kubelet_die_together() {
        try (var story = new Story(nodes.cluster, "with-kubelet", List.of("n3", "n2", "n1"))) {
            story.begins();
            story.awaitVotes();

            story.node(3).killKubelet();
            story.node(3).signal("KILL", AGENT_AND_GUARD);
            story.node(3).startKubelet();

            var atFailure = story.writes().last();
            story.until("all earlier votes have expired",
                    () -> atFailure.until(story.writes().last()).toSeconds() > 20);
            story.awaitVotes();
            story.goesOn();
        }
    }
}
