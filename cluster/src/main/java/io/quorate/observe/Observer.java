package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Recorded;
import io.quorate.observe.capacity.NodeLoads;
import io.quorate.observe.capacity.RoomReading;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.ControlPlaneNodes;
import io.quorate.observe.node.Fences;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.policy.Expressions;
import io.quorate.observe.policy.QuorumTable;
import io.quorate.observe.workload.GateCheck;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodTimes;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.observe.workload.WorkloadReading;
import io.quorate.port.Api;
import io.quorate.port.ApiReader;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.port.objects.Attachments;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.record.UnreadableRecord;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the complete state of one group. The {@code ReadMode} of the API that is passed to {@link #observe} determines which reads
 * are live. In a live mode, everything that a claim or a proof rests on comes from the API server, and a node's Lease is read again
 * before a missed heartbeat counts. Only the other pods on a node, announced reboots, and whether a Relocation names the group may
 * be slightly stale. The cost is the group's pods plus the Node, Lease and record of each owner; it does not grow with the cluster.
 */
public final class Observer {

    private final Clock clock;
    private final Heartbeats heartbeats;
    private final GroupRecords groupRecords;
    private final NodeRecords nodeRecords;
    private final GateCheck gates;
    private final Expressions readiness = new Expressions(Expressions.Variable.OBJECT);
    private final NodeLoads loads;
    private final Predicate<ResourceGroup> relocated;
    private final QuorumTable quorums = new QuorumTable();
    private final PodTimes podTimes;
    private final Set<String> kubelets;
    private final Duration downAfter;
    private final Function<String, Optional<String>> remediations;
    private final Agents agents;
    private final SharedVolumes sharedVolumes;

    /**
     * @param live serves the gate check and the node loads, whose results all groups share
     * @param relocated whether somebody has asked to move a group by hand; else nothing is read about that
     * @param remediations by which object of somebody else a node is to be rebooted or switched off, as last heard
     */
    public Observer(Api live, Clock clock, Heartbeats heartbeats, GroupRecords groupRecords,
            NodeRecords nodeRecords,
            Set<String> kubelets, Duration downAfter, Predicate<ResourceGroup> relocated,
            Function<String, Optional<String>> remediations, Agents agents, SharedVolumes sharedVolumes) {
        this.agents = agents;
        this.sharedVolumes = sharedVolumes;
        this.clock = clock;
        this.heartbeats = heartbeats;
        podTimes = new PodTimes(heartbeats);
        this.groupRecords = groupRecords;
        this.nodeRecords = nodeRecords;
        this.gates = new GateCheck(live, heartbeats::asking);
        this.loads = new NodeLoads(live, heartbeats::asking);
        this.relocated = relocated;
        this.kubelets = kubelets;
        this.downAfter = downAfter;
        this.remediations = remediations;
    }

    /** What is known about a group now; empty if the group is gone, or cannot be read. */
    public Optional<Observation> observe(CachingApi api, String namespace, String name) {
        var found = api.group(namespace, name).filter(g -> g.getSpec() != null);
        if (found.isEmpty()) {
            podTimes.withTimes(namespace + "/" + name, List.of(), clock.instant(), heartbeats.asking(),
                    api.observedSince());
            return Optional.empty();
        }
        var group = found.get();
        var recorded = groupRecords.using(api).read(group);
        var record = recorded.value() instanceof Recorded.Present present ? present.record() : GroupRecord.EMPTY;
        var pods = pods(api, group, record);
        var declared = Declarations.of(group);
        var workloads = new WorkloadReading(api);
        var made = made(api, declared, record, pods);
        var began = clock.instant();
        var asking = heartbeats.asking();
        var aside = made.values().stream().flatMap(m -> m.aside().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        var read = new ArrayList<>(pods.stream().map(p -> {
            var why = Optional.ofNullable(aside.get(p.getMetadata().getUid()));
            var one = PodReading.of(p, PodReading.resource(p), declared.uid(), recorded.uid(), kubelets,
                    why.isEmpty() && stale(workloads, p, declared, made), began);
            return why.map(one::setAside).orElseGet(() -> withBlockingAttachment(api, p, one, record));
        }).toList());
        var others = new LinkedHashMap<Pod, ObservedPod>();
        others(workloads, declared, pods, made).forEach((pod, resource) -> others.put(pod,
                PodReading.of(pod, resource, declared.uid(), recorded.uid(), kubelets, false, began)));
        others.values().removeIf(ObservedPod::over);
        others.forEach((pod, seen) -> {
            if (PodReading.group(pod).isEmpty()) {
                read.add(seen);
            }
        });
        var seen = new Seen();
        var doubtful = record.unsettled().stream().map(Instance::podUid).collect(Collectors.toSet());
        var fences = Fences.confirmed(api.nodeFences(), f -> Fences.proves(f, doubtful), api::nodeFence);
        var methods = api.fencingMethods();
        var seeker = new RoomReading(api, loads, api.liveReadsSince()).of(declared,
                pods.stream().filter(p -> !aside.containsKey(p.getMetadata().getUid())).toList());
        var own = Stream.concat(pods.stream().map(p -> p.getMetadata().getUid()),
                record.instances().stream().map(Instance::podUid)).collect(Collectors.toSet());
        for (var node : relevant(group, declared, record, read)) {
            seen.sights.put(node, node(api, node, Fences.of(node, fences, own), methods, seen, seeker));
        }
        // After the nodes: a stop is not overdue for a silence that has just ended.
        var sights = podTimes.withTimes(declared.key(), read, began, asking, api.observedSince());
        var asked = new RelocationReading(api, relocated).of(group);
        // A webhook may take its time to say no: it is asked only while nothing is to be done.
        var refusing = Optional.of(namespace).filter(_ -> !read.isEmpty()
                && read.stream().allMatch(p -> p.ready() || p.aside().isPresent()))
                .flatMap(gates::refusing);
        var now = clock.instant();
        var state = new GroupState(now, downAfter, declared, shown(group, recorded.value(), pods),
                readable(told(recorded.value(), group), seen.unreadable), seen.sights, sights,
                fit(namespace, pods, made, others),
                new SurroundingsReading(api, readiness).of(group, declared, record, seen.sights.values(), asked,
                        testimony(declared.uid(), record, pods), record.mandate().filter(m -> !m.isWithdrawn())
                                .map(_ -> sharedVolumes.of(api, pods)).orElse(Map.of()),
                        refusing, ControlPlaneNodes.vital(api.cachedControlPlaneNodes()), now));
        return Optional.of(new Observation(group, quorums.answered(state, group, seen.nodes), recorded.uid(),
                recorded.version(), Map.copyOf(seen.versions), asked));
    }

    /** Only for pods with the agent's volume, because the operator may read VolumeAttachments only if agents are installed. */
    private static ObservedPod withBlockingAttachment(ApiReader api, Pod pod, ObservedPod observed,
            GroupRecord record) {
        var awaitsVolumes = observed.node().isPresent() && observed.phase() == ObservedPod.Phase.PENDING
                && AgentCsiDriver.hasAgentVolume(pod);
        return awaitsVolumes
                ? Attachments.blocking(api, pod, record.owners()).map(observed::withTrouble).orElse(observed)
                : observed;
    }

    private AgentObservations testimony(String uid, GroupRecord record, List<Pod> pods) {
        return agents.observations(uid, record).withAgentVolume(pods.stream().filter(AgentCsiDriver::mountsAgentVolume)
                .map(p -> p.getMetadata().getUid()).collect(Collectors.toSet()));
    }

    /** A storage may know an epoch as fencing token: a group made anew over what runs begins above it. */
    private static long shown(ResourceGroup group, Recorded recorded, List<Pod> pods) {
        if (group.getStatus() != null && group.getStatus().epoch() != null) {
            return group.getStatus().epoch();
        }
        return recorded instanceof Recorded.Absent
                ? pods.stream().mapToLong(p -> PodReading.epoch(p).orElse(0)).max().orElse(0)
                : 0;
    }

    /** What one look has read of nodes and their records, by node. */
    private static final class Seen {
        private final Map<String, ObservedNode> sights = new HashMap<>();
        private final Map<String, Node> nodes = new HashMap<>();
        private final Map<String, String> versions = new HashMap<>();
        private final List<String> unreadable = new ArrayList<>();
    }

    /** By resource, what makes its pods; where there is none at the moment, what made the last one. */
    private Map<String, WorkloadReading.Found> made(CachingApi api, Declaration declared, GroupRecord record,
            List<Pod> pods) {
        var workloads = new WorkloadReading(api);
        return declared.resources().stream().filter(Resource::workload)
                .collect(Collectors.toMap(Resource::name, r -> {
                    var own = pods.stream()
                            .filter(p -> labelled(p, declared.name()) && PodReading.resource(p).equals(r.name()))
                            .toList();
                    var last = Optional.ofNullable(record.workloads().get(r.name()));
                    return last.isEmpty() && own.isEmpty()
                            ? workloads.first(declared.namespace(), declared.name(), r.name(),
                                    api.cachedWorkloads(declared.namespace(), declared.name()))
                            : workloads.of(declared.namespace(), declared.name(), r.name(), own, last,
                                    stopped(record, r.name()), record.finished().containsKey(r.name()));
                }));
    }

    /** When the last instance of a resource had stopped. */
    private static Instant stopped(GroupRecord record, String resource) {
        return record.instances().stream().filter(i -> i.resource().equals(resource))
                .flatMap(i -> i.evidence().stream()).map(Evidence::time).max(Comparator.naturalOrder())
                .orElse(record.since());
    }

    /**
     * While a pod waits at the gate: other pods of its workload, each with its resource. They are of another group, or from
     * before the template named one, and may run.
     */
    private Map<Pod, String> others(WorkloadReading workloads, Declaration declared, List<Pod> pods,
            Map<String, WorkloadReading.Found> made) {
        var known = pods.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        var others = new LinkedHashMap<Pod, String>();
        pods.stream().filter(PodReading::gated).map(PodReading::resource).distinct().filter(made::containsKey)
                .forEach(resource -> made.get(resource).maker()
                        .map(m -> workloads.others(declared.namespace(), declared.name(), m)).orElse(List.of())
                        .stream()
                        .filter(p -> !known.contains(p.getMetadata().getUid()))
                        .forEach(p -> others.put(p, resource)));
        return others;
    }

    /** The workloads; one is invalid as long as nothing may be started for it. */
    private Map<String, Workload> fit(String namespace, List<Pod> pods, Map<String, WorkloadReading.Found> made,
            Map<Pod, ObservedPod> others) {
        var fit = new HashMap<String, Workload>();
        made.forEach((resource, found) -> fit.put(resource, found.workload() instanceof Workload.Valid valid
                ? elsewhere(valid, resource, others).or(() -> gates.missing(namespace, pods))
                        .<Workload>map(why -> new Workload.Invalid(List.of(why))).orElse(valid)
                : found.workload()));
        return fit;
    }

    /** Its pod of another group is that one's to stop, and its finalizer keeps the object until that is proven. */
    private static Optional<String> elsewhere(Workload.Valid workload, String resource, Map<Pod, ObservedPod> others) {
        return others.keySet().stream().filter(p -> others.get(p).resource().equals(resource))
                .flatMap(p -> PodReading.group(p).map(g -> workload.kind() + " " + workload.name() + ": its pod "
                        + p.getMetadata().getName() + " belongs to group " + g
                        + " and may still be running; this group starts after that pod has been deleted").stream())
                .sorted().findFirst();
    }

    /** Pods with the group's label, and those that the record knows though their label is gone. */
    private List<Pod> pods(ApiReader api, ResourceGroup group, GroupRecord record) {
        var namespace = group.getMetadata().getNamespace();
        var pods = new ArrayList<>(api.podsWithLabels(namespace,
                Map.of(Names.GROUP_LABEL, group.getMetadata().getName())));
        var seen = pods.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        record.instances().stream().filter(i -> !seen.contains(i.podUid())).forEach(i -> api.pod(namespace, i.pod())
                .filter(p -> p.getMetadata().getUid().equals(i.podUid())).ifPresent(pods::add));
        return pods;
    }

    private static boolean labelled(Pod pod, String group) {
        return PodReading.group(pod).filter(group::equals).isPresent();
    }

    /** Whether it waits at the gate, and its controller would make another by now: also of another resource. */
    private boolean stale(WorkloadReading workloads, Pod pod, Declaration declared,
            Map<String, WorkloadReading.Found> made) {
        var labels = pod.getMetadata().getLabels();
        var revision = labels == null ? null : labels.get("controller-revision-hash");
        return revision != null && PodReading.gated(pod) && Optional.ofNullable(made.get(PodReading.resource(pod)))
                .orElseGet(() -> workloads.of(declared.namespace(), declared.name(), PodReading.resource(pod),
                        List.of(pod), Optional.empty(), Instant.EPOCH, false))
                .revision().filter(r -> !r.equals(revision)).isPresent();
    }

    private static Set<String> relevant(ResourceGroup group, Declaration declared, GroupRecord record,
            List<ObservedPod> pods) {
        var nodes = new LinkedHashSet<>(declared.nodes());
        nodes.addAll(record.owners());
        // If the record was lost, owners that have left the list meanwhile still keep room for the group.
        nodes.addAll(owners(group));
        record.instances().stream().map(Instance::node).filter(n -> !n.isEmpty()).forEach(nodes::add);
        record.claim().ifPresent(c -> nodes.add(c.node()));
        pods.forEach(p -> p.node().ifPresent(nodes::add));
        nodes.remove("");
        return nodes;
    }

    /** If the record was lost, the status still tells which owners were in force: spec.nodes may have changed since. */
    private static Recorded told(Recorded recorded, ResourceGroup group) {
        return recorded instanceof Recorded.Absent ? new Recorded.Absent(owners(group)) : recorded;
    }

    private static List<String> owners(ResourceGroup group) {
        return Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::owners).orElse(List.of()).stream()
                .map(OwnerStatus::node).toList();
    }

    /** A node record that cannot be read stops the group as its own would: what to do would rest on half of it. */
    private static Recorded readable(Recorded recorded, List<String> unreadable) {
        return unreadable.isEmpty() || recorded instanceof Recorded.Unreadable
                ? recorded
                : new Recorded.Unreadable(String.join("; ", unreadable));
    }

    private ObservedNode node(CachingApi api, String name, List<NodeFence> fences, List<FencingMethod> methods,
            Seen seen,
            RoomReading.Seeker seeker) {
        if (heartbeats.due(name, api.liveReadsSince())) {
            var asked = heartbeats.asking();
            api.nodeLease(name).ifPresentOrElse(l -> heartbeats.read(l, asked), () -> heartbeats.missing(name, asked));
        }
        var found = api.node(name);
        found.ifPresent(n -> seen.nodes.put(name, n));
        var record = record(api, name, seen);
        var room = found.map(n -> seeker.on(n, record)).orElse(ObservedNode.Room.AMPLE);
        return Nodes.of(name, found, heartbeats, api.observedSince(), fences, methods, remediations.apply(name), record,
                room);
    }

    private Optional<NodeRecord> record(Api api, String node, Seen seen) {
        try {
            var record = nodeRecords.using(api).read(node);
            record.version().ifPresent(v -> seen.versions.put(node, v));
            return record.value();
        } catch (UnreadableRecord e) {
            seen.unreadable.add(e.getMessage());
            return Optional.empty();
        }
    }
}
