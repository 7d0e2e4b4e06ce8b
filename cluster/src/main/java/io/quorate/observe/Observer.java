package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.OwnersSpec;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.owners.Capacity;
import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Agents;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.PoolNodes;
import io.quorate.core.state.Recorded;
import io.quorate.observe.capacity.AdmissionDryRuns;
import io.quorate.observe.capacity.NextPodReading;
import io.quorate.observe.capacity.NodeLoads;
import io.quorate.observe.capacity.PeerPods;
import io.quorate.observe.capacity.PodPreferences;
import io.quorate.observe.capacity.RoomReading;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.ControlPlaneNodes;
import io.quorate.observe.node.Fences;
import io.quorate.observe.node.NodeProblems;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.policy.Expressions;
import io.quorate.observe.policy.QuorumTable;
import io.quorate.observe.workload.GateCheck;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodTimes;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.Api;
import io.quorate.port.ApiReader;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.cache.SingleFlight;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.record.UnreadableRecord;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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
    private final PeerPods peers;
    private final Predicate<ResourceGroup> relocated;
    private final QuorumTable quorums = new QuorumTable();
    private final PodTimes podTimes;
    private final GroupPodReader podReader;
    private final AdmissionDryRuns dryRuns;
    private final Duration downAfter;
    private final Function<String, Optional<String>> remediations;
    private final Agents agents;
    private final SharedVolumes sharedVolumes;
    /** All groups of a node notice at once that its heartbeat is overdue. */
    private final SingleFlight<Long> leaseReads;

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
        leaseReads = new SingleFlight<>(heartbeats::now);
        this.groupRecords = groupRecords;
        this.nodeRecords = nodeRecords;
        this.gates = new GateCheck(live, heartbeats::now);
        this.loads = new NodeLoads(live, heartbeats::now);
        peers = new PeerPods(live, heartbeats::now);
        this.relocated = relocated;
        podReader = new GroupPodReader(clock, heartbeats::now, kubelets, gates);
        dryRuns = new AdmissionDryRuns(live, heartbeats::now);
        this.downAfter = downAfter;
        this.remediations = remediations;
    }

    /** What is known about a group now; empty if the group is gone, or cannot be read. */
    public Optional<Observation> observe(CachingApi api, String namespace, String name, OptionalReads optional) {
        return observe(api, namespace, name, optional, Depth.ROUTINE);
    }

    public Optional<Observation> observe(CachingApi api, String namespace, String name, OptionalReads optional,
            Depth depth) {
        var found = api.group(namespace, name).filter(g -> g.getSpec() != null);
        if (found.isEmpty()) {
            podTimes.withTimes(namespace + "/" + name, List.of(), clock.instant(), heartbeats.now(),
                    api.observedSince());
            return Optional.empty();
        }
        var group = found.get();
        var recorded = groupRecords.using(api).read(group);
        var record = recorded.value() instanceof Recorded.Present present ? present.record() : GroupRecord.EMPTY;
        var declared = declaration(group, record);
        var own = podReader.read(api, declared, record, recorded.uid(), optional);
        var pods = own.pods();
        // A webhook may take its time to say no: it is asked only while nothing is to be done.
        var idle = own.areReady();
        var failingWebhook = idle ? gates.refusing(namespace) : Optional.<String>empty();
        var routine = idle && failingWebhook.isEmpty() ? AdmissionDryRuns.When.IF_DUE : AdmissionDryRuns.When.NEVER;
        var forecast = optional.orElse(
                () -> new NextPodReading(api, dryRuns, namespace,
                        depth == Depth.PREFLIGHT ? AdmissionDryRuns.When.NOW : routine).read(own.makers(),
                                own.wanted()),
                () -> new NextPodReading.Forecast(own.wanted(), NextPods.UNKNOWN, Optional.empty()));

        var seen = new Seen(declared.uid(), unusedOwners(declared, record, own.observed()));
        var fences = fences(api, record, optional);
        var methods = api.fencingMethods();
        var rooms = new RoomReading(api, loads, api.liveReadsSince());
        var seeker = optional.orElse(() -> rooms.of(declared, forecast.pods()),
                () -> rooms.withoutVolumes(declared, forecast.pods()));
        var judge = new NodeJudge(seeker, new PodPreferences(api, peers, declared, forecast.pods()),
                NodeProblems.of(group), optional);
        var uids = Stream.concat(pods.stream().map(p -> p.getMetadata().getUid()),
                record.instances().stream().map(Instance::podUid)).collect(Collectors.toSet());
        // A seal can come before a heartbeat is overdue. Only a read shows that the kubelet has not outlived the votes.
        record.unsettled(i -> record.held().isEmpty() && record.guards(i)).stream().map(Instance::node).distinct()
                .filter(node -> heartbeats.isUnreadSince(node, api.observedSince()))
                .forEach(node -> readLease(api, node));
        for (var node : relevant(group, declared, record, own.observed())) {
            seen.sights.put(node, node(api, node, Fences.of(node, fences, uids), methods, seen, judge));
        }
        record.held().map(claim -> seen.sights.get(claim.node()))
                .ifPresent(active -> seen.sights.putAll(SharedOwners.marked(api, active, seen.sights.values())));
        // After the nodes: a stop is not overdue for a silence that has just ended.
        var sights = podTimes.withTimes(declared.key(), own.observed(), own.readAt(), own.readAtNanos(),
                api.observedSince());
        var asked = optional.orElse(() -> new RelocationReading(api, relocated).of(group), List::<Relocation>of);
        var workloads = podReader.workloads(own, namespace, optional);
        var now = clock.instant();
        var unchecked = new GroupState(now, downAfter, declared, shown(group, recorded.value(), pods),
                readable(told(recorded.value(), group), seen.unreadable), seen.sights, sights, workloads,
                new SurroundingsReading(api, readiness, optional, depth).of(group, declared, record,
                        seen.sights.values(),
                        asked, agents.observations(declared, record), agents.now(), withAgentVolume(pods),
                        freezeLimits(api, record, pods, optional),
                        failingWebhook.or(forecast::refusing),
                        ControlPlaneNodes.vital(api.cachedControlPlaneNodes()), forecast.nextPods(), now));
        var state = new NextPodChecks(api, loads, optional, depth).addTo(unchecked, record, own.wanted());
        var complete = declared.pool().isEmpty()
                ? quorums.answered(state, group, seen.nodes)
                : withPool(api, state, group.getSpec().owners(), seen, judge,
                        node -> node(api, node, Fences.of(node, fences, uids), methods, seen, judge));
        return Optional.of(new Observation(group, complete, recorded.uid(),
                recorded.version(), Map.copyOf(seen.versions), asked));
    }

    /** The status of a group with {@code spec.owners} can lag behind its record. */
    private static Declaration declaration(ResourceGroup group, GroupRecord record) {
        var declared = Declarations.of(group);
        return declared.pool().isEmpty() || record.owners().isEmpty() ? declared : declared.withNodes(record.owners());
    }

    /** Adds what is known about the pool to the state, with candidates if the group needs a new owner. */
    private GroupState withPool(CachingApi api, GroupState state, OwnersSpec spec, Seen seen, NodeJudge judge,
            Function<String, ObservedNode> read) {
        var pool = new PoolReading(spec, agents, heartbeats);
        var own = state
                .with(state.surroundings().withPool(new PoolNodes(pool.describe(seen.nodes), 0, OptionalLong.empty())));
        var situation = Situation.of(own);
        var need = OwnerSelection.need(situation);
        if (need == OwnerSelection.Need.NONE) {
            return own;
        }
        var search = pool.search(api.cachedNodes(), situation, need, judge);
        var wanted = PoolReading.wanted(own);
        for (var name : search.shortlist()) {
            if (wanted == 0) {
                break;
            }
            var unreadable = seen.unreadable.size();
            var candidate = read.apply(name);
            if (seen.unreadable.size() == unreadable) {
                seen.sights.put(name, candidate);
                wanted -= Capacity.fits(own, candidate) ? 1 : 0;
            } else {
                // As an owner, a node whose record cannot be read would block the group.
                seen.nodes.remove(name);
            }
        }
        var latestEpoch = situation.quorum().no() ? agents.latestEpoch(state.declared().uid()) : OptionalLong.empty();
        return new GroupState(state.now(), downAfter, state.declared(), state.shownEpoch(), state.recorded(),
                seen.sights, state.pods(),
                state.workloads(), state.surroundings()
                        .withPool(new PoolNodes(pool.describe(seen.nodes), search.matching(), latestEpoch)));
    }

    /** Even if the list comes from the informer cache, a fence on which a proof may rest is read live. */
    private static List<NodeFence> fences(CachingApi api, GroupRecord record, OptionalReads optional) {
        var doubtful = record.unsettled().stream().map(Instance::podUid).collect(Collectors.toSet());
        Predicate<NodeFence> proof = f -> Fences.proves(f, doubtful);
        return optional.orElse(() -> Fences.confirmed(api.nodeFences(), proof, api::nodeFence),
                () -> Fences.confirmed(api.cachedNodeFences(), proof, api::liveNodeFence));
    }

    /** Volumes that cannot be read count as shared. */
    private FreezeLimits freezeLimits(ApiReader api, GroupRecord record, List<Pod> pods, OptionalReads optional) {
        var classes = runtimeClasses(pods);
        if (record.mandate().filter(m -> !m.isWithdrawn()).isEmpty() && !agents.offersWatchdog()) {
            return new FreezeLimits(Map.of(), Map.of(), classes);
        }
        var unreadable = new FreezeLimits.SharedVolume("its volumes cannot be read", false);
        return optional.orElse(
                () -> new FreezeLimits(sharedVolumes.of(api, pods), SharedVolumes.hostPaths(api, pods), classes),
                () -> new FreezeLimits(
                        pods.stream().collect(Collectors.toMap(p -> p.getMetadata().getUid(), _ -> unreadable)),
                        Map.of(), classes));
    }

    private static Map<String, String> runtimeClasses(List<Pod> pods) {
        return pods.stream().filter(p -> p.getSpec().getRuntimeClassName() != null)
                .collect(Collectors.toMap(p -> p.getMetadata().getUid(), p -> p.getSpec().getRuntimeClassName()));
    }

    private static Set<String> withAgentVolume(List<Pod> pods) {
        return pods.stream().filter(AgentCsiDriver::mountsAgentVolume).map(p -> p.getMetadata().getUid())
                .collect(Collectors.toUnmodifiableSet());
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
        private final String groupUid;
        private final Set<String> unusedOwners;

        private Seen(String groupUid, Set<String> unusedOwners) {
            this.groupUid = groupUid;
            this.unusedOwners = unusedOwners;
        }
    }

    /**
     * Returns the owners on which the group has no claim, instance or pod. A group that may be leaving its owners has none, because it
     * must see every reservation that it leaves behind.
     */
    private static Set<String> unusedOwners(Declaration declared, GroupRecord record, List<ObservedPod> pods) {
        var ownersStay = !declared.deleting() && declared.pool().isEmpty()
                && declared.nodes().containsAll(record.owners());
        var unused = new HashSet<>(ownersStay ? declared.nodes() : List.<String>of());
        record.claim().map(Claim::node).ifPresent(unused::remove);
        record.instances().stream().map(Instance::node).forEach(unused::remove);
        pods.forEach(p -> p.node().ifPresent(unused::remove));
        return unused;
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
        return group.owners().stream().map(OwnerStatus::node).toList();
    }

    /** A node record that cannot be read stops the group as its own would: what to do would rest on half of it. */
    private static Recorded readable(Recorded recorded, List<String> unreadable) {
        return unreadable.isEmpty() || recorded instanceof Recorded.Unreadable
                ? recorded
                : new Recorded.Unreadable(String.join("; ", unreadable));
    }

    private ObservedNode node(CachingApi api, String name, List<NodeFence> fences, List<FencingMethod> methods,
            Seen seen,
            NodeJudge judge) {
        if (heartbeats.isReadDue(name, api.liveReadsSince())) {
            readLease(api, name);
        }
        var found = api.node(name);
        found.ifPresent(n -> seen.nodes.put(name, n));
        var record = record(api, name, seen);
        var room = found.map(n -> judge.room(n, record))
                .orElse(ObservedNode.Room.AMPLE);
        return Nodes.of(name, found, heartbeats, api.observedSince(), fences, methods, remediations.apply(name), record,
                room);
    }

    private void readLease(CachingApi api, String name) {
        leaseReads.get(name, heartbeats.now(), () -> {
            var asked = heartbeats.now();
            api.nodeLease(name).ifPresentOrElse(l -> heartbeats.onRead(l, asked),
                    () -> heartbeats.onNotFound(name, asked));
            return asked;
        });
    }

    private Optional<NodeRecord> record(CachingApi api, String node, Seen seen) {
        try {
            var record = Optional.of(node).filter(seen.unusedOwners::contains)
                    .map(n -> nodeRecords.read(n, api::latestNodeRecord))
                    // A claim rests on the reservation, and is not conditional on the node record's version.
                    .filter(latest -> latest.value().flatMap(r -> r.allocationOf(seen.groupUid)).isEmpty())
                    .orElseGet(() -> nodeRecords.using(api).read(node));
            record.version().ifPresent(v -> seen.versions.put(node, v));
            return record.value();
        } catch (UnreadableRecord e) {
            seen.unreadable.add(e.getMessage());
            return Optional.empty();
        }
    }
}
