package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.storage.TestDisk;
import io.quorate.e2e.storage.TestWatchdog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fails a group over whose volume must first be detached from the lost node. No fencing method exists. */
@OnRealNodes
@Sharded
class AttachedVolumeTest {

    private static final List<String> NEW_FILES = IntStream.range(0, 50).mapToObj(i -> "new-" + i).toList();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    @BeforeAll
    static void buildPrograms() {
        TestDisk.prepare(TestDisk.Mode.SHARED);
    }

    @Test
    void the_old_node_cannot_harm_a_disk_that_is_detached_from_it() {
        try (var nodes = new NodesWithAgents(dir, "exclusive");
                var disk = disk(nodes, TestDisk.Mode.EXCLUSIVE);
                var story = nodes.next()) {
            failOverAndReconnect(story, disk);

            assertThat(disk.corruption()).isEmpty();
            assertThat(disk.files()).containsAll(NEW_FILES);
        }
    }

    /** The control: the operator is wrongly configured to trust this driver. The two instances still never run at once. */
    @Test
    void freezing_alone_corrupts_a_disk_that_keeps_serving_the_old_node() {
        try (var nodes = new NodesWithAgents(dir, "shared");
                var disk = disk(nodes, TestDisk.Mode.WRONGLY_LISTED);
                var story = nodes.next()) {
            failOverAndReconnect(story, disk);

            // If the old node rewrites all the metadata of the new files, they vanish and fsck finds nothing.
            assertThat(disk).satisfiesAnyOf(
                    d -> assertThat(d.corruption()).get().asString().contains("still has errors"),
                    d -> assertThat(d.files()).contains("lost+found").doesNotContainAnyElementsOf(NEW_FILES));
        }
    }

    /** The same steps and the same storage as in the control. */
    @Test
    void flushing_protects_a_disk_that_keeps_serving_the_old_node() {
        try (var nodes = new NodesWithAgents(dir, "flushed", Optional.of(TestWatchdog.DEVICE));
                var disk = disk(nodes, TestDisk.Mode.SHARED);
                var story = nodes.next()) {
            failOverAndReconnect(story, disk);

            assertThat(disk.corruption()).isEmpty();
            assertThat(disk.files()).containsAll(NEW_FILES);
            assertThat(nodes.cluster.watchdogs()).flatMap(TestWatchdog::resets).isEmpty();
        }
    }

    private static TestDisk disk(NodesWithAgents nodes, TestDisk.Mode mode) {
        return new TestDisk(nodes.cluster.plane(), nodes.cluster.nodes(), mode);
    }

    /** The successor unmounts first, so that its cache cannot repair what the old node overwrites. */
    private static void failOverAndReconnect(Story story, TestDisk disk) {
        var _ = story.beginsOnDisk(disk);
        story.awaitVotes();
        assertThat(volumesInUseOnN1(story)).contains("quorate.test^disk");

        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
        assertThat(volumesInUseOnN1(story)).isEmpty();
        story.node(2).shell(
                "cd " + disk.mountPoint(story.writes().last().uid()) + " && touch " + String.join(" ", NEW_FILES));
        story.kubectl("scale", "statefulset", "db", "--replicas=0");
        disk.awaitMounts(1);
        story.node(1).linkUp();
    }

    private static String volumesInUseOnN1(Story story) {
        return story.kubectl("get", "node", "n1", "-o", "jsonpath={.status.volumesInUse}");
    }

    @Test
    void the_status_names_an_attachment_that_does_not_go_away() {
        try (var nodes = new NodesWithAgents(dir, "stuck");
                var disk = disk(nodes, TestDisk.Mode.EXCLUSIVE);
                var story = nodes.next()) {
            var before = story.beginsOnDisk(disk);
            story.awaitVotes();
            disk.setDetaching(false);

            story.node(1).linkDown();

            story.until("the status names the attachment", () -> story
                    .kubectl("get", "resourcegroup", "db", "-o", "jsonpath={.status.resources[0].message}")
                    .contains("is still attached to node n1"));
            assertThat(story.writes().last().uid()).isEqualTo(before.uid());
            disk.setDetaching(true);
        }
    }
}
