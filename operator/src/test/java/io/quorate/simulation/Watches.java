package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.InformerCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.objects.PodTemplates;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an operator hears of by itself, each kind at its own time. Each watch may fall silent without an error, and is made anew
 * after a while, as {@code Connection} does: until then what happens is not told, and then only what has come of it.
 */
final class Watches implements InformerCache {

    /** What is listened to. */
    enum Kind {
        GROUPS, RECORDS, PODS, WORKLOADS, NODES, LEASES, FENCES, RELOCATIONS, REMEDIATIONS
    }

    private static final int MADE_ANEW = 180_000;

    /** Objects of the kinds that there are, as of one time or of several. */
    static final class Objects {
        Map<String, ResourceGroup> groups = Map.of();
        Map<String, ConfigMap> records = Map.of();
        List<Pod> pods = List.of();
        List<HasMetadata> workloads = List.of();
        Map<String, Node> nodes = Map.of();
        Map<String, NodeFence> fences = Map.of();
        Map<String, Relocation> relocations = Map.of();
        Set<String> remediated = Set.of();
    }

    private final World world;
    /** Is told of node records. */
    SharedReads api;
    private final Map<Kind, Long> silentUntil = new EnumMap<>(Kind.class);
    /** As last told. */
    final Objects told = new Objects();

    Watches(World world) {
        this.world = world;
    }

    void fallSilent(Kind kind) {
        silentUntil.put(kind, world.millis + world.random.nextInt(MADE_ANEW));
    }

    boolean tell(Kind kind) { return silentUntil.getOrDefault(kind, 0L) <= world.millis; }

    /** Time passes in which the watches tell: each kind of its own, and all if there is enough of it. */
    void pass(boolean enough) {
        for (var kind : Kind.values()) {
            if (tell(kind) && (enough || world.random.nextInt(10) < 8)) {
                var before = told.records;
                update(told, kind);
                if (kind == Kind.RECORDS) {
                    nodeRecords(before);
                }
            }
        }
    }

    private void nodeRecords(Map<String, ConfigMap> before) {
        before.values().stream().filter(m -> !told.records.containsKey(m.getMetadata().getName()))
                .forEach(api::onNodeRecordDeleted);
        told.records.values().stream().filter(m -> m.getMetadata().getNamespace().equals(World.SYSTEM))
                .forEach(api::onNodeRecordUpdated);
    }

    /** All as it is. */
    Objects now() {
        var now = new Objects();
        for (var kind : Kind.values()) {
            update(now, kind);
        }
        return now;
    }

    private void update(Objects known, Kind kind) {
        var server = world.server;
        switch (kind) {
            case GROUPS -> known.groups = Map.copyOf(server.groups);
            case RECORDS -> known.records = Map.copyOf(server.maps);
            case PODS -> known.pods = List.copyOf(server.pods.values());
            case WORKLOADS -> known.workloads = Stream
                    .of(server.statefulSets, server.deployments, server.replicaSets)
                    .<HasMetadata>flatMap(all -> all.values().stream())
                    .filter(w -> PodTemplates.group(w).isPresent()).toList();
            case NODES -> known.nodes = Map.copyOf(server.nodes);
            case FENCES -> known.fences = Map.copyOf(server.fences);
            case RELOCATIONS -> known.relocations = Map.copyOf(server.relocations);
            case REMEDIATIONS -> known.remediated = Set.copyOf(world.remediated);
            case LEASES -> {
            }
        }
    }

    /** Groups that somebody wants to move. */
    Set<String> relocated() {
        return told.relocations.values().stream().map(r -> r.getSpec().group()).collect(Collectors.toSet());
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return Optional.ofNullable(told.groups.get(name));
    }

    @Override
    public Optional<ConfigMap> groupRecord(String namespace, String name) {
        return Optional.ofNullable(told.records.get(name))
                .filter(m -> m.getMetadata().getNamespace().equals(World.NAMESPACE));
    }

    @Override
    public List<Pod> pods(String namespace, String group) {
        return told.pods.stream().filter(p -> group.equals(Controllers.group(p))).toList();
    }

    @Override
    public <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name) {
        return told.workloads.stream().filter(kind::isInstance).map(kind::cast)
                .filter(w -> w.getMetadata().getName().equals(name)).findFirst();
    }

    @Override
    public List<HasMetadata> workloads(String namespace, String group) {
        return told.workloads.stream().filter(w -> !(w instanceof ReplicaSet))
                .filter(w -> PodTemplates.group(w).equals(Optional.of(group))).toList();
    }

    @Override
    public Optional<Node> node(String name) { return Optional.ofNullable(told.nodes.get(name)); }

    @Override
    public Optional<NodeFence> nodeFence(String name) { return Optional.ofNullable(told.fences.get(name)); }

    @Override
    public List<NodeFence> nodeFences() { return List.copyOf(told.fences.values()); }

    @Override
    public List<FencingMethod> fencingMethods() { return List.copyOf(world.server.methods.values()); }
}
