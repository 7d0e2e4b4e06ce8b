package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.PodTemplateBuilder;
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
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.RelocationSpec;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.FencingApi;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an API server does with preconditions, finalizers, deletions and gates. What is stored is never changed, only
 * replaced; so reads cost nothing.
 */
final class ApiServer implements Api, FencingApi {

    private static final long GRACE_SECONDS = 30;

    final Map<String, ResourceGroup> groups = new TreeMap<>();
    final Map<String, ConfigMap> maps = new TreeMap<>();
    final Map<String, Node> nodes = new TreeMap<>();
    final Map<String, Lease> leases = new TreeMap<>();
    final Map<String, Pod> pods = new LinkedHashMap<>();
    final Map<String, StatefulSet> statefulSets = new TreeMap<>();
    final Map<String, Deployment> deployments = new TreeMap<>();
    final Map<String, ReplicaSet> replicaSets = new TreeMap<>();
    final Map<String, Relocation> relocations = new TreeMap<>();
    final Map<String, NodeFence> fences = new TreeMap<>();
    final Map<String, FencingMethod> methods = new TreeMap<>();
    final Map<String, Job> jobs = new TreeMap<>();
    final Map<String, PersistentVolumeClaim> claims = new TreeMap<>();
    final Map<String, PersistentVolume> volumes = new TreeMap<>();
    final Map<String, CSINode> csiNodes = new TreeMap<>();
    /** The latest event about each pod, by its UID. */
    final Map<String, Event> podEvents = new HashMap<>();
    /** By group, a pod outside it that uses its claim. No simulated kubelet or controller sees these pods. */
    final Map<String, Pod> bystanders = new TreeMap<>();
    /** The ConfigMaps that are not records. */
    final Map<String, ConfigMap> settings = new TreeMap<>();
    /** Whether its admission policies put new pods behind the gate. */
    boolean gating = true;
    /** Whether they have new pods wait for their node's agent. */
    boolean waiting;
    /** Told of every pod that an operator patched, before and after. */
    BiConsumer<Pod, Pod> patched = (before, after) -> {};
    /** Told of every ConfigMap that was written. */
    Consumer<ConfigMap> recorded = map -> {};
    /** Told when somebody is answered as of a moment ago. */
    Runnable outdated = () -> {};
    /** Pods as its cache knows them. */
    private List<Pod> remembered = List.of();
    private final Supplier<Instant> clock;
    private long version;
    private int uids;

    ApiServer(Supplier<Instant> clock) {
        this.clock = clock;
    }

    String newUid(String of) { return of + "-" + ++uids; }

    long version() { return version; }

    String nextVersion() { return Long.toString(++version); }

    String now() { return clock.get().truncatedTo(ChronoUnit.SECONDS).toString(); }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) { return found(groups, name); }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) { return found(maps, name); }

    @Override
    public Optional<Node> node(String name) { return found(nodes, name); }

    @Override
    public Optional<Lease> nodeLease(String node) { return found(leases, node); }

    @Override
    public Optional<Pod> pod(String namespace, String name) { return found(pods, name); }

    @Override
    public Optional<StatefulSet> statefulSet(String namespace, String name) { return found(statefulSets, name); }

    @Override
    public Optional<Deployment> deployment(String namespace, String name) { return found(deployments, name); }

    @Override
    public Optional<ReplicaSet> replicaSet(String namespace, String name) { return found(replicaSets, name); }

    private static <T> Optional<T> found(Map<String, T> all, String name) { return Optional.ofNullable(all.get(name)); }

    @Override
    public List<Pod> podsWithLabels(String namespace, Map<String, String> labels) {
        return Stream.concat(pods.values().stream(), bystanders.values().stream())
                .filter(p -> p.getMetadata().getLabels().entrySet().containsAll(labels.entrySet())).toList();
    }

    @Override
    public List<EndpointSlice> endpointSlices(String namespace, String service) { return List.of(); }

    @Override
    public List<Relocation> relocations(String namespace) { return List.copyOf(relocations.values()); }

    void ask(String group, String to, String awayFrom, int seconds) {
        var request = new Relocation();
        request.setMetadata(new ObjectMetaBuilder().withNamespace(World.NAMESPACE).withName(newUid("move"))
                .withUid(newUid("request")).withGeneration(1L).withCreationTimestamp(now())
                .withResourceVersion(nextVersion()).build());
        request.setSpec(new RelocationSpec(group, to, awayFrom, clock.get().plusSeconds(seconds).toString(), null));
        relocations.put(request.getMetadata().getName(), request);
    }

    @Override
    public void updateStatus(Relocation changed) {
        var before = current(relocations, changed);
        var next = new Relocation();
        next.setMetadata(Copies.of(before.getMetadata(), nextVersion()));
        next.setSpec(before.getSpec());
        next.setStatus(changed.getStatus());
        relocations.put(changed.getMetadata().getName(), next);
    }

    @Override
    public void delete(Relocation relocation) { relocations.remove(relocation.getMetadata().getName()); }

    @Override
    public List<NodeFence> nodeFences() { return List.copyOf(fences.values()); }

    @Override
    public List<FencingMethod> fencingMethods() { return List.copyOf(methods.values()); }

    @Override
    public NodeFence create(NodeFence fence) {
        var name = fence.getMetadata().getName();
        if (fences.containsKey(name)) {
            throw conflict("exists already: " + name);
        }
        fences.put(name, fence(fence.getMetadata().toBuilder().withUid(newUid("fence")).withGeneration(1L)
                .withCreationTimestamp(now()), fence));
        return fences.get(name);
    }

    private NodeFence fence(ObjectMetaBuilder meta, NodeFence like) {
        var next = new NodeFence();
        next.setMetadata(meta.withResourceVersion(nextVersion()).build());
        next.setSpec(like.getSpec());
        next.setStatus(like.getStatus());
        return next;
    }

    /** Its cache learns what has happened. */
    void remember() { remembered = List.copyOf(pods.values()); }

    /** From its cache. */
    @Override
    public List<Pod> podsBound(String node) {
        var known = bound(remembered, node);
        if (!known.equals(bound(pods.values(), node))) {
            outdated.run();
        }
        return Stream.concat(known.stream(), bound(bystanders.values(), node).stream()).toList();
    }

    List<Pod> podsBoundNow(String node) { return bound(pods.values(), node); }

    private static List<Pod> bound(Collection<Pod> pods, String node) {
        return pods.stream().filter(p -> node.equals(p.getSpec().getNodeName())).toList();
    }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return found(claims, name);
    }

    @Override
    public Optional<CSINode> csiNode(String name) { return found(csiNodes, name); }

    @Override
    public List<DeviceClass> deviceClasses() { return List.of(); }

    /** Attaching and detaching are not simulated: a volume counts as attached wherever the operator asks. */
    @Override
    public Optional<VolumeAttachment> volumeAttachment(String name) {
        return Optional.of(new VolumeAttachmentBuilder().withNewMetadata().withName(name)
                .withFinalizers("external-attacher/simulated").endMetadata()
                .withNewSpec().withNewSource().endSource().endSpec().build());
    }

    @Override
    public List<String> volumesInUse(String node) { return List.of(); }

    @Override
    public void replaceVolumesInUse(String node, List<String> expected, List<String> next) {
        throw new UnsupportedOperationException("no node here lists a volume");
    }

    @Override
    public void deleteVolumeAttachment(String name) {}

    @Override
    public Optional<PersistentVolume> persistentVolume(String name) { return found(volumes, name); }

    @Override
    public <T extends HasMetadata> Optional<T> referenced(Class<T> kind, String namespace, String name) {
        return found(settings, name).filter(kind::isInstance).map(kind::cast);
    }

    @Override
    public List<Pod> podsOn(String node) { throw new UnsupportedOperationException("no method here declares nodes"); }

    @Override
    public boolean attached(String node) { throw new UnsupportedOperationException("no method here declares nodes"); }

    void store(Node node) {
        nodes.put(node.getMetadata().getName(), new NodeBuilder(node).editMetadata()
                .withResourceVersion(nextVersion()).endMetadata().build());
    }

    @Override
    public void patchNode(String name, String patch) {
        throw new UnsupportedOperationException("no method here declares nodes");
    }

    @Override
    public Optional<NodeFence> nodeFence(String name) { return found(fences, name); }

    @Override
    public void updateStatus(NodeFence changed) {
        fences.put(changed.getMetadata().getName(),
                fence(current(fences, changed).getMetadata().toBuilder(), changed));
    }

    @Override
    public void delete(NodeFence fence) { fences.remove(fence.getMetadata().getName()); }

    @Override
    public void updateStatus(FencingMethod method) { throw new UnsupportedOperationException("nobody says it here"); }

    @Override
    public void rehearse(Job job) { throw new UnsupportedOperationException("nothing is rehearsed here"); }

    @Override
    public void rehearse(GenericKubernetesResource object) {
        throw new UnsupportedOperationException("nothing is rehearsed here");
    }

    @Override
    public Optional<PodTemplate> podTemplate(String namespace, String name) {
        return Optional.of(new PodTemplateBuilder().withNewTemplate().withNewSpec().addNewContainer().withName("fence")
                .endContainer().endSpec().endTemplate().build());
    }

    @Override
    public List<Job> openJobs(String namespace) { return List.of(); }

    @Override
    public List<CronJob> cronJobs(String namespace) { return List.of(); }

    @Override
    public Optional<Job> job(String namespace, String name) { return found(jobs, name); }

    @Override
    public void create(Job job) {
        if (jobs.putIfAbsent(job.getMetadata().getName(), job) != null) {
            throw conflict("exists already: " + job.getMetadata().getName());
        }
    }

    @Override
    public void delete(Job job) { jobs.remove(job.getMetadata().getName()); }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return Optional.empty();
    }

    @Override
    public List<GenericKubernetesResource> objects(String apiVersion, String kind) { return List.of(); }

    @Override
    public void create(GenericKubernetesResource object) { throw notFound(object.getKind()); }

    @Override
    public void delete(GenericKubernetesResource object) { throw notFound(object.getKind()); }

    @Override
    public ResourceGroup updateStatus(ResourceGroup changed) {
        var before = current(groups, changed);
        var next = new ResourceGroup();
        next.setMetadata(Copies.of(before.getMetadata(), nextVersion()));
        next.setSpec(before.getSpec());
        next.setStatus(changed.getStatus());
        groups.put(changed.getMetadata().getName(), next);
        return next;
    }

    @Override
    public ConfigMap create(ConfigMap map) {
        if (maps.containsKey(map.getMetadata().getName())) {
            throw conflict("exists already: " + map.getMetadata().getName());
        }
        var meta = Copies.of(map.getMetadata());
        meta.setUid(newUid("map"));
        meta.setResourceVersion(nextVersion());
        return put(Copies.with(map, meta));
    }

    @Override
    public ConfigMap update(ConfigMap map) {
        var before = current(maps, map).getMetadata();
        var meta = Copies.of(map.getMetadata(), nextVersion());
        meta.setUid(before.getUid());
        meta.setDeletionTimestamp(before.getDeletionTimestamp());
        var written = put(Copies.with(map, meta));
        if (meta.getDeletionTimestamp() != null && meta.getFinalizers().isEmpty()) {
            maps.remove(meta.getName());
        }
        return written;
    }

    private ConfigMap put(ConfigMap map) {
        maps.put(map.getMetadata().getName(), map);
        recorded.accept(map);
        return map;
    }

    private static <T extends HasMetadata> T current(Map<String, T> all, T changed) {
        var name = changed.getMetadata().getName();
        var before = all.get(name);
        if (before == null) {
            throw notFound(name);
        }
        var seen = changed.getMetadata();
        // As the real one does, it takes a write that names no version.
        if (seen.getResourceVersion() != null
                && !seen.getResourceVersion().equals(before.getMetadata().getResourceVersion())
                || seen.getUid() != null && !seen.getUid().equals(before.getMetadata().getUid())) {
            throw conflict("has changed: " + name);
        }
        return before;
    }

    @Override
    public void create(Event event) {}

    @Override
    public void updateDryRun(Pod pod) {}

    @Override
    public <T extends HasMetadata> Optional<T> untrimmed(Class<T> kind, String namespace, String name) {
        return Stream.<HasMetadata>of(pods.get(name), statefulSets.get(name), deployments.get(name))
                .filter(kind::isInstance).map(kind::cast).findFirst();
    }

    @Override
    public Pod createDryRun(Pod pod) {
        return gating
                ? Copies.with(pod, new PodSpecBuilder(pod.getSpec()).addNewSchedulingGate(Names.GATE).build())
                : pod;
    }

    @Override
    public Optional<Pod> patchPod(String namespace, String name, String patch) {
        var before = pods.get(name);
        if (before == null) {
            throw notFound(name);
        }
        var after = JsonPatch.apply(before, patch);
        validate(before, after);
        patched.accept(before, after);
        return Optional.of(store(after));
    }

    private static void validate(Pod before, Pod after) {
        var added = after.getMetadata().getFinalizers().stream()
                .anyMatch(f -> !before.getMetadata().getFinalizers().contains(f));
        if (added && before.getMetadata().getDeletionTimestamp() != null) {
            throw forbidden("no new finalizers can be added if the object is being deleted");
        }
        if (!before.getSpec().getSchedulingGates().containsAll(after.getSpec().getSchedulingGates())) {
            throw forbidden("scheduling gates can only be removed");
        }
        if (before.getSpec().getSchedulingGates().isEmpty()
                && !Objects.equals(before.getSpec().getAffinity(), after.getSpec().getAffinity())) {
            throw forbidden("affinity can only be changed while the pod is gated");
        }
    }

    /** The operator either marks the pod as failed, or removes its finalizer. */
    @Override
    public void patchPodStatus(String namespace, String name, String patch) {
        if (!patch.contains("/status/")) {
            patchPod(namespace, name, patch);
            return;
        }
        var before = pod(namespace, name).orElseThrow(() -> notFound(name));
        store(Shapes.givenUp(JsonPatch.apply(before, JsonPatch.without(patch, "op", "add")), now()));
    }

    @Override
    public List<Event> podEvents(String namespace, String uid) {
        return Stream.ofNullable(podEvents.get(uid)).toList();
    }

    @Override
    public List<Event> events(String namespace, String kind, String name, String reason) { return List.of(); }

    @Override
    public void annotate(String kind, String namespace, String name, String annotation, String value) {
        throw new UnsupportedOperationException("every pod is taken here");
    }

    @Override
    public Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong grace) {
        var pod = pods.get(name);
        if (pod == null) {
            throw notFound(name);
        }
        var meta = pod.getMetadata();
        if (uid != null && !uid.equals(meta.getUid())
                || resourceVersion != null && !resourceVersion.equals(meta.getResourceVersion())) {
            throw conflict("precondition failed: " + name);
        }
        return Optional.of(delete(pod, grace));
    }

    /** Graceful unless the pod is bound to no node, is over, or no grace is left; a second delete may shorten it. */
    Pod delete(Pod pod, OptionalLong asked) {
        var meta = pod.getMetadata();
        var phase = pod.getStatus().getPhase();
        var over = phase.equals("Failed") || phase.equals("Succeeded");
        var grace = pod.getSpec().getNodeName() == null || over ? 0 : asked.orElse(GRACE_SECONDS);
        if (meta.getDeletionTimestamp() != null && meta.getDeletionGracePeriodSeconds() <= grace) {
            return pod;
        }
        var at = meta.getDeletionTimestamp() == null ? now() : meta.getDeletionTimestamp();
        return store(Copies.with(pod, m -> {
            m.setDeletionTimestamp(at);
            m.setDeletionGracePeriodSeconds(grace);
        }));
    }

    /** Stores a pod under a new version, unless with this change nothing holds its object any more. */
    Pod store(Pod pod) {
        var meta = pod.getMetadata();
        if (meta.getDeletionTimestamp() != null && meta.getDeletionGracePeriodSeconds() == 0
                && meta.getFinalizers().isEmpty()) {
            pods.remove(meta.getName());
            return pod;
        }
        meta.setResourceVersion(nextVersion());
        pods.put(meta.getName(), pod);
        return pod;
    }

    /** The scheduler's word; refused for a pod that is gated, deleted, or bound already. */
    void bind(Pod pod, String node) {
        if (open(pod) && pod.getMetadata().getDeletionTimestamp() == null && pod.getSpec().getNodeName() == null) {
            store(Copies.with(pod, new PodSpecBuilder(pod.getSpec()).withNodeName(node).build()));
        }
    }

    static boolean open(Pod pod) {
        for (var gate : pod.getSpec().getSchedulingGates()) {
            if (gate.getName().equals(Names.GATE)) {
                return false;
            }
        }
        return true;
    }

    private static ApiException conflict(String why) { return new ApiException(409, false, why, null); }

    private static ApiException notFound(String name) { return new ApiException(404, false, "none: " + name, null); }

    private static ApiException forbidden(String why) { return new ApiException(422, true, why, null); }
}
