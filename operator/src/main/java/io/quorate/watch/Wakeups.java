package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.AfterGroupSpec;
import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.NodeFenceSpec;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.config.Settings;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.heartbeat.Silence;
import io.quorate.observe.node.Fences;
import io.quorate.port.InformerCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.record.ClusterRecords;
import io.quorate.report.Events;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When to look at a group: its pods, its record, one of its nodes has changed, or a node has fallen silent or is heard
 * again. Only groups that list the node are woken; a Lease that is renewed as ever wakes nobody.
 */
public final class Wakeups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Wakeups.class);
    /** Charts that cannot take a label away leave an empty one. */
    private static final String OF_A_GROUP = Names.GROUP_LABEL + "," + Names.GROUP_LABEL + "!=";
    private static final String BY_NODE = "by-node";
    private static final String BY_NEIGHBOUR = "by-neighbour";
    private static final String NODE_LEASES = "kube-node-lease";
    private static final Duration CONTACT = Duration.ofSeconds(2);
    private static final ListOptions ONE = new ListOptionsBuilder().withLimit(1L).build();

    private final KubernetesClient client;
    private final Settings settings;
    private final Heartbeats heartbeats;
    private final Silence silence;
    private final OrphanPods strays;
    private final ClusterRecords clusterRecords;
    private final SimpleInboundEventSource<ResourceGroup> heard = new SimpleInboundEventSource<>("heartbeats");
    private final SimpleInboundEventSource<FencingMethod> selection = new SimpleInboundEventSource<>("selection");
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2,
            Thread.ofPlatform().daemon().name("heartbeats-", 0).factory());
    private final AtomicReference<IndexerResourceCache<FencingMethod>> fencingMethods = new AtomicReference<>();
    private final AtomicReference<JosdkInformerCache> told = new AtomicReference<>();
    /** Nodes whose fences have changed, of which not all groups have heard. */
    private final Set<String> fenced = ConcurrentHashMap.newKeySet();
    private final AnnouncedReboots remediations;
    private IndexerResourceCache<ResourceGroup> groups;
    private InformerEventSource<Relocation, ResourceGroup> relocations;
    private final AtomicReference<SharedIndexInformer<Lease>> leases = new AtomicReference<>();
    private final AtomicReference<SharedIndexInformer<ConfigMap>> nodeRecords = new AtomicReference<>();
    private volatile Optional<Long> asked = Optional.empty();

    public Wakeups(KubernetesClient client, Settings settings, Heartbeats heartbeats, Events events,
            ClusterRecords clusterRecords) {
        this.client = client;
        this.settings = settings;
        this.clusterRecords = clusterRecords;
        this.strays = new OrphanPods(events, clock);
        this.heartbeats = heartbeats;
        this.silence = new Silence(heartbeats);
        this.remediations = new AnnouncedReboots(client, settings.namespace(), this::wake);
    }

    public List<EventSource<?, ResourceGroup>> sources(EventSourceContext<ResourceGroup> context) {
        groups = context.getPrimaryCache();
        groups.addIndexer(BY_NODE, Wakeups::concerned);
        groups.addIndexer(BY_NEIGHBOUR, g -> named(g).map(Wakeups::key).toList());
        var pods = InformerStores.listening(Pod.class).withName("pods")
                .withLabelSelector(OF_A_GROUP)
                .withSecondaryToPrimaryMapper(this::groupOf).withNamespacesInheritedFromController()
                .withItemStore(InformerStores.store(settings)).build();
        var records = InformerStores.listening(ConfigMap.class).withName("records")
                .withLabelSelector(Names.RECORD_LABEL + "=group")
                .withSecondaryToPrimaryMapper(Wakeups::owner).withNamespacesInheritedFromController()
                .withItemStore(InformerStores.store(settings)).build();
        relocations = relocations(context);
        var told = new JosdkInformerCache(settings.namespace(), groups, new InformerEventSource<>(pods, context),
                new InformerEventSource<>(records, context), WorkloadInformers.of(context, settings), nodes(context),
                fences(context), methods(context));
        this.told.set(told);
        return Stream.concat(told.workloads().sources().stream(), Stream.of(relocations, told.pods(), told.records(),
                told.nodes(), told.fences(), told.methods(), heard)).toList();
    }

    /** What has been told, once it listens. */
    public InformerCache told() { return told.get(); }

    /** Nodes that the group lists, and those on which it has an instance in doubt. */
    private static List<String> concerned(ResourceGroup group) {
        var listed = group.getSpec() == null || group.getSpec().nodes() == null
                ? List.<String>of()
                : group.getSpec().nodes();
        var doubtful = group.getStatus() == null || group.getStatus().inDoubt() == null
                ? Stream.<String>empty()
                : group.getStatus().inDoubt().stream().map(InDoubt::node).filter(Objects::nonNull);
        return Stream.concat(listed.stream(), doubtful).distinct().toList();
    }

    /** What was asked does not change; how it stands, the group itself has said. */
    private InformerEventSource<Relocation, ResourceGroup> relocations(
            EventSourceContext<ResourceGroup> context) {
        return new InformerEventSource<>(
                InformerStores.listening(Relocation.class).withName("relocations")
                        .withOnUpdateFilter((next, before) -> next.getMetadata().getDeletionTimestamp() != null)
                        .withSecondaryToPrimaryMapper(r -> Optional.ofNullable(r.getSpec())
                                .map(s -> Set.of(new ResourceID(s.group(), r.getMetadata().getNamespace())))
                                .orElse(Set.of()))
                        .withNamespacesInheritedFromController().withItemStore(InformerStores.store(settings)).build(),
                context);
    }

    /** Whether there is any request to move the group by hand. */
    public boolean relocated(ResourceGroup group) {
        return !relocations.getSecondaryResources(group).isEmpty();
    }

    private InformerEventSource<NodeFence, ResourceGroup> fences(EventSourceContext<ResourceGroup> context) {
        return new InformerEventSource<>(
                InformerStores.listening(NodeFence.class).withName("fences")
                        .withWatchAllNamespaces().withItemStore(InformerStores.store())
                        .withSecondaryToPrimaryMapper(
                                f -> Optional.ofNullable(f.getSpec()).map(this::awaiting).orElse(Set.of()))
                        .build(),
                context);
    }

    /** Groups whose pods it covers. The others of its node hear of it soon: a lost node has a fence for each of its groups. */
    private Set<ResourceID> awaiting(NodeFenceSpec fence) {
        var covers = Set.copyOf(Optional.ofNullable(fence.covers()).orElse(List.of()));
        var all = listing(fence.node());
        var own = all.stream().filter(g -> covers.isEmpty() || told.get().pods(g.getNamespace().orElse(""), g.getName())
                .stream().anyMatch(p -> covers.contains(p.getMetadata().getUid()))).collect(Collectors.toSet());
        if (own.isEmpty()) {
            return all;
        }
        fenced.add(fence.node());
        return own;
    }

    /** Wakes all groups of nodes whose fences have changed. */
    void tellOfFences() {
        for (var node : List.copyOf(fenced)) {
            fenced.remove(node);
            wake(node);
        }
    }

    /** Tells when nodes came, left or got other labels. */
    public EventSource<?, FencingMethod> selection(EventSourceContext<FencingMethod> context) {
        fencingMethods.set(context.getPrimaryCache());
        return selection;
    }

    private void relabelled() {
        Optional.ofNullable(fencingMethods.get()).stream().flatMap(IndexerResourceCache::keys)
                .forEach(selection::propagateEvent);
    }

    /** Whether a node can be fenced concerns everybody; methods change once in a long while. */
    private InformerEventSource<FencingMethod, ResourceGroup> methods(EventSourceContext<ResourceGroup> context) {
        return new InformerEventSource<>(
                InformerStores.listening(FencingMethod.class).withName("methods")
                        .withWatchAllNamespaces()
                        .withOnUpdateFilter((next, before) -> Fences.broken(next) != Fences.broken(before) || !Objects
                                .equals(next.getMetadata().getGeneration(), before.getMetadata().getGeneration()))
                        .withSecondaryToPrimaryMapper(m -> {
                            remediations.methods();
                            return groups.list().map(ResourceID::fromResource).collect(Collectors.toSet());
                        })
                        .build(),
                context);
    }

    /** By which object of somebody else the node is to be rebooted or switched off, as last heard. */
    public Optional<String> remediation(String node) {
        return remediations.of(node);
    }

    private InformerEventSource<Node, ResourceGroup> nodes(EventSourceContext<ResourceGroup> context) {
        var membership = new Membership(clusterRecords, clock, this::nodes, this::relabelled);
        var nodes = InformerStores.listening(Node.class).withName("nodes")
                .withWatchAllNamespaces().withItemStore(InformerStores.store())
                .withOnUpdateFilter(Wakeups::matters).withSecondaryToPrimaryMapper(n -> {
                    membership.changed();
                    return listing(n.getMetadata().getName());
                }).build();
        return new InformerEventSource<>(nodes, context);
    }

    /** All that are looked after, as last heard. */
    public List<ResourceGroup> groups() {
        return groups == null ? List.of() : groups.list().toList();
    }

    /** One that is looked after, as last heard. */
    public Optional<ResourceGroup> group(String namespace, String name) {
        return Optional.ofNullable(groups).flatMap(g -> g.get(new ResourceID(name, namespace)));
    }

    /** All of the cluster, as last heard. */
    public List<FencingMethod> fencingMethods() {
        return Optional.ofNullable(fencingMethods.get()).map(m -> m.list().toList()).orElse(List.of());
    }

    /** All of the cluster, as last heard; none before it has begun to listen. */
    public List<Node> nodes() {
        return Optional.ofNullable(told.get()).map(JosdkInformerCache::nodes).filter(InformerEventSource::isRunning)
                .map(m -> m.list().toList())
                .orElse(List.of());
    }

    private Set<ResourceID> groupOf(Pod pod) {
        strays.seen(pod, p -> groups.get(groupId(p)).isPresent());
        return Set.of(groupId(pod));
    }

    private static ResourceID groupId(Pod pod) {
        return new ResourceID(pod.getMetadata().getLabels().get(Names.GROUP_LABEL), pod.getMetadata().getNamespace());
    }

    private static Set<ResourceID> owner(HasMetadata record) {
        return record.getMetadata().getOwnerReferences().stream().filter(o -> o.getKind().equals("ResourceGroup"))
                .map(o -> new ResourceID(o.getName(), record.getMetadata().getNamespace())).collect(Collectors.toSet());
    }

    /** A kubelet posts its status every few minutes and at each change; most of that says nothing new to a group. */
    private static boolean matters(Node next, Node before) {
        return !facts(next).equals(facts(before));
    }

    private static List<Object> facts(Node node) {
        var status = Optional.ofNullable(node.getStatus());
        var ready = status.stream().flatMap(s -> s.getConditions().stream()).filter(c -> c.getType().equals("Ready"))
                .map(c -> c.getStatus()).findFirst();
        var boot = status.map(s -> s.getNodeInfo()).map(i -> i.getBootID());
        return List.of(node.getMetadata().getUid(), ready, boot, Optional.ofNullable(node.getSpec().getUnschedulable()),
                Optional.ofNullable(node.getMetadata().getLabels()),
                node.getSpec().getTaints().stream()
                        .map(t -> Objects.toString(t.getKey()) + Objects.toString(t.getValue())).toList());
    }

    private Set<ResourceID> listing(String node) {
        return groups.byIndex(BY_NODE, node).stream().map(ResourceID::fromResource).collect(Collectors.toSet());
    }

    /** The groups that its constraints name. */
    private static Stream<ResourceID> named(ResourceGroup group) {
        var constraints = Optional.ofNullable(group.getSpec()).map(ResourceGroupSpec::constraints);
        var after = constraints.map(ConstraintsSpec::startAfter).orElse(List.of()).stream().map(AfterGroupSpec::group);
        var beside = Stream.of(constraints.map(ConstraintsSpec::sameNode), constraints.map(
                ConstraintsSpec::differentNode)).flatMap(l -> l.orElse(List.of()).stream()).map(NeighbourSpec::group);
        return Stream.concat(after, beside).map(n -> new ResourceID(n, group.getMetadata().getNamespace()));
    }

    private static String key(ResourceID group) { return group.getNamespace().orElse("") + "/" + group.getName(); }

    /** A group has changed: those that it names in its constraints, and those that name it, look again. */
    public void neighbours(ResourceGroup group) {
        var naming = groups.byIndex(BY_NEIGHBOUR, key(ResourceID.fromResource(group))).stream()
                .map(ResourceID::fromResource);
        Stream.concat(named(group), naming).distinct().forEach(heard::propagateEvent);
    }

    public void look(String namespace, String name) { heard.propagateEvent(new ResourceID(name, namespace)); }

    private void wake(String node) {
        if (groups != null) {
            listing(node).forEach(heard::propagateEvent);
        }
    }

    /** Begins to listen to node records, which wake nobody: each glance rests on them. */
    public void tellRecords(SharedReads reads) {
        nodeRecords.set(listen(
                client.configMaps().inNamespace(settings.namespace()).withLabel(Names.RECORD_LABEL, "node"),
                new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(ConfigMap record) { reads.onNodeRecordUpdated(record); }

                    @Override
                    public void onUpdate(ConfigMap before, ConfigMap record) { reads.onNodeRecordUpdated(record); }

                    @Override
                    public void onDelete(ConfigMap record, boolean unknown) { reads.onNodeRecordDeleted(record); }
                }));
    }

    private static <T extends HasMetadata> SharedIndexInformer<T> listen(Informable<T> objects,
            ResourceEventHandler<T> handler) {
        var informer = objects.withLimit(InformerStores.PAGE).runnableInformer(0).itemStore(InformerStores.store())
                .exceptionHandler((started, error) -> true).addEventHandler(handler);
        informer.start();
        return informer;
    }

    /** Begins to listen to the nodes' Leases. */
    public void start() {
        leases.set(listen(client.leases().inNamespace(NODE_LEASES),
                new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(Lease lease) { renewed(lease); }

                    @Override
                    public void onUpdate(Lease before, Lease lease) { renewed(lease); }

                    @Override
                    public void onDelete(Lease lease, boolean unknown) {
                        heartbeats.gone(lease.getMetadata().getName());
                    }
                }));
        var _ = clock.scheduleWithFixedDelay(this::compare, 250, 250, TimeUnit.MILLISECONDS);
        var _ = clock.scheduleWithFixedDelay(this::tellOfFences, 1, 1, TimeUnit.SECONDS);
        clock.execute(this::contact);
        remediations.start();
    }

    void compare() {
        try {
            silence.changed().forEach(this::wake);
        } catch (RuntimeException e) { // Whatever it was: a task that throws is not run again, and no loss would wake anybody.
            LOG.error("nodes' silence not compared, tried again after a mistake of Quorate's own", e);
        }
    }

    private void renewed(Lease lease) {
        if (heartbeats.told(lease)) {
            wake(lease.getMetadata().getName());
        }
    }

    /** Whether the API server can be reached at all, without which silence means nothing; and its revision. */
    private void contact() {
        var asked = heartbeats.asking();
        this.asked = Optional.of(System.nanoTime());
        try {
            var revision = client.leases().inNamespace(NODE_LEASES).list(ONE).getMetadata().getResourceVersion();
            heartbeats.contact(asked, Long.parseLong(revision));
        } catch (KubernetesClientException e) {
            LOG.warn("the API server does not answer: {}", e.getMessage());
        } finally {
            // A slow answer must not look like a gap: the next question comes two seconds after the last one was put.
            var took = heartbeats.asking() - asked;
            var _ = clock.schedule(this::contact, Math.max(0, CONTACT.toNanos() - took), TimeUnit.NANOSECONDS);
        }
    }

    /** How long ago it was asked last whether the API server answers; zero before the first time. */
    public Duration sinceAsked() {
        return asked.map(a -> Duration.ofNanos(System.nanoTime() - a)).orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        remediations.close();
        Stream.of(leases, nodeRecords).map(AtomicReference::get).filter(Objects::nonNull)
                .forEach(SharedIndexInformer::close);
    }
}
