package io.quorate.port;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads from the operator's informer caches, without API requests. The data may be stale, and each kind lags by a different
 * amount. Code that acts on it relies on a later watch event to trigger another reconciliation.
 */
public interface InformerCache {

    Optional<ResourceGroup> group(String namespace, String name);

    /** Returns a group record by the name of its ConfigMap. */
    Optional<ConfigMap> groupRecord(String namespace, String name);

    /** Lists the pods that have the group's label. */
    List<Pod> pods(String namespace, String group);

    /** Returns a workload if its kind is watched and its pod template has a group label. */
    <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name);

    /** Lists the StatefulSets and Deployments whose pod template has this group's label. */
    List<HasMetadata> workloads(String namespace, String group);

    Optional<Node> node(String name);

    Optional<CSINode> csiNode(String name);

    Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name);

    /** Lists the pods of groups that use a PersistentVolumeClaim. */
    List<Pod> podsUsing(String namespace, String claim);

    Stream<Node> allNodes();

    /** Lists the nodes that run an API server or etcd. */
    List<Node> controlPlaneNodes();

    Optional<NodeFence> nodeFence(String name);

    List<NodeFence> nodeFences();

    List<FencingMethod> fencingMethods();
}
