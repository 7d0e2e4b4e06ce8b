package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.fixture.Manifests;
import io.quorate.port.InformerCache;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriggersTest {

    private static final String READY = "conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: b1}";

    private final Map<String, ResourceGroup> groups = new TreeMap<>();
    private final List<Pod> pods = new ArrayList<>();
    private final List<NodeFence> fences = new ArrayList<>();
    private final List<String> enqueued = new ArrayList<>();
    /** The triggers read only pods and fences from this cache. */
    private final InformerCache cache = (InformerCache) Proxy.newProxyInstance(InformerCache.class.getClassLoader(),
            new Class<?>[]{InformerCache.class},
            (_, method, arguments) -> method.getName().equals("nodeFences")
                    ? fences
                    : pods.stream()
                            .filter(p -> p.getMetadata().getLabels().containsValue(arguments[1])).toList());
    private final Triggers triggers = new Triggers(new FakeGroupCache(groups.values()), () -> cache,
            id -> enqueued.add(id.getName()));

    @BeforeEach
    void groups() {
        group("a", "nodes: [w1, w2]", "");
        group("b", "nodes: [w3, w2]", "");
        group("c", "nodes: [w3, w4], constraints: {startAfter: [{group: a}]}", "");
    }

    @Test
    void a_node_event_enqueues_only_the_groups_that_list_the_node() {
        triggers.onNode(CacheEvent.added(node("", READY)));
        assertThat(enqueued).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"inDoubt: [{node: w1}]", "owners: [{node: w1}]", "activeNode: w1"})
    void a_node_event_enqueues_a_group_that_still_uses_a_node_which_it_no_longer_lists(String status) {
        group("d", "nodes: [w5]", status);
        triggers.onNode(CacheEvent.added(node("", READY)));
        assertThat(enqueued).containsExactlyInAnyOrder("a", "d");
    }

    /** Kubelets post their status every few minutes, which must not cost a reconciliation of each group. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: b1}, images: [{sizeBytes: 1}] | 0
            conditions: [{type: Ready, status: 'False'}], nodeInfo: {bootID: b1}                          | 1
            conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: b2}                           | 1
            conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: b1, systemUUID: other}        | 1
            conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: b1}, allocatable: {cpu: '8'}  | 1
            """)
    void a_node_status_update_triggers_only_if_a_plan_reads_the_change(String status, int expected) {
        triggers.onNode(CacheEvent.updated(node("", READY), node("", status)));
        assertThat(enqueued).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                           | unschedulable: true
            ''                                           | taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]
            taints: [{key: k, effect: PreferNoSchedule}] | taints: [{key: k, effect: NoSchedule}]
            """)
    void a_cordon_or_a_taint_enqueues_the_groups_of_the_node(String before, String after) {
        triggers.onNode(CacheEvent.updated(node(before, READY), node(after, READY)));
        assertThat(enqueued).containsExactly("a");
    }

    @Test
    void new_labels_enqueue_the_groups_of_the_node() {
        var labelled = node("", READY);
        labelled.getMetadata().setLabels(Map.of("fencing", "ipmi"));
        triggers.onNode(CacheEvent.updated(node("", READY), labelled));
        assertThat(enqueued).containsExactly("a");
    }

    @Test
    void a_fence_that_covers_no_known_pod_enqueues_all_groups_of_its_node() {
        triggers.onFence(CacheEvent.added(fence("")));
        assertThat(enqueued).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void a_fence_enqueues_the_group_that_it_covers_at_once_and_the_others_at_the_next_flush() {
        pods.add(pod("b", ""));
        fences.add(fence("pod-of-b"));
        triggers.onFence(CacheEvent.added(fences.getFirst()));
        assertThat(enqueued).containsExactly("b");
        triggers.flushDeferred();
        assertThat(enqueued).containsExactlyInAnyOrder("b", "a", "b");
    }

    /** Otherwise the work for a lost node would grow with the square of its groups. */
    @Test
    void a_further_fence_of_the_same_boot_enqueues_only_the_group_that_it_covers() {
        pods.add(pod("b", ""));
        fences.addAll(List.of(fence("pod-of-a"), fence("pod-of-b")));

        triggers.onFence(CacheEvent.added(fences.getLast()));
        triggers.flushDeferred();

        assertThat(enqueued).containsExactly("b");
    }

    @Test
    void a_node_record_that_loses_its_last_group_enqueues_the_groups_that_must_take_it_over() {
        var listed = nodeRecord("up", "");
        var unlisted = nodeRecord("up", "");
        listed.getData().put("groups", "[\"shop/gone\"]");
        unlisted.getData().put("groups", "[]");

        triggers.onNodeRecord(CacheEvent.updated(listed, unlisted));
        triggers.flushDeferred();

        assertThat(enqueued).contains("a", "b");
    }

    @Test
    void a_group_record_enqueues_its_group() {
        triggers.onGroupRecord(CacheEvent.added(Manifests.read("""
                metadata: {namespace: shop, name: quorate-group-b, ownerReferences: [{kind: ResourceGroup, name: b}, {kind: Other, name: x}]}
                """, ConfigMap.class)));
        assertThat(enqueued).containsExactly("b");
    }

    @Test
    void a_relabelled_pod_enqueues_its_old_and_its_new_group() {
        triggers.onPod(CacheEvent.updated(pod("a", ""), pod("b", "")));
        assertThat(enqueued).containsExactly("a", "b");
    }

    @Test
    void a_workload_that_moves_to_another_group_enqueues_both() {
        triggers.onWorkload(CacheEvent.updated(workload("a", 1), workload("a", 1)));
        assertThat(enqueued).as("after a status update").isEmpty();
        triggers.onWorkload(CacheEvent.updated(workload("a", 1), workload("b", 2)));
        assertThat(enqueued).containsExactly("a", "b");
    }

    @Test
    void a_new_workload_enqueues_only_a_group_that_does_not_poll() {
        group("d", "nodes: [w5], run: Stopped", "");
        triggers.onWorkload(CacheEvent.added(workload("a", 1)));
        triggers.onWorkload(CacheEvent.added(workload("d", 1)));
        assertThat(enqueued).containsExactly("d");
    }

    @Test
    void a_relocation_enqueues_its_group_when_it_is_created_or_deleted() {
        var relocation = Manifests.read("{metadata: {namespace: shop, name: r}, spec: {group: b}}", Relocation.class);
        triggers.onRelocation(CacheEvent.added(relocation));
        triggers.onRelocation(CacheEvent.updated(relocation, relocation));
        triggers.onRelocation(CacheEvent.deleted(relocation));
        assertThat(enqueued).containsExactly("b", "b");
    }

    /** The number of selected nodes changes with each new node, which must not cost a reconciliation of each group. */
    @ParameterizedTest
    @CsvSource({"1, True, 9, 0", "1, False, 8, 3", "2, True, 8, 3"})
    void a_fencing_method_triggers_only_if_its_spec_or_its_readiness_changes(long generation, String ready, int nodes,
            int expected) {
        triggers.onFencingMethod(CacheEvent.updated(method(1, "True", 8), method(generation, ready, nodes)));
        assertThat(enqueued).hasSize(expected);
    }

    @Test
    void a_group_that_moves_enqueues_the_groups_that_name_it() {
        triggers.onGroup(CacheEvent.updated(groups.get("a"), group("a", "nodes: [w1, w2]", "activeNode: w2")));
        assertThat(enqueued).containsExactly("c");
    }

    @Test
    void a_deleted_group_enqueues_the_groups_that_name_it() {
        triggers.onGroup(CacheEvent.deleted(groups.remove("a")));
        assertThat(enqueued).containsExactly("c");
    }

    @Test
    void a_status_update_that_no_other_group_reads_enqueues_nothing() {
        triggers.onGroup(CacheEvent.updated(groups.get("a"), group("a", "nodes: [w1, w2]", "epoch: 7")));
        assertThat(enqueued).isEmpty();
    }

    @Test
    void a_group_enqueues_those_that_it_keeps_away_or_has_kept_away() {
        var before = group("d", "nodes: [w2], constraints: {differentNode: [{group: a}]}", "");
        triggers.onGroup(CacheEvent.updated(before,
                group("d", "nodes: [w2], constraints: {differentNode: [{group: b}]}", "")));
        assertThat(enqueued).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void a_spec_change_enqueues_a_whole_chain_of_groups_even_if_it_is_a_cycle() {
        group("d", "nodes: [w5], constraints: {sameNode: [{group: c}]}", "");
        triggers.onGroup(CacheEvent.updated(groups.get("a"),
                group("a", "nodes: [w1, w2], constraints: {startAfter: [{group: d}]}", "")));
        assertThat(enqueued).containsExactlyInAnyOrder("a", "c", "d");
    }

    @Test
    void a_node_record_with_a_new_state_enqueues_each_group_of_the_node_once() {
        triggers.onNodeRecord(CacheEvent.updated(nodeRecord("up", ""), nodeRecord("down", "")));
        triggers.onNodeRecord(CacheEvent.deleted(nodeRecord("down", "")));
        triggers.flushDeferred();
        triggers.flushDeferred();
        assertThat(enqueued).containsExactlyInAnyOrder("a", "b");
    }

    /** A group that sees no NodeFence clears the marker. If setting it woke that group, the two would alternate forever. */
    @Test
    void the_fence_marker_of_a_node_enqueues_its_groups_only_when_it_is_cleared() {
        var marked = nodeRecord("up", "");
        marked.getData().put("fencedBoot", "b1");

        triggers.onNodeRecord(CacheEvent.updated(nodeRecord("up", ""), marked));
        triggers.flushDeferred();
        assertThat(enqueued).isEmpty();

        triggers.onNodeRecord(CacheEvent.updated(marked, nodeRecord("up", "")));
        triggers.flushDeferred();
        assertThat(enqueued).containsExactlyInAnyOrder("a", "b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}           | []         | a c
            {}           | ["shop/b"] | a b c
            {"cpu": "1"} | []         | a c d
            """)
    void a_withdrawn_allocation_enqueues_only_the_groups_that_read_it(String requests, String apart, String expected) {
        group("d", "nodes: [w2]", "");
        pods.addAll(List.of(pod("b", ""), pod("d", "cpu: '1'")));
        var allocation = "{\"group\": \"shop/a\", \"groupUID\": \"u\", \"epoch\": 1, \"requests\": %s, \"apart\": %s}"
                .formatted(requests, apart);
        triggers.onNodeRecord(CacheEvent.updated(nodeRecord("up", allocation), nodeRecord("up", "")));
        triggers.flushDeferred();
        assertThat(enqueued).containsExactlyInAnyOrder(expected.split(" ", -1));
    }

    private static ConfigMap nodeRecord(String recovery, String allocation) {
        return Manifests.read("""
                metadata: {name: node-w2}
                data: {schema: '1', node: w2, nodeUID: n, recovery: %s, bootID: b1, contradictedBoot: '', fencedBoot: '',
                  since: '2026-01-01T00:00:00Z', losses: '[]', groups: '[]', allocations: '[%s]'}
                """.formatted(recovery, allocation), ConfigMap.class);
    }

    private static FencingMethod method(long generation, String ready, int nodes) {
        return Manifests.read("""
                metadata: {name: power, generation: %1$d}
                spec: {type: Person}
                status: {observedGeneration: %1$d, nodes: %3$d, conditions: [{type: Ready, status: '%2$s'}]}
                """.formatted(generation, ready, nodes), FencingMethod.class);
    }

    private static NodeFence fence(String covers) {
        return Manifests.read(
                "{metadata: {name: f-" + covers
                        + ", creationTimestamp: '2026-01-01T00:00:00Z'}, spec: {node: w2, bootID: b, covers: [" + covers
                        + "]}}",
                NodeFence.class);
    }

    private static Pod pod(String group, String requests) {
        return Manifests.read("""
                metadata: {namespace: shop, name: p, uid: pod-of-%1$s, labels: {quorate.io/group: %1$s}}
                spec: {containers: [{name: main, resources: {requests: {%2$s}}}]}
                """.formatted(group, requests), Pod.class);
    }

    private static HasMetadata workload(String group, int generation) {
        return Manifests.read("""
                metadata: {namespace: shop, name: db, generation: %d}
                spec: {template: {metadata: {labels: {quorate.io/group: %s}}}}
                """.formatted(generation, group), StatefulSet.class);
    }

    private static Node node(String spec, String status) {
        return Manifests.read("metadata: {name: w1, uid: n}\nspec: {" + spec + "}\nstatus: {" + status + "}\n",
                Node.class);
    }

    private ResourceGroup group(String name, String spec, String status) {
        groups.put(name, Manifests.read("metadata: {namespace: shop, uid: " + name + ", generation: 1, name: " + name
                + "}\nspec: {" + spec + "}\nstatus: {" + status + "}\n", ResourceGroup.class));
        return groups.get(name);
    }
}
