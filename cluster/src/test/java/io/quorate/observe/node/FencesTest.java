package io.quorate.observe.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodStatus;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.state.ObservedFence.State;
import io.quorate.core.state.ObservedNode.Fencer;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FencesTest {

    private static final FencingMethod FOR_ALL = method("all", "{type: Person}");
    private static final FencingMethod FOR_SOME = method("some",
            "{type: Person, order: 10, nodeSelector: {matchLabels: {fencing: ipmi}}}");
    private static final FencingMethod FOR_OTHERS = method("others",
            "{type: Person, nodeSelector: {matchExpressions: [{key: fencing, operator: DoesNotExist}]}}");

    @Test
    void a_method_is_for_the_nodes_that_its_labels_select_in_order() {
        assertThat(names(Optional.of(node("ipmi")))).containsExactly("some", "all");
    }

    @Test
    void for_a_node_that_is_gone_are_only_methods_for_all_nodes() {
        assertThat(names(Optional.empty())).containsExactly("all");
    }

    /** Some delete the Node, and have not succeeded before its machine is gone. */
    @Test
    void what_was_begun_for_a_node_goes_on_once_that_is_gone() {
        assertThat(names(Optional.empty(), List.of(tried("some")))).containsExactly("some", "all");
        assertThat(names(Optional.of(node("none")), List.of(tried("some"))))
                .as("it is there, and not selected any more")
                .containsExactly("all");
    }

    @Test
    void of_several_methods_the_best_counts() {
        var node = Optional.of(node("ipmi"));
        var broken = method("job", "{type: Job, job: {podTemplate: none}}");
        assertThat(Fences.fencer(node, List.of(), List.of())).isEqualTo(Fencer.NOTHING);
        assertThat(Fences.fencer(node, List.of(broken, FOR_ALL), List.of())).isEqualTo(Fencer.METHOD);
        broken.setStatus(new FencingMethodStatus(1L, null, null));
        assertThat(Fences.fencer(node, List.of(broken), List.of())).isEqualTo(Fencer.METHOD);

        said(broken, 1, "False");
        assertThat(Fences.fencer(node, List.of(broken), List.of())).isEqualTo(Fencer.BROKEN);
        assertThat(Fences.fencer(node, List.of(broken, FOR_ALL), List.of())).isEqualTo(Fencer.PERSON);
        said(broken, 1, "True");
        assertThat(Fences.fencer(node, List.of(broken), List.of())).isEqualTo(Fencer.METHOD);
    }

    @Test
    void who_is_asked_after_the_other_methods_have_failed_is_waited_for() {
        var methods = List.of(FOR_ALL, method("job", "{type: Job, order: 10, job: {podTemplate: ipmi}}"));

        assertThat(Fences.fencer(Optional.of(node("ipmi")), methods, List.of(tried("job")))).isEqualTo(Fencer.METHOD);
        assertThat(Fences.fencer(Optional.of(node("ipmi")), methods, List.of(tried("all")))).isEqualTo(Fencer.PERSON);
    }

    @Test
    void who_is_asked_first_is_not_waited_for_alone() {
        var methods = List.of(FOR_ALL, method("job", "{type: Job, order: 200, job: {podTemplate: ipmi}}"));

        assertThat(Fences.fencer(Optional.of(node("ipmi")), methods, List.of(tried("all")))).isEqualTo(Fencer.METHOD);
    }

    @Test
    void what_was_said_of_an_earlier_declaration_does_not_count() {
        var mended = method("job", "{type: Job, job: {podTemplate: other}}");
        mended.getMetadata().setGeneration(2L);
        said(mended, 1, "False");
        assertThat(Fences.broken(mended)).isFalse();
    }

    /** It may have booted, started what was not deleted, and been cut off before its Node told of the new boot. */
    @Test
    void a_persons_word_is_void_once_the_node_has_renewed_its_lease() {
        var heartbeats = new Heartbeats(System::nanoTime, Duration.ofSeconds(20), Duration.ZERO);
        var word = said("True", "Attested", "attestation: {by: alice, statement: off}", "2026-01-01T00:00:01Z");
        var method = said("True", "MethodSucceeded", "reason: NodeSilent", null);
        renewed(heartbeats, 1);
        assertThat(Fences.sight(word, Optional.of("b1"), heartbeats, List.of()).state()).isEqualTo(State.SUCCEEDED);

        renewed(heartbeats, 2);
        assertThat(Fences.sight(word, Optional.of("b1"), heartbeats, List.of()).state()).isEqualTo(State.CONTRADICTED);
        assertThat(Fences.sight(word, Optional.empty(), heartbeats, List.of()).state()).isEqualTo(State.CONTRADICTED);
        assertThat(Fences.sight(word, Optional.of("b2"), heartbeats, List.of()).state()).as("it was the next boot")
                .isEqualTo(State.SUCCEEDED);
        assertThat(Fences.sight(method, Optional.of("b1"), heartbeats, List.of()).state()).isEqualTo(State.SUCCEEDED);

        heartbeats.onNotFound("w1", heartbeats.now());
        assertThat(Fences.sight(word, Optional.of("b1"), heartbeats, List.of()).state()).as("its Lease is gone")
                .isEqualTo(State.SUCCEEDED);
    }

    @Test
    void where_no_method_may_begin_a_person_is_not_kept_waiting() {
        var heartbeats = new Heartbeats(System::nanoTime, Duration.ofSeconds(20), Duration.ZERO);

        assertThat(Fences
                .sight(said("Unknown", "Running", "reason: NodeSilent", null), Optional.of("b1"), heartbeats, List.of())
                .state()).isEqualTo(State.RUNNING);
        assertThat(Fences.sight(said("Unknown", "MethodsRefused", "reason: NodeSilent", null), Optional.of("b1"),
                heartbeats, List.of()).state()).isEqualTo(State.FAILED);
    }

    private static void renewed(Heartbeats heartbeats, int second) {
        heartbeats.onRead(new LeaseBuilder().withNewMetadata().withName("w1").endMetadata().withNewSpec()
                .withRenewTime(ZonedDateTime.parse("2026-01-01T00:00:0" + second + "Z")).endSpec().build(),
                heartbeats.now());
    }

    private static NodeFence said(String succeeded, String reason, String spec, String renewal) {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                metadata: {name: w1.a, creationTimestamp: '2026-01-01T00:00:00Z'}
                spec: {node: w1, bootID: b1, covers: [u], %s}
                status: {leaseRenewTime: %s, conditions: [{type: Succeeded, status: '%s', reason: %s, message: ''}]}
                """.formatted(spec, renewal, succeeded, reason), NodeFence.class);
    }

    private static NodeFence tried(String method) {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: NodeFence
                spec: {node: w1, bootID: b1, covers: [u]}
                status: {attempts: [{method: %s, number: 1, startTime: '2026-11-24T03:00:00Z', result: Running}]}
                """.formatted(method), NodeFence.class);
    }

    private static void said(FencingMethod method, long generation, String ready) {
        method.setStatus(new FencingMethodStatus(generation, 1,
                List.of(new ConditionBuilder().withType("Ready").withStatus(ready).build())));
    }

    private static List<String> names(Optional<Node> node) {
        return names(node, List.of());
    }

    private static List<String> names(Optional<Node> node, List<NodeFence> fences) {
        return Fences.selecting(node, List.of(FOR_ALL, FOR_SOME, FOR_OTHERS), fences).stream()
                .map(m -> m.getMetadata().getName()).toList();
    }

    private static Node node(String fencing) {
        return new NodeBuilder().withNewMetadata().withName("w1").addToLabels("fencing", fencing).endMetadata().build();
    }

    private static FencingMethod method(String name, String spec) {
        return Manifests
                .read("apiVersion: quorate.io/v1alpha1\nkind: FencingMethod\nmetadata: {generation: 1, name: " + name
                        + "}\nspec: " + spec, FencingMethod.class);
    }
}
