package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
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

/**
 * What owners have for a group: room, and nothing that keeps its pods off. The pods of an owner are listed only for a
 * group that asks for something, or that goes where the load is least; a group that does neither costs no read.
 */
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
        private final Map<String, NodeSelector> volumes;
        /** Pods below it would be evicted for the group's. */
        private final int priority;

        private Seeker(Declaration declared, List<Pod> pods, List<PersistentVolumeClaim> claims) {
            this.declared = declared;
            this.pods = pods;
            pods.forEach(p -> asked.addAll(PodRequests.of(p).keySet()));
            this.claims = claims;
            volumes = volumes(claims);
            priority = pods.stream().anyMatch(p -> "Never".equals(p.getSpec().getPreemptionPolicy()))
                    ? Integer.MIN_VALUE
                    : pods.stream().mapToInt(NodeLoads::priority).min().orElse(Integer.MIN_VALUE);
        }

        /** Returns whether the node's labels and taints admit the pods, and it can reach their volumes. Makes no request. */
        public boolean suits(Node node) {
            return barriers(node).isEmpty();
        }

        private List<Barrier> barriers(Node node) {
            return Stream.of(Barriers.of(node, pods, volumes).stream(), Barriers.promised(node, claims),
                    Barriers.taints(node, pods).stream()).flatMap(barriers -> barriers).toList();
        }

        /** What the node has for it. */
        public ObservedNode.Room on(Node node, Optional<NodeRecord> record) {
            return on(node, record, () -> loads.of(node.getMetadata().getName(), liveReadsSince));
        }

        /** Like {@link #on}, for a node whose pods cannot be read. */
        public ObservedNode.Room byReservations(Node node, Optional<NodeRecord> record) {
            return on(node, record, List::of);
        }

        private ObservedNode.Room on(Node node, Optional<NodeRecord> record, Supplier<List<NodeLoads.Load>> load) {
            var barriers = barriers(node);
            var softTaints = Barriers.softTaints(node, pods);
            if (asked.isEmpty() && declared.failover().kind() != FailoverPolicy.Kind.LEAST_LOADED) {
                return new ObservedNode.Room(Map.of(), 0, barriers, softTaints);
            }
            var all = PodRequests.thousandths(node.getStatus() == null ? null : node.getStatus().getAllocatable());
            var used = used(load.get(), record);
            var free = new TreeMap<String, Long>();
            asked.forEach(what -> free.put(what,
                    Math.max(0, all.getOrDefault(what, 0L) - used.getOrDefault(what, 0L))));
            return new ObservedNode.Room(free, load(all, used), barriers, softTaints);
        }

        /** What everybody else counts on there: groups what was allotted to them, or what their pods ask if more. */
        private Map<String, Long> used(List<NodeLoads.Load> load, Optional<NodeRecord> record) {
            var groups = new HashMap<String, Map<String, Long>>();
            record.map(NodeRecord::allocations).orElse(List.of()).stream()
                    .filter(a -> !a.groupUid().equals(declared.uid()))
                    .forEach(a -> groups.put(a.group(), a.requests()));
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
        return new Seeker(declared, pods, claims(pods));
    }

    /** Like {@link #of}, for pods whose volumes cannot be read. */
    public Seeker withoutVolumes(Declaration declared, List<Pod> pods) {
        return new Seeker(declared, pods, List.of());
    }

    private static int load(Map<String, Long> all, Map<String, Long> used) {
        return Stream.of("cpu", "memory").filter(what -> all.getOrDefault(what, 0L) > 0)
                .mapToInt(what -> (int) Math.min(ALL, ALL * (double) used.getOrDefault(what, 0L) / all.get(what)))
                .max().orElse(0);
    }

    private List<PersistentVolumeClaim> claims(List<Pod> pods) {
        return pods.stream().flatMap(pod -> ClaimedVolumes.claims(api, pod)).toList();
    }

    /** Where the volumes can be reached from; one that is not there yet, or from everywhere, is no barrier. */
    private Map<String, NodeSelector> volumes(List<PersistentVolumeClaim> claims) {
        var volumes = new TreeMap<String, NodeSelector>();
        ClaimedVolumes.volumes(api, claims.stream())
                .forEach(volume -> Optional.ofNullable(volume.getSpec().getNodeAffinity()).map(a -> a.getRequired())
                        .ifPresent(from -> volumes.put(volume.getMetadata().getName(), from)));
        return volumes;
    }
}
