package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithWatchdogs;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.realnode.AgentProgram;
import io.quorate.e2e.realnode.Writes;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fails a group over whose disk keeps serving the old node, with {@code agent.watchdog} and without a fencing method. The control in
 * {@link AttachedVolumeTest} shows that freezing alone corrupts such a disk. Each story ends by checking that no two instances wrote at once.
 */
@Isolated("beside other clusters on two cores, a flush can take longer than the watchdog's timeout")
@OnRealNodes
class FlushOrResetTest {

    private static final long MIB = 1024 * 1024;
    /** The lock of a group with a shared volume, at the default hold and timeout. */
    private static final Duration LOCK = Duration.ofMillis(19_800);

    @TempDir
    static Path dir;

    @AutoClose
    private static NodesWithWatchdogs nodes;

    private Story story;

    @BeforeAll
    static void boot() { nodes = new NodesWithWatchdogs(dir, "flush"); }

    @BeforeEach
    void begin() { story = nodes.next(); }

    @AfterEach
    void end() { story.close(); }

    @Test
    @Tag(Tags.CI)
    void a_node_that_is_cut_off_flushes_the_disk_and_keeps_running() {
        var _ = nodes.beginProtected();

        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
        assertThat(nodes.hasFlushed(1)).as("n1 has flushed").isTrue();
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).isEmpty();
    }

    /** The node's requests would reach the disk after the failover, if the reset had not dropped them. */
    @Test
    @Sharded
    void a_node_whose_flush_hangs_is_reset() {
        var _ = nodes.beginProtected();

        nodes.disk.hang(story.node(1));
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
        assertThatResetPrecededTheSuccessor();
        assertThat(nodes.hasFlushed(1)).as("n1 has flushed").isFalse();
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).containsExactly(1);
    }

    /** Without a watchdog, the old instance would write beside its successor until the agent or the guard returns. */
    @Test
    @Sharded
    void a_node_whose_agent_and_guard_stay_down_is_reset() {
        var _ = nodes.beginProtected();

        story.node(1).setStartsContainers(false);
        AgentProgram.killBoth(story.node(1));
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
        assertThatResetPrecededTheSuccessor();
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).containsExactly(1);
    }

    /** Real nodes share the host's clock, so their timestamps are comparable. */
    private void assertThatResetPrecededTheSuccessor() {
        assertThat(nodes.resets()).containsExactly(1);
        var firstWrite = story.writes().firstOf(story.writes().last());
        assertThat(nodes.watchdog(1).resets().getLast().toEpochMilli())
                .isLessThan(Duration.ofNanos(firstWrite.nanos()).toMillis());
    }

    @Test
    @Sharded
    void a_flushed_pod_is_replaced_when_the_network_returns_before_the_failover() {
        var before = nodes.beginProtected();

        story.node(1).linkDown();
        story.until("n1 has flushed", () -> nodes.hasFlushed(1));
        var lastWrite = story.writes().last();
        story.node(1).linkUp();

        awaitAnotherWithoutAPerson(before);
        assertThat(story.writes().lastOf(before)).isEqualTo(lastWrite);
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).isEmpty();
    }

    /** The new kubelet still finds the old pod, and may mount the disk for it again. */
    @Test
    @Sharded
    void a_quick_reboot_needs_no_person() {
        var before = nodes.beginProtected();

        story.node(1).powerOff();
        story.node(1).boot();

        awaitAnotherWithoutAPerson(before);
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).isEmpty();
    }

    private void awaitAnotherWithoutAPerson(Writes.Line before) {
        story.until("another instance writes, or the group asks for a person",
                () -> story.holds("Stalled") || !story.writes().last().uid().equals(before.uid()));
        assertThat(story.writes().last().uid()).as("the instance that wrote last").isNotEqualTo(before.uid());
        story.awaitAnother(before);
    }

    @Test
    @Sharded
    void a_drain_moves_the_group_without_waiting_for_the_lock() {
        var before = nodes.beginProtected();

        try {
            story.kubectl("drain", "n1", "--ignore-daemonsets");
            story.awaitActive(2);
        } finally {
            story.kubectl("uncordon", "n1");
        }

        assertThat(story.evidence()).isEqualTo("StopProof");
        var writes = story.writes();
        assertThat(writes.lastOf(before).until(writes.firstOf(writes.last()))).isLessThan(LOCK);
        story.until("only the new node's watchdog is armed", () -> nodes.armed().equals(List.of(2)));
        nodes.assertThatNoLateWriteHarmsTheDisk();
        assertThat(nodes.resets()).isEmpty();
    }

    @Test
    @Sharded
    void a_group_without_shared_volumes_arms_no_watchdog_and_is_only_frozen() {
        var before = story.beginsByVotes();
        story.awaitVotes();
        assertThat(nodes.armed()).isEmpty();

        story.node(1).linkDown();
        story.awaitSilence();
        assertThat(nodes.armed()).isEmpty();
        story.node(1).linkUp();

        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        assertThat(nodes.resets()).isEmpty();
    }

    /** The node's watchdog is a FUSE mount in {@code /run}, and stands for a network file system here. */
    @ParameterizedTest
    @CsvSource({"/run, host path /run reaches the fuse", "/var/lib/link, mount /disk/watchdog is a host path on fuse"})
    @Sharded
    void a_host_path_on_a_network_file_system_needs_a_fence(String path, String cause) {
        var _ = story.node(1).shell("ln -sfn /run /var/lib/link");

        var _ = story.beginsOnVolume("hostPath: {path: " + path + "}");

        assertThat(story.awaitReason("ReadyToFailOver", "NoFencing")).contains(cause);
        assertThat(nodes.armed()).isEmpty();
    }

    @Test
    @Sharded
    void agent_and_guard_stay_within_their_memory_while_armed_and_after_a_flush() {
        var before = nodes.beginProtected();
        story.hasGoneOn(before);
        assertThatMemorySuffices("armed");

        story.node(1).linkDown();
        story.awaitActiveByVotes(2);

        assertThat(nodes.hasFlushed(1)).as("n1 has flushed").isTrue();
        assertThatMemorySuffices("after a flush");
    }

    private void assertThatMemorySuffices(String situation) {
        var agent = AgentProgram.residentBytes(AgentProgram.AGENT.on(story.node(1)).getFirst());
        var guard = AgentProgram.residentBytes(AgentProgram.GUARD.on(story.node(1)).getFirst());
        System.out.printf("Resident memory, %s: agent %d MiB, guard %d MiB%n", situation, agent / MIB, guard / MIB);
        assertThat(agent).as("resident bytes of the agent, " + situation).isBetween(MIB, 96 * MIB);
        assertThat(guard).as("resident bytes of the guard, " + situation).isBetween(MIB, 40 * MIB);
    }
}
