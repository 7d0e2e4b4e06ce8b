package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.quorate.core.owners.Capacity;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.Barrier;
import io.quorate.core.state.ObservedNode;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.ClaimedVolumes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Determines what each node offers a group: its free capacity, and what keeps the pods off it. */
public final class RoomReading {

    private static final long ALL = 1000;

    private final ApiReader api;
    private final NodeLoads loads;
    private final long liveReadsSince;

    /** @param liveReadsSince limits the age of node loads that were read for other groups; see {@link NodeLoads#of} */
    public RoomReading(ApiReader api, NodeLoads loads, long liveReadsSince) {
        this.api = api;
        this.loads = loads;
        this.liveReadsSince = liveReadsSince;
    }

    /** What one group asks for, wherever it may go. */
    public final class Seeker {

        private final Declaration declared;
        private final List<Pod> pods;
        private final Set<String> asked = new TreeSet<>();
        private final List<PersistentVolumeClaim> claims;
        /** By volume, the nodes that can reach it. One that all nodes can reach has no entry. */
        private final Map<String, NodeSelector> volumes = new TreeMap<>();
        private final VolumeDrivers drivers;
        /** Pods below it would be evicted for the group's. */
        private final int priority;

        private Seeker(Declaration declared, List<Pod> pods, List<PersistentVolumeClaim> claims, List<String> devices) {
            this.declared = declared;
            this.pods = pods;
            pods.forEach(p -> asked.addAll(PodRequests.of(p).keySet()));
            devices.forEach(asked::remove);
            this.claims = claims;
            var claimed = ClaimedVolumes.volumes(api, claims.stream()).toList();
            claimed.forEach(volume -> Optional.ofNullable(volume.getSpec().getNodeAffinity())
                    .map(VolumeNodeAffinity::getRequired)
                    .ifPresent(from -> volumes.put(volume.getMetadata().getName(), from)));
            drivers = VolumeDrivers.of(pods, claimed);
            priority = pods.stream().anyMatch(p -> "Never".equals(p.getSpec().getPreemptionPolicy()))
                    ? Integer.MIN_VALUE
                    : pods.stream().mapToInt(NodeLoads::priority).min().orElse(Integer.MIN_VALUE);
        }

        /** Returns whether the node's labels and taints admit the pods, and it can mount their volumes. */
        public boolean suits(Node node) {
            return barriers(node).isEmpty();
        }

        private List<Barrier> barriers(Node node) {
            return Stream
                    .concat(schedulingBarriers(node).stream(), drivers.missingOn(api, node.getMetadata().getName()))
                    .toList();
        }

        private List<Barrier> schedulingBarriers(Node node) {
            return Stream.of(Barriers.of(node, pods, volumes).stream(), Barriers.promised(node, claims),
                    Barriers.taints(node, pods).stream()).flatMap(barriers -> barriers).toList();
        }

        /** Returns why the pods could not start on the node, without regard to the reservations of other groups. */
        public Optional<String> obstacle(Node node) {
            var room = on(node, Optional.empty());
            var total = pods.stream().map(pod -> PodRequests.together(PodRequests.of(pod), Allocation.ONE_POD))
                    .reduce(Map.of(), PodRequests::together);
            return room.barriers().stream().map(Barrier::why).findFirst()
                    .or(() -> new TreeSet<>(room.free().keySet()).stream()
                            .filter(what -> total.get(what) > room.free().get(what)).findFirst()
                            .map(what -> "it has too little " + Capacity.describe(what)));
        }

        /** What the node has for it. */
        public ObservedNode.Room on(Node node, Optional<NodeRecord> record) {
            return on(node, record, barriers(node), () -> loads.of(node.getMetadata().getName(), liveReadsSince));
        }

        /** Like {@link #on}, for a node whose pods or drivers cannot be read. */
        public ObservedNode.Room byReservations(Node node, Optional<NodeRecord> record) {
            return on(node, record, schedulingBarriers(node), List::of);
        }

        private ObservedNode.Room on(Node node, Optional<NodeRecord> record, List<Barrier> barriers,
                Supplier<List<NodeLoads.Load>> load) {
            var softTaints = Barriers.softTaints(node, pods);
            var all = PodRequests.thousandths(node.getStatus() == null ? null : node.getStatus().getAllocatable());
            var needed = new TreeSet<>(asked);
            if (!pods.isEmpty() && all.containsKey(Allocation.PODS)) {
                needed.add(Allocation.PODS);
            }
            if (needed.isEmpty() && declared.failover().kind() != FailoverPolicy.Kind.LEAST_LOADED) {
                return new ObservedNode.Room(Map.of(), 0, barriers, softTaints);
            }
            var used = used(load.get(), record);
            var free = new TreeMap<String, Long>();
            needed.forEach(what -> free.put(what,
                    Math.max(0, all.getOrDefault(what, 0L) - used.getOrDefault(what, 0L))));
            return new ObservedNode.Room(free, load(all, used), barriers, softTaints);
        }

        /** What everybody else counts on there: groups what was allotted to them, or what their pods ask if more. */
        private Map<String, Long> used(List<NodeLoads.Load> load, Optional<NodeRecord> record) {
            var groups = new HashMap<String, Map<String, Long>>();
            record.map(NodeRecord::allocations).orElse(List.of()).stream()
                    .filter(a -> !a.groupUid().equals(declared.uid()))
                    .forEach(a -> groups.put(a.group(), PodRequests.larger(a.requests(), Allocation.ONE_POD)));
            var bound = new HashMap<String, Map<String, Long>>();
            load.stream().filter(l -> !l.group().equals(declared.key()))
                    .filter(l -> !l.group().isEmpty() || l.priority() >= priority)
                    .forEach(l -> bound.merge(l.group(), l.requests(), PodRequests::together));
            groups.forEach((group, allotted) -> bound.merge(group, allotted, PodRequests::larger));
            return bound.values().stream().reduce(Map.of(), PodRequests::together);
        }
    }

    /** @param pods the pods that the group would run next; see {@link NextPodReading} */
    public Seeker of(Declaration declared, List<Pod> pods) {
        return new Seeker(declared, pods, pods.stream().flatMap(pod -> ClaimedVolumes.claims(api, pod)).toList(),
                DeviceResources.of(api, pods));
    }

    /** Like {@link #of}, for pods whose volumes cannot be read. */
    public Seeker withoutVolumes(Declaration declared, List<Pod> pods) {
        return new Seeker(declared, pods, List.of(), List.of());
    }

    private static int load(Map<String, Long> all, Map<String, Long> used) {
        return Stream.of("cpu", "memory").filter(what -> all.getOrDefault(what, 0L) > 0)
                .mapToInt(what -> (int) Math.min(ALL, ALL * (double) used.getOrDefault(what, 0L) / all.get(what)))
                .max().orElse(0);
    }
}
