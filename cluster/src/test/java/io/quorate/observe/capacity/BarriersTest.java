package io.quorate.observe.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.Barrier;
import io.quorate.fixture.Manifests;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BarriersTest {

    private static final String NO_TAINT = "";

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
            "{key: a, value: b, effect: NoSchedule}       | -                                       | taint a=b:NoSchedule is not tolerated",
            "{key: a, effect: NoExecute}                  | -                                       | taint a:NoExecute is not tolerated",
            "{key: a, effect: PreferNoSchedule}           | -                                       | -",
            "{key: node.kubernetes.io/not-ready, effect: NoExecute}     | -                         | -",
            "{key: node.kubernetes.io/disk-pressure, effect: NoSchedule} | -                        | taint node.kubernetes.io/disk-pressure:NoSchedule is not tolerated",
            "{key: a, value: b, effect: NoSchedule}       | {key: a, value: b, effect: NoSchedule}  | -",
            "{key: a, value: b, effect: NoSchedule}       | {key: a, operator: Equal, value: b}     | -",
            "{key: a, value: b, effect: NoSchedule}       | {key: a, operator: Equal, value: c}     | taint a=b:NoSchedule is not tolerated",
            "{key: a, value: b, effect: NoSchedule}       | {key: a, operator: Exists}              | -",
            "{key: a, value: b, effect: NoSchedule}       | {operator: Exists}                      | -",
            "{key: a, value: b, effect: NoExecute}        | {operator: Exists, effect: NoSchedule}  | taint a=b:NoExecute is not tolerated",
            "{key: a, effect: NoSchedule}                 | {key: a, operator: Equal}               | -",
            "{key: a, value: '3', effect: NoSchedule}     | {key: a, operator: Gt, value: '2'}      | taint a=3:NoSchedule is not tolerated"})
    void a_taint_keeps_off_who_does_not_tolerate_it(String taint, String toleration, String expected) {
        assertBarrier(node(taint), pod("tolerations: [" + (toleration == null ? "" : toleration) + "]"), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
            "{zone: a}            | -", "{zone: b} | the node lacks the label zone=b, which the pod's nodeSelector"
                    + " requires",
            "{zone: a, disk: ssd} | the node lacks the label disk=ssd, which the pod's nodeSelector requires"})
    void a_node_selector_wants_its_labels(String selector, String expected) {
        assertBarrier(node(NO_TAINT), pod("nodeSelector: " + selector), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
            "{matchExpressions: [{key: zone, operator: In, values: [a, b]}]}     | -",
            "{matchExpressions: [{key: zone, operator: In, values: [b]}]}        | the node does not match the pod's"
                    + " nodeAffinity: zone=b",
            "{matchExpressions: [{key: zone, operator: NotIn, values: [a]}]}     | the node does not match the pod's"
                    + " nodeAffinity: zone not a",
            "{matchExpressions: [{key: disk, operator: NotIn, values: [a]}]}     | -",
            "{matchExpressions: [{key: disk, operator: Exists}]}                 | the node does not match the pod's"
                    + " nodeAffinity: disk",
            "{matchExpressions: [{key: zone, operator: DoesNotExist}]}           | the node does not match the pod's"
                    + " nodeAffinity: no zone",
            "{matchExpressions: [{key: cores, operator: Gt, values: ['7']}]}     | -",
            "{matchExpressions: [{key: cores, operator: Lt, values: ['8']}]}     | the node does not match the pod's"
                    + " nodeAffinity: cores<8",
            "{matchExpressions: [{key: zone, operator: Gt, values: ['7']}]}      | the node does not match the pod's"
                    + " nodeAffinity: zone>7",
            "{matchExpressions: [{key: zone, operator: Near, values: [a]}]}      | the node does not match the pod's"
                    + " nodeAffinity: zone Near a",
            "'{matchExpressions: [{key: zone, operator: In, values: [b]}]}, {matchExpressions: [{key: cores, operator: Exists}]}' | -",
            "'{matchExpressions: [{key: zone, operator: In, values: [b]}, {key: cores, operator: Exists}]}' | the node"
                    + " does not match the pod's nodeAffinity: zone=b and cores"})
    void required_node_affinity_wants_one_of_its_terms(String terms, String expected) {
        assertBarrier(node(NO_TAINT), pod("affinity: {nodeAffinity: {" + required(terms) + "}}"), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            true  | In w2           | -
            true  | In w1, In w2    | -
            true  | In w2, In w2    | metadata.name=w2
            true  | NotIn w1, In w2 | metadata.name not w1
            true  | NotIn w1        | metadata.name not w1
            false | In w1           | -
            false | In w2           | metadata.name=w2
            """)
    void a_node_name_in_the_affinity_is_a_barrier_unless_it_is_the_pin(boolean hasEpoch, String names,
            String expected) {
        var fields = names.replaceAll("(\\w+) (w\\d)", "{key: metadata.name, operator: $1, values: [$2]}");
        var pod = pod("affinity: {nodeAffinity: {" + required("{matchFields: [" + fields + "]}") + "}}");
        pod.getMetadata().setAnnotations(hasEpoch ? Map.of("quorate.io/epoch", "1") : Map.of());

        assertBarrier(node(NO_TAINT), pod,
                expected == null ? null : "the node does not match the pod's nodeAffinity: " + expected);
    }

    @ParameterizedTest
    @CsvSource({"w1, 0", "w2, 1"})
    void a_volume_may_name_its_node(String name, int barriers) {
        var from = Manifests.read(
                "nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [" + name + "]}]}]",
                NodeSelector.class);

        assertThat(Barriers.of(node(NO_TAINT), List.of(), Map.of("disk", from))).hasSize(barriers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            zone | DoNotSchedule  | -
            rack | ScheduleAnyway | -
            rack | DoNotSchedule  | the node lacks the label rack, which the pod's topologySpreadConstraints require
            """)
    void a_required_spread_needs_its_topology_key(String key, String policy, String expected) {
        assertBarrier(node(NO_TAINT),
                pod("topologySpreadConstraints: [{topologyKey: " + key + ", whenUnsatisfiable: " + policy + "}]"),
                expected);
    }

    @Test
    void a_volume_may_be_elsewhere() {
        var from = Manifests.read("""
                nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w2]}]}]
                """, NodeSelector.class);

        assertThat(Barriers.of(node(NO_TAINT), List.of(), Map.of("disk", from)))
                .containsExactly(
                        new Barrier("volume disk is accessible only from nodes that match kubernetes.io/hostname=w2",
                                "matches kubernetes.io/hostname=w2", true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {"- | -", "w1 | -", "w2 | -", "w2 | disk"})
    void a_claim_that_was_promised_to_another_node_is_one_until_it_has_its_volume(String promised, String volume) {
        var claim = Manifests.read("metadata: {namespace: shop, name: data, annotations: {"
                + (promised == null ? "" : "volume.kubernetes.io/selected-node: " + promised) + "}}\nspec: {"
                + (volume == null ? "" : "volumeName: " + volume) + "}\n", PersistentVolumeClaim.class);

        assertThat(Barriers.promised(node(NO_TAINT), List.of(claim))).hasSize(
                "w2".equals(promised) && volume == null ? 1 : 0);
    }

    private static void assertBarrier(Node node, Pod pod, String expected) {
        var pods = List.of(pod, pod);
        assertThat(Stream.concat(Barriers.taints(node, pods).stream(), Barriers.of(node, pods, Map.of()).stream())
                .map(Barrier::why).toList()).isEqualTo(expected == null ? List.of() : List.of(expected));
    }

    private static String required(String terms) {
        return "requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + terms + "]}";
    }

    private static Node node(String taint) {
        return Manifests.read("""
                metadata: {name: w1, labels: {zone: a, cores: '8'}}
                spec: {taints: [%s]}
                """.formatted(taint), Node.class);
    }

    private static Pod pod(String spec) {
        return Manifests.read("metadata: {name: db-0}\nspec: {%s}\n".formatted(spec), Pod.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[] | 1", "[{key: reboot, operator: Exists}] | 0"})
    void a_soft_taint_counts_unless_it_is_tolerated_and_is_no_barrier(String tolerations, int expected) {
        var tainted = Manifests
                .read("{metadata: {name: w1}, spec: {taints: [{key: reboot, effect: PreferNoSchedule}]}}", Node.class);
        var pods = List
                .of(Manifests.read("{metadata: {name: db}, spec: {tolerations: " + tolerations + "}}", Pod.class));

        assertThat(Barriers.softTaints(tainted, pods)).hasSize(expected);
        assertThat(Barriers.taints(tainted, pods)).isEmpty();
    }
}
