package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Prebuild;
import io.quorate.e2e.fixture.ReleasedOperator;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.AgentsService;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.e2e.storage.TestDisk;
import io.quorate.e2e.storage.TestWatchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Upgrades the released operator and agents with Helm while a group runs by their votes, and rolls them back. */
@Isolated("a new agent must take over within seconds, which fails while another cluster boots")
@OnRealNodes
@Sharded
class AgentUpgradeTest {

    private static final String CHART = "../charts/quorate";
    private static final String OLD = "released";
    private static final String NEW = OperatorImage.TAG;

    private ControlPlane plane;

    @Test
    @Tag(Prebuild.RELEASED_IMAGE + ReleasedOperator.WITH_AGENTS)
    void agents_of_0_1_0_vote_with_new_ones_during_an_upgrade_and_after_a_rollback(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws IOException {
        upgradeAndRollBack(ReleasedOperator.WITH_AGENTS, dir);
    }

    @Test
    @Tag(Prebuild.RELEASED_IMAGE + ReleasedOperator.V0_2_0)
    void agents_of_0_2_0_vote_with_new_ones_during_an_upgrade_and_after_a_rollback(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws IOException {
        upgradeAndRollBack(ReleasedOperator.V0_2_0, dir);
    }

    @Test
    @Tag(Prebuild.RELEASED_IMAGE + ReleasedOperator.V0_2_0)
    void an_upgrade_that_adds_the_watchdog_and_its_rollback_reset_no_node(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws IOException {
        var mode = TestDisk.Mode.SHARED_WITHOUT_ATTACHMENTS;
        TestDisk.prepare(mode);
        withRelease(ReleasedOperator.V0_2_0, dir, cluster -> {
            cluster.addWatchdogs(TestWatchdog.DEVICE);
            try (var disk = new TestDisk(plane, cluster.nodes(), mode); var story = new Story(cluster, "shop")) {
                var first = story.beginsOnDisk(disk);
                story.awaitReason("ReadyToFailOver", "NoFencing");

                upgrade(CHART, "agent.watchdog.device=" + TestWatchdog.DEVICE);
                awaitAgents(story, NEW);
                assertThat(story.awaitReason("ReadyToFailOver", "SuccessorReady")).contains("watchdog");
                assertThat(cluster.watchdogs()).map(TestWatchdog::isArmed).containsExactly(true, false, false);
                story.hasGoneOn(first);

                helm("rollback", "quorate", "1");
                awaitAgents(story, OLD);
                story.until("all watchdogs are disarmed",
                        () -> cluster.watchdogs().stream().noneMatch(TestWatchdog::isArmed));
                story.awaitReason("ReadyToFailOver", "NoFencing");
                story.hasGoneOn(first);
                assertThat(cluster.watchdogs()).flatMap(TestWatchdog::resets).isEmpty();
            }
        });
    }

    /** Runs a test in a new cluster in which this release is installed. The nodes also have today's image. */
    private void withRelease(String release, Path dir, Consumer<RealCluster> test) throws IOException {
        assumeTrue(Files.exists(OperatorImage.FILES),
                "The image has not been built: run mvn -DskipTests -pl dist -am package");
        var oldChart = ReleasedOperator.chart(release, dir);
        var oldFiles = ReleasedOperator.imageFiles(release);
        try (var cluster = RealCluster.plain(dir.resolve("plane")); var service = new AgentsService(cluster)) {
            service.publishName();
            plane = cluster.plane();
            cluster.load(programs -> OperatorImage.build(programs, dir.resolve("old"), oldFiles, OLD));
            cluster.load(programs -> OperatorImage.build(programs, dir.resolve("new")));
            helm("install", "quorate", oldChart.toString(), "--create-namespace", "--wait", "--set",
                    "operator.image.repository=" + OperatorImage.REPOSITORY + ",operator.image.tag=" + OLD);
            test.accept(cluster);
        }
    }

    private void upgradeAndRollBack(String release, Path dir) throws IOException {
        var chartThatKeepsAgentPods = chartThatKeepsAgentPods(dir).toString();
        withRelease(release, dir, cluster -> {
            try (var story = new Story(cluster, "shop")) {
                var first = story.begins();
                awaitSelfFencing(story);

                // A new agent takes over the old one's files, and holds the group by the votes of old agents.
                upgrade(chartThatKeepsAgentPods);
                kubectl("rollout", "status", "deployment/quorate", "--timeout=180s");
                kubectl("delete", "pod", "-l", "app.kubernetes.io/component=agent", "--field-selector",
                        "spec.nodeName=n1");
                story.until("only n1 has the new agent", () -> agentTags().equals(List.of(NEW, OLD, OLD)));
                story.hasGoneOn(first);
                story.awaitVotes();

                // Old agents seal the epoch for the new operator, and the new agent self-fences.
                story.node(1).linkDown();
                story.awaitActiveByVotes(2);
                var second = story.writes().last();
                story.node(1).linkUp();
                story.node(1).awaitReady();

                upgrade(CHART);
                awaitAgents(story, NEW);
                story.hasGoneOn(second);

                helm("rollback", "quorate", "1");
                awaitAgents(story, OLD);
                story.hasGoneOn(second);
                awaitSelfFencing(story);
                story.node(2).linkDown();
                story.awaitAnother(second);
                assertThat(story.evidence()).isEqualTo("SelfFenced");
            }
        });
    }

    /**
     * Waits until the released operator reports that the group can fail over. The group has no fencing method, so only the
     * agents' votes can make it ready to.
     *
     * <p>Version 0.1.0 does not reconcile a running group when a missing agent syncs. If a new leader writes the status before
     * the agents have found it, the status names them as missing for five minutes. A changed annotation triggers a
     * reconciliation.
     */
    private static void awaitSelfFencing(Story story) {
        var polls = new AtomicInteger();
        // The interval lets the operator write the status before the next annotation would conflict with that write.
        await("the released operator reports SuccessorReady").atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3)).ignoreExceptions().untilAsserted(() -> {
                    story.kubectl("annotate", "--overwrite", "resourcegroup/db",
                            "example.com/poll=" + polls.incrementAndGet());
                    assertThat(story.kubectl("get", "resourcegroup/db", "-o",
                            "jsonpath={.status.conditions[?(@.type=='ReadyToFailOver')].reason}").strip())
                            .isEqualTo("SuccessorReady");
                });
    }

    private void awaitAgents(Story story, String tag) {
        kubectl("rollout", "status", "daemonset/quorate-agent", "--timeout=300s");
        kubectl("rollout", "status", "deployment/quorate", "--timeout=180s");
        story.until("all agents run image " + tag, () -> agentTags().equals(List.of(tag, tag, tag)));
    }

    /** The image tags of the running agent pods, in the order of their nodes. */
    private List<String> agentTags() {
        return kubectl("get", "pod", "-l", "app.kubernetes.io/component=agent", "--field-selector",
                "status.phase=Running", "--sort-by=.spec.nodeName", "-o",
                "jsonpath={range .items[*]}{.spec.containers[0].image}{'\\n'}{end}").lines()
                .map(image -> image.substring(image.lastIndexOf(':') + 1)).toList();
    }

    /** Today's chart with the update strategy OnDelete, which holds a rollout of the agents at any step. */
    private static Path chartThatKeepsAgentPods(Path dir) throws IOException {
        var chart = dir.resolve("chart");
        Command.run(List.of("cp", "-r", CHART, chart.toString()), Map.of());
        var agent = chart.resolve("templates/agent.yaml");
        Files.writeString(agent, Files.readString(agent).replaceFirst("rollingUpdate: .*", "type: OnDelete"));
        return chart;
    }

    private void upgrade(String chart, String... values) {
        helm("upgrade", "quorate", chart, "--reset-then-reuse-values", "--set-string", Stream
                .concat(Stream.of("operator.image.tag=" + NEW), Stream.of(values)).collect(Collectors.joining(",")));
    }

    private void helm(String... arguments) { plane.helm(inReleaseNamespace(arguments)); }

    private String kubectl(String... arguments) { return plane.kubectl(inReleaseNamespace(arguments)); }

    private static String[] inReleaseNamespace(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--namespace", Cluster.INSTALLED)).toArray(String[]::new);
    }
}
