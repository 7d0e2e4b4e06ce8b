package io.quorate.act;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Answer.Kind;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.fixture.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemediationTest {

    private static final Attempt FIRST = attempt(1);
    private static final String SUCCEEDED = "{type: Succeeded, status: 'True'}";

    private final FencesInMemory api = new FencesInMemory();
    /** Its operator may never let it go: then another method is to be tried. */
    private static final Answer LEFTOVER = new Answer(Kind.NONE,
            "waiting for Fence s/w1 from an earlier attempt to be deleted");

    private final Node node = Manifests.read("{metadata: {name: w1}, spec: {}}", Node.class);
    private final NodeFence fence = fence("now");
    private final FencingMethod method = Manifests.read("""
            metadata: {name: medik8s}
            spec: {type: RemediationTemplate, remediationTemplate: {apiVersion: m/v1, kind: FenceTemplate, name: t, namespace: s}}
            """, FencingMethod.class);
    private final Remediation remediation = new Remediation(api);

    @BeforeEach
    void template() {
        fence("before");
        api.create(Manifests.read("{apiVersion: m/v1, kind: FenceTemplate, metadata: {namespace: s, name: t}}",
                GenericKubernetesResource.class));
    }

    @Test
    void it_is_begun_once_and_its_success_is_the_answer() {
        assertThat(answer()).isEqualTo(Kind.NONE);

        assertThat(remediation.begin(fence, method, FIRST).kind()).isEqualTo(Kind.RUNNING);
        assertThat(answer()).isEqualTo(Kind.WAITING);

        object("now", SUCCEEDED);
        assertThat(answer()).isEqualTo(Kind.SUCCEEDED);
    }

    @Test
    void one_that_deletes_the_machine_means_that_and_no_other_of_its_name() {
        var deletes = Manifests.read("""
                metadata: {name: medik8s}
                spec: {type: RemediationTemplate, remediationTemplate:
                  {apiVersion: m/v1, kind: MachineDeletionRemediationTemplate, name: t, namespace: s}}
                """, FencingMethod.class);
        api.create(Manifests.read("""
                apiVersion: m/v1
                kind: MachineDeletionRemediation
                metadata: {namespace: s, name: w1, uid: r, annotations: {quorate.io/node-fence: now medik8s 1}}
                status: {conditions: [%s]}
                """.formatted(SUCCEEDED), GenericKubernetesResource.class));

        assertThat(remediation.answer(fence, deletes, FIRST, Optional.of(node)).kind()).isEqualTo(Kind.MACHINE_GONE);
    }

    @Test
    void without_a_template_it_cannot_be_begun() {
        api.objects.clear();
        assertThat(remediation.begin(fence, method, FIRST)).returns(Kind.FAILED, a -> a.kind())
                .extracting(a -> a.message()).asString().contains("FenceTemplate s/t does not exist");
    }

    /** It may have begun before the pods were deleted. */
    @Test
    void what_somebody_else_had_made_before_proves_nothing_and_is_left_alone() {
        object("", SUCCEEDED);

        assertThat(answer()).isEqualTo(Kind.RUNNING);
        assertThat(answer()).isEqualTo(Kind.RUNNING);
        remediation.end(fence, method, FIRST);
        assertThat(api.objects).containsKey("Fence w1");
    }

    @Test
    void what_somebody_else_made_later_counts_and_is_left_alone() {
        assertThat(answer()).isEqualTo(Kind.NONE);
        object("", "{type: Processing, status: 'True'}");
        assertThat(remediation.begin(fence, method, FIRST).kind()).isEqualTo(Kind.RUNNING);
        assertThat(answer()).isEqualTo(Kind.RUNNING);

        object("", SUCCEEDED);
        assertThat(answer()).isEqualTo(Kind.SUCCEEDED);
        remediation.end(fence, method, FIRST);
        assertThat(api.objects).containsKey("Fence w1");
    }

    /** More pods may have been deleted since the first attempt. */
    @Test
    void what_came_during_one_attempt_was_there_before_the_next() {
        assertThat(answer()).isEqualTo(Kind.NONE);
        object("", SUCCEEDED);

        assertThat(answer(attempt(2)).kind()).isEqualTo(Kind.RUNNING);
    }

    @Test
    void an_operator_that_has_not_seen_it_come_takes_it_for_one_that_was_there() {
        assertThat(answer()).isEqualTo(Kind.NONE);
        object("", SUCCEEDED);

        assertThat(new Remediation(api).answer(fence, method, FIRST, Optional.of(node)).kind()).isEqualTo(Kind.RUNNING);
    }

    @Test
    void one_without_conditions_is_waited_for() {
        remediation.begin(fence, method, FIRST);

        assertThat(answer(FIRST)).returns(Kind.WAITING, a -> a.kind())
                .extracting(a -> a.message()).asString().contains("check that its remediation operator is running");
    }

    /** It was done before this fence's pods were deleted. */
    @Test
    void what_was_done_for_an_earlier_fence_proves_nothing_and_is_done_again() {
        object("before", SUCCEEDED);

        assertThat(answer()).isEqualTo(Kind.NONE);
        assertThat(remediation.begin(fence, method, FIRST)).isEqualTo(LEFTOVER);
        assertThat(api.objects).doesNotContainKey("Fence w1");
    }

    /** Nobody else would ever take it back. */
    @Test
    void what_was_made_for_a_fence_that_was_deleted_is_done_again_too() {
        object("before", SUCCEEDED);
        api.fences.clear();

        assertThat(answer()).isEqualTo(Kind.NONE);
        assertThat(remediation.begin(fence, method, FIRST)).isEqualTo(LEFTOVER);
        assertThat(api.objects).doesNotContainKey("Fence w1");
    }

    @Test
    void a_failure_counts_when_it_is_no_longer_tried() {
        object("now", "{type: Succeeded, status: 'False'}, {type: Processing, status: 'True'}");
        assertThat(answer()).isEqualTo(Kind.RUNNING);

        object("now", "{type: Succeeded, status: 'False'}, {type: Processing, status: 'False'}");
        assertThat(answer()).isEqualTo(Kind.FAILED);
    }

    @Test
    void its_own_object_is_taken_back() {
        object("now", SUCCEEDED);
        remediation.end(fence, method, FIRST);
        assertThat(api.objects).doesNotContainKey("Fence w1");
    }

    /** What it was made for has failed, and the next attempt makes its own. */
    @Test
    void each_attempt_has_its_own_object() {
        remediation.begin(fence, method, FIRST);

        assertThat(answer(attempt(2)).kind()).isEqualTo(Kind.NONE);
        remediation.begin(fence, method, attempt(2));
        assertThat(api.objects).doesNotContainKey("Fence w1");
        remediation.begin(fence, method, attempt(2));
        remediation.end(fence, method, FIRST);
        assertThat(api.objects).containsKey("Fence w1");
    }

    /** Two would switch it off twice. It has been made of the same template, under a name of its own. */
    @ParameterizedTest
    @CsvSource({"w1-x7k2p, remediation.medik8s.io/node-name: w1, RUNNING", "w11, x: y, NONE",
            "w1, remediation.medik8s.io/node-name: w2, NONE"})
    void that_of_node_health_check_is_known_by_its_node(String name, String annotation, Kind kind) {
        object(name, annotation, "{type: Processing, status: 'True'}");

        assertThat(answer()).isEqualTo(kind);
    }

    /** It makes none where one names the node and the same template. */
    @Test
    void node_health_check_finds_what_quorate_has_made() {
        remediation.begin(fence, method, FIRST);

        assertThat(api.objects.get("Fence w1").getMetadata().getAnnotations()).containsAllEntriesOf(Map.of(
                "remediation.medik8s.io/node-name", "w1", "remediation.medik8s.io/template-name", "t"));
    }

    /** Who made it keeps it until the node is healthy, and a node that stays off never is. */
    @Test
    void what_somebody_else_has_come_to_an_end_with_is_done_once_more() {
        object("w1-x7k2p", "remediation.medik8s.io/node-name: w1", SUCCEEDED);

        assertThat(answer()).isEqualTo(Kind.NONE);
        remediation.begin(fence, method, FIRST);
        assertThat(answer()).isEqualTo(Kind.WAITING);
    }

    @Test
    void where_they_may_not_be_listed_the_one_of_the_nodes_name_is_read() {
        api.unlisted = true;
        object("", SUCCEEDED);
        assertThat(answer()).isEqualTo(Kind.RUNNING);
    }

    /** It would succeed only without the pod that Quorate holds until then. */
    @Test
    void the_node_declared_out_of_service_while_it_is_processed_is_its_answer() {
        remediation.begin(fence, method, FIRST);
        assertThat(answer()).isEqualTo(Kind.WAITING);
        object("now", "{type: Processing, status: 'True'}, {type: Succeeded, status: Unknown}");
        assertThat(answer()).isEqualTo(Kind.RUNNING);

        declareOutOfService("nodeshutdown");
        assertThat(answer()).isEqualTo(Kind.SUCCEEDED);
    }

    @Test
    void quorates_own_taint_is_nobody_elses_answer() {
        object("now", "{type: Processing, status: 'True'}");
        assertThat(answer()).isEqualTo(Kind.RUNNING);

        declareOutOfService("quorate");
        assertThat(answer()).isEqualTo(Kind.RUNNING);
    }

    /** It may speak of an earlier boot. */
    @Test
    void a_node_that_was_out_of_service_before_says_nothing_of_the_remediation() {
        declareOutOfService("nodeshutdown");
        object("now", "{type: Processing, status: 'True'}");

        assertThat(answer()).isEqualTo(Kind.RUNNING);
        assertThat(answer()).isEqualTo(Kind.RUNNING);

        node.getSpec().setTaints(List.of());
        assertThat(answer()).isEqualTo(Kind.RUNNING);
        declareOutOfService("nodeshutdown");
        assertThat(answer()).isEqualTo(Kind.SUCCEEDED);
    }

    @Test
    void nobody_speaks_for_a_remediation_that_has_failed_or_not_begun() {
        object("now", "");
        assertThat(answer()).isEqualTo(Kind.WAITING);
        declareOutOfService("nodeshutdown");

        assertThat(answer()).isEqualTo(Kind.WAITING);
        object("now", "{type: Succeeded, status: 'False'}, {type: Processing, status: 'False'}");
        assertThat(answer()).isEqualTo(Kind.FAILED);
    }

    private void declareOutOfService(String by) {
        node.getSpec().setTaints(List.of(new Taint("NoExecute", "node.kubernetes.io/out-of-service", null, by)));
    }

    private Kind answer() { return answer(FIRST).kind(); }

    private Answer answer(Attempt attempt) {
        return remediation.answer(fence, method, attempt, Optional.of(node));
    }

    private static Attempt attempt(int number) {
        return new Attempt("medik8s", number, Instant.EPOCH, Optional.empty(), Result.Running, "", List.of(),
                Duration.ZERO);
    }

    private void object(String uid, String conditions) {
        object("w1", uid.isEmpty() ? "" : "quorate.io/node-fence: " + uid + " medik8s 1", conditions);
    }

    private void object(String name, String annotation, String conditions) {
        api.create(Manifests.read("""
                apiVersion: m/v1
                kind: Fence
                metadata: {namespace: s, name: %1$s, uid: "of %1$s %2$s", annotations: {%2$s}}
                status: {conditions: [%3$s]}
                """.formatted(name, annotation, conditions), GenericKubernetesResource.class));
    }

    private NodeFence fence(String uid) {
        var made = Manifests.read("""
                metadata: {name: w1.%1$s, uid: %1$s}
                spec: {node: w1, bootID: b1, covers: [u]}
                """.formatted(uid), NodeFence.class);
        api.fences.put(made.getMetadata().getName(), made);
        return made;
    }
}
