package io.quorate.port;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The reads that the operator makes to reconcile a group. Returned objects may be shared and must not be modified. Every call
 * may throw {@link ApiException}.
 *
 * <p>
 * This interface does not promise fresh results; the implementation decides:
 * <ul>
 * <li>{@code KubernetesApi} sends a live (consistent) read for every call. The result includes every write that completed before
 * the call began. The only exception is {@link #podsBound}.
 * <li>{@code CachingReader} reuses earlier results and the informer caches, as far as its {@code ReadMode} allows.
 * </ul>
 */
public interface ApiReader {

    Optional<ResourceGroup> group(String namespace, String name);

    Optional<ConfigMap> configMap(String namespace, String name);

    Optional<Node> node(String name);

    /** Returns the Lease that the node's kubelet renews as its heartbeat. */
    Optional<Lease> nodeLease(String node);

    Optional<Pod> pod(String namespace, String name);

    /** Lists the pods that have all of these labels. */
    List<Pod> podsWithLabels(String namespace, Map<String, String> labels);

    /** Lists the pods of all namespaces on a node. The API server's watch cache serves the list, so it may be slightly stale. */
    List<Pod> podsBound(String node);

    Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name);

    Optional<PersistentVolume> persistentVolume(String name);

    Optional<VolumeAttachment> volumeAttachment(String name);

    /** Returns the CSI drivers that are registered on a node. */
    Optional<CSINode> csiNode(String name);

    /** Lists the DeviceClasses. The list is empty if the cluster does not serve them, or if RBAC forbids the request. */
    List<DeviceClass> deviceClasses();

    /**
     * Returns an object that a pod refers to. A ConfigMap keeps its keys, but not their values.
     *
     * @param namespace null for a cluster-scoped kind
     */
    <T extends HasMetadata> Optional<T> referenced(Class<T> kind, String namespace, String name);

    Optional<StatefulSet> statefulSet(String namespace, String name);

    Optional<Deployment> deployment(String namespace, String name);

    Optional<ReplicaSet> replicaSet(String namespace, String name);

    Optional<Job> job(String namespace, String name);

    /** Lists the Jobs that have no succeeded pod. The list is empty if RBAC forbids the request. */
    List<Job> openJobs(String namespace);

    /** Lists the CronJobs of a namespace. The list is empty if RBAC forbids the request. */
    List<CronJob> cronJobs(String namespace);

    /** Returns a namespaced object of any kind. The result is also empty if the cluster does not serve that kind. */
    Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name);

    List<EndpointSlice> endpointSlices(String namespace, String service);

    List<Relocation> relocations(String namespace);

    /** Lists all NodeFences. There is one for each fence that was requested in the last few days. */
    List<NodeFence> nodeFences();

    Optional<NodeFence> nodeFence(String name);

    List<FencingMethod> fencingMethods();

    /** Lists the events with this reason about an object of a built-in kind. By default Kubernetes keeps events for an hour. */
    List<Event> events(String namespace, String kind, String name, String reason);

    /** Lists all events about a pod. */
    List<Event> podEvents(String namespace, String uid);
}
