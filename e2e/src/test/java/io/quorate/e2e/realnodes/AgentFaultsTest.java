package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.realnode.AgentClusters;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.sampling.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Under each fault, the group keeps running or fails over, and never runs twice. No fencing method exists. */
@Execution(ExecutionMode.CONCURRENT)
@OnRealNodes
@Tag(Tags.AGENT_FAULTS)
@Tag(Tags.CI)
class AgentFaultsTest {

    private static final String AGENT = "io.quorate.agent.Main";
    private static final String GUARD = "io.quorate.agent.Guard";
    private static final String RESTARTS_AGENT = "restarts-agent";
    private static final String OWNERS = "jsonpath={.status.owners}";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    /** The duration of the API server's outage. */
    private static final Duration OUTAGE = Boolean.getBoolean("quorate.full")
            ? Duration.ofMinutes(10)
            : Duration.ofMinutes(1);

    /**
     * The {@code agent.hold} of the tests in which a killed agent must be back before its permits expire. That takes the kubelet about
     * 10 s here, because three clusters share the CPUs. {@link AgentRestartTest} runs alone, with the default hold.
     */
    private static final Duration LONG_HOLD = Duration.ofSeconds(24);

    private static AgentClusters clusters;
    private NodesWithAgents nodes;
    private Story story;

    /** A failure of processes on the active node, which does not affect its network. */
    enum Failure {
        AGENT_KILLED(n -> n.signal("KILL", AGENT)), GUARD_KILLED(n -> n.signal("KILL", GUARD)),
        /** Nothing can freeze the pod's cgroup until the kubelet has restarted the agent or the guard. */
        BOTH_KILLED(n -> n.signal("KILL", "io.quorate.agent")),
        /** A restarted kubelet treats every pod as new. */
        KUBELET_RESTARTED(RealNode::startKubeletAnew),
        /** The containers keep running. */
        CONTAINERD_RESTARTED(RealNode::startContainerdAnew),
        /** The agent stays down until the kubelet is back. */
        AGENT_AND_KUBELET_RESTARTED(n -> {
            n.signal("KILL", AGENT);
            n.startKubeletAnew();
        }),
        /** Only the agent can freeze the pod's cgroup until the kubelet reaches the API server. */
        GUARD_AND_KUBELET_RESTARTED(n -> {
            n.signal("KILL", GUARD);
            n.startKubeletAnew();
        }),
        /** The kubelet notices that the agent and the guard have exited only once containerd is back. */
        BOTH_AND_CONTAINERD_RESTARTED(n -> {
            n.signal("KILL", "io.quorate.agent");
            n.startContainerdAnew();
        });

        private final Consumer<RealNode> inject;

        Failure(Consumer<RealNode> inject) {
            this.inject = inject;
        }
    }

    @BeforeAll
    static void boot() { clusters = new AgentClusters(dir, "faults"); }

    @AfterAll
    static void end() {
        clusters.close();
    }

    @BeforeEach
    void begin(TestInfo test) throws IOException {
        nodes = clusters.acquire();
        story = test.getTags().contains(RESTARTS_AGENT) ? nodes.next(LONG_HOLD) : nodes.next();
    }

    /** Recreates the agent's pod, because the kubelet's restart back-off would carry over into the next test. */
    @AfterEach
    void close() {
        if (nodes == null) {
            return;
        }
        try {
            story.close();
            nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "delete", "pod", "-l",
                    "app.kubernetes.io/component=agent", "--field-selector", "spec.nodeName=" + story.node(1).name());
        } catch (AssertionError | RuntimeException e) {
            nodes.close();
            throw e;
        }
        clusters.release(nodes);
    }

    @ParameterizedTest
    @EnumSource
    @Tag(RESTARTS_AGENT)
    void a_group_survives_a_component_failure_and_then_the_loss_of_its_node(Failure failure) {
        var before = story.begins();
        story.awaitVotes();

        failure.inject.accept(story.node(1));
        story.hasGoneOn(before);
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }

    /** The failure occurs just as the node is cut off, when only its agent or guard can stop the instance. */
    @ParameterizedTest
    @EnumSource
    @Tag(RESTARTS_AGENT)
    void a_group_leaves_a_node_on_which_more_than_the_network_fails(Failure failure) {
        story.begins();
        story.awaitVotes();

        story.node(1).linkDown();
        failure.inject.accept(story.node(1));

        story.awaitActiveByVotes(2);
    }

    /** The guard freezes the pod's cgroup when the agent stops renewing the permit. */
    @Test
    void a_group_leaves_a_node_whose_agent_hangs() {
        var before = story.begins();
        story.awaitVotes();

        story.node(1).signal("STOP", AGENT);
        story.node(1).startKubeletAnew();

        story.awaitActiveByVotes(2);
        story.node(1).signal("CONT", AGENT);
        story.until("the old pod's cgroup is removed", () -> !story.node(1).keeps(before.uid()));
    }

    /** Both of the other original voters are replaced by new members. */
    @Test
    void a_group_keeps_running_while_the_other_nodes_are_reinstalled() {
        var before = story.begins();
        story.awaitVotes();

        for (var number : List.of(3, 2)) {
            var epoch = story.epoch();
            story.node(number).forget();
            story.until("the group has new voters", () -> story.epoch() > epoch);
            story.awaitVotes();
        }
        story.hasGoneOn(before);
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }

    /** The voters are locked to the node's previous member, so the cgroup may be frozen until their locks expire. */
    @Test
    @Tag(RESTARTS_AGENT)
    void a_group_keeps_running_after_its_node_has_lost_its_voter_state() {
        var before = story.begins();
        story.awaitVotes();
        var epoch = story.epoch();

        story.node(1).forget();

        story.until("the group has new voters", () -> story.epoch() > epoch);
        story.awaitVotes();
        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
    }

    @Test
    void a_group_leaves_a_node_that_loses_only_the_api_server_and_the_operator() {
        var before = story.begins();
        story.awaitVotes();

        story.node(1).mute();

        story.awaitActiveByVotes(2);
        story.until("the old instance is killed, so that its connections fail",
                () -> !story.node(1).shell("pgrep -f '[w]rite /shared' || true").contains("\n"));
        assertThat(story.writes().last().uid()).isNotEqualTo(before.uid());
    }

    @Test
    void a_group_that_waits_for_a_fence_keeps_running_without_the_api_server_until_it_also_loses_its_peers() {
        var before = story.begins();
        story.kubectl("patch", "resourcegroup", "db", "--type=merge", "-p",
                "spec: {failover: {onKubeletFailure: WaitForFence}}");
        story.awaitVotes();

        story.node(1).mute();
        assertThat(story.awaitReason("Stalled", "FenceNeeded"))
                .contains("once it has lost their votes, the group fails over automatically");
        story.node(1).startContainerdAnew();
        story.node(1).startKubeletAnew();
        story.hasGoneOn(before);
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }

    /** Without the API server, the agents get no new assignments and rely on each other's votes alone. */
    @Test
    void a_group_keeps_running_while_the_api_server_is_down_unless_its_node_loses_its_peers() {
        var before = story.begins();
        story.awaitVotes();

        nodes.cluster.plane().stopApiServer();
        story.node(1).killKubelet();
        story.until("the instance has run through the outage",
                () -> before.until(story.writes().last()).compareTo(OUTAGE) > 0, OUTAGE);
        story.hasGoneOn(before);
        story.node(1).linkDown();
        story.awaitSilence();
        nodes.cluster.plane().startApiServer();

        story.awaitActiveByVotes(2);
    }

    /** The node can send packets, but receives none. */
    @Test
    void a_group_leaves_a_node_that_receives_no_packets() {
        story.begins();
        story.awaitVotes();

        story.node(1).deafen();
        story.node(2).muteFor(1);
        story.node(3).muteFor(1);
        story.node(1).startContainerdAnew();

        story.awaitActiveByVotes(2);
    }

    /** The node receives packets, but cannot send any. */
    @Test
    void a_group_leaves_a_node_whose_packets_are_all_lost() {
        story.begins();
        story.awaitVotes();

        story.node(1).mute();
        story.node(1).muteFor(2);
        story.node(1).muteFor(3);
        story.node(1).startKubeletAnew();

        story.awaitActiveByVotes(2);
    }

    /** While the node is paused, the group fails over. After it resumes, two instances may write briefly. */
    @Test
    void a_resumed_node_kills_the_instance_of_a_group_that_has_failed_over() {
        var before = story.begins();
        story.awaitVotes();

        story.node(1).freeze();
        story.pardons(before);
        story.awaitActiveByVotes(2);
        story.node(1).thaw();
        story.node(1).startKubeletAnew();

        story.until("the old pod's cgroup is removed", () -> !story.node(1).keeps(before.uid()));
    }

    /** A paused node cannot freeze the pod's cgroup in time, so this group must not fail over by votes. */
    @Test
    void a_group_that_requires_a_fence_never_runs_beside_its_paused_instance() {
        var before = story.begins();
        story.awaitVotes();
        story.kubectl("patch", "resourcegroup", "db", "--type=merge", "-p",
                "spec: {fencing: {evidence: [NodeFenced, Attested]}}");
        assertThat(story.awaitReason("ReadyToFailOver", "NoFencing")).contains("add SelfFenced");

        story.node(1).freeze();
        story.awaitReason("Stalled", "FenceNeeded");
        story.node(1).thaw();

        story.awaitActive(1);
        assertThat(story.writes().turns()).containsExactly(before.uid());
    }

    @Test
    void a_group_keeps_running_when_the_permit_directory_is_full() {
        var before = story.begins();
        story.awaitVotes();

        story.node(1).fillRun();
        story.until("the status reports the full disk", () -> story.kubectl("get", "resourcegroup", "db", "-o", OWNERS)
                .contains("cannot accept assignments (/run/quorate is full"));

        story.hasGoneOn(before);
    }

    /** Both standbys must persist the seal, and the next owner its new epoch. */
    @Test
    void a_group_fails_over_when_the_disks_of_all_agents_are_full() {
        var nodes = List.of(story.node(1), story.node(2), story.node(3));
        nodes.forEach(RealNode::separateAgentsDisk);
        var before = story.begins();
        story.awaitVotes();

        nodes.forEach(RealNode::fillAgentsDisk);
        story.hasGoneOn(before);
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }
}
