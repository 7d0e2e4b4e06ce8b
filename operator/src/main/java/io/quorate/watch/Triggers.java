package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.quorate.api.v1alpha1.FailoverKind;
import io.quorate.api.v1alpha1.FailoverSpec;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.observe.capacity.VolumeDrivers;
import io.quorate.observe.node.Fences;
import io.quorate.observe.node.NodeProblems;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.PodTemplates;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which groups to reconcile after a cache has changed.
 *
 * <p>An idle group is planned from the informer caches. Each cached input must therefore trigger its readers from the
 * event of that same cache. A trigger at the time of a write comes too early: the reader would plan from the old version,
 * find nothing to do, and not be triggered again.
 *
 * <p>Inputs that have no trigger here are covered as follows. The agents' reports trigger through {@code AgentRegistry}.
 * Objects that are not watched (volumes, other pods, referenced objects) and the groups that compete for capacity after a
 * node loss are read again at the requeue that {@code RequeueAfter} asks for while a group waits for them. After a change
 * of leader, JOSDK reconciles every group.
 *
 * <p>The methods are safe to call from several threads, and make no API requests.
 */
public final class Triggers {

    /** How often {@link #flushDeferred} is to be called. */
    static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);

    private static final String BY_NODE = "by-node";

    private final IndexerResourceCache<ResourceGroup> groups;
    private final GroupDependencies dependencies;
    private final PoolTriggers pools;
    private final Supplier<InformerCache> cache;
    private final Consumer<ResourceID> enqueue;

    // A lost node causes a fence and several node record writes for each of its groups. If each of these enqueued all
    // groups of the node, the work would be quadratic, so they are collected here and enqueued once per flush.
    private final Set<String> deferredNodes = ConcurrentHashMap.newKeySet();
    private final Set<String> deferredCapacity = ConcurrentHashMap.newKeySet();
    private final Set<ResourceID> deferredGroups = ConcurrentHashMap.newKeySet();

    /**
     * @param groups the group controller's cache, to which this adds indexes
     * @param enqueue adds a group to the work queue; the group need not exist
     */
    public Triggers(IndexerResourceCache<ResourceGroup> groups, Supplier<InformerCache> cache,
            Consumer<ResourceID> enqueue) {
        this.groups = groups;
        this.dependencies = new GroupDependencies(groups);
        this.pools = new PoolTriggers(groups, cache);
        this.cache = cache;
        this.enqueue = enqueue;
        groups.addIndexer(BY_NODE, Triggers::nodesOf);
    }

    /** The nodes in the group's spec, the owners that are still in force, and the nodes of its instances in doubt. */
    private static List<String> nodesOf(ResourceGroup group) {
        var status = Optional.ofNullable(group.getStatus());
        var listed = Optional.ofNullable(group.getSpec()).map(_ -> Declarations.owners(group)).orElse(List.of())
                .stream();
        var owners = group.owners().stream().map(OwnerStatus::node);
        var inDoubt = status.map(ResourceGroupStatus::inDoubt).orElse(List.of()).stream().map(InDoubt::node);
        return Stream.of(listed, owners, inDoubt, status.map(ResourceGroupStatus::activeNode).stream())
                .flatMap(nodes -> nodes).filter(Objects::nonNull).distinct().toList();
    }

    private Stream<ResourceGroup> groupsOn(String node) {
        return groups.byIndex(BY_NODE, node).stream();
    }

    /** Enqueues all groups of a node, and by the next flush those of which it could become an owner. */
    public void enqueueGroupsOn(String node) {
        groupsOn(node).map(ResourceID::fromResource).forEach(enqueue);
        onCandidate(node);
    }

    /** The next flush enqueues the groups that need a new owner and select the node. */
    public void onCandidate(String node) {
        pools.onChange(node);
    }

    /** Enqueues the other groups that read this one. JOSDK enqueues the group itself. */
    public void onGroup(CacheEvent<ResourceGroup> event) {
        dependencies.affectedBy(event).forEach(enqueue);
    }

    public void onPod(CacheEvent<Pod> event) {
        event.versions().flatMap(p -> groupOf(p).stream()).distinct().forEach(enqueue);
    }

    static Optional<ResourceID> groupOf(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getLabels()).map(labels -> labels.get(Names.GROUP_LABEL))
                .map(name -> new ResourceID(name, pod.getMetadata().getNamespace()));
    }

    public void onGroupRecord(CacheEvent<ConfigMap> event) {
        event.versions().flatMap(record -> record.getMetadata().getOwnerReferences().stream()
                .filter(o -> o.getKind().equals("ResourceGroup"))
                .map(o -> new ResourceID(o.getName(), record.getMetadata().getNamespace()))).distinct()
                .forEach(enqueue);
    }

    /**
     * Only a workload's spec is an input; its status follows its pods, which have their own events. A new workload does not
     * enqueue a group that is meant to run: such a group polls until it is ready, and the first pod is about to enqueue it.
     */
    public void onWorkload(CacheEvent<HasMetadata> event) {
        if (event.changes(w -> Arrays.asList(w.getMetadata().getUid(), w.getMetadata().getGeneration()))) {
            event.versions()
                    .flatMap(w -> PodTemplates.group(w).map(g -> new ResourceID(g, w.getMetadata().getNamespace()))
                            .stream())
                    .distinct().filter(group -> event.before().isPresent() || isStoppedOrPaused(group))
                    .forEach(enqueue);
        }
    }

    private boolean isStoppedOrPaused(ResourceID group) {
        return groups.get(group).map(ResourceGroup::getSpec).map(ResourceGroupSpec::run)
                .filter(run -> run != RunPolicy.Always).isPresent();
    }

    /** A kubelet posts its status every few minutes, and most of these updates change nothing that a plan reads. */
    public void onNode(CacheEvent<Node> event) {
        if (event.changes(Triggers::planInputs)) {
            enqueueGroupsOn(event.latest().getMetadata().getName());
            event.before().ifPresent(pools::onFormerVersion);
        }
    }

    private static List<Object> planInputs(Node node) {
        var taints = node.getSpec().getTaints().stream()
                .map(t -> Arrays.asList(t.getKey(), t.getValue(), t.getEffect())).toList();
        return List.of(Nodes.machine(node), Nodes.ready(node), Nodes.isLeaving(node), NodeProblems.inputs(node),
                Optional.ofNullable(node.getSpec().getUnschedulable()),
                Optional.ofNullable(node.getMetadata().getLabels()), taints,
                Optional.ofNullable(node.getStatus()).map(NodeStatus::getAllocatable));
    }

    /** The groups are enqueued by the next flush, because a node registers all of its drivers at about the same time. */
    public void onCsiNode(CacheEvent<CSINode> event) {
        if (event.changes(VolumeDrivers::registered)) {
            deferredNodes.add(event.latest().getMetadata().getName());
            onCandidate(event.latest().getMetadata().getName());
        }
    }

    public void onClaim(CacheEvent<PersistentVolumeClaim> event) {
        var meta = event.latest().getMetadata();
        cache.get().podsUsing(meta.getNamespace(), meta.getName()).stream().flatMap(pod -> groupOf(pod).stream())
                .distinct().forEach(enqueue);
    }

    /** Call this after the node record cache has been updated. The groups are enqueued by the next flush. */
    public void onNodeRecord(CacheEvent<ConfigMap> event) {
        var change = NodeRecordChange.of(event);
        if (change.stateChanged()) {
            deferredNodes.add(change.node());
            onCandidate(change.node());
        }
        if (change.capacityChanged()) {
            deferredCapacity.add(change.node());
        }
        change.excludedGroups().forEach(deferredGroups::add);
        change.allocationOwners().flatMap(owner -> Stream.concat(Stream.of(owner), dependencies.naming(owner)))
                .forEach(deferredGroups::add);
    }

    /** The groups whose pods the fence covers are enqueued at once, and the other groups that read it by the next flush. */
    public void onFence(CacheEvent<NodeFence> event) {
        var fence = event.latest().getSpec();
        if (fence == null) {
            return;
        }
        var covers = Set.copyOf(Optional.ofNullable(fence.covers()).orElse(List.of()));
        var covered = groupsOn(fence.node())
                .filter(g -> podsOf(g).anyMatch(p -> covers.contains(p.getMetadata().getUid()))).toList();
        covered.stream().map(ResourceID::fromResource).forEach(enqueue);
        if (covered.isEmpty()) {
            // An instance can be in doubt although its pod object is gone.
            enqueueGroupsOn(fence.node());
        } else if (concernsAllGroups(event, fence.node())) {
            deferredNodes.add(fence.node());
        }
    }

    /** A lost node has a fence for each of its groups. Only a few of these describe the node itself to the other groups. */
    private boolean concernsAllGroups(CacheEvent<NodeFence> event, String node) {
        var name = event.latest().getMetadata().getName();
        var hasEnded = event.after().filter(Fences::isCarriedOut).isEmpty();
        return hasEnded || event.versions().anyMatch(Fences::tried)
                || Fences.of(node, cache.get().nodeFences(), Set.of()).stream()
                        .anyMatch(f -> f.getMetadata().getName().equals(name));
    }

    private Stream<Pod> podsOf(ResourceGroup group) {
        return cache.get().pods(group.getMetadata().getNamespace(), group.getMetadata().getName()).stream();
    }

    /** A Relocation's status is written by the group itself, and so is no reason to reconcile the group. */
    public void onRelocation(CacheEvent<Relocation> event) {
        if (event.changes(r -> Arrays.asList(r.getMetadata().getUid(), r.getSpec(),
                r.getMetadata().getDeletionTimestamp()))) {
            event.versions().flatMap(r -> groupOf(r).stream()).distinct().forEach(enqueue);
        }
    }

    static Optional<ResourceID> groupOf(Relocation relocation) {
        return Optional.ofNullable(relocation.getSpec())
                .map(spec -> new ResourceID(spec.group(), relocation.getMetadata().getNamespace()));
    }

    /** Every group reports whether its node can be fenced. Methods change rarely, so all groups are enqueued. */
    public void onFencingMethod(CacheEvent<FencingMethod> event) {
        if (isRelevant(event)) {
            groups.keys().forEach(enqueue);
        }
    }

    /** Whether a method's spec or its readiness has changed, and not only the number of nodes that it selects. */
    static boolean isRelevant(CacheEvent<FencingMethod> event) {
        return event.changes(
                m -> Arrays.asList(m.getMetadata().getUid(), m.getMetadata().getGeneration(), Fences.broken(m)));
    }

    /** Enqueues the groups whose triggers were deferred. */
    public void flushDeferred() {
        drain(deferredNodes, node -> groupsOn(node).map(ResourceID::fromResource).forEach(deferredGroups::add));
        drain(deferredCapacity, node -> groupsOn(node).filter(this::readsCapacity).map(ResourceID::fromResource)
                .forEach(deferredGroups::add));
        deferredGroups.addAll(pools.flush());
        drain(deferredGroups, enqueue);
    }

    private boolean readsCapacity(ResourceGroup group) {
        return Optional.ofNullable(group.getSpec()).map(ResourceGroupSpec::failover).map(FailoverSpec::policy)
                .filter(policy -> policy == FailoverKind.LeastLoaded).isPresent()
                || podsOf(group).anyMatch(p -> !PodRequests.of(p).isEmpty());
    }

    /** Removes each element before it is processed, so that one which is added again meanwhile is not lost. */
    static <T> void drain(Set<T> pending, Consumer<T> action) {
        for (var element : List.copyOf(pending)) {
            pending.remove(element);
            action.accept(element);
        }
    }
}
