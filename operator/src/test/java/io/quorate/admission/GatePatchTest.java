package io.quorate.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.zjsonpatch.JsonPatch;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Uses the same cases as the test of the chart's policy, {@code GateTest}, which checks on a real API server that
 * webhook and policy agree.
 */
class GatePatchTest {

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    private static final String OURS = "{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute},"
            + " {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing of the kind     | {containers: []}                                    | [GATE] | [OURS]
            empty lists             | {schedulingGates: [], tolerations: []}              | [GATE] | [OURS]
            the gate already        | {schedulingGates: [GATE]}                           | [GATE] | [OURS]
            another gate            | {schedulingGates: [{name: example.com/quota}]}      | [{name: example.com/quota}, GATE] | [OURS]
            both gates              | {schedulingGates: [GATE, {name: example.com/quota}]} | [GATE, {name: example.com/quota}] | [OURS]
            tolerates everything    | {tolerations: [{operator: Exists}]}                 | [GATE] | [OURS, {operator: Exists}]
            the defaults of pods    | {tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}, \
                                      {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]} | [GATE] | [OURS]
            its own, in between     | {tolerations: [{key: example.com/gpu, tolerationSeconds: 60}, {key: node.kubernetes.io/unreachable, effect: NoExecute}, \
                                      {key: node.kubernetes.io/not-ready, effect: NoSchedule}]} | [GATE] | \
                                      [OURS, {key: example.com/gpu, tolerationSeconds: 60}, {key: node.kubernetes.io/not-ready, effect: NoSchedule}]
            """)
    void new_pod_gets_the_gate_and_tolerates_a_lost_node(String description, String spec, String gates,
            String tolerations) throws IOException {
        var once = patched(pod(spec));

        assertThat(once.at("/spec/schedulingGates")).as(description).isEqualTo(read(gates));
        assertThat(once.at("/spec/tolerations")).as(description).isEqualTo(read(tolerations));
        assertThat(patched(once)).as("the patch is idempotent").isEqualTo(once);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{matchFields: [PIN]}]                                     | {}
            [{matchExpressions: [{key: a}], matchFields: [PIN]}]       | {REQUIRED: {nodeSelectorTerms: [{matchExpressions: [{key: a}], matchFields: []}]}}
            [{matchFields: [{key: metadata.name, operator: NotIn}, PIN]}] | {REQUIRED: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: NotIn}]}]}}
            """)
    void copy_of_an_admitted_pod_loses_only_what_quorate_and_the_scheduler_had_set(String terms, String nodeAffinity)
            throws IOException {
        var required = "requiredDuringSchedulingIgnoredDuringExecution";
        var copy = patched(read("""
                metadata:
                  finalizers: [example.com/other, quorate.io/stop-proof]
                  annotations: {team: a, quorate.io/epoch: '3', quorate.io/group-uid: g, quorate.io/record-uid: r}
                spec: {nodeName: w1, affinity: {nodeAffinity: {%s: {nodeSelectorTerms: %s}}}}
                """.formatted(required, terms.replace("PIN", "{key: metadata.name, operator: In, values: [w1]}"))));

        assertThat(copy.get("metadata")).isEqualTo(read("{finalizers: [example.com/other], annotations: {team: a}}"));
        assertThat(copy.at("/spec/affinity/nodeAffinity")).isEqualTo(read(nodeAffinity.replace("REQUIRED", required)));
        assertThat(copy.at("/spec/nodeName").isMissingNode()).isTrue();
        assertThat(copy.at("/spec/schedulingGates")).isEqualTo(read("[GATE]"));
    }

    @Test
    void pod_with_a_node_name_is_not_changed() throws IOException {
        var pod = pod("{nodeName: worker-1, tolerations: [{operator: Exists}]}");

        assertThat(patched(pod)).isEqualTo(pod);
    }

    private static JsonNode pod(String spec) throws IOException {
        return read("{metadata: {name: db-0}, spec: " + spec + "}");
    }

    private static JsonNode read(String text) throws IOException {
        return YAML.readTree(text.replace("GATE", "{name: quorate.io/quorum}").replace("OURS", OURS));
    }

    private static JsonNode patched(JsonNode pod) throws IOException {
        return JsonPatch.apply(GatePatch.of(YAML.treeToValue(pod, NewPod.class)), pod);
    }
}
