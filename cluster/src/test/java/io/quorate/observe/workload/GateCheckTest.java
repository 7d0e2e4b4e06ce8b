package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.fixture.Manifests;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GateCheckTest {

    private static final String OURS = "pods \"quorate-gate-check\" is forbidden: ValidatingAdmissionPolicy"
            + " 'quorate-gate-check' with binding 'quorate-gate-check' denied request: quorate-gate-check: the gate"
            + " quorate.io/quorum is put on new pods";
    private static final String REGISTRY = "images must come from registry.example";
    private static final String QUOTA = "pods \"quorate-gate-check\" is forbidden: exceeded quota: pods";

    private final Queue<Supplier<Pod>> answers = new ArrayDeque<>();
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE);
    private final GateCheck gates = new GateCheck(asked(() -> answers.remove().get()), now::get);

    @Test
    void a_namespace_found_gated_is_asked_once() {
        answers.add(pod("[{name: example.com/other}, {name: quorate.io/quorum}]"));

        assertThat(gates.missing("shop", List.of())).isEmpty();
        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    @Test
    void the_refusal_of_the_charts_own_policy_says_that_the_gate_is_there() {
        answers.add(refusal(422, OURS));

        assertThat(gates.missing("shop", List.of())).isEmpty();
        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    @Test
    void a_namespace_without_the_gate_is_asked_again() {
        answers.add(pod("[{name: example.com/other}]"));
        answers.add(pod("[]"));
        answers.add(pod("[{name: quorate.io/quorum}]"));

        assertThat(gates.missing("shop", List.of())).hasValueSatisfying(why -> assertThat(why)
                .contains("namespace shop", "quorate-gate is missing"));
        assertThat(gates.missing("shop", List.of())).isPresent();
        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    @Test
    void a_gate_seen_five_minutes_ago_is_looked_for_again() {
        answers.add(pod("[{name: quorate.io/quorum}]"));
        answers.add(pod("[]"));
        assertThat(gates.missing("shop", List.of())).isEmpty();

        now.addAndGet(Duration.ofMinutes(5).toNanos() - 1);
        assertThat(gates.missing("shop", List.of())).isEmpty();
        now.incrementAndGet();
        assertThat(gates.missing("shop", List.of())).isPresent();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 409, 422, 500})
    void a_refusal_for_another_reason_shows_no_gate_and_is_told(int code) {
        answers.add(refusal(code, QUOTA));
        answers.add(refusal(422, OURS));

        assertThat(gates.missing("shop", List.of())).hasValueSatisfying(why -> assertThat(why).contains(
                "cannot verify that"
                        + " new pods",
                QUOTA,
                "allow that dry run"));
        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 404, 429})
    void where_the_question_was_not_understood_there_is_no_answer(int code) {
        answers.add(refusal(code, ""));

        assertThatThrownBy(() -> gates.missing("shop", List.of())).isInstanceOf(ApiException.class);
    }

    /** Or hangs for longer than anybody waits for an answer. */
    @ParameterizedTest
    @ValueSource(ints = {500, 0, -1})
    void a_webhook_that_fails_takes_nothing_back_that_was_seen_before(int code) {
        answers.add(pod("[{name: quorate.io/quorum}]"));
        answers.add(refusal(code, "failed calling webhook"));
        assertThat(gates.missing("shop", List.of())).isEmpty();

        now.addAndGet(Duration.ofMinutes(5).toNanos());
        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    /** One of its replicas may have died with the node that a group has to leave. */
    @Test
    void while_the_charts_own_webhook_fails_no_pod_gets_past_it() {
        answers.add(refusal(500, "failed calling webhook \"gate.quorate.io\": context deadline exceeded"));

        assertThat(gates.missing("shop", List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, true", "0, true", "-1, true", "403, false", "422, false"})
    void a_webhook_that_fails_is_told_before_a_pod_is_needed(int code, boolean told) {
        answers.add(refusal(code, "failed calling webhook"));
        answers.add(pod("[{name: quorate.io/quorum}]"));

        assertThat(gates.refusing("shop").isPresent()).isEqualTo(told);
        assertThat(gates.refusing("shop").isPresent()).as("not each group asks").isEqualTo(told);
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(gates.refusing("shop")).isEmpty();
        assertThat(gates.refusing("shop")).isEmpty();
        assertThat(answers).hasSize(told ? 0 : 1);
    }

    /** As after a start of the operator, when all groups of a namespace are looked at together. */
    @Test
    void of_groups_that_ask_at_the_same_time_one_asks_and_the_other_waits_for_the_answer() throws InterruptedException {
        var requests = new AtomicInteger();
        var heard = new ConcurrentLinkedQueue<Optional<String>>();
        var waits = new AtomicReference<Thread>();
        var together = new GateCheck(asked(() -> {
            requests.incrementAndGet();
            Awaitility.await("the other waits").until(() -> waits.get().getState() == Thread.State.BLOCKED);
            return pod("[{name: quorate.io/quorum}]").get();
        }), System::nanoTime);
        var first = Thread.ofPlatform().unstarted(() -> heard.add(together.missing("shop", List.of())));
        waits.set(Thread.ofPlatform().unstarted(() -> heard.add(together.missing("shop", List.of()))));

        first.start();
        Awaitility.await("the first has asked").until(() -> requests.get() == 1);
        waits.get().start();
        first.join();
        waits.get().join();

        assertThat(heard).containsExactly(Optional.empty(), Optional.empty());
        assertThat(requests).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void a_rejected_probe_is_repeated_with_a_copy_of_the_groups_pod(boolean gateInstalled, boolean missing) {
        var server = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("untrimmed")) {
                        return Optional.empty();
                    }
                    var probe = (Pod) arguments[0];
                    if (probe.getSpec().getContainers().getFirst().getImage().equals("none")) {
                        return refusal(422, REGISTRY).get();
                    }
                    assertThat(probe.getMetadata().getAnnotations()).containsOnlyKeys("team");
                    assertThat(probe.getMetadata().getOwnerReferences()).singleElement()
                            .matches(owner -> owner.getName().equals("db") && owner.getBlockOwnerDeletion() == null);
                    return gateInstalled ? refusal(422, OURS).get() : probe;
                });

        assertThat(new GateCheck(server, now::get).missing("shop", List.of(ownPod("[{name: quorate.io/quorum}]")))
                .isPresent())
                .isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource({"ValidatingAdmissionPolicy registry denied request, false",
            "admission webhook registry denied the request, true"})
    void a_pod_that_has_passed_the_gate_shows_it_if_a_policy_rejects_both_probes(String rejection, boolean missing) {
        answers.add(refusal(422, rejection));
        answers.add(refusal(422, rejection));
        var pinned = ownPod(
                "[], affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:"
                        + " [{matchFields: [{key: metadata.name, operator: In, values: [w1]}]}]}}}");

        assertThat(gates.missing("shop", List.of(pinned)).isPresent()).isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource({"[], true", "[{name: quorate.io/quorum}], false"})
    void if_both_probes_are_rejected_a_gated_pod_shows_the_gate(String podGates, boolean missing) {
        answers.add(refusal(422, REGISTRY));
        answers.add(refusal(422, REGISTRY));

        assertThat(gates.missing("shop", List.of(ownPod(podGates))).isPresent()).isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource({REGISTRY + ", false", QUOTA + ", true"})
    void a_rejection_refutes_an_earlier_answer_only_if_it_comes_from_a_quota(String rejection, boolean missing) {
        answers.add(refusal(422, OURS));
        answers.add(refusal(403, rejection));
        assertThat(gates.missing("shop", List.of())).isEmpty();
        now.addAndGet(Duration.ofMinutes(5).toNanos());

        assertThat(gates.missing("shop", List.of()).isPresent()).isEqualTo(missing);
    }

    private static Pod ownPod(String gates) {
        return Manifests.read("""
                metadata:
                  name: db-0
                  namespace: shop
                  annotations: {team: a, quorate.io/record-uid: r}
                  ownerReferences: [{kind: StatefulSet, name: db, controller: true, blockOwnerDeletion: true}]
                spec: {containers: [{name: db, image: registry.example/db}], schedulingGates: %s}
                """.formatted(gates), Pod.class);
    }

    private static Api asked(Supplier<Pod> answer) {
        return (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (_, method, _) -> method.getName().equals("untrimmed") ? Optional.empty() : answer.get());
    }

    private static Supplier<Pod> refusal(int code, String message) {
        return () -> {
            throw new ApiException(code, false, message, null);
        };
    }

    private static Supplier<Pod> pod(String gates) {
        return () -> Manifests.read(
                "{apiVersion: v1, kind: Pod, metadata: {name: x}, spec: {schedulingGates: " + gates + "}}",
                Pod.class);
    }
}
