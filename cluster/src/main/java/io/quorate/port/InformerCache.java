package io.quorate.port;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Optional;

/**
 * What the operator's watches have told, without a request: late, and each kind as of another time. Whoever hears of
 * something new looks at it again.
 */
public interface InformerCache {

    Optional<ResourceGroup> group(String namespace, String name);

    /** The record of a group, by its own name. */
    Optional<ConfigMap> groupRecord(String namespace, String name);

    /** Pods with the group's label. */
    List<Pod> pods(String namespace, String group);

    /** What makes pods of a group, by its template, if it is of a kind that is listened to. */
    <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name);

    /** StatefulSets and Deployments whose next pod will be of a group. */
    List<HasMetadata> workloads(String namespace, String group);

    Optional<Node> node(String name);

    Optional<NodeFence> nodeFence(String name);

    List<NodeFence> nodeFences();

    List<FencingMethod> fencingMethods();
}
