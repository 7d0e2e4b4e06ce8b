package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.port.ApiReader;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes one kind of request fail permanently, and checks what the operator's real loop still does and reports. */
class ApiErrorsTest {

    /** Without these reads, no decision is safe. {@code pod} and {@code nodeFence} confirm that an instance has stopped. */
    private static final Set<String> ESSENTIAL = Set.of("group", "configMap", "podsWithLabels", "pod", "node",
            "nodeLease", "nodeFence");

    private final HealthyCluster cluster = new HealthyCluster();
    private final World world = cluster.world;

    static Stream<String> optionalReads() {
        return Stream
                .concat(Stream.of(ApiReader.class.getMethods()).map(Method::getName),
                        Stream.of("createDryRun", "updateDryRun", "untrimmed"))
                .filter(read -> !ESSENTIAL.contains(read)).sorted();
    }

    private void start(boolean stateful) {
        world.groups.declare("db", new ResourceGroupSpec(List.of("n1", "n2", "n3"), null, null, null, null, null, null,
                null, null, null, null, null), stateful, "1");
        world.power.makeReliable();
        cluster.advance(30);
        assertThat(world.running("db")).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("optionalReads")
    void a_group_is_stopped_when_it_loses_quorum(String read) {
        start(true);
        cluster.failing = read::equals;

        List.of("n2", "n3").forEach(node -> world.machines.get(node).power(false));
        cluster.advance(60);

        assertThat(world.running("db")).isEmpty();
        assertThat(condition("Suspended").getStatus()).isEqualTo("True");
    }

    @ParameterizedTest
    @MethodSource("optionalReads")
    void a_group_is_deleted(String read) {
        start(false);
        cluster.failing = read::equals;

        world.groups.delete("db");
        cluster.advance(30);

        assertThat(world.server.groups).isEmpty();
    }

    /** The fence itself has to read its Job and its method, and the other fences of its node. */
    @ParameterizedTest
    @MethodSource("optionalReads")
    void a_lost_node_is_left(String read) {
        start(false);
        cluster.failing = read::equals;

        world.machines.get("n1").power(false);
        cluster.advance(60);

        assertThat(world.server.fences).hasSize(1);
        if (!Set.of("job", "fencingMethods", "nodeFences").contains(read)) {
            assertThat(world.machines.get("n2").running(world.millis)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "configMap", "podsWithLabels", "node", "nodeLease", "podsBound"})
    void a_group_that_cannot_be_reconciled_says_so_within_30_seconds_and_recovers(String read) {
        start(true);
        cluster.failing = read::equals;
        world.machines.get("n3").power(false);
        for (var left = 200; left > 0 && cluster.errors == 0; left--) {
            cluster.advance(2);
        }

        cluster.advance(28);
        assertThat(condition("Ready")).returns("Unknown", Condition::getStatus)
                .returns("ReconcileFailed", Condition::getReason)
                .satisfies(c -> assertThat(c.getMessage()).contains("injected error in " + read));
        assertThat(condition("Stalled").getStatus()).isEqualTo("True");

        cluster.failing = _ -> false;
        cluster.advance(10);
        assertThat(condition("Ready").getStatus()).isEqualTo("True");
    }

    @Test
    void the_next_pod_of_a_deployment_starts_although_the_old_one_cannot_be_released() {
        start(false);
        var old = world.server.pods.keySet().iterator().next();
        cluster.failing = request -> request.endsWith("pod " + old)
                && world.judge.record("db").unsettled().stream().noneMatch(i -> i.pod().equals(old));

        world.machines.get("n1").power(false);
        cluster.advance(90);

        assertThat(world.machines.get("n2").running(world.millis)).hasSize(1);
        assertThat(condition("Stalled")).returns("WriteRefused", Condition::getReason)
                .satisfies(c -> assertThat(c.getMessage()).contains(old));
    }

    @Test
    void a_node_record_that_cannot_be_written_does_not_keep_the_group_from_stopping() {
        start(true);
        cluster.failing = "node-n2"::equals;

        List.of("n2", "n3").forEach(node -> world.machines.get(node).power(false));
        cluster.advance(60);

        assertThat(world.running("db")).isEmpty();
    }

    private Condition condition(String type) {
        return world.server.groups.get("db").getStatus().conditions().stream().filter(c -> c.getType().equals(type))
                .findFirst().orElseThrow();
    }
}
