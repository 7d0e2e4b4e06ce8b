package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.quorate.act.FenceActor;
import io.quorate.act.FencesInMemory;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.fixture.Manifests;
import io.quorate.port.Api;
import io.quorate.report.Events;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FencingMethodReconcilerTest {

    private static final String JOB = "{type: Job, nodeSelector: {matchLabels: {fencing: ipmi}}, job: {podTemplate: power}}";
    private static final String REMEDIATION = "{type: RemediationTemplate, remediationTemplate:"
            + " {apiVersion: m/v1, kind: FenceTemplate, name: t, namespace: s}}";

    private final FencesInMemory api = new FencesInMemory();
    private final List<Node> nodes = new ArrayList<>(List.of(node("w1", "ipmi"), node("w2", "ipmi"), node("w3", "")));
    private final Clock clock = Clock.fixed(Instant.parse("2026-11-24T12:00:00Z"), ZoneOffset.UTC);
    private final FencingMethodReconciler methods = new FencingMethodReconciler(api,
            new FenceActor(api, "quorate-system", Set::of),
            new Events((Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                    (proxy, method, arguments) -> null), clock, Runnable::run),
            clock, "quorate-system", () -> nodes, context -> null);

    @Test
    void a_method_that_could_be_used_says_so_once() {
        var method = method(JOB);

        assertThat(methods.look(method)).isEmpty();
        assertThat(ready()).returns("True", Condition::getStatus).returns("TemplateFound", Condition::getReason);
        assertThat(api.told.getFirst()).returns(2, s -> s.nodes()).returns(3L, s -> s.observedGeneration());

        method.setStatus(api.told.getFirst());
        methods.look(method);
        assertThat(api.told).hasSize(1);
    }

    @Test
    void one_whose_template_is_missing_is_looked_at_again_soon() {
        api.template = Optional.empty();

        assertThat(methods.look(method(JOB))).contains(Duration.ofSeconds(5));
        assertThat(ready()).returns("False", Condition::getStatus).returns("TemplateMissing", Condition::getReason)
                .returns("PodTemplate quorate-system/power does not exist; create it", Condition::getMessage);

        methods.look(method(REMEDIATION));
        assertThat(ready()).returns("FenceTemplate s/t does not exist; create it", Condition::getMessage);
    }

    @ParameterizedTest
    @CsvSource({"403, Forbidden, to allow the request", "422, Refused, correct the template", "400, Refused, correct"
            + " the template"})
    void what_the_api_server_would_not_take_is_known_before(int code, String reason, String remedy) {
        api.objects.put("FenceTemplate t", new GenericKubernetesResource());
        api.refusal = code;

        Stream.of(JOB, REMEDIATION).forEach(spec -> {
            methods.look(method(spec));
            assertThat(ready()).returns(reason, Condition::getReason).extracting(Condition::getMessage).asString()
                    .contains(remedy);
        });
    }

    /** They are tried, and would never be believed. */
    @ParameterizedTest
    @CsvSource({"customized-user-remediation.medik8s.io/v1alpha1, reports no result",
            "storage-based-remediation.medik8s.io/v1alpha1, while it is still running"})
    void a_kind_that_never_says_that_a_node_has_stopped_is_named(String apiVersion, String why) {
        api.objects.put("FenceTemplate t", new GenericKubernetesResource());

        methods.look(method(REMEDIATION.replace("m/v1", apiVersion)));

        assertThat(ready()).returns("True", Condition::getStatus).extracting(Condition::getMessage).asString()
                .contains(why);
    }

    @Test
    void a_webhook_that_takes_part_in_no_rehearsal_says_nothing_about_the_method() {
        api.refusal = 400;
        api.because = ": admission webhook \"x\" does not support dry run";

        methods.look(method(JOB));

        assertThat(ready()).returns("TemplateFound", Condition::getReason);
    }

    /** One place for all fencing Jobs is usual: it can fence all but itself. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeName: w3                                | '{}'            | TemplateFound
            nodeName: w3                                | "{fencing: ''}" | NowhereToRun
            nodeName: w1                                | "{fencing: ''}" | TemplateFound
            nodeSelector: {kubernetes.io/hostname: w3}  | "{fencing: ''}" | NowhereToRun
            nodeSelector: {fencing: ipmi}               | "{fencing: ''}" | TemplateFound
            nodeSelector: {fencing: none}               | '{}'            | NowhereToRun
            nodeName: w4                                | '{}'            | NowhereToRun
            """)
    void a_job_needs_a_node_other_than_the_one_that_it_fences(String pod, String selected, String reason) {
        api.template = Optional.of(Manifests.read(
                "{template: {spec: {" + pod + ", containers: [{name: fence}]}}}", PodTemplate.class));

        methods.look(method(JOB.replace("{fencing: ipmi}", selected.replace("\"", ""))));

        assertThat(ready().getReason()).isEqualTo(reason);
    }

    /** Containers of one machine have its boot id. */
    @Test
    void nodes_whose_restart_would_not_show_are_named_before_one_is_declared_out_of_service() {
        methods.look(method(JOB.replace("{type", "{outOfService: AfterFence, type")));
        assertThat(ready().getMessage()).isEmpty();

        nodes.forEach(n -> n.setStatus(Manifests.read("{status: {nodeInfo: {bootID: b}}}", Node.class).getStatus()));
        methods.look(method(JOB.replace("{type", "{outOfService: AfterFence, type")));
        assertThat(ready()).returns("True", Condition::getStatus).extracting(Condition::getMessage).asString()
                .startsWith("2 nodes have the same boot ID, including w1 and w2");

        methods.look(method(JOB));
        assertThat(ready().getMessage()).isEmpty();
    }

    @Test
    void a_person_needs_no_template() {
        methods.look(method("{type: Person}"));

        assertThat(ready()).returns("True", Condition::getStatus).returns("PersonAsked", Condition::getReason);
    }

    @Test
    void nothing_is_said_before_the_nodes_are_known() {
        nodes.clear();

        assertThat(methods.look(method(JOB))).contains(Duration.ofSeconds(1));
        assertThat(api.told).isEmpty();
    }

    @Test
    void a_method_of_another_operator_is_left_to_it() {
        api.template = Optional.empty();
        var method = method(JOB);
        method.getMetadata().getLabels().put("quorate.io/operator", "elsewhere");

        methods.reconcile(method, null);
        assertThat(api.told).isEmpty();
    }

    private Condition ready() { return api.told.getLast().conditions().getFirst(); }

    private static FencingMethod method(String spec) {
        return Manifests.read("{metadata: {name: power, generation: 3, labels: {}}, spec: " + spec + "}",
                FencingMethod.class);
    }

    private static Node node(String name, String fencing) {
        return Manifests.read("{metadata: {name: " + name + ", labels: {fencing: '" + fencing + "'}}, spec: {}}",
                Node.class);
    }
}
