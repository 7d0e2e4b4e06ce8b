package io.quorate.port.snapshot;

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
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.ApiException;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.ClaimedVolumes;
import io.quorate.port.objects.OperatorScope;
import io.quorate.port.objects.PodTemplates;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves all reads from one list for each kind, which is fetched when it is first needed. Not thread-safe. */
public final class ClusterSnapshot implements ReadOnlyApi, InformerCache {

    private record Name(String namespace, String name) {}

    /** An index is identified by its kind and by what it is keyed on. */
    private record Index(Class<?> kind, String key) {}

    private final ObjectSource source;
    private final String operatorNamespace;
    private final Map<Class<?>, List<? extends HasMetadata>> lists = new HashMap<>();
    private final Map<Index, Map<Object, List<HasMetadata>>> indexes = new HashMap<>();

    public ClusterSnapshot(ObjectSource source, String operatorNamespace) {
        this.source = source;
        this.operatorNamespace = operatorNamespace;
    }

    public <T extends HasMetadata> List<T> all(Class<T> kind) {
        return lists.computeIfAbsent(kind, _ -> source.list(kind)).stream().map(kind::cast).toList();
    }

    private <T extends HasMetadata> List<T> find(Class<T> kind, String index, Function<T, Object> key, Object value) {
        return indexes
                .computeIfAbsent(new Index(kind, index),
                        _ -> all(kind).stream().collect(Collectors.groupingBy(key, Collectors.<HasMetadata>toList())))
                .getOrDefault(value, List.of()).stream().map(kind::cast).toList();
    }

    @Override
    public <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
        return find(kind, "name", o -> new Name(o.getMetadata().getNamespace(), o.getMetadata().getName()),
                new Name(namespace, name)).stream().findFirst();
    }

    public <T extends HasMetadata> List<T> inNamespace(Class<T> kind, String namespace) {
        return find(kind, "namespace", o -> o.getMetadata().getNamespace(), namespace);
    }

    private <T extends HasMetadata> List<T> labelled(Class<T> kind, String namespace, String label, String value) {
        return find(kind, "label " + label, o -> new Name(o.getMetadata().getNamespace(), labels(o).get(label)),
                new Name(namespace, value));
    }

    private static Map<String, String> labels(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return get(ResourceGroup.class, namespace, name);
    }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) {
        return get(ConfigMap.class, namespace, name);
    }

    @Override
    public Optional<ConfigMap> groupRecord(String namespace, String name) {
        return get(ConfigMap.class, namespace, name);
    }

    @Override
    public Optional<Node> node(String name) { return get(Node.class, null, name); }

    @Override
    public Optional<Pod> pod(String namespace, String name) { return get(Pod.class, namespace, name); }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return get(PersistentVolumeClaim.class, namespace, name);
    }

    @Override
    public Optional<PersistentVolume> persistentVolume(String name) { return get(PersistentVolume.class, null, name); }

    @Override
    public Optional<VolumeAttachment> volumeAttachment(String name) { return get(VolumeAttachment.class, null, name); }

    @Override
    public Optional<CSINode> csiNode(String name) { return get(CSINode.class, null, name); }

    @Override
    public List<DeviceClass> deviceClasses() { return all(DeviceClass.class); }

    @Override
    public List<Pod> podsUsing(String namespace, String claim) {
        return inNamespace(Pod.class, namespace).stream()
                .filter(pod -> labels(pod).containsKey(Names.GROUP_LABEL)
                        && ClaimedVolumes.names(pod).anyMatch(claim::equals))
                .toList();
    }

    /** Listing all ConfigMaps would be expensive, and the status of each group says which objects are missing. */
    @Override
    public <T extends HasMetadata> Optional<T> referenced(Class<T> kind, String namespace, String name) {
        throw new ApiException(HttpURLConnection.HTTP_FORBIDDEN, false, "A snapshot has no " + kind.getSimpleName(),
                null);
    }

    @Override
    public Optional<StatefulSet> statefulSet(String namespace, String name) {
        return get(StatefulSet.class, namespace, name);
    }

    @Override
    public Optional<Deployment> deployment(String namespace, String name) {
        return get(Deployment.class, namespace, name);
    }

    @Override
    public Optional<ReplicaSet> replicaSet(String namespace, String name) {
        return get(ReplicaSet.class, namespace, name);
    }

    @Override
    public Optional<Job> job(String namespace, String name) { return get(Job.class, namespace, name); }

    @Override
    public Optional<NodeFence> nodeFence(String name) { return get(NodeFence.class, null, name); }

    /** One look at a Lease does not show whether it is being renewed. */
    @Override
    public Optional<Lease> nodeLease(String node) { return Optional.empty(); }

    @Override
    public List<Pod> podsWithLabels(String namespace, Map<String, String> labels) {
        var candidates = labels.keySet().stream().findFirst()
                .map(key -> labelled(Pod.class, namespace, key, labels.get(key)))
                .orElseGet(() -> inNamespace(Pod.class, namespace));
        return candidates.stream().filter(pod -> labels(pod).entrySet().containsAll(labels.entrySet())).toList();
    }

    @Override
    public List<Pod> pods(String namespace, String group) {
        return labelled(Pod.class, namespace, Names.GROUP_LABEL, group);
    }

    @Override
    public List<Pod> podsBound(String node) {
        return find(Pod.class, "node", pod -> Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""), node);
    }

    @Override
    public List<Job> openJobs(String namespace) {
        return inNamespace(Job.class, namespace).stream()
                .filter(job -> Objects.requireNonNullElse(job.getStatus().getSucceeded(), 0) == 0).toList();
    }

    @Override
    public List<CronJob> cronJobs(String namespace) { return inNamespace(CronJob.class, namespace); }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return source.object(apiVersion, kind, namespace, name);
    }

    @Override
    public List<EndpointSlice> endpointSlices(String namespace, String service) {
        return labelled(EndpointSlice.class, namespace, "kubernetes.io/service-name", service);
    }

    @Override
    public List<Relocation> relocations(String namespace) { return inNamespace(Relocation.class, namespace); }

    @Override
    public List<NodeFence> nodeFences() { return all(NodeFence.class); }

    @Override
    public List<FencingMethod> fencingMethods() {
        return all(FencingMethod.class).stream().filter(method -> OperatorScope.isManagedBy(operatorNamespace, method))
                .toList();
    }

    /** Events only explain why a pod is missing, and the status of its group says that already. */
    @Override
    public List<Event> events(String namespace, String kind, String name, String reason) { return List.of(); }

    @Override
    public List<Event> podEvents(String namespace, String uid) { return List.of(); }

    @Override
    public <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name) {
        return get(kind, namespace, name).filter(workload -> PodTemplates.group(workload).isPresent());
    }

    @Override
    public List<HasMetadata> workloads(String namespace, String group) {
        return Stream
                .<HasMetadata>concat(inNamespace(StatefulSet.class, namespace).stream(),
                        inNamespace(Deployment.class, namespace).stream())
                .filter(workload -> PodTemplates.group(workload).equals(Optional.of(group))).toList();
    }

    @Override
    public Stream<Node> allNodes() { return all(Node.class).stream(); }

    /** A forecast checks the control plane once for each outage, not for each group. */
    @Override
    public List<Node> controlPlaneNodes() { return List.of(); }
}
