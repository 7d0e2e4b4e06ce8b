package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sampled;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.realnode.Writes;
import io.quorate.sampling.Area;
import java.nio.file.Path;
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

/** The chart's agents on real nodes: a group starts and runs only while most of its owners vouch for it. */
@OnRealNodes
@Sampled(affectedBy = {Area.AGENT, Area.TLS}, limit = 1)
class NodeAgentTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static NodesWithAgents nodes;
    private Story story;

    @BeforeAll
    static void boot() { nodes = new NodesWithAgents(dir, "votes"); }

    @AfterAll
    static void end() {
        if (nodes != null) {
            nodes.close();
        }
    }

    /** How often the kubelet of the first node has asked too early. */
    private long waits() {
        return story.node(1).said("agent").lines().filter(l -> l.contains("waits until its group may run")).count();
    }

    @BeforeEach
    void begin() { story = nodes.next(); }

    @AfterEach
    void close() { story.close(); }

    @Test
    void a_group_is_halted_where_its_node_loses_the_others_and_goes_on_when_they_are_back() {
        var before = story.beginsByVotes();

        story.node(1).linkDown();
        story.awaitSilence();
        story.node(1).linkUp();

        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        assertThat(story.instance().getStatus().getContainerStatuses().getFirst().getRestartCount()).isZero();
    }

    /** Nothing could fence the node, and nobody is asked. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_group_leaves_a_node_that_is_lost_by_the_votes_of_the_others(boolean cutOff) {
        var before = story.begins();
        story.awaitVotes();

        if (cutOff) {
            story.node(1).linkDown();
        } else {
            story.node(1).powerOff();
        }

        story.awaitActiveByVotes(2);
        if (cutOff) {
            story.node(1).linkUp();
            story.until("nothing is left of it", () -> !story.node(1).keeps(before.uid()));
        }
    }

    /** Its agent goes for good, and so does what it has looked after. */
    @Test
    void a_group_leaves_a_node_that_is_shut_down() {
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

    /** All that it knows, the operator has told it. */
    @Test
    void an_agent_reads_nothing_from_the_api_server() {
        var plane = nodes.cluster.plane();
        // Kubernetes shows these to every service account: whose certificates to trust.
        var kinds = plane.kubectl("api-resources", "--verbs=list", "-o", "name").lines()
                .filter(kind -> !kind.equals("clustertrustbundles.certificates.k8s.io")).toList();

        assertThat(kinds).contains("pods", "configmaps", "secrets", "resourcegroups.quorate.io");
        assertThat(kinds).allSatisfy(kind -> assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> asAgent("get", kind, "--all-namespaces")).withMessageContaining("Forbidden"));
        // It may ask who it is, and read what everybody may.
        assertThat(asAgent("auth", "can-i", "--list", "--no-headers").lines().filter(l -> !l.startsWith(" ")))
                .isNotEmpty().allMatch(l -> l.matches("(selfsubject|clustertrustbundles\\.).*"));
    }

    @Test
    void after_a_power_cut_nothing_starts_before_most_of_its_owners_are_back() {
        story.beginsByVotes();

        IntStream.rangeClosed(1, 3).forEach(i -> story.node(i).powerOff());
        var last = story.writes().last();
        var waited = waits();
        story.node(1).boot();
        story.node(1).awaitReady();
        story.until("the kubelet has asked for the volume", () -> waits() > waited);
        var first = waits();
        story.node(1).startKubeletAnew();
        story.until("the next kubelet has asked, too", () -> waits() > first);
        assertThat(story.writes().last()).isEqualTo(last);
        story.node(2).boot();

        story.until("it writes again", () -> last.until(story.writes().last()).toMillis() > 0);
        assertThat(story.writes().last().uid()).isEqualTo(last.uid());
    }

    /** As with a firewall that lets no agent through: everything else is well. */
    @Test
    void a_group_whose_nodes_reach_the_operator_and_not_each_other_goes_on_without_votes() {
        var before = story.beginsByVotes();
        story.awaitVotes();

        story.node(1).muteFor(2);
        story.node(1).muteFor(3);

        story.node(1).startContainerdAnew();
        story.node(1).startKubeletAnew();
        story.until("the group says so", () -> story.kubectl("get", "events").contains("WithoutVotes"));
        story.hasGoneOn(before);
    }

    @Test
    void agents_are_exchanged_and_no_group_notices() {
        var before = story.beginsByVotes();

        var plane = nodes.cluster.plane();
        plane.kubectl("-n", Cluster.INSTALLED, "rollout", "restart", "daemonset/quorate-agent");
        story.until("its node has two agents", () -> agentsOnFirstNode() == 2);
        story.node(1).startContainerdAnew();
        story.node(1).startKubeletAnew();
        plane.kubectl("-n", Cluster.INSTALLED, "rollout", "status", "daemonset/quorate-agent", "--timeout=180s");

        story.hasGoneOn(before);
        story.node(1).linkDown();
        story.awaitSilence();
        story.node(1).linkUp();
        story.goesOn();
    }

    /** Those who promised never to vote for another node are free again then. */
    @Test
    void a_group_comes_under_votes_again_once_its_nodes_agent_is_back() {
        var before = story.begins();
        story.awaitVotes();
        var plane = nodes.cluster.plane();

        plane.kubectl("label", "node", "n2", "n3", "agents=yes");
        upgrade("agent.nodeSelector.agents=yes");
        story.until("its agent has ended", () -> agentsOnFirstNode() == 0);
        story.goesOn();
        plane.kubectl("label", "node", "n1", "agents=yes");
        story.until("it has votes again", () -> story.epoch() > before.epoch());
        story.awaitVotes();
        assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        story.node(1).linkDown();

        story.awaitActiveByVotes(2);
    }

    @Test
    void agents_are_taken_away_and_come_back_and_the_group_runs_on() {
        var before = story.beginsByVotes();
        Writes.Line without;
        try {
            upgrade("agent.leaving=true");
            var next = restarted(before);

            upgrade("agent.enabled=false");
            nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "wait", "--for=delete", "pod", "-l",
                    "app.kubernetes.io/component=agent", "--timeout=120s");
            story.goesOn();
            without = restarted(next);
        } finally {
            upgrade("agent.enabled=true,agent.leaving=false");
            nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "rollout", "status", "daemonset/quorate-agent",
                    "--timeout=120s");
        }

        story.goesOn();
        assertThat(story.writes().last().uid()).isEqualTo(without.uid());
        restarted(without);
        story.awaitVotes();
    }

    private static long agentsOnFirstNode() {
        return nodes.cluster.plane().kubectl("-n", Cluster.INSTALLED, "get", "pod", "-l",
                "app.kubernetes.io/component=agent", "--field-selector", "spec.nodeName=n1", "-o", "name").lines()
                .count();
    }

    private Writes.Line restarted(Writes.Line before) {
        story.kubectl("delete", "pod", "db-0", "--wait=false");
        story.awaitAnother(before);
        return story.writes().last();
    }

    private static void upgrade(String values) {
        nodes.cluster.plane().helm("upgrade", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED,
                "--reuse-values", "--set", values);
    }
}
