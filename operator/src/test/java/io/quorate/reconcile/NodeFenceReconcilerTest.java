package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.act.FenceActor;
import io.quorate.act.FencesInMemory;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.port.Api;
import io.quorate.report.Events;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeFenceReconcilerTest {

    private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");
    /** How long the node has been silent at that time. */
    private static final Duration SILENT = Duration.ofSeconds(20);
    private static final String DONE = """
            {conditions: [{type: Succeeded, status: 'True', reason: MethodSucceeded, message: power has fenced the node}],
             attempts: [{method: power, number: 1, startTime: '%1$s', completionTime: '%1$s', result: Succeeded, serves: []}]}
            """;

    private final FencesInMemory api = new FencesInMemory();
    private final FakeInformerCache told = new FakeInformerCache();
    private final AtomicLong time = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ZERO);
    private final List<Event> events = new ArrayList<>();
    private NodeFenceReconciler fences = operator(heartbeats);

    @BeforeEach
    void one_operator() {
        pass(SILENT.toSecondsPart());
        power();
        node("b1");
    }

    private void power() { power("30s"); }

    private void power(String timeout) {
        api.methods.add(Manifests.read("""
                metadata: {name: power}
                spec: {type: Job, timeout: %s, job: {podTemplate: power}, outOfService: AfterFence}
                """.formatted(timeout), FencingMethod.class));
    }

    /** Nothing is heard of the node meanwhile, and the API server answers. */
    private void pass(int seconds) {
        for (var passed = 0; passed < seconds; passed += 5) {
            heartbeats.onNotFound("w1", heartbeats.now());
            time.addAndGet(TimeUnit.SECONDS.toNanos(5));
        }
        heartbeats.onNotFound("w1", heartbeats.now());
    }

    private NodeFenceReconciler operator(Heartbeats heartbeats) { return operator(heartbeats, Duration.ZERO); }

    private NodeFenceReconciler operator(Heartbeats heartbeats, Duration ahead) {
        return operator(heartbeats, ahead, new BrakeReading(100, List::of));
    }

    private NodeFenceReconciler operator(Heartbeats heartbeats, Duration ahead, BrakeReading brake) {
        var clock = ((InstantSource) () -> NOW.plus(ahead).plusNanos(time.get() - SILENT.toNanos()))
                .withZone(ZoneOffset.UTC);
        var untold = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (proxy, method,
                        arguments) -> method.getName().equals("create") ? events.add((Event) arguments[0]) : null);
        return new NodeFenceReconciler(api, new FenceReading(api, clock, heartbeats, Duration.ofSeconds(20),
                brake), new FenceActor(api, "quorate-system", Set::of),
                new Events(untold, clock, Runnable::run), clock, "quorate-system", () -> told);
    }

    @Test
    void an_attempt_is_written_at_one_look_and_begun_at_the_next() {
        asked();

        assertThat(look()).contains(Duration.ofSeconds(1));
        assertThat(written().getFirst().result()).isEqualTo("Running");
        assertThat(api.jobs).isEmpty();

        look();
        assertThat(api.jobs).hasSize(1);
    }

    @Test
    void what_was_written_is_not_begun_once_the_node_is_back() {
        asked();
        look();
        node("b2");

        look();
        assertThat(api.jobs).isEmpty();
        assertThat(written()).isEmpty();
    }

    /**
     * Its image is still being pulled; begun now, it would switch off a node that serves. Who has started since does not
     * wait for a word of the groups: they have their proof, and speak of it no more.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_job_that_has_not_begun_is_taken_back_once_the_node_is_back(boolean anew) {
        asked();
        look();
        look();
        node("b2");
        fences = anew ? operator(heartbeats) : fences;

        look();
        assertThat(api.jobs).isEmpty();
        assertThat(written()).isEmpty();
        assertThat(condition()).isEqualTo("NodeReturned");
    }

    /** Its operator is down, and would else have the node rebooted when it is back. */
    @Test
    void a_remediation_that_has_not_begun_is_taken_back_once_the_node_is_back() {
        medik8s();
        asked();
        look();
        look();
        assertThat(api.objects).containsKey("Fence w1");
        node("b2");

        look();
        assertThat(api.objects).doesNotContainKey("Fence w1");
        assertThat(condition()).isEqualTo("NodeReturned");
    }

    /** Its stop took too long, and has come to an end just now: nothing is left that a fence would prove. */
    @Test
    void a_job_that_has_not_begun_is_taken_back_once_no_group_waits_for_it() {
        asked();
        fences = operator(heartbeats);
        look();
        waitedFor();
        look();
        look();
        assertThat(api.jobs).hasSize(1);
        fences.waits("shop/db", List.of());

        look();
        assertThat(api.jobs).isEmpty();
        assertThat(condition()).isEqualTo("NodeReturned");
    }

    /** The machine was terminated, and the cloud has deleted its Node before the Job was complete; or somebody has changed its labels. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_method_that_selects_the_node_no_more_is_still_asked_what_came_of_it(boolean gone) {
        api.methods.clear();
        api.methods.add(Manifests.read("""
                metadata: {name: power}
                spec: {type: Job, timeout: 30s, job: {podTemplate: power}, nodeSelector: {matchLabels: {cloud: any}}}
                """, FencingMethod.class));
        api.nodes.get("w1").getMetadata().setLabels(Map.of("cloud", "any"));
        asked();
        look();
        look();
        if (gone) {
            api.nodes.clear();
        } else {
            api.nodes.get("w1").getMetadata().setLabels(Map.of());
        }
        complete();

        look();
        assertThat(condition()).isEqualTo("MethodSucceeded");
    }

    /** It has fenced the node for both; then the node was heard of again, or not. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void what_another_fence_has_proven_counts_as_it_is_now(boolean refuted) {
        asked();
        var other = other("Succeeded");
        if (!refuted) {
            api.fences.put("other", other);
        }
        tell(other);

        look();
        assertThat("MethodSucceeded".equals(condition())).isEqualTo(!refuted);
    }

    @Test
    void an_attempt_does_not_begin_beside_one_that_nobody_has_told_of() {
        asked();
        look();
        tell();
        api.fences.put("other", other("Running"));

        look();
        assertThat(api.jobs).isEmpty();
    }

    /** Mostly the other one serves it soon, and all of them are told at once. */
    @Test
    void that_a_fence_waits_for_another_one_is_written_only_if_it_lasts() {
        var fence = fence(
                "{conditions: [{type: Succeeded, status: Unknown, reason: Pending, message: nobody has looked}]}");
        fence.getMetadata().setCreationTimestamp(NOW.toString());
        waitedFor();
        api.fences.put("other", other("Running"));
        tell();
        look();
        assertThat(condition()).isEqualTo("Pending");
        pass(30);
        look();
        assertThat(api.fences.get("w1.a").getStatus().conditions().getFirst().getMessage())
                .isEqualTo("Fencing waits for the result of NodeFence other.");
    }

    /** Another fence of the node, which serves the first. */
    private NodeFence other(String result) {
        return Manifests.read("""
                metadata: {name: other, uid: other, creationTimestamp: '%s', labels: {quorate.io/operator: quorate-system}}
                spec: {node: w1, bootID: b1, covers: [q]}
                status: {attempts: [{method: power, number: 1, startTime: '%<s', result: %s, serves: [%s]}]}
                """.formatted(NOW, result, api.fences.values().iterator().next().getMetadata().getUid()),
                NodeFence.class);
    }

    /** The watches tell of all that there is, and of these fences. */
    private void tell(NodeFence... others) {
        told.sync(Stream.concat(api.fences.values().stream(), Stream.of(others)).distinct().toList(),
                List.copyOf(api.nodes.values()), api.methods);
    }

    /** A person has ended it, or the node was back: an operator that starts later has no business with it. */
    @Test
    void a_fence_that_was_decided_is_not_taken_up_by_an_operator_that_starts() {
        fence("""
                {conditions: [{type: Succeeded, status: 'False', reason: NodeReturned, message: the node is back}], attempts: []}
                """);

        look();
        assertThat(written()).isEmpty();
        waitedFor();
        look();
        assertThat(written()).hasSize(1);
    }

    @Test
    void what_was_written_is_begun_anew_if_it_would_be_over_by_now() {
        asked();
        look();
        api.refusal = 503;
        look();
        assertThat(written()).singleElement().returns("refused with 503", FenceAttempt::message);
        pass(30);
        api.refusal = 0;

        look();
        assertThat(api.jobs).isEmpty();
        assertThat(written()).singleElement().returns(NOW.plusSeconds(30).toString(), FenceAttempt::startTime);
        look();
        assertThat(api.jobs).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void an_attempt_has_its_time_whatever_the_clock_of_who_looks(int hours) {
        asked();
        look();
        look();
        fences = operator(heartbeats, Duration.ofHours(hours));
        waitedFor();

        look();
        pass(25);
        look();
        assertThat(written()).extracting(FenceAttempt::result).containsExactly("Running");
        pass(5);
        look();
        assertThat(written()).extracting(FenceAttempt::result).containsExactly("TimedOut");
    }

    @Test
    void a_success_that_comes_after_its_time_counts() {
        asked();
        look();
        look();
        api.jobs.replaceAll((name, job) -> new JobBuilder(job).withNewStatus().withReady(1).endStatus().build());
        pass(30);
        look();
        assertThat(condition()).isEqualTo("MethodsExhausted");

        complete();
        look();
        assertThat(condition()).isEqualTo("MethodSucceeded");
        assertThat(written()).extracting(FenceAttempt::result).containsExactly("Succeeded");
    }

    /** A person is asked, and need not come: nothing is taken back that may yet switch the node off. */
    @Test
    void a_remediation_that_takes_too_long_is_left_to_its_end_where_nothing_else_could_follow() {
        medik8s();
        asked();
        look();
        look();
        conditions("Processing", "True");
        pass(420);
        waitedFor();
        look();
        assertThat(condition()).isEqualTo("MethodsExhausted");

        conditions("Succeeded", "True");
        look();
        assertThat(condition()).isEqualTo("MethodSucceeded");
    }

    @Test
    void a_remediation_that_takes_too_long_is_taken_back_once_the_node_is_back_or_another_is_tried() {
        medik8s();
        asked();
        look();
        look();
        conditions("Processing", "True");
        power();
        pass(420);
        waitedFor();
        look();
        assertThat(api.objects).doesNotContainKey("Fence w1");
        assertThat(written()).extracting(FenceAttempt::method).containsExactly("medik8s", "power");
    }

    private void medik8s() {
        api.methods.clear();
        api.methods.add(Manifests.read("""
                metadata: {name: medik8s}
                spec: {type: RemediationTemplate, remediationTemplate: {apiVersion: m/v1, kind: FenceTemplate, name: t, namespace: s}}
                """, FencingMethod.class));
        api.create(Manifests.read("{apiVersion: m/v1, kind: FenceTemplate, metadata: {namespace: s, name: t}}",
                GenericKubernetesResource.class));
    }

    private void conditions(String type, String status) {
        api.objects.get("Fence w1").setAdditionalProperty("status",
                Map.of("conditions", List.of(Map.of("type", type, "status", status))));
    }

    /** As after a start of the operator, or while most nodes are silent. */
    @Test
    void a_node_that_is_not_known_to_be_silent_is_not_fenced_yet() {
        fences = operator(new Heartbeats(time::get, Duration.ofSeconds(20), Duration.ZERO));
        asked();

        assertThat(look()).contains(Duration.ofSeconds(1));
        assertThat(written()).isEmpty();
    }

    @Test
    void a_silent_node_is_fenced_only_while_a_group_waits_for_it() {
        api.methods.clear();
        asked();
        look();
        power();

        pass(65);
        look();
        assertThat(written()).isEmpty();
        assertThat(condition()).isEqualTo("NodeReturned");

        waitedFor();
        look();
        assertThat(written()).hasSize(1);
    }

    /** The stop may have come to its end, or not, while no operator led. */
    @Test
    void after_a_start_a_fence_is_neither_begun_nor_taken_back_before_a_group_says_whether_it_waits() {
        asked();
        fences = operator(heartbeats);
        assertThat(look()).contains(Duration.ofSeconds(1));
        assertThat(written()).isEmpty();

        waitedFor();
        look();
        look();
        api.nodes.clear();
        fences = operator(heartbeats);
        look();
        assertThat(api.jobs).hasSize(1);

        pass(65);
        look();
        assertThat(api.jobs).isEmpty();
        assertThat(condition()).isEqualTo("NodeReturned");
    }

    /** Nothing else would ever begin it. */
    @Test
    void a_fence_that_is_told_of_and_not_found_yet_is_looked_for_again() {
        var fence = asked();
        api.fences.clear();

        assertThat(fences.reconcile(fence, null).getScheduleDelay()).contains(1000L);
    }

    @Test
    void the_fence_of_another_operator_is_not_carried_out() {
        asked().getMetadata().getLabels().put("quorate.io/operator", "elsewhere");

        assertThat(look()).isEmpty();
        assertThat(written()).isEmpty();
    }

    @Test
    void nothing_is_done_about_a_success_that_could_not_be_written() {
        asked();
        look();
        look();
        complete();

        api.overtaken = true;
        assertThat(look()).contains(Duration.ofSeconds(1));
        api.overtaken = false;
        assertThat(api.patches).isEmpty();
        look();
        assertThat(api.patches).hasSize(1);
    }

    @Test
    void what_is_decided_is_looked_at_until_the_node_is_back() {
        fence(DONE.formatted(NOW.minusSeconds(60)));
        api.methods.clear();

        assertThat(look()).contains(Duration.ofSeconds(30));
        node("b2");
        assertThat(look()).isEmpty();
    }

    @Test
    void evidence_is_kept_for_a_week_after_its_boot_is_over() {
        fence(DONE.formatted(NOW.minus(Duration.ofDays(6))));
        node("b2");
        look();
        assertThat(api.fences).hasSize(1);

        fence(DONE.formatted(NOW.minus(Duration.ofDays(8))));
        look();
        assertThat(api.fences).isEmpty();
    }

    @Test
    void a_fence_of_a_machine_that_is_gone_with_its_node_is_kept_as_long() {
        fence(DONE.formatted(NOW.minus(Duration.ofDays(6))));
        api.nodes.clear();
        assertThat(look()).contains(Duration.ofSeconds(30));

        fence(DONE.formatted(NOW.minus(Duration.ofDays(8))));
        assertThat(look()).isEmpty();
        assertThat(api.fences).isEmpty();
    }

    /** Asked again, the method would say the same of the machine that runs on. */
    @Test
    void a_fence_that_was_refuted_is_kept_until_its_boot_is_over() {
        fence(DONE.formatted(NOW.minus(Duration.ofDays(8))).replace("'True', reason: MethodSucceeded",
                "'False', reason: Contradicted"));
        api.nodes.clear();

        look();

        assertThat(api.fences).hasSize(1);
        assertThat(condition()).isEqualTo("Contradicted");
    }

    /** An operator that has just started knows of no group that waits; the machine may serve under another name. */
    @Test
    void a_fence_that_came_to_nothing_is_not_begun_when_its_node_is_gone() {
        fence("""
                {conditions: [{type: Succeeded, status: 'False', reason: NodeReturned, message: the node is back}], attempts: []}
                """);
        api.nodes.clear();

        look();
        assertThat(written()).isEmpty();

        waitedFor();
        look();
        assertThat(written()).hasSize(1);
    }

    /** The webhook died with ten nodes. More come to wait in each minute than may be fenced in one. */
    @Test
    void when_a_webhook_answers_again_no_more_nodes_are_fenced_than_within_any_minute() {
        api.methods.clear();
        power("2m");
        var nodes = IntStream.range(0, 10).mapToObj(i -> "w" + i).toList();
        nodes.forEach(this::lost);
        fences = operator(heartbeats, Duration.ZERO, new BrakeReading(30, () -> List.copyOf(api.nodes.values())));
        fences.waits("shop/db", nodes);
        api.refusal = 503;
        looked(nodes, 300);
        assertThat(api.jobs).isEmpty();
        assertThat(api.fences.values()).extracting(f -> f.getStatus().startTime()).as("each had its turn")
                .doesNotContainNull();

        api.refusal = 0;
        looked(nodes, 50);
        assertThat(api.jobs).hasSize(3);

        looked(nodes, 60);
        assertThat(api.jobs).hasSize(6);
    }

    private void lost(String name) {
        api.nodes.put(name, Manifests.read("{metadata: {name: %s}, spec: {}, status: {nodeInfo: {bootID: b1}}}"
                .formatted(name), Node.class));
        api.fences.put(name, Manifests.read("""
                metadata: {name: %1$s, uid: %1$s, creationTimestamp: '2026-11-24T11:59:00Z', labels: {quorate.io/operator: quorate-system}}
                spec: {node: %1$s, bootID: b1, covers: [p]}
                """.formatted(name), NodeFence.class));
    }

    /** Each of them, each five seconds. */
    private void looked(List<String> all, int seconds) {
        for (var passed = 0; passed < seconds; passed += 5) {
            fences.waits("shop/db", all);
            all.forEach(fences::look);
            pass(5);
        }
    }

    /** What the next boot has started, and was not deleted, may run on unseen. */
    @Test
    void a_persons_word_is_void_once_the_node_has_renewed_its_lease() {
        api.fences.put("w1.a", Manifests.read("""
                metadata: {name: w1.a, uid: u, generation: 1, creationTimestamp: '2026-11-24T11:59:00Z'}
                spec: {node: w1, bootID: b1, covers: [p], attestation: {by: alice, statement: it is off}}
                """, NodeFence.class));
        renewed(1);
        look();
        look();
        assertThat(condition()).isEqualTo("Attested");

        renewed(2);
        look();
        assertThat(condition()).isEqualTo("Contradicted");
    }

    @ParameterizedTest
    @CsvSource({"403, Cannot change the taints of w1; install the chart with fencing.outOfService=true",
            "422, Cannot change the taints of w1; allow Quorate to do so in the webhook or policy that rejects the"
                    + " change"})
    void who_refuses_to_declare_a_node_out_of_service_is_told_of_once(int code, String remedy) {
        fence(DONE.formatted(NOW.minusSeconds(60)));
        api.refusal = code;

        assertThat(look()).contains(Duration.ofSeconds(30));
        look();

        assertThat(events).singleElement().returns("Warning", Event::getType)
                .returns("OutOfServiceRefused", Event::getReason)
                .returns(remedy + ": refused with " + code, Event::getMessage);
    }

    /** Quorate cannot tell it from one that was never off, and leaves the taint where it is. */
    @Test
    void a_container_that_starts_again_after_its_fence_names_the_command_that_lets_it_serve() {
        fence(DONE.formatted(NOW.minusSeconds(60)));
        node("b1");
        api.nodes.get("w1").getSpec().getTaints()
                .add(new Taint("NoExecute", "node.kubernetes.io/out-of-service", null, "quorate"));
        look();
        pass(60);
        heartbeats.onProbe(heartbeats.now(), 10);
        renewed(1);
        api.leases.get("w1").getMetadata().setResourceVersion("11");

        look();

        assertThat(condition()).isEqualTo("Contradicted");
        assertThat(api.fences.get("w1.a").getStatus().conditions().getFirst().getMessage())
                .endsWith("Make sure that the machine was powered off, then run `kubectl"
                        + " taint node w1 node.kubernetes.io/out-of-service-`.");
    }

    @Test
    void a_success_in_the_wording_of_an_earlier_version_is_not_announced_again() {
        fence(DONE.formatted(NOW.minusSeconds(60)));

        look();

        assertThat(api.fences.get("w1.a").getStatus().conditions().getFirst().getMessage())
                .isEqualTo("FencingMethod power has fenced the node.");
        assertThat(events).extracting(Event::getReason).doesNotContain("MethodSucceeded");
    }

    private void renewed(int second) {
        api.leases.put("w1", new LeaseBuilder().withNewMetadata().withName("w1").endMetadata().withNewSpec()
                .withRenewTime(NOW.plusSeconds(second).atZone(ZoneOffset.UTC)).endSpec().build());
    }

    private void complete() {
        api.jobs.replaceAll((name, job) -> new JobBuilder(job).withNewStatus().addNewCondition().withType("Complete")
                .withStatus("True").endCondition().endStatus().build());
    }

    private String condition() { return api.fences.get("w1.a").getStatus().conditions().getFirst().getReason(); }

    private void waitedFor() { fences.waits("shop/db", List.of("w1.a")); }

    private Optional<Duration> look() { return fences.look("w1.a"); }

    private List<FenceAttempt> written() {
        var status = api.fences.get("w1.a").getStatus();
        return status == null || status.attempts() == null ? List.of() : status.attempts();
    }

    private NodeFence fence(String status) {
        var fence = Manifests.read("""
                metadata: {name: w1.a, uid: u, generation: 1, creationTimestamp: '2026-11-24T11:59:00Z', labels: {quorate.io/operator: quorate-system}}
                spec: {node: w1, bootID: b1, covers: [p]}
                status: %s
                """.formatted(status.replace("\n", " ")), NodeFence.class);
        api.fences.put("w1.a", fence);
        return fence;
    }

    /** Just made, by a group that waits for it. */
    private NodeFence asked() {
        var fence = fence("{}");
        fence.setStatus(null);
        waitedFor();
        return fence;
    }

    private void node(String boot) {
        api.nodes.put("w1", Manifests.read("""
                metadata: {name: w1, uid: n, resourceVersion: '7'}
                spec: {}
                status: {nodeInfo: {bootID: %s}}
                """.formatted(boot), Node.class));
    }
}
