package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.fixture.Breakpoints;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Owners on which the scheduler would not place the group are passed over, and status says why. */
@OnCluster
class PlacementTest {

    @Test
    void an_owner_whose_taint_is_not_tolerated_is_passed_over(Scene scene) {
        scene.kubectl("taint", "node", "$1", "dedicated=batch:NoSchedule");
        scene.create(GROUP, STATEFUL_SET);
        scene.operator();

        scene.awaitActive(2);

        assertThat(owner(scene, 1)).returns("NotSchedulable", OwnerStatus::reason).returns(
                "The group's pods cannot be scheduled on " + scene.node(1).name()
                        + " (taint dedicated=batch:NoSchedule is not tolerated).",
                OwnerStatus::message);
        scene.kubectl("taint", "node", "$1", "dedicated-");
        scene.until("it could take over", s -> owner(s, 1).reason().equals("Eligible"));
    }

    @Test
    void an_owner_without_the_labels_that_pods_ask_for_is_passed_over(Scene scene) {
        scene.kubectl("label", "node", "$1", "disk=hdd");
        scene.kubectl("label", "node", "$2", "$3", "disk=ssd");
        scene.create(GROUP, with("nodeSelector: {disk: ssd}"));
        scene.operator();

        scene.awaitActive(2);

        assertThat(owner(scene, 1).message())
                .isEqualTo("The group's pods cannot be scheduled on " + scene.node(1).name()
                        + " (the node lacks the label disk=ssd, which the pod's nodeSelector requires).");
    }

    @Test
    void an_owner_that_cannot_reach_the_volume_is_passed_over(Scene scene) {
        scene.create("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: $2-disk}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  storageClassName: none
                  local: {path: /none}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$2, $3]}]
                """, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec:
                  storageClassName: none
                  volumeName: $2-disk
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                """);
        scene.create(GROUP, with("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"));
        scene.operator();

        scene.awaitActive(2);

        assertThat(owner(scene, 1).message())
                .isEqualTo("The group's pods cannot be scheduled on " + scene.node(1).name()
                        + " (volume " + scene.node(2).name() + "-disk is accessible only from nodes that match"
                        + " kubernetes.io/hostname=" + scene.node(2).name() + "|" + scene.node(3).name() + ").");
        scene.kubectl("delete", "pv", "$2-disk", "--wait=false");
    }

    /** The scheduler has noted the node in the claim, and whoever makes volumes has made none there. */
    @Test
    @Sharded
    void a_claim_that_was_promised_to_a_lost_node_is_freed_by_the_command_that_the_group_names(Scene scene) {
        scene.create("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: $0}
                provisioner: on-node.example.com
                volumeBindingMode: WaitForFirstConsumer
                """, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec:
                  storageClassName: $0
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                """);
        scene.create(GROUP, with("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"));
        scene.operator();
        scene.until("the claim is promised to node 1", s -> promisedTo(s).equals(s.node(1).name()));

        scene.node(1).crash();
        var command = "annotate pvc data volume.kubernetes.io/selected-node-";
        assertThat(scene.awaitReason("Stalled", "NoEligibleOwner"))
                .contains("kubectl -n " + scene.namespace() + " " + command);
        scene.until("the scheduler would not promise it to node 1 again",
                s -> s.client().nodes().withName(s.node(1).name()).get().getSpec().getTaints().stream()
                        .anyMatch(t -> t.getKey().equals("node.kubernetes.io/unreachable")));
        scene.kubectl(command.split(" "));

        scene.until("the claim is promised to node 2", s -> promisedTo(s).equals(s.node(2).name()));
        scene.create("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: $2-made}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  storageClassName: $0
                  claimRef: {namespace: $0, name: data}
                  local: {path: /none}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$2]}]
                """);
        scene.awaitActive(2);
        scene.kubectl("delete", "pv", "$2-made", "--wait=false");
        scene.kubectl("delete", "storageclass", "$0");
    }

    private static String promisedTo(Scene scene) {
        return scene.kubectl("get", "pvc", "data", "-o",
                "jsonpath={.metadata.annotations.volume\\.kubernetes\\.io/selected-node}");
    }

    @Test
    void an_owner_without_room_is_passed_over(Scene scene) {
        scene.fill(1, "7");
        scene.create(GROUP, asking("2"));
        scene.operator();

        scene.awaitActive(2);

        assertThat(owner(scene, 1)).returns("NoRoom", OwnerStatus::reason).returns(
                "Node " + scene.node(1).name() + " has too little cpu: the group requests 2, and the node has 1 free.",
                OwnerStatus::message);
    }

    @Test
    void groups_share_nodes_as_long_as_there_is_room(Scene scene) {
        scene.create(GROUP, asking("5"));
        scene.operator();
        scene.awaitActive(1);

        scene.create(Scene.as("web", GROUP), Scene.as("web", asking("5")));

        scene.until("it is active on the next owner", s -> s.activeNode("web").equals(s.node(2).name()));
        assertThat(owner(scene, "web", 1).message()).isEqualTo(
                "Node " + scene.node(1).name() + " has too little cpu: the group requests 5, and the node has 3 free.");
    }

    /** Room was allotted to a claim that is still on its way when the group is told to stop. */
    @Test
    void c2_room_of_a_slower_operator_goes_to_another_group_once_its_epoch_is_given_up(Scene scene) {
        scene.create(GROUP, asking("5"));
        var claim = Breakpoints.before(Breakpoints.record("\\\"state\\\":\\\"Held\\\""));
        scene.operator(claim);
        claim.await();
        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"run\":\"Stopped\"}}");
        scene.operator();
        scene.awaitReason("Active", "Stopped");
        scene.create(Scene.as("web", GROUP), Scene.as("web", asking("5")));
        scene.awaitActive("web", 1);
        var mark = scene.plane().audit().mark();

        claim.release();

        scene.until("the late claim was refused", s -> s.written(mark).anyMatch(w -> w.code() == 409
                && w.name().equals("quorate-group-db")));
        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"run\":\"Always\"}}");
        scene.awaitActive("db", 2);
        assertThat(scene.group("web").getStatus()).returns(scene.node(1).name(), s -> s.activeNode());
    }

    @Test
    void where_room_is_short_the_group_of_the_higher_priority_goes_first(Scene scene) {
        scene.fill(2, "4");
        scene.create(GROUP, asking("3"));
        scene.create(GROUP.replace("{name: db}", "{name: web}").replace("spec:", "spec:\n  priority: 10"),
                asking("3").replace(": db", ": web"));
        scene.operator();
        scene.until("both run on the first", s -> Stream.of("db", "web").allMatch(g -> s.activeNode(g)
                .equals(s.node(1).name())));

        scene.node(1).crash();
        scene.until("both wait for evidence", s -> Stream.of("db", "web").allMatch(g -> s.condition(g, "Stalled")
                .orElseThrow().getReason().equals("FenceNeeded")));
        scene.declareOff(1);

        scene.until("the higher one is on the next", s -> s.activeNode("web").equals(s.node(2).name()));
        scene.until("the other one is on the last", s -> s.activeNode("db").equals(s.node(3).name()));
        assertThat(new Groups(scene.client(), scene.namespace()).all()).extracting(g -> g.getStatus().epoch())
                .as("nobody moved twice").containsOnly(2L);
    }

    @Test
    void a_group_may_go_where_the_load_is_least(Scene scene) {
        scene.fill(2, "4");
        scene.create(GROUP.replace("{gracePeriod: 12s}", "{gracePeriod: 12s, policy: LeastLoaded}"), STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);

        scene.kubectl("cordon", "$1");
        scene.kubectl("delete", "pod", "db-0");

        scene.awaitActive(3);
    }

    private static OwnerStatus owner(Scene scene, int number) { return owner(scene, "db", number); }

    private static OwnerStatus owner(Scene scene, String group, int number) {
        return new Groups(scene.client(), scene.namespace()).all().stream()
                .filter(g -> g.getMetadata().getName().equals(group)).findFirst().orElseThrow().getStatus().owners()
                .get(number - 1);
    }

    private static String with(String spec) {
        return STATEFUL_SET.replace("containers:", spec + "\n      containers:");
    }

    static String asking(String cpu) {
        return STATEFUL_SET.replace("image: none}", "image: none, resources: {requests: {cpu: " + cpu + "}}}");
    }
}
