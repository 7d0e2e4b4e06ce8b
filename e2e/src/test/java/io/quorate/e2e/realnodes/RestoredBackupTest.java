package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sampled;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.sampling.Area;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The API server says what was true some time ago, and kubelets go by it. The nodes know better. */
@OnRealNodes
@Sampled(affectedBy = {Area.AGENT, Area.RECORDS}, limit = 1)
class RestoredBackupTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;

    @Test
    void a12_what_ran_when_the_backup_was_made_does_not_start_beside_what_runs_now() {
        try (var nodes = new NodesWithAgents(dir, "backup")) {
            var story = nodes.next();
            var before = story.begins();
            story.awaitVotes();
            var backup = nodes.cluster.backUp();
            story.node(1).linkDown();
            story.awaitActive(2);
            var after = story.writes().last();
            story.node(1).linkUp();
            story.until("nothing is left of it", () -> !story.node(1).keeps(before.uid()));

            nodes.cluster.restore(backup);
            // That of the second node, which would stop what the API server does not know, comes too late.
            story.node(1).startKubelet();
            story.node(3).startKubelet();

            story.until("it has an epoch of its own", () -> story.epoch() > after.epoch());
            story.awaitActive(1);
            assertThat(story.writes().turns()).as("nobody wrote while another did")
                    .containsExactly(before.uid(), after.uid(), before.uid());
        }
    }
}
