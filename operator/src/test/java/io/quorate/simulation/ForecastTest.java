package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.core.forecast.Forecast;
import io.quorate.core.forecast.Outage;
import io.quorate.core.forecast.Outcome;
import io.quorate.core.forecast.Outcome.Result;
import io.quorate.observe.ForecastReading;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.snapshot.ObjectSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Predicts an outage of a simulated cluster, lets it happen, and compares. */
class ForecastTest {

    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    /** Longer than capacity is kept for a group of a higher priority. */
    private static final int SETTLE_SECONDS = 420;

    private HealthyCluster cluster = new HealthyCluster();

    /** Each seed has tight room, priorities and constraints. Every third has agents. */
    @Test
    void no_prediction_is_wrong_and_few_are_unknown() {
        var results = new EnumMap<Result, Integer>(Result.class);
        var first = Integer.getInteger("first", 0);
        for (var seed = first; seed < first + Integer.getInteger("schedules", 40); seed++) {
            var random = new Random(seed);
            cluster = new HealthyCluster(seed, seed % 3 == 0);
            declareGroups(random);
            var nodes = shuffled(random).subList(0, 1 + random.nextInt(2));
            var outage = random.nextInt(4) == 0
                    ? new Outage(Set.copyOf(nodes.subList(1, nodes.size())), Set.of(nodes.getFirst()))
                    : Outage.losing(nodes);
            predictAndCompare(outage, "seed " + seed)
                    .forEach(outcome -> results.merge(outcome.result(), 1, Integer::sum));
        }

        System.out.println(results);
        assertThat(results).containsKeys(Result.Moves, Result.StaysDown, Result.NeedsPerson, Result.RunsOn);
        assertThat(results.get(Result.Moves)).isGreaterThan(results.getOrDefault(Result.Unknown, 0));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void the_higher_priority_gets_the_last_room(boolean agents, boolean drain) {
        cluster = new HealthyCluster(3, agents);
        // Groups are reconciled in the order of their names.
        declare("vital", "{nodes: [n1, n2, n3], priority: 10}", 2);
        declare("low", "{nodes: [n1, n2, n3]}", 2);
        declare("second", "{nodes: [n2, n1, n3]}", 2);
        declare("third", "{nodes: [n3, n1, n2]}", 4);

        assertThat(predictAndCompare(drain ? new Outage(Set.of(), Set.of("n1")) : Outage.losing(List.of("n1")), ""))
                .extracting(Outcome::group, Outcome::result, Outcome::to)
                .containsExactly(tuple("shop/low", Result.StaysDown, List.of()),
                        tuple("shop/vital", Result.Moves, List.of("n2")),
                        tuple("shop/second", Result.RunsOn, List.of()), tuple("shop/third", Result.RunsOn, List.of()));
    }

    @Test
    void between_equal_priorities_the_last_room_is_a_race() {
        declare("a", "{nodes: [n1, n2, n3]}", 2);
        declare("b", "{nodes: [n1, n2, n3]}", 2);
        declare("second", "{nodes: [n2, n1, n3]}", 2);
        declare("third", "{nodes: [n3, n1, n2]}", 4);

        assertThat(predictAndCompare(Outage.losing(List.of("n1")), "").getFirst())
                .isEqualTo(new Outcome("shop/a", Result.Unknown, "n1", List.of("n2"),
                        "It competes for n2 with shop/b, and the faster group wins."));
    }

    @Test
    void groups_that_race_for_one_node_move_if_the_loser_has_another() {
        declare("a", "{nodes: [n1, n2, n3]}", 2);
        declare("b", "{nodes: [n1, n2, n3]}", 2);
        declare("second", "{nodes: [n2, n1, n3]}", 2);

        assertThat(predictAndCompare(Outage.losing(List.of("n1")), "").subList(0, 2))
                .extracting(Outcome::result, Outcome::to)
                .containsOnly(tuple(Result.Moves, List.of("n2", "n3")));
    }

    @Test
    void a_group_follows_the_one_whose_node_it_has_to_share() {
        declare("db", "{nodes: [n1, n3, n2]}", 1);
        declare("app", "{nodes: [n1, n2, n3], constraints: {sameNode: [{group: db}]}}", 1);

        assertThat(predictAndCompare(Outage.losing(List.of("n1")), "")).extracting(Outcome::result, Outcome::to)
                .containsExactly(tuple(Result.Moves, List.of("n3")), tuple(Result.Moves, List.of("n3")));
    }

    @Test
    void a_drain_is_blocked_only_for_groups_that_ask_for_it() {
        declare("protected", "{nodes: [n1, n2, n3], failover: {blockDrain: true}}", 1);
        declare("plain", "{nodes: [n1, n2, n3]}", 1);

        assertThat(forecast().of(new Outage(Set.of(), Set.of("n1", "n2", "n3"))))
                .extracting(Outcome::group, Outcome::result)
                .containsExactly(tuple("shop/plain", Result.StaysDown), tuple("shop/protected", Result.BlocksDrain));
    }

    @Test
    void nothing_is_predicted_from_a_status_that_the_objects_contradict() {
        declare("db", "{nodes: [n1, n2, n3]}", 1);
        cluster.world.cordon("n2", true);

        assertThat(forecast().of(Outage.losing(List.of("n1")))).singleElement().returns(Result.Unknown, Outcome::result)
                .extracting(Outcome::why).asString().startsWith("Its status does not match");
    }

    @Test
    void nothing_moves_if_the_control_plane_fails_too() {
        declare("db", "{nodes: [n1, n2, n3, n4, n5]}", 1);
        var server = cluster.world.server;
        Stream.of("n1", "n2", "n3").forEach(name -> server.store(new NodeBuilder(server.nodes.get(name)).editMetadata()
                .addToLabels("node-role.kubernetes.io/control-plane", "").endMetadata().build()));

        assertThat(forecast().of(Outage.losing(List.of("n1")))).extracting(Outcome::result)
                .containsExactly(Result.Moves);
        assertThat(forecast().of(Outage.losing(List.of("n1", "n2")))).extracting(Outcome::why)
                .containsExactly("The API server fails too, so nothing can start elsewhere.");
    }

    @Test
    void a_group_does_not_survive_by_the_vote_of_an_agent_that_is_not_ready() {
        cluster = new HealthyCluster(3, true);
        declare("db", "{nodes: [n1, n2], quorum: {voters: [n3]}}", 1);
        cluster.advance(60);
        assertThat(forecast().of(Outage.losing(List.of("n2")))).extracting(Outcome::result)
                .containsExactly(Result.RunsOn);

        Stream.of("n1", "n2", "n3")
                .map(node -> new PodBuilder().withNewMetadata().withNamespace(World.SYSTEM).withName(node)
                        .withLabels(Map.of("app.kubernetes.io/name", "quorate", "app.kubernetes.io/component", "agent"))
                        .endMetadata().withNewSpec().withNodeName(node).endSpec()
                        .withNewStatus().addNewCondition().withType("Ready")
                        .withStatus(node.equals("n3") ? "False" : "True").endCondition().endStatus().build())
                .forEach(pod -> cluster.world.server.pods.put(pod.getMetadata().getName(), pod));

        assertThat(forecast().of(Outage.losing(List.of("n2")))).extracting(Outcome::result)
                .containsExactly(Result.Unknown);
    }

    private void declare(String name, String spec, int cpus) {
        NODES.stream().filter(node -> !cluster.world.machines.containsKey(node)).forEach(cluster.world::buy);
        cluster.world.power.makeReliable();
        cluster.advance(cluster.world.server.groups.isEmpty() ? 40 : 0);
        cluster.world.groups.declare(name, Serialization.unmarshal("---\n" + spec, ResourceGroupSpec.class), true,
                Integer.toString(cpus));
        cluster.advance(12);
    }

    private void declareGroups(Random random) {
        for (var i = 0; i < 7; i++) {
            var other = "{group: g" + random.nextInt(Math.max(1, i))
                    + (random.nextInt(3) == 0 ? ", strength: Preferred}" : "}");
            var constraint = List.of("startAfter: [{group: g0}]", "sameNode: [" + other + "]",
                    "differentNode: [" + other + "]", "differentNode: [" + other + "]");
            // Most groups prefer n1 or n2, so that several move at once.
            var nodes = new ArrayList<>(shuffled(random).subList(0, 3 + random.nextInt(3)));
            nodes.sort(Comparator.comparing(node -> node.compareTo("n2") > 0));
            declare("g" + i, "{nodes: %s, priority: %d, %s, constraints: {%s}}".formatted(nodes, random.nextInt(3),
                    List.of("fencing: {evidence: [OutOfService]}", "fencing: {evidence: [Unfenced]}",
                            "failover: {policy: LeastLoaded}", "failover: {policy: Never}",
                            "failover: {gracePeriod: 40s}", "quorum: {rule: AtLeastOne}", "quorum: {onLoss: Freeze}",
                            "quorum: {witness: ControlPlane}",
                            "quorum: {rule: SufficientResources, expression: 'online.size() >= 3'}", "run: Always")
                            .get(Math.min(9, random.nextInt(18))),
                    i > 0 && random.nextInt(3) == 0 ? constraint.get(random.nextInt(4)) : ""),
                    1 + random.nextInt(5) / 2);
        }
    }

    private static List<String> shuffled(Random random) {
        var nodes = new ArrayList<>(NODES);
        Collections.shuffle(nodes, random);
        return nodes;
    }

    private List<Outcome> predictAndCompare(Outage outage, String name) {
        var world = cluster.world;
        cluster.advance(60);
        var outcomes = forecast().of(outage);
        outage.lost().forEach(node -> world.machines.get(node).power(false));
        outage.drained().forEach(node -> world.cordon(node, true));
        outage.drained().forEach(
                node -> world.server.podsBoundNow(node).forEach(pod -> world.server.delete(pod, OptionalLong.empty())));
        cluster.advance(SETTLE_SECONDS);
        for (var outcome : outcomes) {
            var group = outcome.group().substring(World.NAMESPACE.length() + 1);
            var nodes = world.machines.values().stream()
                    .filter(m -> m.running(world.millis).anyMatch(c -> c.group.equals(group))).map(m -> m.node)
                    .toList();
            var ready = world.server.groups.get(group).getStatus().conditions().stream()
                    .filter(c -> c.getType().equals("Ready")).findFirst().orElseThrow();
            var correct = switch (outcome.result()) {
                case Moves -> nodes.size() == 1 && outcome.to().containsAll(nodes);
                case RunsOn -> nodes.equals(List.of(outcome.from()));
                case StaysDown, BlocksDrain, NotRunning -> nodes.isEmpty();
                case NeedsPerson -> nodes.isEmpty() && !ready.getStatus().equals("True");
                case Unknown -> true;
            };
            assertThat(correct).as("%s, %s: %s, but it runs on %s: %s%nAll: %s", name, outage, outcome, nodes,
                    ready.getMessage(), outcomes).isTrue();
        }
        return outcomes;
    }

    private Forecast forecast() {
        var server = cluster.world.server;
        var objects = Stream
                .of(server.groups, server.maps, server.nodes, server.pods, server.statefulSets, server.fences,
                        server.methods)
                .<HasMetadata>flatMap(map -> map.values().stream()).toList();
        return new ForecastReading(new ObjectSource() {
            @Override
            public <T extends HasMetadata> List<T> list(Class<T> kind) {
                return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
            }

            @Override
            public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace,
                    String name) {
                return Optional.empty();
            }
        }, World.SYSTEM, SharedVolumes.DEFAULT, cluster.operator.clock).read(Optional.empty(), _ -> {});
    }
}
