package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.InformerCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.objects.ClaimedVolumes;
import io.quorate.port.objects.PodTemplates;
import io.quorate.watch.CacheEvent;
import io.quorate.watch.FakeGroupCache;
import io.quorate.watch.NodeLeaseWatcher;
import io.quorate.watch.Triggers;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One operator's informers, connected to the product's {@link Triggers} as {@code EventSources} connects the real ones. Each
 * kind lags independently, and its watch can stall without an error for up to three minutes.
 */
final class SimulatedInformers implements InformerCache {

    /** The watches that can lag or stall independently. */
    enum Kind {
        GROUPS, RECORDS, PODS, WORKLOADS, NODES, LEASES, FENCES, RELOCATIONS, REMEDIATIONS
    }

    private static final int MAX_STALL_MILLIS = 180_000;

    final NodeLeaseWatcher leases;
    private final World world;
    private final WorkQueue queue;
    private final Supplier<SharedReads> reads;
    private final Triggers triggers;
    private final SimulatedInformer<ResourceGroup> groups;
    private final SimulatedInformer<ConfigMap> records;
    private final SimulatedInformer<Pod> pods;
    private final List<SimulatedInformer<HasMetadata>> workloads;
    private final SimulatedInformer<Node> nodes;
    private final SimulatedInformer<CSINode> csiNodes;
    private final SimulatedInformer<PersistentVolumeClaim> claims;
    private final SimulatedInformer<NodeFence> fences;
    private final SimulatedInformer<Relocation> relocations;
    private final SimulatedInformer<String> remediations;
    private final Map<Kind, List<SimulatedInformer<?>>> byKind = new EnumMap<>(Kind.class);
    private final Map<Kind, Long> stalledUntil = new EnumMap<>(Kind.class);

    /** @param reads holds the cache of node records */
    SimulatedInformers(World world, Heartbeats heartbeats, WorkQueue queue, Supplier<SharedReads> reads) {
        this.world = world;
        this.queue = queue;
        this.reads = reads;
        var server = world.server;
        groups = new SimulatedInformer<>(server.groups, this::onGroup);
        triggers = new Triggers(new FakeGroupCache(groups.cache.values()), () -> this, id -> queue.add(id.getName()));
        leases = new NodeLeaseWatcher(heartbeats, triggers::enqueueGroupsOn);
        records = new SimulatedInformer<>(server.maps, this::onRecord);
        pods = new SimulatedInformer<>(server.pods, triggers::onPod);
        workloads = List.of(workloadInformer(server.statefulSets), workloadInformer(server.deployments),
                workloadInformer(server.replicaSets));
        nodes = new SimulatedInformer<>(server.nodes, triggers::onNode);
        csiNodes = new SimulatedInformer<>(server.csiNodes, triggers::onCsiNode);
        claims = new SimulatedInformer<>(server.claims, triggers::onClaim);
        fences = new SimulatedInformer<>(server.fences, this::onFence);
        relocations = new SimulatedInformer<>(server.relocations, triggers::onRelocation);
        remediations = new SimulatedInformer<>(world.remediated,
                event -> event.after().or(event::before).ifPresent(triggers::enqueueGroupsOn));
        byKind.putAll(Map.of(Kind.GROUPS, List.of(groups), Kind.RECORDS, List.of(records), Kind.PODS,
                List.of(pods, claims),
                Kind.WORKLOADS, List.copyOf(workloads), Kind.NODES, List.of(nodes, csiNodes), Kind.LEASES, List.of(),
                Kind.FENCES, List.of(fences), Kind.RELOCATIONS, List.of(relocations), Kind.REMEDIATIONS,
                List.of(remediations)));
    }

    private SimulatedInformer<HasMetadata> workloadInformer(Map<String, ? extends HasMetadata> objects) {
        return new SimulatedInformer<>(Collections.unmodifiableMap(objects), triggers::onWorkload);
    }

    private void onGroup(CacheEvent<ResourceGroup> event) {
        enqueueItself(event);
        triggers.onGroup(event);
    }

    private void onFence(CacheEvent<NodeFence> event) {
        enqueueItself(event);
        triggers.onFence(event);
    }

    /** JOSDK enqueues the object of a controller at each of its events. */
    private void enqueueItself(CacheEvent<? extends HasMetadata> event) {
        event.after().ifPresent(object -> queue.add(object.getMetadata().getName()));
    }

    private void onRecord(CacheEvent<ConfigMap> event) {
        var record = event.after().or(event::before).orElseThrow();
        if (record.getMetadata().getNamespace().equals(World.SYSTEM)) {
            event.after().ifPresentOrElse(reads.get()::onNodeRecordUpdated,
                    () -> reads.get().onNodeRecordDeleted(record));
            triggers.onNodeRecord(event);
        } else {
            triggers.onGroupRecord(event);
        }
    }

    /** Stalls a watch for a random time. */
    void stall(Kind kind) {
        stall(kind, Duration.ofMillis(world.random.nextInt(MAX_STALL_MILLIS)));
    }

    void stall(Kind kind, Duration duration) { stalledUntil.put(kind, world.millis + duration.toMillis()); }

    void resumeAll() { stalledUntil.clear(); }

    boolean isStalled(Kind kind) { return stalledUntil.getOrDefault(kind, 0L) > world.millis; }

    /**
     * Queues events for the API server's current state. Call this before live reads: a real watch also reports each version
     * that a live read can return, even if the object changes back before the cache catches up.
     */
    void capture() { byKind.values().forEach(informers -> informers.forEach(SimulatedInformer::capture)); }

    /** Delivers the events of the watches that are not stalled. Unless {@code prompt}, a watch is skipped now and then. */
    void deliver(boolean prompt) {
        capture();
        byKind.forEach((kind, informers) -> {
            if (isStalled(kind)) {
                if (kind == Kind.LEASES || informers.stream().anyMatch(SimulatedInformer::isBehind)) {
                    world.occurred.add(Fault.EVENT_NOT_TOLD);
                }
            } else if (prompt || world.random.nextInt(10) < 8) {
                informers.forEach(SimulatedInformer::deliver);
            }
        });
    }

    /** Runs the tasks that {@code EventSources} schedules at fixed intervals. */
    void runTimers() {
        leases.checkForMissedHeartbeats();
        triggers.flushDeferred();
    }

    void onCandidate(String node) { triggers.onCandidate(node); }

    boolean hasRelocations(ResourceGroup group) {
        return relocations.cache.values().stream()
                .anyMatch(r -> r.getSpec().group().equals(group.getMetadata().getName()));
    }

    Optional<String> remediation(String node) {
        return Optional.ofNullable(remediations.cache.get(node)).map(n -> "Remedy " + n);
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return Optional.ofNullable(groups.cache.get(name));
    }

    @Override
    public Optional<ConfigMap> groupRecord(String namespace, String name) {
        return Optional.ofNullable(records.cache.get(name))
                .filter(m -> m.getMetadata().getNamespace().equals(World.NAMESPACE));
    }

    @Override
    public List<Pod> pods(String namespace, String group) {
        return pods.cache.values().stream().filter(p -> group.equals(Controllers.group(p))).toList();
    }

    private Stream<HasMetadata> groupWorkloads() {
        return workloads.stream().flatMap(i -> i.cache.values().stream())
                .filter(w -> PodTemplates.group(w).isPresent());
    }

    @Override
    public <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name) {
        return groupWorkloads().filter(kind::isInstance).map(kind::cast)
                .filter(w -> w.getMetadata().getName().equals(name)).findFirst();
    }

    @Override
    public List<HasMetadata> workloads(String namespace, String group) {
        return groupWorkloads().filter(w -> !(w instanceof ReplicaSet))
                .filter(w -> PodTemplates.group(w).equals(Optional.of(group))).toList();
    }

    @Override
    public Optional<Node> node(String name) { return Optional.ofNullable(nodes.cache.get(name)); }

    @Override
    public Optional<CSINode> csiNode(String name) { return Optional.ofNullable(csiNodes.cache.get(name)); }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return Optional.ofNullable(claims.cache.get(name));
    }

    @Override
    public List<Pod> podsUsing(String namespace, String claim) {
        return pods.cache.values().stream().filter(p -> ClaimedVolumes.names(p).anyMatch(claim::equals)).toList();
    }

    @Override
    public Stream<Node> allNodes() { return nodes.cache.values().stream(); }

    @Override
    public List<Node> controlPlaneNodes() { return List.of(); }

    @Override
    public Optional<NodeFence> nodeFence(String name) { return Optional.ofNullable(fences.cache.get(name)); }

    @Override
    public List<NodeFence> nodeFences() { return List.copyOf(fences.cache.values()); }

    @Override
    public List<FencingMethod> fencingMethods() { return List.copyOf(world.server.methods.values()); }
}
