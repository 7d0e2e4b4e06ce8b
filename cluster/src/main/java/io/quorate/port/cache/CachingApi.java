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
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.Unreadable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The API server as one look at a group sees it: asked once for each thing, and after a write not for what it has just
 * answered. A write that fails ends that, as the world has moved on. In a glance it is asked only for what nobody watches.
 */
public final class CachingApi implements Api {

    private static final ScopedValue<ReconcileCache> LOOK = ScopedValue.newInstance();

    private final Api api;
    private final Supplier<InformerCache> watched;
    private final LongSupplier nanoTime;
    private final NodeRecordCache nodeRecords;
    private final SingleFlight<Optional<Node>> nodes;
    private final SingleFlight<List<NodeFence>> fences;

    /** @param nanoTime the operator's monotonic clock */
    public CachingApi(Api api, Supplier<InformerCache> watched, LongSupplier nanoTime) {
        this.api = api;
        this.watched = watched;
        this.nanoTime = nanoTime;
        nodeRecords = new NodeRecordCache(nanoTime);
        nodes = new SingleFlight<>(nanoTime);
        fences = new SingleFlight<>(nanoTime);
    }

    /** Nothing is known yet. */
    public ReconcileCache begin() {
        return new ReconcileCache(nanoTime);
    }

    /** Does a part of a look, knowing what was answered in it so far. */
    public <T> T within(ReconcileCache look, Supplier<T> part) {
        return ScopedValue.where(LOOK, look).call(part::get);
    }

    /** Whether what is decided rests on what the watches have told. */
    public boolean glances() {
        return answers().glances();
    }

    /** Goes on with a look that came to its end just now, for something that was told since; returns whether it does. */
    public boolean goOn() {
        return answers().goOn(this::changed);
    }

    private boolean changed(HasMetadata known) {
        var meta = known.getMetadata();
        var told = switch (known) {
            case ResourceGroup _ -> watched.get().group(meta.getNamespace(), meta.getName());
            case Node _ -> watched.get().node(meta.getName());
            case ConfigMap m when NodeRecordCache.has(m) -> nodeRecords.latest(meta.getName());
            case ConfigMap _ -> watched.get().groupRecord(meta.getNamespace(), meta.getName());
            default -> Optional.<HasMetadata>empty();
        };
        return told.filter(t -> ReconcileCache.version(t) <= ReconcileCache.version(known)).isEmpty();
    }

    /** Whether what is decided rests on nothing that a watch has told. */
    public boolean asks() {
        return !answers().glances() && !answers().trusting();
    }

    /** Pods and nodes are as of then, or later. */
    public long since() { return answers().since(); }

    /** Silent nodes, and what other groups may have changed, were asked for then, or later. */
    public long asked() {
        return answers().asked();
    }

    private ReconcileCache answers() { return LOOK.isBound() ? LOOK.get() : begin(); }

    private <T> T write(Supplier<T> write) {
        try {
            return write.get();
        } catch (ApiException e) {
            answers().look();
            throw e;
        }
    }

    private void write(Runnable write) {
        write(() -> {
            write.run();
            return null;
        });
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return answers().glances()
                ? answers().latest(ResourceGroup.class, watched.get().group(namespace, name).stream().toList()).stream()
                        .findFirst()
                : answers().one(ResourceGroup.class, namespace, name, () -> api.group(namespace, name));
    }

    /** Whether no operator has said anything of the group yet: it is new. What stands there then is the API server's word. */
    public boolean unseen(String namespace, String name) {
        return watched.get().group(namespace, name)
                .filter(g -> g.getStatus() == null || g.getStatus().observedGeneration() == null).isPresent();
    }

    /** What makes the pods of a group that has had none, as last heard. */
    public List<HasMetadata> workloads(String namespace, String group) {
        return watched.get().workloads(namespace, group);
    }

    @Override
    public ResourceGroup updateStatus(ResourceGroup group) {
        var written = write(() -> api.updateStatus(group));
        answers().untold(written);
        return written;
    }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) {
        return answers().glances()
                ? answers().latest(ConfigMap.class, watched.get().groupRecord(namespace, name).stream().toList())
                        .stream().findFirst().or(() -> nodeRecords.latest(name))
                : nodeRecords.asked(name, since()).or(() -> answers().one(ConfigMap.class, namespace, name, () -> {
                    var read = api.configMap(namespace, name);
                    nodeRecords.read(name, read);
                    return read;
                }));
    }

    /** A watch tells of a node's record. */
    public void told(ConfigMap nodeRecord) {
        nodeRecords.told(nodeRecord);
    }

    /** A watch tells that a node's record is gone. */
    public void gone(ConfigMap nodeRecord) {
        nodeRecords.gone(nodeRecord);
    }

    @Override
    public ConfigMap create(ConfigMap map) {
        return wrote(map, () -> api.create(map));
    }

    @Override
    public ConfigMap update(ConfigMap map) {
        return wrote(map, () -> api.update(map));
    }

    /** Many groups write to one node's record: who was overtaken there goes on from how it is now. */
    private ConfigMap wrote(ConfigMap map, Supplier<ConfigMap> write) {
        if (!NodeRecordCache.has(map)) {
            var written = write(write);
            answers().untold(written);
            return written;
        }
        try {
            var written = nodeRecords.write(map, write);
            answers().wrote(written);
            return written;
        } catch (ApiException e) {
            if (e.overtaken()) {
                answers().forget(map);
            } else {
                answers().look();
            }
            throw e;
        }
    }

    @Override
    public Optional<Node> node(String name) {
        return answers().glances()
                ? watched.get().node(name)
                : answers().one(Node.class, null, name,
                        () -> nodes.get(name, since(), () -> api.node(name)));
    }

    /** Asked each time: who asks knows when he has heard of the node. */
    @Override
    public Optional<Lease> nodeLease(String node) {
        return api.nodeLease(node);
    }

    /** At a glance there are none but those with the group's label: whoever misses one looks for it. */
    @Override
    public Optional<Pod> pod(String namespace, String name) {
        return answers().glances()
                ? Optional.empty()
                : answers().pod(namespace, name, () -> api.pod(namespace, name));
    }

    @Override
    public List<Pod> podsWithLabels(String namespace, Map<String, String> labels) {
        if (!labels.keySet().equals(Set.of(Names.GROUP_LABEL))) {
            return answers().all(Pod.class, namespace, labels, () -> api.podsWithLabels(namespace, labels));
        }
        return answers().noted(answers().glances()
                ? answers().latest(Pod.class, watched.get().pods(namespace, labels.get(Names.GROUP_LABEL)))
                : answers().all(Pod.class, namespace, labels, () -> api.podsWithLabels(namespace, labels)));
    }

    @Override
    public Optional<Pod> patchPod(String namespace, String name, String jsonPatch) {
        return wrote(write(() -> api.patchPod(namespace, name, jsonPatch)));
    }

    private Optional<Pod> wrote(Optional<Pod> pod) {
        pod.ifPresentOrElse(answers()::untold, () -> answers().forget(Pod.class));
        return pod;
    }

    @Override
    public void patchPodStatus(String namespace, String name, String jsonPatch) {
        write(() -> api.patchPodStatus(namespace, name, jsonPatch));
        answers().forget(Pod.class);
        answers().forgetNodes(Optional.empty());
    }

    @Override
    public Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong graceSeconds) {
        var deleted = wrote(write(() -> api.deletePod(namespace, name, uid, resourceVersion, graceSeconds)));
        // Without grace goes what has proven to have stopped: in which boot it was deleted is noted.
        if (!graceSeconds.equals(OptionalLong.of(0))) {
            answers().forgetNodes(deleted.map(p -> p.getSpec().getNodeName()));
        }
        return deleted;
    }

    /** Asked each time: they are as of a moment ago anyway, and too many to be kept. */
    @Override
    public List<Pod> podsBound(String node) { return api.podsBound(node); }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return answers().one(PersistentVolumeClaim.class, namespace, name,
                () -> api.persistentVolumeClaim(namespace, name));
    }

    @Override
    public Optional<VolumeAttachment> volumeAttachment(String name) {
        return answers().one(VolumeAttachment.class, null, name, () -> api.volumeAttachment(name));
    }

    @Override
    public void deleteVolumeAttachment(String name) { api.deleteVolumeAttachment(name); }

    @Override
    public Optional<PersistentVolume> persistentVolume(String name) {
        return answers().one(PersistentVolume.class, null, name, () -> api.persistentVolume(name));
    }

    @Override
    public Optional<StatefulSet> statefulSet(String namespace, String name) {
        return workload(StatefulSet.class, namespace, name, () -> api.statefulSet(namespace, name));
    }

    @Override
    public Optional<Deployment> deployment(String namespace, String name) {
        return workload(Deployment.class, namespace, name, () -> api.deployment(namespace, name));
    }

    /** Which the API server is asked for where its watch tells of none: the template may have lost its label. */
    private <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name,
            Supplier<Optional<T>> ask) {
        return answers().one(kind, namespace, name,
                () -> (answers().glances() ? watched.get().workload(kind, namespace, name) : Optional.<T>empty())
                        .or(ask));
    }

    @Override
    public Optional<Job> job(String namespace, String name) {
        return answers().one(Job.class, namespace, name, () -> api.job(namespace, name));
    }

    @Override
    public List<Job> openJobs(String namespace) {
        return answers().all(Job.class, namespace, "", () -> api.openJobs(namespace));
    }

    @Override
    public List<CronJob> cronJobs(String namespace) {
        return answers().all(CronJob.class, namespace, "", () -> api.cronJobs(namespace));
    }

    @Override
    public Optional<ReplicaSet> replicaSet(String namespace, String name) {
        return workload(ReplicaSet.class, namespace, name, () -> api.replicaSet(namespace, name));
    }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return answers().all(GenericKubernetesResource.class, namespace, List.of(apiVersion, kind, name),
                () -> api.object(apiVersion, kind, namespace, name).stream().toList()).stream().findFirst();
    }

    @Override
    public List<EndpointSlice> endpointSlices(String namespace, String service) {
        return answers().all(EndpointSlice.class, namespace, service, () -> api.endpointSlices(namespace, service));
    }

    @Override
    public List<Relocation> relocations(String namespace) {
        return answers().all(Relocation.class, namespace, "", () -> api.relocations(namespace));
    }

    @Override
    public void updateStatus(Relocation relocation) {
        write(() -> api.updateStatus(relocation));
        answers().forget(Relocation.class);
    }

    @Override
    public void delete(Relocation relocation) {
        write(() -> api.delete(relocation));
        answers().forget(Relocation.class);
    }

    @Override
    public List<NodeFence> nodeFences() {
        return !asks()
                ? Unreadable.without(watched.get().nodeFences())
                : answers().all(NodeFence.class, null, "",
                        () -> fences.get("", answers().fencesSince(), api::nodeFences));
    }

    /** In a look, as it is now. */
    @Override
    public Optional<NodeFence> nodeFence(String name) {
        return !answers().glances() && answers().trusting()
                ? answers().one(NodeFence.class, null, name, () -> api.nodeFence(name))
                : nodeFences().stream().filter(f -> name.equals(f.getMetadata().getName())).findFirst();
    }

    @Override
    public void create(NodeFence fence) {
        write(() -> api.create(fence));
        answers().fenceMade();
    }

    /** Who is to fence a node asks for them itself. */
    @Override
    public List<FencingMethod> fencingMethods() { return Unreadable.without(watched.get().fencingMethods()); }

    @Override
    public void create(Event event) { api.create(event); }

    @Override
    public Pod createDryRun(Pod pod) { return api.createDryRun(pod); }

    @Override
    public List<Event> events(String namespace, String kind, String name, String reason) {
        return answers().all(Event.class, namespace, List.of(kind, name, reason),
                () -> api.events(namespace, kind, name, reason));
    }

    /** Its controller does something at once. */
    @Override
    public void annotate(String kind, String namespace, String name, String annotation, String value) {
        write(() -> api.annotate(kind, namespace, name, annotation, value));
        answers().look();
    }
}
