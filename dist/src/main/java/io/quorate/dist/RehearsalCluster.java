package io.quorate.dist;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Three nodes and one group. It does the work of the kubelets, the scheduler, admission and the StatefulSet controller. */
final class RehearsalCluster {

    static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final DateTimeFormatter MICRO_TIME = new DateTimeFormatterBuilder().appendInstant(6)
            .toFormatter(Locale.ROOT);
    private static final String INSTALLATION = """
            apiVersion: v1
            kind: Secret
            metadata: {name: quorate-webhook, namespace: quorate-system}
            ---
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: quorate.io, annotations: {quorate.io/agents: heard}}
            ---
            apiVersion: quorate.io/v1alpha1
            kind: ResourceGroup
            metadata: {name: db, namespace: shop, finalizers: [quorate.io/release]}
            spec: {nodes: [n1, n2, n3]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: shop}
            spec:
              replicas: 1
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db, quorate.io/group: db}}
                spec: {containers: [{name: db, image: db, resources: {requests: {cpu: 100m}}}]}
            status: {updateRevision: r1}
            """;
    private static final String NODE = """
            apiVersion: v1
            kind: Node
            metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s}}
            spec: {podCIDR: 192.0.2.0/24}
            status:
              allocatable: {cpu: "2", memory: 4Gi}
              conditions: [{type: Ready, status: "True"}]
              nodeInfo: {bootID: boot-%1$s, systemUUID: system-%1$s, machineID: machine-%1$s}
            ---
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: %1$s, namespace: kube-node-lease}
            spec: {leaseDurationSeconds: 40}
            """;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: db-0
              namespace: shop
              labels: {app: db, quorate.io/group: db, controller-revision-hash: r1}
              ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
              managedFields: [{manager: kubelet, subresource: status, fieldsV1: {"f:status": {"f:phase": {}}}}]
            spec:
              schedulingGates: [{name: quorate.io/quorum}]
              tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}]
              volumes: [{name: quorate-votes, csi: {driver: quorate.io}}]
              containers:
              - name: db
                image: db
                resources: {requests: {cpu: 100m}}
                volumeMounts: [{name: quorate-votes, mountPath: /run/quorate}]
            status: {phase: Pending}
            """;
    private static final String STARTED = """
            {"spec": {"nodeName": "%s"}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
             "containerStatuses": [{"name": "db", "containerID": "cri://1", "state": {"running": {}}}]}}""";
    private static final String STOPPED = """
            [{"op": "replace", "path": "/status", "value": {"phase": "Succeeded",
              "containerStatuses": [{"name": "db", "containerID": "cri://1", "state": {"terminated": {"exitCode": 0}}}]}}]""";

    private final KubernetesClient client;
    private final PodResource pod;

    RehearsalCluster(KubernetesClient client) {
        this.client = client;
        pod = client.pods().inNamespace("shop").withName("db-0");
        create(INSTALLATION);
        NODES.forEach(node -> create(NODE.formatted(node)));
    }

    private void create(String manifest) {
        client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))).create();
    }

    /** Renews the Leases of the running nodes, and takes the pod's next step. */
    void advance(List<String> running) {
        running.forEach(node -> client.leases().inNamespace("kube-node-lease").withName(node).patch(MERGE,
                "{\"spec\": {\"renewTime\": \"%s\"}}".formatted(MICRO_TIME.format(Instant.now()))));
        Optional.ofNullable(pod.get()).ifPresentOrElse(current -> advance(current, running), () -> create(POD));
    }

    private void advance(Pod current, List<String> running) {
        var spec = current.getSpec();
        if (spec.getNodeName() == null && spec.getSchedulingGates().isEmpty()) {
            pod.patch(MERGE,
                    STARTED.formatted(spec.getAffinity().getNodeAffinity()
                            .getRequiredDuringSchedulingIgnoredDuringExecution()
                            .getNodeSelectorTerms().getFirst().getMatchFields().getFirst().getValues().getFirst()));
        } else if (current.isMarkedForDeletion() && current.getStatus().getPhase().equals("Running")
                && running.contains(spec.getNodeName())) {
            pod.patch(PatchContext.of(PatchType.JSON), STOPPED);
        }
    }

    void drain(String node) {
        client.nodes().withName(node).patch(MERGE, "{\"spec\": {\"unschedulable\": true}}");
        pod.delete();
    }

    /** Returns the node on which the group is ready, according to its status. */
    Optional<String> readyOn() {
        return Optional
                .ofNullable(client.resources(ResourceGroup.class).inNamespace("shop").withName("db").get().getStatus())
                .filter(status -> status.conditions() != null
                        && status.conditions().stream()
                                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True")))
                .map(ResourceGroupStatus::activeNode);
    }

    /** Returns the certificate of the operator's CA, once the operator has published it. */
    Optional<String> caBundle() {
        return Optional.ofNullable(client.configMaps().inNamespace("quorate-system").withName("quorate-agents").get())
                .map(map -> map.getData().get("ca.crt"));
    }
}
