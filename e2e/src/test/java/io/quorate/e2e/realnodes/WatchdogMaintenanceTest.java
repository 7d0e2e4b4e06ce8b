package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithWatchdogs;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.realnode.AgentProgram;
import io.quorate.e2e.realnode.Writes;
import io.quorate.e2e.storage.TestWatchdog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Restarts, reconfigures and removes agents that have {@code agent.watchdog}. None of this may reset a node. */
@Isolated("a new guard must take over within seconds, which fails while another cluster boots")
@OnRealNodes
@Sharded
class WatchdogMaintenanceTest {

    private static final String AGENTS = "app.kubernetes.io/component=agent";

    @TempDir
    static Path dir;

    @AutoClose
    private static NodesWithWatchdogs nodes;

    private Story story;

    @BeforeAll
    static void boot() { nodes = new NodesWithWatchdogs(dir, "maintenance"); }

    @BeforeEach
    void begin() { story = nodes.next(); }

    @AfterEach
    void checkThatNoNodeWasReset() {
        story.close();
        story.until("all watchdogs are disarmed", () -> nodes.armed().isEmpty());
        assertThat(nodes.resets()).isEmpty();
    }

    @Test
    void a_rolling_restart_hands_the_watchdog_to_the_new_guard() {
        var before = nodes.beginProtected();

        kubectl("rollout", "restart", "daemonset/quorate-agent");
        awaitRollout();

        assertThatTheGroupIsStillProtected(before);
    }

    @Test
    void deleting_the_active_nodes_agent_does_not_interrupt_the_group() {
        var before = nodes.beginProtected();

        deleteAgentOfN1();

        assertThatTheGroupIsStillProtected(before);
    }

    private void assertThatTheGroupIsStillProtected(Writes.Line before) {
        story.hasGoneOn(before);
        story.until("the watchdog is armed", () -> nodes.armed().equals(List.of(1)));
        nodes.awaitProtected(1);
        story.node(1).linkDown();
        story.awaitActiveByVotes(2);
        assertThat(nodes.hasFlushed(1)).as("the new guard has flushed").isTrue();
    }

    @Test
    void unsetting_the_device_disarms_the_watchdog_and_the_group_needs_a_fence_again() {
        var before = nodes.beginProtected();
        try {
            nodes.cluster.setWatchdogDevice(Optional.empty());
            awaitRollout();

            story.until("the watchdog is disarmed", () -> nodes.armed().isEmpty());
            story.awaitReason("ReadyToFailOver", "NoFencing");
            story.hasGoneOn(before);
        } finally {
            nodes.cluster.setWatchdogDevice(Optional.of(TestWatchdog.DEVICE));
            awaitRollout();
        }
        story.hasGoneOn(before);
    }

    @Test
    void removing_the_agents_disarms_the_watchdog() {
        var before = nodes.beginProtected();
        try {
            nodes.cluster.upgrade("agent.enabled=false");
            kubectl("wait", "--for=delete", "pod", "-l", AGENTS, "--timeout=120s");

            assertThat(nodes.armed()).isEmpty();
            story.hasGoneOn(before);
        } finally {
            nodes.cluster.upgrade("agent.enabled=true");
            awaitRollout();
        }
        story.hasGoneOn(before);
    }

    @Test
    void a_missing_device_is_reported_and_the_group_waits_for_a_fence() {
        story.until("check-agents passes", () -> checkAgents().exitCode() == 0);
        nodes.watchdog(1).remove();
        deleteAgentOfN1();

        var before = story.beginsOnDisk(nodes.disk);

        story.until("ReadyToFailOver names the watchdog",
                () -> story.awaitReason("ReadyToFailOver", "NoFencing").contains("watchdog"));
        assertThat(story.holds("ReadyToFailOver")).isFalse();
        var check = checkAgents();
        assertThat(check.exitCode()).isNotZero();
        assertThat(check.err()).contains("watchdog", "n1").doesNotContain("n2", "n3");

        story.node(1).powerOff();
        story.awaitReason("Stalled", "FenceNeeded");
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        story.confirmStopped(1);
        story.awaitActive(2);
    }

    private static Cli.Result checkAgents() {
        return Cli.run(nodes.cluster.plane().adminKubeconfig(),
                "check-agents --operator-namespace=" + Cluster.INSTALLED);
    }

    private void deleteAgentOfN1() {
        kubectl("delete", "pod", "-l", AGENTS, "--field-selector", "spec.nodeName=n1");
        awaitRollout();
    }

    /** Also waits for the old pods to exit, which the rollout does not. */
    private void awaitRollout() {
        kubectl("rollout", "status", "daemonset/quorate-agent", "--timeout=180s");
        story.until("each node has one agent and one guard", () -> nodes.cluster.nodes().stream().allMatch(
                node -> Stream.of(AgentProgram.values()).allMatch(program -> program.on(node).size() == 1)));
    }

    private static void kubectl(String... arguments) {
        nodes.cluster.plane().kubectl(
                Stream.concat(Stream.of("-n", Cluster.INSTALLED), Stream.of(arguments)).toArray(String[]::new));
    }
}
