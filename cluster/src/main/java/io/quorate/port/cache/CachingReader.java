package io.quorate.port.cache;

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
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.Unreadable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Routes each read for one group to the API server, an informer cache or an earlier result, as its {@link ReadMode} defines. */
public sealed class CachingReader implements ApiReader permits CachingApi {

    /** The kinds that a node record refers to. */
    private static final Set<Class<?>> REFERENCED_KINDS = Set.of(ResourceGroup.class, Node.class);

    final ReconcileCache cache;
    final SharedReads shared;
    final Api live;
    private final ReadMode mode;
    /** Whether the informer has the same pods of the group as the live list, and so probably also the workloads that made them. */
    private boolean hasCurrentPods;

    CachingReader(ReadMode mode, ReconcileCache cache, SharedReads shared) {
        this.mode = mode;
        this.cache = cache;
        this.shared = shared;
        live = shared.live;
    }

    /** Returns the mode of all reads through this object. It never changes. */
    public ReadMode mode() { return mode; }

    /** Returns the monotonic time at or after which pods and nodes were read. Informer data counts as current. */
    public long observedSince() {
        return mode.isCached() ? shared.nanoTime.getAsLong() : liveReadsSince();
    }

    /** Returns the monotonic time of the oldest node Lease read or node load that may be reused from another group. */
    public long liveReadsSince() {
        return cache.nodesSince();
    }

    /** Lists the nodes that run an API server or etcd. Always served from the informer cache. */
    public List<Node> cachedControlPlaneNodes() {
        return informers().controlPlaneNodes();
    }

    /** Returns a group from the informer cache, in every mode. */
    public Optional<ResourceGroup> cachedGroup(String namespace, String name) {
        return informers().group(namespace, name);
    }

    /** Returns a node from the informer cache, in every mode. */
    public Optional<Node> cachedNode(String name) {
        return informers().node(name);
    }

    /** Lists all nodes. Always served from the informer cache. */
    public Stream<Node> cachedNodes() {
        return informers().allNodes();
    }

    /** Lists all NodeFences. Always served from the informer cache. */
    public List<NodeFence> cachedNodeFences() {
        return cache.ownWrites().withCreatedFences(Unreadable.without(informers().nodeFences()));
    }

    /** Reads a NodeFence from the API server, in every mode. */
    public Optional<NodeFence> liveNodeFence(String name) {
        return live.nodeFence(name);
    }

    /** Lists the workloads whose pod template names the group. Always served from the informer cache. */
    public List<HasMetadata> cachedWorkloads(String namespace, String group) {
        return informers().workloads(namespace, group);
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return mode.isCached()
                ? withOwnWrites(ResourceGroup.class, informers().group(namespace, name))
                : get(ResourceGroup.class, namespace, name, () -> live.group(namespace, name));
    }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) {
        return mode.isCached()
                ? withOwnWrites(ConfigMap.class, informers().groupRecord(namespace, name))
                        .or(() -> shared.nodeRecords.latest(name))
                : shared.nodeRecords.liveSince(name, liveReadsSince())
                        .or(() -> get(ConfigMap.class, namespace, name, () -> fetchConfigMap(namespace, name)));
    }

    /**
     * Like {@link #configMap}, but {@link ReadMode#LIVE_AFTER_EVENT} accepts the latest known version. Use this only for a node on
     * which the group has nothing: no proof rests on that record, and a reservation on a stale one fails.
     */
    public Optional<ConfigMap> latestNodeRecord(String namespace, String name) {
        var acceptsLatest = mode == ReadMode.LIVE_AFTER_EVENT;
        return acceptsLatest && !shared.nodeRecords.needsLiveRead(name)
                ? shared.nodeRecords.latest(name)
                : configMap(namespace, name);
    }

    private Optional<ConfigMap> fetchConfigMap(String namespace, String name) {
        var result = live.configMap(namespace, name);
        shared.nodeRecords.onLiveRead(name, result);
        return result;
    }

    @Override
    public Optional<Node> node(String name) {
        return mode.isCached()
                ? informers().node(name)
                : get(Node.class, null, name,
                        () -> shared.nodes.get(name, cache.nodeReadSince(name), () -> live.node(name)));
    }

    /** Always a new request: the caller tracks when it last saw the node's heartbeat. */
    @Override
    public Optional<Lease> nodeLease(String node) { return live.nodeLease(node); }

    /** Empty in a cached mode, which knows only pods with the group label. A missing pod leads to a live pass. */
    @Override
    public Optional<Pod> pod(String namespace, String name) {
        if (mode.isCached()) {
            return Optional.empty();
        }
        var pod = cache.results().findPod(namespace, name)
                .or(() -> get(Pod.class, namespace, name, () -> live.pod(namespace, name)));
        pod.ifPresent(cache::onLivePod);
        return pod;
    }

    @Override
    public List<Pod> podsWithLabels(String namespace, Map<String, String> labels) {
        var byGroup = labels.keySet().equals(Set.of(Names.GROUP_LABEL));
        var pods = byGroup && mode.isCached()
                ? cache.ownWrites().overlay(Pod.class, informers().pods(namespace, labels.get(Names.GROUP_LABEL)))
                : list(Pod.class, namespace, labels, () -> live.podsWithLabels(namespace, labels));
        if (byGroup) {
            cache.results().onGroupPodsListed(pods);
            if (!mode.isCached()) {
                cache.onLiveGroupPods(pods);
                hasCurrentPods = ReadResults.uids(pods)
                        .equals(ReadResults.uids(informers().pods(namespace, labels.get(Names.GROUP_LABEL))));
            }
        }
        return pods;
    }

    /** Always a new request: the result is slightly stale anyway, and too large to keep. */
    @Override
    public List<Pod> podsBound(String node) { return live.podsBound(node); }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        Supplier<Optional<PersistentVolumeClaim>> fetch = () -> live.persistentVolumeClaim(namespace, name);
        return mode.isCached()
                ? informers().persistentVolumeClaim(namespace, name).or(fetch)
                : get(PersistentVolumeClaim.class, namespace, name, fetch);
    }

    @Override
    public Optional<PersistentVolume> persistentVolume(String name) {
        return get(PersistentVolume.class, null, name, () -> live.persistentVolume(name));
    }

    @Override
    public Optional<VolumeAttachment> volumeAttachment(String name) {
        return get(VolumeAttachment.class, null, name, () -> live.volumeAttachment(name));
    }

    @Override
    public Optional<CSINode> csiNode(String name) {
        return informers().csiNode(name);
    }

    @Override
    public List<DeviceClass> deviceClasses() { return list(DeviceClass.class, null, "", live::deviceClasses); }

    /** The result is kept under another kind, because the ConfigMaps that have an informer are only the records. */
    @Override
    public <T extends HasMetadata> Optional<T> referenced(Class<T> kind, String namespace, String name) {
        return get(HasMetadata.class, namespace, List.of(kind, name),
                () -> live.referenced(kind, namespace, name).map(HasMetadata.class::cast)).map(kind::cast);
    }

    @Override
    public Optional<StatefulSet> statefulSet(String namespace, String name) {
        return workload(StatefulSet.class, namespace, name, () -> live.statefulSet(namespace, name));
    }

    @Override
    public Optional<Deployment> deployment(String namespace, String name) {
        return workload(Deployment.class, namespace, name, () -> live.deployment(namespace, name));
    }

    @Override
    public Optional<ReplicaSet> replicaSet(String namespace, String name) {
        return workload(ReplicaSet.class, namespace, name, () -> live.replicaSet(namespace, name));
    }

    /** Falls back to the API server if the informer lacks the workload, whose template may have lost the group label. */
    private <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name,
            Supplier<Optional<T>> fetch) {
        return get(kind, namespace, name,
                () -> mode.isCached() || mode == ReadMode.LIVE_AFTER_EVENT && hasCurrentPods
                        ? informers().workload(kind, namespace, name).or(fetch)
                        : orCached(fetch, kind, namespace, name));
    }

    /** A pass in {@link ReadMode#LIVE_AFTER_EVENT} relies on the cached workloads too, so they can replace a read that fails. */
    private <T extends HasMetadata> Optional<T> orCached(Supplier<Optional<T>> fetch, Class<T> kind, String namespace,
            String name) {
        try {
            return fetch.get();
        } catch (ApiException e) {
            return Optional.of(informers().workload(kind, namespace, name).orElseThrow(() -> e));
        }
    }

    @Override
    public Optional<Job> job(String namespace, String name) {
        return get(Job.class, namespace, name, () -> live.job(namespace, name));
    }

    @Override
    public List<Job> openJobs(String namespace) {
        return list(Job.class, namespace, "", () -> live.openJobs(namespace));
    }

    @Override
    public List<CronJob> cronJobs(String namespace) {
        return list(CronJob.class, namespace, "", () -> live.cronJobs(namespace));
    }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return get(GenericKubernetesResource.class, namespace, List.of(apiVersion, kind, name),
                () -> live.object(apiVersion, kind, namespace, name));
    }

    @Override
    public List<EndpointSlice> endpointSlices(String namespace, String service) {
        return list(EndpointSlice.class, namespace, service, () -> live.endpointSlices(namespace, service));
    }

    @Override
    public List<Relocation> relocations(String namespace) {
        return list(Relocation.class, namespace, "", () -> live.relocations(namespace));
    }

    @Override
    public List<NodeFence> nodeFences() {
        return mode == ReadMode.LIVE
                ? list(NodeFence.class, null, "",
                        () -> shared.fences.get("", cache.fencesSince(), live::nodeFences))
                : cachedNodeFences();
    }

    /** A live read in both live modes. In {@link ReadMode#LIVE} the list is live, so no further request is needed. */
    @Override
    public Optional<NodeFence> nodeFence(String name) {
        return mode == ReadMode.LIVE_AFTER_EVENT
                ? get(NodeFence.class, null, name, () -> live.nodeFence(name))
                : nodeFences().stream().filter(f -> name.equals(f.getMetadata().getName())).findFirst();
    }

    /** Always served from the informer cache. The NodeFence reconciler reads the methods itself before it fences a node. */
    @Override
    public List<FencingMethod> fencingMethods() { return Unreadable.without(informers().fencingMethods()); }

    @Override
    public List<Event> podEvents(String namespace, String uid) {
        return list(Event.class, namespace, uid, () -> live.podEvents(namespace, uid));
    }

    @Override
    public List<Event> events(String namespace, String kind, String name, String reason) {
        return list(Event.class, namespace, List.of(kind, name, reason),
                () -> live.events(namespace, kind, name, reason));
    }

    private InformerCache informers() { return shared.informers.get(); }

    private <T extends HasMetadata> Optional<T> withOwnWrites(Class<T> kind, Optional<T> cached) {
        return cache.ownWrites().overlay(kind, cached.stream().toList()).stream().findFirst();
    }

    private <T extends HasMetadata> List<T> list(Class<T> kind, String namespace, Object selector,
            Supplier<List<T>> fetch) {
        return cache.read(mode, kind, namespace, selector, fetch);
    }

    /** "Not found" is never reused for a group or node: it may be created before the node record that refers to it is read. */
    private <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, Object selector,
            Supplier<Optional<T>> fetch) {
        var found = list(kind, namespace, selector, () -> fetch.get().stream().toList()).stream().findFirst();
        if (found.isEmpty() && REFERENCED_KINDS.contains(kind)) {
            cache.results().invalidate(new CacheKey(kind, namespace, selector)::equals);
        }
        return found;
    }
}
