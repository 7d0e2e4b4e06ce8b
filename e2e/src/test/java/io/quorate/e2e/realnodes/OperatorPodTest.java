package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.demo.ThreeRealNodes;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Line;
import io.quorate.e2e.fixture.Sampled;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.sampling.Area;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As users run it: by Helm, with the chart's defaults, on nodes that really run containers. */
@OnRealNodes
@Sampled(affectedBy = Area.IMAGE, limit = 1)
class OperatorPodTest {

    @Test
    void the_operator_runs_as_two_restricted_pods_and_moves_a_group(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        assumeTrue(Files.exists(OperatorImage.FILES), "no image is made: run mvn -DskipTests -pl dist -am package");
        try (var cluster = RealCluster.plain(dir.resolve("plane"))) {
            cluster.load(programs -> OperatorImage.make(programs, dir));
            var plane = cluster.plane();
            plane.kubectl("create", "namespace", Cluster.INSTALLED);
            plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=restricted");

            var began = Instant.now();
            plane.helm("install", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED, "--wait", "--set",
                    "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                    "operator.image.tag=" + OperatorImage.TAG);
            try (var story = new Story(cluster, "shop")) {
                story.beginsWithFencing();
                System.out.printf("from helm install to the first active group: %d s%n",
                        Duration.between(began, Instant.now()).toSeconds());
                assertThat(plane.helm("test", "quorate", "--namespace", Cluster.INSTALLED)).contains("Succeeded");

                story.node(1).powerOff();
                story.awaitReason("Stalled", "FenceNeeded");
                story.confirmStopped(1);

                story.awaitActive(2);
            }
        }
    }

    /** Nothing can fence. By default all is as the chart has it, and at worst the operator that leads is lost with the node. */
    @ParameterizedTest(name = "agent.hold: {0}, the leading operator is lost: {1}")
    @CsvSource({"8s, true", "3s, false"})
    void a_group_leaves_a_dead_node_by_itself(String hold, boolean leads,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        assumeTrue(Files.exists(OperatorImage.FILES), "no image is made: run mvn -DskipTests -pl dist -am package");
        try (var cluster = RealCluster.plain(dir.resolve("plane")); var _ = agentsService(cluster)) {
            cluster.load(programs -> OperatorImage.make(programs, dir));
            var plane = cluster.plane();
            plane.kubectl("create", "namespace", Cluster.INSTALLED);
            plane.kubectl("label", "namespace", Cluster.INSTALLED, "pod-security.kubernetes.io/enforce=privileged");

            plane.helm("install", "quorate", "../charts/quorate", "--namespace", Cluster.INSTALLED, "--wait", "--set",
                    "operator.image.repository=" + OperatorImage.REPOSITORY, "--set-string",
                    "operator.image.tag=" + OperatorImage.TAG, "--set", "agent.hold=" + hold);

            var nodes = fromTheLeadersOn(plane);
            if (!leads) {
                nodes = nodes.reversed();
            }
            try (var story = new Story(cluster, "shop", nodes)) {
                var before = story.begins();
                assertThat(before.node()).isEqualTo(nodes.getFirst());
                story.awaitVotes();
                story.node(Integer.parseInt(before.node().substring(1))).powerOff();

                story.awaitAnother(before);
                System.out.printf("from the loss of the node to the first write on another: %.1f s%n", story.writes()
                        .lastOf(before).until(story.writes().firstOf(story.writes().last())).toMillis() / 1000.0);
                assertThat(story.evidence()).isEqualTo("SelfFenced");
            }
        }
    }

    /** All nodes; that of the operator that leads is the first. */
    private static List<String> fromTheLeadersOn(ControlPlane plane) {
        var leader = plane.kubectl("-n", Cluster.INSTALLED, "get", "lease", "quorate", "-o",
                "jsonpath={.spec.holderIdentity}").replaceFirst("_.*", "");
        var first = plane.kubectl("-n", Cluster.INSTALLED, "get", "pod", leader, "-o", "jsonpath={.spec.nodeName}");
        return Stream.concat(Stream.of(first), ThreeRealNodes.NODES.stream().filter(n -> !n.equals(first))).toList();
    }

    /** There is no kube-proxy, and no DNS: each node knows the Service by name, and here each connection goes to the next operator. */
    private static Line agentsService(RealCluster cluster) {
        var address = cluster.service();
        IntStream.rangeClosed(1, 3).forEach(
                i -> cluster.node(i).knows("quorate-agents." + Cluster.INSTALLED + ".svc", address));
        var turn = new AtomicInteger();
        return new Line(new InetSocketAddress(address, 443), () -> {
            var operators = cluster.plane().client().pods().inNamespace(Cluster.INSTALLED)
                    .withLabel("app.kubernetes.io/component", "operator").list().getItems();
            var next = operators.get(turn.getAndIncrement() % operators.size());
            return new InetSocketAddress(next.getStatus().getPodIP(), 8443);
        });
    }
}
