package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.demo.ThreeRealNodes;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.AgentsService;
import io.quorate.e2e.fixture.realnode.CsiFlood;
import io.quorate.e2e.fixture.realnode.Flood;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.sampling.Tags;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Installs the operator as users do: with Helm and the chart's defaults, on nodes that run real containers. The tests run alone, because
 * other clusters would distort their times, and their floods would starve the other clusters' agents.
 */
@Isolated
@OnRealNodes
class OperatorPodTest {

    @BeforeAll
    static void requireImage() {
        assumeTrue(Files.exists(OperatorImage.FILES),
                "The image has not been built: run mvn -DskipTests -pl dist -am package");
    }

    @Test
    @Sharded
    void the_operator_runs_as_two_restricted_pods_and_fails_a_group_over(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {

        try (var cluster = RealCluster.plain(dir.resolve("plane"))) {
            cluster.load(programs -> OperatorImage.build(programs, dir));
            var plane = cluster.plane();
            plane.kubectl("create", "namespace", Cluster.INSTALLED);
            plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=restricted");

            var start = Instant.now();
            plane.helm("install", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED, "--wait", "--set",
                    "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                    "operator.image.tag=" + OperatorImage.TAG);
            try (var story = new Story(cluster, "shop")) {
                story.beginsWithFencing();
                System.out.printf("From helm install to the first active group: %d s%n",
                        Duration.between(start, Instant.now()).toSeconds());
                assertThat(plane.helm("test", "quorate", "--namespace", Cluster.INSTALLED)).contains("Succeeded");

                assertThat(
                        memoryMaps(story.node(Integer.parseInt(nodesWithLeaderFirst(plane).getFirst().substring(1)))))
                        .as("The JVM silently runs without an AOT cache that it rejects")
                        .contains("/quorate/quorate.aot");

                story.node(1).powerOff();
                story.awaitReason("Stalled", "FenceNeeded");
                story.confirmStopped(1);

                story.awaitActive(2);
            }
        }
    }

    /**
     * No fencing method exists. The first case is the worst one with the chart's defaults: the leading operator is lost
     * with the node. The limits are about three times the figures in docs/performance.md, for a busy machine.
     */
    @ParameterizedTest(name = "agent.hold: {0}, the leading operator is lost: {1}")
    @CsvSource({"6s, true, 30", "3s, false, 16"})
    @Tag(Tags.CI)
    void a_group_fails_over_from_a_dead_node_in_time_without_fencing(String hold, boolean leaderIsLost,
            int limitSeconds,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {

        try (var cluster = RealCluster.plain(dir.resolve("plane")); var _ = new AgentsService(cluster)) {
            cluster.load(programs -> OperatorImage.build(programs, dir));
            var plane = cluster.plane();
            installWithAgents(plane, "agent.hold=" + hold);

            var nodes = nodesWithLeaderFirst(plane);
            if (!leaderIsLost) {
                nodes = nodes.reversed();
            }
            try (var story = new Story(cluster, "shop", nodes)) {
                var before = story.begins();
                assertThat(before.node()).isEqualTo(nodes.getFirst());
                story.awaitVotes();
                story.node(Integer.parseInt(before.node().substring(1))).powerOff();

                story.awaitAnother(before);
                // Real nodes share the host's clock, so their timestamps are comparable.
                var writes = story.writes();
                var failoverTime = writes.lastOf(before).until(writes.firstOf(writes.last()));
                System.out.printf("From the loss of the node to the first write on the next node: %.1f s%n",
                        failoverTime.toMillis() / 1000.0);
                assertThat(failoverTime).as("failover time").isPositive()
                        .isLessThanOrEqualTo(Duration.ofSeconds(limitSeconds));
                assertThat(story.evidence()).isEqualTo("SelfFenced");
            }
        }
    }

    @Test
    @Sharded
    void helm_test_reports_an_agent_that_cannot_be_reached(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        try (var cluster = RealCluster.plain(dir.resolve("plane")); var _ = new AgentsService(cluster)) {
            cluster.load(programs -> OperatorImage.build(programs, dir));
            var plane = cluster.plane();
            installWithAgents(plane, "operator.replicas=1,operator.nodeSelector.kubernetes\\.io/hostname=n1");
            assertThat(plane.helm("test", "quorate", "--namespace", Cluster.INSTALLED))
                    .contains("quorate-check-agents");

            cluster.node(3).muteFor(1);

            assertThatThrownBy(() -> plane.helm("test", "quorate", "--namespace", Cluster.INSTALLED))
                    .isInstanceOf(CommandFailed.class);
            assertThat(cluster.node(1).said("check")).contains("1 of 3 agents do not answer on their UDP port: n3 (",
                    "port 7412");
        }
    }

    /** The next pod needs the webhook, the operator needs the agents' reports, and the next node needs its CSI socket. */
    @Test
    @Sharded
    void a_group_fails_over_while_the_leader_and_the_next_agent_are_flooded(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir)
            throws Exception {
        try (var cluster = RealCluster.plain(dir.resolve("plane")); var _ = new AgentsService(cluster)) {
            cluster.load(programs -> OperatorImage.build(programs, dir));
            var plane = cluster.plane();
            installWithAgents(plane, "admission.gate=Webhook");
            var nodes = nodesWithLeaderFirst(plane).reversed();
            var pods = plane.client().pods().inNamespace(Cluster.INSTALLED);
            var leaderIp = pods.withName(leader(plane)).get().getStatus().getPodIP();
            var ca = plane.client().configMaps().inNamespace(Cluster.INSTALLED).withName("quorate-agents").get()
                    .getData().get("ca.crt");

            try (var story = new Story(cluster, "shop", nodes)) {
                var before = story.begins();
                story.awaitVotes();
                try (var csi = new CsiFlood(cluster, nodes.get(1));
                        var sync = new Flood(cluster, new InetSocketAddress(leaderIp, 8443), "/agents", ca);
                        var webhook = new Flood(cluster, new InetSocketAddress(leaderIp, 10250), "/gate", ca)) {
                    story.until("the floods are under way", () -> Math.min(sync.requests(), webhook.requests()) >= 400);
                    story.node(Integer.parseInt(before.node().substring(1))).powerOff();
                    story.awaitAnother(before);
                    System.out.printf("Failover during floods of %d, %d and %d requests: %d ms%n", sync.requests(),
                            webhook.requests(),
                            csi.calls(), story.writes().lastOf(before)
                                    .until(story.writes().firstOf(story.writes().last())).toMillis());
                    assertThat(csi.calls()).isGreaterThan(300);
                }

                assertThat(story.evidence()).isEqualTo("SelfFenced");
                assertThat(pods.list().getItems()).flatExtracting(pod -> pod.getStatus().getContainerStatuses())
                        .allSatisfy(
                                container -> assertThat(container.getRestartCount()).as(container.getName()).isZero());
            }
        }
    }

    private static String memoryMaps(RealNode node) {
        return node.shell("cat /proc/$(pgrep -n -f 'quorate[.]jar')/maps");
    }

    private static void installWithAgents(ControlPlane plane, String values) {
        plane.kubectl("create", "namespace", Cluster.INSTALLED);
        plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=privileged");
        plane.helm("install", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED, "--wait", "--set",
                "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                "operator.image.tag=" + OperatorImage.TAG, "--set", values);
    }

    /** Returns the name of the leading operator's pod. */
    private static String leader(ControlPlane plane) {
        return plane
                .kubectl("-n", Cluster.INSTALLED, "get", "lease", "quorate", "-o", "jsonpath={.spec.holderIdentity}")
                .replaceFirst("_.*", "");
    }

    /** Returns all nodes, starting with the one that runs the leading operator. */
    private static List<String> nodesWithLeaderFirst(ControlPlane plane) {
        var first = plane.kubectl("-n", Cluster.INSTALLED, "get", "pod", leader(plane), "-o",
                "jsonpath={.spec.nodeName}");
        return Stream.concat(Stream.of(first), ThreeRealNodes.NODES.stream().filter(n -> !n.equals(first))).toList();
    }
}
