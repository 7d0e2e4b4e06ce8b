package io.quorate.e2e.kwok;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Registers a node as a booting kubelet does: creates the Node if it is missing, and reports its identity with Ready
 * set to False.
 */
record Registration(String node, Map<String, String> labels, String bootId, String systemUuid) {

    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    void register(KubernetesClient client) {
        if (client.nodes().withName(node).get() == null) {
            client.nodes().resource(new NodeBuilder().withNewMetadata().withName(node).withLabels(labels).endMetadata()
                    .build()).create();
        }
        client.nodes().withName(node).subresource("status").patch(STRATEGIC,
                Serialization.asJson(Map.of("status", status())));
    }

    private Map<String, Object> status() {
        var now = Instant.now().toString();
        var resources = Map.of("cpu", "8", "memory", "16Gi", "pods", "110");
        var info = new TreeMap<>(Map.of("bootID", bootId, "systemUUID", systemUuid, "machineID",
                systemUuid.replace("-", ""), "architecture", "amd64", "operatingSystem", "linux", "osImage", "KWOK",
                "kernelVersion", "kwok", "containerRuntimeVersion", "kwok://", "kubeletVersion", "v1.37.2",
                "kubeProxyVersion", ""));
        var notReady = Map.of("type", "Ready", "status", "False", "reason", "KubeletNotReady", "message",
                "the node is booting", "lastHeartbeatTime", now, "lastTransitionTime", now);
        return Map.of("capacity", resources, "allocatable", resources, "nodeInfo", info, "conditions",
                List.of(notReady));
    }
}
