package io.quorate.e2e.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.Scenario;
import io.quorate.core.forecast.Outcome;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.e2e.kwok.StandInAgent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Predicts the loss of every node and every pair of the patent's nine-node cluster, crashes the nodes, and compares. Each of the 45
 * outages has its own copy of the cluster's groups, whose lost nodes are mapped to the same few real ones, so that two crashes cover all.
 */
@OnOwnCluster
@Sharded
class SimulateTest {

    /** The nodes n202 to n218, numbered from 0. */
    private static final List<List<Integer>> GROUPS = List.of(List.of(0, 3, 6), List.of(1, 4, 7), List.of(2, 5, 8),
            List.of(3, 4, 5));

    @Test
    void every_prediction_for_one_node_and_for_two_comes_true(ControlPlane plane) throws IOException {
        var victims = Stream.of("single", "first", "second").collect(Collectors.toMap(name -> name,
                name -> new KwokNode(plane, name, Duration.ofSeconds(2), Map.of("fence", "true"))));
        var survivors = IntStream.range(0, 9).mapToObj(i -> new KwokNode(plane, "n" + i, Duration.ofSeconds(2)))
                .toList();
        var all = Stream.concat(victims.values().stream(), survivors.stream()).toList();
        KwokNode.bootAll(all);
        try (var _ = Shop.prepare(plane); var _ = new StandInAgent(plane, Cluster.INSTALLED, victims)) {
            var groups = new Groups(plane.client(), "shop");
            for (var a = 0; a < 9; a++) {
                declareCopy(plane, "lose-" + a, Map.of(a, "single"));
                for (var b = a + 1; b < 9; b++) {
                    declareCopy(plane, "lose-" + a + b, Map.of(a, "first", b, "second"));
                }
            }
            Shop.until(() -> groups.all().stream().map(GroupView::of)
                    .allMatch(group -> group.ready().holds() && group.votes().equals("3/3")));
            plane.kubectl("create", "clusterrolebinding", "simulator", "--clusterrole=quorate-simulator",
                    "--user=editor");
            Shop.until(() -> plane.kubectlAs("editor", "auth", "can-i", "list", "nodes").contains("yes"));

            assertThat(predictAndCompare(plane, groups, List.of(victims.get("single")))).containsOnly("Moves",
                    "NeedsPerson", "RunsOn");
            assertThat(predictAndCompare(plane, groups, List.of(victims.get("first"), victims.get("second"))))
                    .containsOnly("Moves", "NeedsPerson", "RunsOn", "StaysDown");
        } finally {
            all.forEach(KwokNode::close);
        }
    }

    /** Declares the groups that list a lost node. The third accepts no fence, so it needs a person. */
    private static void declareCopy(ControlPlane plane, String name, Map<Integer, String> lost) {
        IntStream.range(0, GROUPS.size()).filter(i -> GROUPS.get(i).stream().anyMatch(lost::containsKey))
                .forEach(i -> Shop.declare(plane, name + "-g" + i,
                        "nodes: " + GROUPS.get(i).stream().map(node -> lost.getOrDefault(node, "n" + node)).toList()
                                + (i == 2 ? ", fencing: {evidence: [Attested]}" : ""),
                        "10m"));
    }

    private static List<String> predictAndCompare(ControlPlane plane, Groups groups, List<KwokNode> lost)
            throws IOException {
        var result = Cli.run(plane.kubeconfig("editor"),
                "simulate -o json --lose " + lost.stream().map(KwokNode::name).collect(Collectors.joining(" ")));
        assertThat(result.exitCode()).as(result.err()).isEqualTo(1);
        var outcomes = new ObjectMapper().readValue(result.out(), Scenario[].class)[0].groups();

        lost.forEach(KwokNode::crash);

        Awaitility.await().atMost(Scene.PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            var actual = groups.all().stream().map(GroupView::of)
                    .collect(Collectors.toMap(GroupView::key, group -> group));
            assertThat(outcomes).allSatisfy(outcome -> assertThat(actual.get(outcome.group()))
                    .matches(group -> hasComeTrue(outcome, group), outcome.toString()));
        });
        return outcomes.stream().map(outcome -> outcome.result().name()).toList();
    }

    private static boolean hasComeTrue(Outcome outcome, GroupView group) {
        return switch (outcome.result()) {
            case Moves -> group.ready().holds() && outcome.to().equals(List.of(group.activeNode()));
            case RunsOn -> group.ready().holds() && group.activeNode().equals(outcome.from())
                    && group.votes().equals("2/3") && group.history().size() == 1;
            case StaysDown -> group.ready().reason().equals("VotesMissing") && group.activeNode().isEmpty();
            case NeedsPerson -> group.ready().reason().equals("FenceNeeded");
            case Unknown, BlocksDrain, NotRunning -> false;
        };
    }
}
