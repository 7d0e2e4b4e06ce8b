package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * After etcd is restored from a backup, kubelets start pods from outdated state. The agents remember the later epoch
 * and prevent an overlap.
 */
@OnRealNodes
@Sharded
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
            story.until("the old pod's cgroup is removed", () -> !story.node(1).keeps(before.uid()));

            nodes.cluster.restore(backup);
            // The kubelet of node 2 stays down, so it cannot stop the pod that the restored API server does not know.
            story.node(1).startKubelet();
            story.node(3).startKubelet();

            story.until("the group has a new epoch", () -> story.epoch() > after.epoch());
            story.until("the restored pod writes again", () -> story.writes().last().uid().equals(before.uid()));
            // The kubelet may have created that container before it saw the pod's new epoch. The next one must have it.
            story.node(1).signal("KILL", "write /shared/");
            story.awaitActive(1);
            assertThat(story.writes().turns()).as("the order of the writers")
                    .containsExactly(before.uid(), after.uid(), before.uid());
        }
    }
}
