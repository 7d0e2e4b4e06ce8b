package io.quorate.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Planner;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.core.state.Surroundings;
import io.quorate.core.state.Surroundings.Other;
import io.quorate.core.state.Surroundings.Readiness;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.Api;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.cache.ReconcileCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnableKubernetesMockClient(crud = true, https = false)
class ObserverTest {

    KubernetesClient client;
    private final AtomicLong nanoTime = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nanoTime::get, Duration.ofSeconds(20), Duration.ZERO);
    private Api api;
    private NodeRecords nodeRecords;
    private GroupRecords groupRecords;
    private Observer observer;

    @BeforeEach
    void declared() {
        api = new KubernetesApi(client, "quorate-system");
        nodeRecords = new NodeRecords(api, "quorate-system");
        groupRecords = new GroupRecords(api, Clock.systemUTC());
        observer = observer(api);
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec: {nodes: [w1, w2, w3]}
                status: {epoch: 4}
                """, ResourceGroup.class)).create();
        for (var node : List.of("w1", "w2")) {
            client.resource("""
                    apiVersion: v1
                    kind: Node
                    metadata: {name: %s}
                    spec: {taints: [{key: node.kubernetes.io/out-of-service, value: %s}]}
                    status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}}
                    """.formatted(node, node.equals("w1") ? "quorate" : "off")).create();
        }
    }

    private CachingApi caching(Api live, ReconcileCache cache) {
        return new SharedReads(live, () -> FakeInformerCache.of(client), nanoTime::get).api(cache);
    }

    private CachingApi livePass() { return caching(api, new ReconcileCache(nanoTime::get)); }

    private Observer observer(Api asked) {
        return new Observer(asked, Clock.systemUTC(), heartbeats, groupRecords, nodeRecords,
                Set.of("kubelet"), Duration.ofSeconds(20), g -> true, n -> Optional.empty(), Agents.NONE,
                SharedVolumes.DEFAULT);
    }

    private GroupState observe() {
        return observer.observe(livePass(), "shop", "db", new OptionalReads(false)).orElseThrow().state();
    }

    @Test
    void a_group_that_is_gone_is_not_observed() {
        assertThat(observer.observe(livePass(), "shop", "other", new OptionalReads(false))).isEmpty();
    }

    @Test
    void the_runtime_class_of_a_stored_pod_is_observed() {
        var uid = pod("db-0", "labels: {quorate.io/group: db}", "nodeName: w1, runtimeClassName: kata");

        assertThat(observe().surroundings().freezeLimits().runtimeClasses()).isEqualTo(Map.of(uid, "kata"));
    }

    @Test
    void every_owner_is_seen_as_it_is() {
        var record = new NodeRecord("w1", "uid", NodeRecord.Recovery.UP, "boot-1", "", "", Instant.EPOCH.plusSeconds(1),
                List.of(), List.of(), List.of());
        nodeRecords.write(Optional.empty(), record);

        var seen = observer.observe(livePass(), "shop", "db", new OptionalReads(false)).orElseThrow();

        assertThat(seen.state()).returns(4L, GroupState::shownEpoch).returns(new Recorded.Absent(),
                GroupState::recorded);
        assertThat(seen.nodeRecordVersions()).containsOnlyKeys("w1");
        assertThat(seen.state().node("w1")).returns(true, ObservedNode::exists).returns(true, ObservedNode::ready)
                .returns(Heartbeat.UNKNOWN, ObservedNode::heartbeat)
                .returns(Optional.of(record), ObservedNode::record);
        assertThat(seen.state().node("w3")).returns(false, ObservedNode::exists);
    }

    @Test
    void the_taint_that_quorate_set_itself_is_no_evidence() {
        var nodes = observe().nodes();

        assertThat(nodes.get("w1").outOfService()).isEqualTo(io.quorate.core.state.OutOfService.OWN);
        assertThat(nodes.get("w2").outOfService()).isEqualTo(io.quorate.core.state.OutOfService.UNCONTRADICTED);
    }

    @Test
    void a_node_record_that_cannot_be_read_stops_the_group_and_is_named() {
        records("node-w2", Map.of("schema", "1", "node", "w2", "nodeUID", "uid", "recovery", "sideways"));
        records("node-w3", Map.of());

        var plan = Planner.plan(observe());

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.report().epoch()).isEqualTo(4);
        assertThat(plan.lookAgain()).contains(Duration.ofSeconds(15));
        assertThat(plan.report().condition(ConditionType.Stalled)).returns(Report.Answer.TRUE, Report.Condition::answer)
                .returns(Reason.RecordUnreadable, Report.Condition::reason)
                .satisfies(c -> assertThat(c.message()).contains("ConfigMap quorate-system/node-w2",
                        "recovery 'sideways' is not one of up, down", "ConfigMap quorate-system/node-w3",
                        "data.schema is missing", "Restore the record's previous content"));
        assertThat(plan.report().condition(ConditionType.Ready).answer()).isEqualTo(Report.Answer.FALSE);
    }

    @Test
    void once_the_node_record_is_put_right_the_group_goes_on() {
        records("node-w2", Map.of());
        assertThat(Planner.plan(observe()).steps()).isEmpty();

        client.configMaps().inNamespace("quorate-system").withName("node-w2").delete();

        assertThat(Planner.plan(observe()).steps()).isNotEmpty();
    }

    @Test
    void a_lease_is_asked_for_at_each_look_and_only_then_its_node_is_silent() {
        assertThat(observe().node("w1").silent(Duration.ofSeconds(20))).isFalse();
        for (int i = 0; i < 5; i++) {
            nanoTime.addAndGet(Duration.ofSeconds(5).toNanos());
            heartbeats.onProbe(heartbeats.now(), Long.MAX_VALUE);
        }

        assertThat(heartbeats.of("w1").unrenewedFor()).isZero();
        assertThat(observe().node("w1").silent(Duration.ofSeconds(20))).isTrue();
    }

    @Test
    void the_lease_is_read_before_it_is_overdue_if_a_seal_is_to_prove_a_stop() {
        var owners = List.of("w1", "w2", "w3");
        owners.forEach(node -> online(node, ""));
        var config = new VotingConfig(1, owners.stream().map(node -> new Member(node, 1)).toList(),
                LeaseTiming.of(Duration.ofSeconds(3)));
        groupRecords.write(api.group("shop", "db").orElseThrow(), Optional.empty(),
                new GroupRecord(1, owners, Optional.empty(), Instant.EPOCH, List.of(instance("u1", "db-0", "w1")),
                        Map.of(), List.of(), List.of(), List.of(),
                        Optional.of(new VotingRecord(1, Optional.of(config), Set.of("u1"))), Map.of()),
                true);
        nanoTime.addAndGet(Duration.ofSeconds(4).toNanos());
        heartbeats.onProbe(heartbeats.now(), Long.MAX_VALUE);

        var state = observe();

        assertThat(state.node("w1").heartbeat().unrenewedFor()).isEqualTo(Duration.ofSeconds(4));
        assertThat(state.node("w2").heartbeat().unrenewedFor()).isZero();
    }

    /** Else what the next boot has started undeleted would be taken for stopped with the boot before. */
    @Test
    void a_deletion_that_comes_after_the_boot_was_read_is_not_noted_with_it() {
        pod("db-0", "labels: {quorate.io/group: db}, finalizers: [quorate.io/stop-proof]", "nodeName: w1");
        var cache = new ReconcileCache(nanoTime::get);
        var late = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (proxy, method, arguments) -> {
                    var found = method.invoke(api, arguments);
                    if (method.getName().equals("node")) {
                        client.pods().inNamespace("shop").withName("db-0").delete();
                        // A later read of the pods would now see the deletion.
                        cache.beginLive();
                    }
                    return found;
                });

        assertThat(observer.observe(caching(late, cache), "shop", "db", new OptionalReads(false)).orElseThrow().state()
                .pods()).singleElement()
                .returns(false, ObservedPod::deleted);
        assertThat(observe().pods()).singleElement().returns(true, ObservedPod::deleted);
    }

    @Test
    void what_the_record_knows_is_seen_without_the_label_and_after_its_node_left_the_list() {
        var uid = pod("db-0", "labels: {}", "nodeName: w9");
        pod("db-1", "labels: {}", "nodeName: w9");
        var group = client.resources(ResourceGroup.class).inNamespace("shop").withName("db").get();
        groupRecords.write(group, Optional.empty(), new GroupRecord(1, List.of("w1", "w2", "w3"), Optional.empty(),
                Instant.EPOCH, List.of(instance(uid, "db-0", "w9"), instance("another", "db-1", "w8")), Map.of(),
                List.of(), List.of(), List.of(), Optional.empty(), Map.of()), true);

        assertThat(observe().pods()).extracting(ObservedPod::name).containsExactly("db-0");
        assertThat(observe().nodes()).containsOnlyKeys("w1", "w2", "w3", "w8", "w9");
    }

    /** The node was heard of again, and the watch has not told it yet. */
    @Test
    void a_fence_on_which_a_proof_would_rest_is_asked_for() {
        var group = client.resources(ResourceGroup.class).inNamespace("shop").withName("db").get();
        groupRecords.write(group, Optional.empty(), new GroupRecord(1, List.of("w1"), Optional.empty(), Instant.EPOCH,
                List.of(instance("u1", "db-0", "w1")), Map.of(), List.of(), List.of(), List.of(), Optional.empty(),
                Map.of()),
                true);
        fence("'True', reason: MethodSucceeded");
        var told = FakeInformerCache.of(client);
        client.resources(NodeFence.class).delete();
        fence("'False', reason: Contradicted");
        var cache = new ReconcileCache(nanoTime::get);
        cache.beginLiveAfterEvent();

        var seen = observer
                .observe(new SharedReads(api, () -> told, nanoTime::get).api(cache), "shop", "db",
                        new OptionalReads(false))
                .orElseThrow();

        assertThat(seen.state().node("w1").fences()).extracting(ObservedFence::state)
                .containsExactly(ObservedFence.State.CONTRADICTED);
    }

    private void fence(String succeeded) {
        client.resource(Manifests.read("""
                metadata: {name: w1.x, creationTimestamp: '2026-11-24T11:59:00Z'}
                spec: {node: w1, bootID: boot-1, covers: [u1]}
                status: {conditions: [{type: Succeeded, status: %s, message: m}]}
                """.formatted(succeeded), NodeFence.class)).create();
    }

    /** Room may be kept for the group there: with the record nobody else knows. */
    @Test
    void owners_of_a_lost_record_are_seen_as_long_as_the_status_names_them() {
        group("db", "{nodes: [w1, w2]}", "{epoch: 4, owners: [{node: w1}, {node: w9}]}");

        assertThat(observe().nodes()).containsOnlyKeys("w1", "w2", "w9");
        assertThat(observe().recorded()).isEqualTo(new Recorded.Absent(List.of("w1", "w9")));
    }

    /** The mock server knows no admission policy. */
    @Test
    void a_group_made_anew_counts_on_from_the_epoch_that_its_pods_show() {
        group("db", "{nodes: [w1, w2, w3]}", "{}");
        pod("db-0",
                "labels: {quorate.io/group: db}, annotations: {quorate.io/epoch: '7', quorate.io/group-uid: former}",
                "nodeName: w1");

        assertThat(observe().shownEpoch()).isEqualTo(7);
    }

    @Test
    void where_new_pods_are_not_put_behind_the_gate_nothing_is_started() {
        client.resource("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: shop, name: db}
                spec: {replicas: 1}
                """).create();
        pod("db-0", """
                labels: {quorate.io/group: db},
                ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
                """.replace("\n", " "), "schedulingGates: [{name: quorate.io/quorum}]");

        assertThat(observe().workload("main")).isInstanceOfSatisfying(Workload.Invalid.class,
                w -> assertThat(w.problems()).singleElement().asString().contains("do not get the scheduling gate"));
    }

    @Test
    void what_runs_from_before_the_label_is_seen_while_a_pod_waits_at_the_gate() {
        deployment();
        pod("old", made("old", "{app: db}"), "nodeName: w1");
        assertThat(observe().pods()).isEmpty();

        ended("evicted", "{app: db}");

        pod("new", made("new", "{app: db, quorate.io/group: db}"), "schedulingGates: [{name: quorate.io/quorum}]");

        assertThat(observe().pods()).extracting(ObservedPod::name, ObservedPod::resource, ObservedPod::node)
                .containsExactlyInAnyOrder(tuple("new", "main", Optional.empty()),
                        tuple("old", "main", Optional.of("w1")));
    }

    @Test
    void a_workload_that_comes_from_another_group_waits_until_its_pod_there_is_gone() {
        deployment();
        pod("old", made("old", "{app: db, quorate.io/group: web}"), "nodeName: w9");
        ended("evicted", "{app: db, quorate.io/group: web}");
        pod("bare", "labels: {app: db, quorate.io/group: web}", "nodeName: w9");
        pod("new", made("new", "{app: db, quorate.io/group: db}"), "schedulingGates: [{name: quorate.io/quorum}]");

        assertThat(observe().pods()).extracting(ObservedPod::name).containsExactly("new");
        var workload = observe().workload("main");
        client.pods().inNamespace("shop").withName("old").delete();

        assertThat(workload).isEqualTo(new Workload.Invalid(List.of("Deployment db: its pod old"
                + " belongs to group web and may still be running; this group starts after that pod has been"
                + " deleted")));
        assertThat(observe().workload("main")).asString().doesNotContain("belongs to group");
    }

    /** Its ReplicaSets are {@code old} and {@code new}. */
    private void deployment() {
        client.resource("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {namespace: shop, name: db}
                spec:
                  strategy: {type: Recreate}
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db, quorate.io/group: db}}}
                """).create();
        for (var set : List.of("old", "new")) {
            client.resource("""
                    apiVersion: apps/v1
                    kind: ReplicaSet
                    metadata:
                      namespace: shop
                      name: %s
                      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: db, controller: true}]
                    """.formatted(set)).create();
        }
    }

    /** By the word of its kubelet. */
    private void ended(String name, String labels) {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata:
                  namespace: shop
                  name: %s
                  labels: %s
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: old, controller: true}]
                  managedFields:
                  - {manager: kubelet, operation: Update, subresource: status, fieldsType: FieldsV1,
                     fieldsV1: {'f:status': {'f:phase': {}}}}
                spec: {nodeName: w1, containers: [{name: db}]}
                status: {phase: Failed, containerStatuses: [{name: db, state: {terminated: {exitCode: 1}}}]}
                """.formatted(name, labels)).create();
    }

    private static String made(String set, String labels) {
        return "labels: " + labels + ", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: " + set
                + ", controller: true}]";
    }

    @Test
    void each_resource_has_the_workload_whose_pods_carry_its_name() {
        client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db}
                spec:
                  nodes: [w1, w2]
                  resources: [{name: db}, {name: web, after: [db], startTimeout: 5m}]
                """, ResourceGroup.class)).update();
        for (var name : List.of("db", "web")) {
            client.resource("""
                    apiVersion: apps/v1
                    kind: StatefulSet
                    metadata: {namespace: shop, name: %1$s}
                    spec: {replicas: 1}
                    """.formatted(name)).create();
            client.resource("""
                    apiVersion: v1
                    kind: Pod
                    metadata:
                      namespace: shop
                      name: %1$s-0
                      labels: {quorate.io/group: db, quorate.io/resource: %1$s}
                      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: %1$s, controller: true}]
                    spec: {schedulingGates: [{name: quorate.io/quorum}]}
                    status: {}
                    """.formatted(name)).create();
        }

        var state = observe();

        assertThat(state.declared().resources()).containsExactly(
                new Resource("db", true, List.of(), Optional.empty()),
                new Resource("web", true, List.of("db"), Optional.of(Duration.ofMinutes(5))));
        assertThat(state.workloads()).containsOnlyKeys("db", "web");
        assertThat(state.pods()).extracting(ObservedPod::name, ObservedPod::resource).containsExactlyInAnyOrder(
                tuple("db-0", "db"), tuple("web-0", "web"));
    }

    @Test
    void the_groups_that_its_constraints_name_and_those_that_they_wait_for_are_seen() {
        group("db", "{nodes: [w1, w2], constraints: {startAfter: [{group: a}], sameNode: [{group: gone}], "
                + "differentNode: [{group: b, strength: Preferred}]}}", "{epoch: 4}");
        group("a", "{nodes: [w1, w2], priority: 7, constraints: {sameNode: [{group: c}]}}",
                "{activeNode: w2, conditions: [{type: Ready, status: 'True'}, {type: Active, status: 'True'}]}");
        group("b", "{nodes: [w1, w2], constraints: {differentNode: [{group: d}]}}", "{activeNode: w1}");
        group("c", "{nodes: [w1, w2], run: Stopped}",
                "{conditions: [{type: Ready, status: 'True', reason: Stopped}, {type: Active, status: 'False'}]}");

        var others = observe().surroundings().others();

        assertThat(others).containsOnlyKeys("shop/a", "shop/b", "shop/c", "shop/gone");
        assertThat(others.get("shop/a")).isEqualTo(new Other(true, Optional.of("w2"), true, 7, List.of("w1", "w2"),
                List.of(new Constraint(Constraint.Kind.SAME_NODE, "shop/c", true)), false));
        assertThat(others.get("shop/b")).returns(Optional.of("w1"), Other::node).returns(false, Other::ready);
        assertThat(others.get("shop/c"))
                .isEqualTo(new Other(true, Optional.empty(), false, 0, List.of("w1", "w2"), List.of(), false));
        assertThat(others.get("shop/gone")).returns(false, Other::exists);
    }

    @Test
    void the_quorum_expression_is_asked_about_every_set_of_owners_that_may_matter() {
        online("w1", "cpu: '3', memory: 6Gi");
        online("w3", "cpu: 500m, memory: 2Gi");
        node("w2", "cpu: '1', memory: 4Gi");
        rule("online.map(o, o.allocatable.memory).sum() >= quantity('6Gi') && online.exists(o, o.labels.zone == 'a')");

        var table = observe().surroundings().sufficient();

        assertThat(table).containsOnlyKeys(Set.of("w1", "w2", "w3"), Set.of("w1", "w3"), Set.of("w1"), Set.of("w3"));
        assertThat(table.get(Set.of("w1"))).isEqualTo(new Readiness(true, "spec.quorum.expression is satisfied"));
        assertThat(table.get(Set.of("w3"))).isEqualTo(new Readiness(false, "spec.quorum.expression is not satisfied"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"o.labels[\\\"rack\\\"]", "o.labels['rack']", "o.labels.rack"})
    void a_quorum_expression_that_reads_a_missing_label_names_the_node(String label) {
        rule("online.exists(o, " + label + " == 'a')");

        assertThat(observe().surroundings().wrong()).hasValueSatisfying(why -> assertThat(why)
                .contains("node w1 has no label rack; ", "'rack' in o.labels"));
    }

    @Test
    void a_quorum_expression_without_an_answer_is_a_problem_and_no_verdict() {
        rule("online.size() == 0 || online.map(o, o.memory).sum() > 0");

        var surroundings = observe().surroundings();

        assertThat(surroundings.sufficient()).containsOnlyKeys(Set.<String>of());
        assertThat(surroundings.wrong()).hasValueSatisfying(why -> assertThat(why)
                .startsWith("spec.quorum.expression cannot be evaluated: key 'memory' is not present in map.; "));
    }

    @Test
    void what_an_expression_says_of_a_loss_that_has_not_come_is_no_problem() {
        online("w1", "memory: 6Gi");
        node("w2", "memory: 6Gi");
        rule("online.filter(o, o.labels.zone == 'a')[0].allocatable.memory > quantity('4Gi')");

        var surroundings = observe().surroundings();

        assertThat(surroundings.sufficient().get(Set.of("w1")).yes()).isTrue();
        assertThat(surroundings.sufficient()).doesNotContainKey(Set.of());
        assertThat(surroundings.wrong()).isEmpty();
    }

    private void rule(String expression) {
        group("db", "{nodes: [w1, w2, w3], quorum: {rule: SufficientResources, expression: \"" + expression + "\"}}",
                "{}");
    }

    private void node(String node, String allocatable) {
        client.resource("apiVersion: v1\nkind: Node\nmetadata: {name: " + node + ", labels: {zone: a}}\nspec: {}\n"
                + "status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}, allocatable: {"
                + allocatable + "}}").createOr(NonDeletingOperation::update);
    }

    private void online(String node, String allocatable) {
        node(node, allocatable);
        heartbeats.onProbe(nanoTime.get(), 0);
        for (var second : List.of(1, 2)) {
            heartbeats.onWatchEvent((Lease) client
                    .resource("apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {namespace: kube-node-lease, "
                            + "name: " + node + "}\nspec: {holderIdentity: " + node
                            + ", leaseDurationSeconds: 40, renewTime: "
                            + "'2026-01-01T00:00:0" + second + ".000000Z'}")
                    .createOr(NonDeletingOperation::update));
        }
    }

    @Test
    void a_group_that_wants_to_be_apart_is_seen_by_its_room() {
        group("far", "{nodes: [w1, w2], priority: 3}", "{activeNode: w1}");
        nodeRecords.write(Optional.empty(), new NodeRecord("w1", "uid", NodeRecord.Recovery.UP, "boot-1", "", "",
                Instant.EPOCH.plusSeconds(1), List.of(), List.of(),
                List.of(new Allocation("shop/far", "far-uid", 1, Map.of(), List.of("shop/db")),
                        new Allocation("shop/near", "near-uid", 1, Map.of(), List.of()))));

        assertThat(observe().surroundings().others()).containsOnlyKeys("shop/far");
    }

    @Test
    void requests_for_this_group_that_have_not_ended_are_seen() {
        request("b", "{group: db, to: w2, until: '2030-01-01T01:00:00+01:00'}", "{conditions: []}");
        request("a", "{group: db, awayFrom: w1, until: '2030-01-01T00:00:00Z'}",
                "{conditions: [{type: Moved, status: 'True'}]}");
        request("c", "{group: other, to: w2, until: '2030-01-01T00:00:00Z'}", "{conditions: []}");
        request("d", "{group: db, to: w2, until: '2020-01-01T00:00:00Z'}",
                "{completionTime: '2020-01-01T00:00:00Z', conditions: []}");

        var until = Instant.parse("2030-01-01T00:00:00Z");
        assertThat(observe().surroundings().relocations()).containsExactlyInAnyOrder(
                new Surroundings.Relocation("a", Optional.empty(), Optional.of("w1"), since("a"), until, true),
                new Surroundings.Relocation("b", Optional.of("w2"), Optional.empty(), since("b"), until, false));
    }

    private Instant since(String request) {
        return Instant.parse(client.resources(Relocation.class).inNamespace("shop").withName(request).get()
                .getMetadata().getCreationTimestamp());
    }

    private static Instance instance(String uid, String pod, String node) {
        return new Instance("main", uid, pod, node, new Machine("", "", "", "", ""), 1, Instance.State.ADMITTED,
                Instant.EPOCH, Optional.empty(), 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private String pod(String name, String meta, String spec) {
        return client.resource("apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: " + name + ", " + meta
                + "}\nspec: {" + spec + "}\nstatus: {}\n").create().getMetadata().getUid();
    }

    private void request(String name, String spec, String status) {
        client.resource(Manifests.read("apiVersion: quorate.io/v1alpha1\nkind: Relocation\nmetadata: {namespace: shop, "
                + "name: " + name + "}\nspec: " + spec + "\nstatus: " + status, Relocation.class)).create();
    }

    private void group(String name, String spec, String status) {
        client.resource(Manifests.read("apiVersion: quorate.io/v1alpha1\nkind: ResourceGroup\nmetadata: {namespace: "
                + "shop, name: " + name + "}\nspec: " + spec + "\nstatus: " + status, ResourceGroup.class))
                .createOr(NonDeletingOperation::update);
    }

    private void records(String name, Map<String, String> data) {
        client.resource(new ConfigMapBuilder().withNewMetadata().withNamespace("quorate-system").withName(name)
                .addToLabels("quorate.io/record", "node").endMetadata().withData(data).build()).create();
    }
}
