package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.InformerCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.record.ClusterRecords;
import io.quorate.report.Events;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the operator's informers and timers, connects their events to {@link Triggers}, and gives access to their
 * caches. Register the controllers first, then call {@link #watchNodeRecords}, start JOSDK, and call {@link #start}.
 */
public final class EventSources implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventSources.class);
    /** Selects pods with a non-empty group label. Charts that cannot remove a label set it to the empty string. */
    private static final String GROUP_PODS = Names.GROUP_LABEL + "," + Names.GROUP_LABEL + "!=";
    private static final String BY_GROUP = "by-group";

    private final KubernetesClient client;
    private final Settings settings;
    /** Two threads, so that a request that hangs does not delay the detection of missed heartbeats. */
    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(2,
            Thread.ofPlatform().daemon().name("heartbeats-", 0).factory());
    private final NodeLeaseWatcher leases;
    private final ApiServerProbe probe;
    private final OrphanPods orphanPods;
    private final Membership membership;
    private final AnnouncedReboots remediations;
    private final GroupEventSource groupQueue = new GroupEventSource(this::onGroup);
    private final SimpleInboundEventSource<FencingMethod> methodQueue = new SimpleInboundEventSource<>("selection");
    private final SimpleInboundEventSource<Relocation> relocationQueue = new SimpleInboundEventSource<>("groups");
    private final List<SharedIndexInformer<?>> plainInformers = new CopyOnWriteArrayList<>();

    // JOSDK supplies the controllers' caches when the controllers are registered.
    private final AtomicReference<Triggers> triggers = new AtomicReference<>();
    private final AtomicReference<JosdkInformerCache> cache = new AtomicReference<>();
    private final AtomicReference<InformerEventSource<Relocation, ResourceGroup>> relocations = new AtomicReference<>();
    private final AtomicReference<IndexerResourceCache<FencingMethod>> fencingMethods = new AtomicReference<>();

    public EventSources(KubernetesClient client, Settings settings, Heartbeats heartbeats, Events events,
            ClusterRecords clusterRecords) {
        this.client = client;
        this.settings = settings;
        leases = new NodeLeaseWatcher(heartbeats, this::enqueueGroupsOn);
        probe = new ApiServerProbe(client, heartbeats, scheduler);
        orphanPods = new OrphanPods(events, scheduler);
        membership = new Membership(clusterRecords, scheduler, this::nodes, this::enqueueFencingMethods);
        remediations = new AnnouncedReboots(client, settings.namespace(), this::enqueueGroupsOn);
    }

    /** The event sources of the group controller. */
    public List<EventSource<?, ResourceGroup>> forGroups(EventSourceContext<ResourceGroup> context) {
        var groups = context.getPrimaryCache();
        var on = new Triggers(groups, this::cache, groupQueue::propagateEvent);
        triggers.set(on);
        var pods = new CacheEventSource<>(
                InformerStores.namespaced(Pod.class, "pods", settings).withLabelSelector(GROUP_PODS), context,
                this::onPod);
        var records = new CacheEventSource<>(InformerStores.namespaced(ConfigMap.class, "records", settings)
                .withLabelSelector(Names.RECORD_LABEL + "=group"), context, on::onGroupRecord);
        var workloads = WorkloadInformers.of(context, settings, on::onWorkload);
        var nodes = new CacheEventSource<>(InformerStores.clusterScoped(Node.class, "nodes"), context, this::onNode);
        var fences = new CacheEventSource<>(InformerStores.clusterScoped(NodeFence.class, "fences"), context,
                this::onFence);
        var methods = new CacheEventSource<>(InformerStores.clusterScoped(FencingMethod.class, "methods"), context,
                this::onFencingMethod);
        var requests = new CacheEventSource<>(InformerStores.namespaced(Relocation.class, "relocations", settings),
                context, on::onRelocation);
        var storage = StorageInformers.of(context, settings, this::onClaim, on::onCsiNode);
        requests.addIndexer(BY_GROUP, r -> Triggers.groupOf(r).map(GroupDependencies::key).stream().toList());
        relocations.set(requests);
        cache.set(new JosdkInformerCache(settings.namespace(), groups, pods, records, workloads, nodes, fences, methods,
                storage));
        return Stream.concat(workloads.sources().stream(),
                Stream.of(requests, pods, records, nodes, fences, methods, storage.claims(), storage.csiNodes(),
                        groupQueue))
                .toList();
    }

    /** Enqueues all fencing methods when a node is added, removed, relabelled or rebooted. */
    public EventSource<?, FencingMethod> forFencingMethods(EventSourceContext<FencingMethod> context) {
        fencingMethods.set(context.getPrimaryCache());
        return methodQueue;
    }

    /** Enqueues the Relocations of a group when the group is deleted, because the group no longer updates them. */
    public EventSource<?, Relocation> forRelocations() {
        return relocationQueue;
    }

    /**
     * Whether the caches that the triggers query can be used. Earlier events need no trigger, because JOSDK reconciles every
     * object once all event sources have started.
     */
    private boolean isStarted() {
        return groupQueue.isRunning() && cache.get().pods().isRunning() && relocations.get().isRunning();
    }

    private void onFence(CacheEvent<NodeFence> event) {
        if (isStarted()) {
            triggers.get().onFence(event);
        }
    }

    private void onClaim(CacheEvent<PersistentVolumeClaim> event) {
        if (isStarted()) {
            triggers.get().onClaim(event);
        }
    }

    private void onGroup(CacheEvent<ResourceGroup> event) {
        if (!isStarted()) {
            return;
        }
        triggers.get().onGroup(event);
        if (event.after().isEmpty()) {
            relocationsOf(event.latest()).stream().map(ResourceID::fromResource)
                    .forEach(relocationQueue::propagateEvent);
        }
    }

    private void onPod(CacheEvent<Pod> event) {
        triggers.get().onPod(event);
        orphanPods.seen(event.latest(), p -> Triggers.groupOf(p).flatMap(cache.get().groups()::get).isPresent());
    }

    private void onNode(CacheEvent<Node> event) {
        triggers.get().onNode(event);
        membership.changed();
    }

    private void onFencingMethod(CacheEvent<FencingMethod> event) {
        triggers.get().onFencingMethod(event);
        if (Triggers.isRelevant(event)) {
            remediations.methods();
        }
    }

    private void enqueueGroupsOn(String node) { triggers.get().enqueueGroupsOn(node); }

    private void enqueueFencingMethods() {
        Optional.ofNullable(fencingMethods.get()).stream().flatMap(IndexerResourceCache::keys)
                .forEach(methodQueue::propagateEvent);
    }

    /** Enqueues the groups that need a new owner and select the node. */
    public void onCandidate(String node) {
        triggers.get().onCandidate(node);
    }

    /** Adds a group to the work queue. */
    public void enqueue(String namespace, String name) {
        groupQueue.propagateEvent(new ResourceID(name, namespace));
    }

    /** Starts the informer for node records, which keeps the given cache up to date. */
    public void watchNodeRecords(SharedReads reads) {
        plainInformers.add(PlainInformers.start(
                client.configMaps().inNamespace(settings.namespace()).withLabel(Names.RECORD_LABEL, "node"), event -> {
                    event.after().ifPresentOrElse(reads::onNodeRecordUpdated,
                            () -> reads.onNodeRecordDeleted(event.latest()));
                    if (isStarted()) {
                        triggers.get().onNodeRecord(event);
                    }
                }));
    }

    /** Starts the informers for node Leases and remediation objects, the API server probe, and the timers. */
    public void start() {
        plainInformers.add(PlainInformers.start(client.leases().inNamespace(NodeLeaseWatcher.NAMESPACE),
                leases::onLease));
        repeat(leases::checkForMissedHeartbeats, NodeLeaseWatcher.CHECK_INTERVAL);
        repeat(() -> triggers.get().flushDeferred(), Triggers.FLUSH_INTERVAL);
        probe.start();
        remediations.start();
    }

    /** Runs a task that enqueues groups, until these event sources are closed. */
    public void repeat(Runnable task, Duration interval) {
        var _ = scheduler.scheduleWithFixedDelay(() -> {
            try {
                task.run();
            } catch (RuntimeException e) { // A scheduled task that throws is never run again.
                LOG.error("Cannot enqueue the groups of a changed node because of a bug in Quorate; continuing", e);
            }
        }, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The informer caches. They exist once the group controller is registered. */
    public InformerCache cache() {
        return cache.get();
    }

    /** All cached groups. */
    public List<ResourceGroup> groups() { return cache.get().groups().list().toList(); }

    /** All cached fencing methods, including those of other installations. */
    public List<FencingMethod> fencingMethods() {
        return Optional.ofNullable(fencingMethods.get()).map(m -> m.list().toList()).orElse(List.of());
    }

    /** All cached nodes; empty until their informer has started. */
    public List<Node> nodes() {
        return Optional.ofNullable(cache.get()).map(JosdkInformerCache::nodes).filter(InformerEventSource::isRunning)
                .map(m -> m.list().toList()).orElse(List.of());
    }

    /** Whether the cache holds any Relocation for the group. */
    public boolean hasRelocations(ResourceGroup group) {
        return !relocationsOf(group).isEmpty();
    }

    private List<Relocation> relocationsOf(ResourceGroup group) {
        return relocations.get().byIndex(BY_GROUP, GroupDependencies.key(ResourceID.fromResource(group)));
    }

    /** The cached remediation object by which another controller or a user is about to reboot or power off the node. */
    public Optional<String> remediation(String node) {
        return remediations.of(node);
    }

    /** The time since the API server was last probed, successfully or not; zero before the first probe. */
    public Duration sinceLastProbe() {
        return probe.sinceLastAttempt();
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        remediations.close();
        plainInformers.forEach(SharedIndexInformer::close);
    }
}
