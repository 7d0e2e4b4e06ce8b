package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.TestStorage;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fails a group over whose volume must first be detached from the lost node. No fencing method exists. */
@OnRealNodes
@Sharded
class AttachedVolumeTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    /** Without the operator's help, Kubernetes would detach the volume only after six minutes. */
    @Test
    void a_read_write_once_volume_follows_the_group() {
        try (var nodes = new NodesWithAgents(dir, "volume");
                var storage = new TestStorage(nodes.cluster);
                var story = nodes.next()) {
            var before = story.beginsOnVolume(storage);
            story.awaitVotes();

            story.node(1).linkDown();
            story.awaitActiveByVotes(2);

            var outage = story.writes().lastOf(before).until(story.writes().firstOf(story.writes().last()));
            System.out.printf("Without a writer during a failover with a ReadWriteOnce volume: %d s%n",
                    outage.toSeconds());
            assertThat(outage).isPositive().isLessThan(Duration.ofMinutes(2));
        }
    }

    @Test
    void the_status_names_an_attachment_that_does_not_go_away() {
        try (var nodes = new NodesWithAgents(dir, "stuck");
                var storage = new TestStorage(nodes.cluster);
                var story = nodes.next()) {
            var before = story.beginsOnVolume(storage);
            story.awaitVotes();
            storage.setDetaching(false);

            story.node(1).linkDown();

            story.until("the status names the attachment", () -> story
                    .kubectl("get", "resourcegroup", "db", "-o", "jsonpath={.status.resources[0].message}")
                    .contains("is still attached to node n1"));
            assertThat(story.writes().last().uid()).isEqualTo(before.uid());
            storage.setDetaching(true);
        }
    }
}
