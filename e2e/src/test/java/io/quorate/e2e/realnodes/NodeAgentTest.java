package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.realnode.Writes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the chart's agents on real nodes: a group starts and runs only while a majority of its owners vote for its
 * node.
 */
@OnRealNodes
@Sharded
class NodeAgentTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static NodesWithAgents nodes;
    private Story story;

    @BeforeAll
    static void boot() { nodes = new NodesWithAgents(dir, "votes"); }

    @AfterAll
    static void shutDown() {
        if (nodes != null) {
            nodes.close();
        }
    }

    /**
     * Returns how often the agent on node 1 has refused to mount a pod's CSI volume because the group may not run yet.
     */
    private long refusedMounts() {
        return story.node(1).said("agent").lines()
                .filter(l -> l.contains("cannot start until its group is permitted to run")).count();
    }

    @BeforeEach
    void setUp() { story = nodes.next(); }

    @AfterEach
    void close() { story.close(); }

    @Test
    void an_isolated_node_freezes_the_cgroup_and_thaws_it_when_the_network_returns() {
        var before = story.beginsByVotes();

        story.node(1).linkDown();
        story.awaitSilence();
        story.node(1).linkUp();

        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        assertThat(story.instance().getStatus().getContainerStatuses().getFirst().getRestartCount()).isZero();
        story.until("an event reports the freeze", () -> story.kubectl("get", "events").contains("InstanceFrozen"));
    }

    /** No fencing method exists, and no manual action is needed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_group_fails_over_from_a_lost_node_by_self_fencing(boolean isolated) {
        var before = story.begins();
        story.awaitVotes();

        if (isolated) {
            story.node(1).linkDown();
        } else {
            story.node(1).powerOff();
        }

        story.awaitActiveByVotes(2);
        if (isolated) {
            story.node(1).linkUp();
            story.until("the old pod's cgroup is removed", () -> !story.node(1).keeps(before.uid()));
        }
    }

    /** The documented worst case: nothing freezes the pod, so two instances run for as long as both processes are down. */
    @Test
    void without_agent_and_guard_the_old_instance_runs_until_one_of_them_returns() {
        var before = story.begins();
        story.awaitVotes();
        story.pardons(before);

        story.node(1).signal("STOP", "io.quorate.agent");
        story.node(1).linkDown();
        try {
            story.until("both instances write", () -> story.writes().turns().size() > 3);
            story.node(1).signal("CONT", "io.quorate.agent.Guard");
            var returned = Instant.now();

            story.until("the old instance is silent", () -> story.writes().lastOf(before).age().toSeconds() >= 3);
            assertThat(story.writes().lastOf(before).since(returned)).isLessThan(Duration.ofSeconds(1));
        } finally {
            story.node(1).signal("CONT", "io.quorate.agent");
        }
        story.awaitActiveByVotes(2);
    }

    /** A shutdown stops both the agent and the pods that it supervises. */
    @Test
    void a_group_fails_over_from_a_node_that_is_shut_down() {
        story.begins();
        story.awaitVotes();

        story.node(1).shutDown();

        story.awaitActiveByVotes(2);
    }

    private static String asAgent(String... command) {
        return nodes.cluster.plane().kubectl(Stream.concat(Stream.of(command),
                Stream.of("--as=system:serviceaccount:" + Cluster.INSTALLED + ":quorate-agent",
                        "--as-group=system:serviceaccounts:" + Cluster.INSTALLED, "--as-group=system:serviceaccounts",
                        "--as-group=system:authenticated"))
                .toArray(String[]::new));
    }

    @Test
    void an_agent_neither_keeps_other_volumes_mounted_nor_sees_the_kubelets_own_files() {
        var node = story.node(3);
        var volumes = "/var/lib/kubelet/pods/other-volume /var/lib/kubelet/plugins/other-volume";
        var agent = "/proc/$(pgrep -nf '[i]o.quorate.agent.Main')";
        node.shell("for v in " + volumes + "; do mkdir $v && mount -t tmpfs other $v; done");
        var before = node.shell("echo " + agent);
        node.signal("KILL", "io.quorate.agent.Main");
        story.until("a new agent sees the volume", () -> !node.shell("echo " + agent).equals(before)
                && node.shell("cat " + agent + "/mountinfo").contains("pods/other-volume"));

        node.shell("umount " + volumes);

        assertThat(node.shell("cat " + agent + "/mountinfo")).doesNotContain("other-volume");
        assertThat(node.shell("ls " + agent + "/root/var/lib/kubelet").lines()).containsExactlyInAnyOrder("pods",
                "plugins",
                "plugins_registry", "pod-resources");
    }

    /** An agent gets all its information from the operator. */
    @Test
    void an_agent_reads_nothing_from_the_api_server() {
        var plane = nodes.cluster.plane();
        // Kubernetes lets every service account read ClusterTrustBundles.
        var kinds = plane.kubectl("api-resources", "--verbs=list", "-o", "name").lines()
                .filter(kind -> !kind.equals("clustertrustbundles.certificates.k8s.io")).toList();

        assertThat(kinds).contains("pods", "configmaps", "secrets", "resourcegroups.quorate.io");
        assertThat(kinds).allSatisfy(kind -> assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> asAgent("get", kind, "--all-namespaces")).withMessageContaining("Forbidden"));
        // The agent has only the permissions of every service account: self-reviews and trust bundles.
        assertThat(asAgent("auth", "can-i", "--list", "--no-headers").lines().filter(l -> !l.startsWith(" ")))
                .isNotEmpty().allMatch(l -> l.matches("(selfsubject|clustertrustbundles\\.).*"));
    }

    @Test
    void after_a_power_failure_a_group_starts_only_when_most_of_its_owners_are_back() {
        story.beginsByVotes();

        IntStream.rangeClosed(1, 3).forEach(i -> story.node(i).powerOff());
        var last = story.writes().last();
        var refusedBefore = refusedMounts();
        story.node(1).boot();
        story.node(1).awaitReady();
        story.until("the kubelet has tried to mount the volume", () -> refusedMounts() > refusedBefore);
        var first = refusedMounts();
        story.node(1).startKubeletAnew();
        story.until("the restarted kubelet has tried to mount the volume", () -> refusedMounts() > first);
        assertThat(story.writes().last()).isEqualTo(last);
        story.node(2).boot();

        story.until("the instance writes again", () -> last.until(story.writes().last()).toMillis() > 0);
        assertThat(story.writes().last().uid()).isEqualTo(last.uid());
    }

    @Test
    void after_a_reboot_a_pod_does_not_wait_for_the_kubelets_back_off() {
        var before = story.beginsByVotes();
        story.awaitVotes();
        var node = story.node(1);

        node.powerOff();
        node.boot();
        node.startByHand("until pkill -STOP -f 'io.quorate.agent.[M]ain'; do sleep 0.05; done");
        story.until(
                "the kubelet has failed to mount the volume six times, and waits 16 s", () -> story
                        .kubectl("get", "events",
                                "--field-selector=reason=FailedMount", "-o", "jsonpath={.items[*].count}")
                        .matches("[6-9]"));
        node.signal("CONT", "io.quorate.agent.[M]ain");

        story.awaitAnother(before);
        assertThat(story.instance().getSpec().getNodeName()).isEqualTo(node.name());
        assertThat(story.kubectl("get", "events")).contains("Rebooted: the kubelet delays");
    }

    /** Simulates a firewall that blocks the traffic between agents and nothing else. */
    @Test
    void a_group_keeps_running_without_votes_if_its_agents_reach_only_the_operator() {
        var before = story.beginsByVotes();
        story.awaitVotes();

        story.node(1).muteFor(2);
        story.node(1).muteFor(3);

        story.node(1).startContainerdAnew();
        story.node(1).startKubeletAnew();
        story.until("the group emits the WithoutVotes event",
                () -> story.kubectl("get", "events").contains("WithoutVotes"));
        story.hasGoneOn(before);
    }

    @Test
    void a_rolling_update_of_the_agents_does_not_interrupt_a_group() {
        var before = story.beginsByVotes();

        var plane = nodes.cluster.plane();
        plane.kubectl("-n", Cluster.INSTALLED, "rollout", "restart", "daemonset/quorate-agent");
        story.until("the active node has two agent pods", () -> agentsOnFirstNode() == 2);
        story.node(1).startContainerdAnew();
        story.node(1).startKubeletAnew();
        plane.kubectl("-n", Cluster.INSTALLED, "rollout", "status", "daemonset/quorate-agent", "--timeout=180s");

        story.hasGoneOn(before);
        story.node(1).linkDown();
        story.awaitSilence();
        story.node(1).linkUp();
        story.goesOn();
    }

    /** The new epoch releases the voters that had promised never to vote for another node. */
    @Test
    void self_fencing_resumes_when_the_agent_of_the_active_node_returns() {
        var before = story.begins();
        story.awaitVotes();
        var plane = nodes.cluster.plane();

        plane.kubectl("label", "node", "n2", "n3", "agents=yes");
        upgrade("agent.nodeSelector.agents=yes");
        story.until("the active node's agent has stopped", () -> agentsOnFirstNode() == 0);
        story.goesOn();
        plane.kubectl("label", "node", "n1", "agents=yes");
        story.until("the group has a new epoch", () -> story.epoch() > before.epoch());
        story.awaitVotes();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }

    @Test
    void a_group_keeps_running_while_agents_are_uninstalled_and_reinstalled() {
        var before = story.beginsByVotes();
        Writes.Line withoutAgent;
        try {
            upgrade("agent.leaving=true");
            var next = recreatePod(before);

            upgrade("agent.enabled=false");
            nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "wait", "--for=delete", "pod", "-l",
                    "app.kubernetes.io/component=agent", "--timeout=120s");
            story.goesOn();
            withoutAgent = recreatePod(next);
        } finally {
            upgrade("agent.enabled=true,agent.leaving=false");
            nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "rollout", "status", "daemonset/quorate-agent",
                    "--timeout=120s");
        }

        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(withoutAgent.uid());
        recreatePod(withoutAgent);
        story.awaitVotes();
    }

    private static long agentsOnFirstNode() {
        return nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "get", "pod", "-l",
                "app.kubernetes.io/component=agent", "--field-selector", "spec.nodeName=n1", "-o", "name").lines()
                .count();
    }

    private Writes.Line recreatePod(Writes.Line before) {
        story.kubectl("delete", "pod", "db-0", "--wait=false");
        story.awaitAnother(before);
        return story.writes().last();
    }

    private static void upgrade(String values) {
        nodes.cluster.plane().helm("upgrade", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED,
                "--reuse-values", "--set", values);
        AdmissionPolicies.awaitEnforced(nodes.cluster.plane().client());
    }
}
