package io.quorate.core.owners;

import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.OutOfService;
import io.quorate.core.state.Recorded;
import io.quorate.core.state.StopProof;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A group's state together with what follows from it at once; what the rules look at.
 *
 * @param record the group's record; empty if there is none yet
 * @param list the owner list in force: the committed one until a change of it is committed
 * @param successor the owner that would become active now
 * @param floor the highest epoch seen anywhere: a record below it is lost, edited, or restored from a backup
 * @param ungated pods that may run, never passed the gate, and are not in the record yet
 * @param unknowns pods that passed the gate and that the record does not know
 * @param candidates gated pods that could be let through
 */
public record Situation(GroupState state, GroupRecord record, boolean recorded, List<String> list, Quorum quorum,
        List<Owner> owners, Optional<String> successor, long floor, List<ObservedPod> ungated,
        List<ObservedPod> unknowns,
        List<ObservedPod> candidates) {

    private static final Duration SLACK = Duration.ofSeconds(2);

    public static Situation of(GroupState given) {
        var state = OwnerCandidates.withOwners(given.sensible());
        var recorded = state.recorded() instanceof Recorded.Present;
        var record = state.recorded() instanceof Recorded.Present present ? present.record() : GroupRecord.EMPTY;
        var ungated = new ArrayList<ObservedPod>();
        var unknowns = new ArrayList<ObservedPod>();
        var candidates = new ArrayList<ObservedPod>();
        for (var pod : state.pods()) {
            if (known(record, pod)) {
                continue;
            }
            if (pod.gate()) {
                if (pod.wanted()) {
                    candidates.add(pod);
                }
            } else if (pod.epoch().isPresent()) {
                unknowns.add(pod);
            } else if (!StopProof.parting(pod)) {
                ungated.add(pod);
            }
        }
        var committed = state.committed();
        var list = committed.isEmpty() ? state.declared().nodes() : committed;
        var owners = Succession.of(state, record, list);
        return new Situation(state, record, recorded, list, quorum(state, record, list), owners,
                Succession.choice(state, record, owners), floor(state), List.copyOf(ungated), List.copyOf(unknowns),
                List.copyOf(candidates));
    }

    /** Kubelets that have failed do not suspend a group for which the agents still vote. */
    private static Quorum quorum(GroupState state, GroupRecord record, List<String> list) {
        var byHeartbeats = Quorum.of(state, list);
        return byHeartbeats.no() && holdsVotes(state, record) ? byHeartbeats.undecided() : byHeartbeats;
    }

    /** Returns whether the group runs under a valid quorum lease, which ends by itself once a majority is really lost. */
    public boolean holdsVotes() {
        return holdsVotes(state, record);
    }

    private static boolean holdsVotes(GroupState state, GroupRecord record) {
        return state.agents().lease().held() && record.held().isPresent()
                && Lists.any(record.unsettled(), record::guards);
    }

    /** Returns whether the node is an owner that may run the group. */
    public boolean mayRun(String node) {
        return list.contains(node) && !declared().votesOnly(node);
    }

    /** Pods at the gate that a record which is lost may have let through: they are held, and this one does not know them. */
    public List<ObservedPod> doubtful() {
        return Lists.filter(state.pods(), p -> p.gate() && p.held() && !p.deleted() && !known(record, p));
    }

    /** An epoch shows that the gate was passed, or the pod adopted: a record that tells of it as found is behind. */
    private static boolean known(GroupRecord record, ObservedPod pod) {
        return record.instance(pod.uid()).filter(i -> !i.ungated() || i.settled() || pod.epoch().isEmpty()).isPresent();
    }

    private static long floor(GroupState state) {
        var floor = Math.max(state.shownEpoch(), state.agents().voters().newerEpoch());
        for (var pod : state.pods()) {
            floor = Math.max(floor, pod.epoch().orElse(0));
        }
        for (var node : state.nodes().values()) {
            // An allocation is written one step before the claim of its epoch, and the record before any allocation.
            var ahead = state.recorded() instanceof Recorded.Absent ? 0 : 1;
            var allotted = node.record().flatMap(r -> r.allocationOf(state.declared().uid()));
            floor = Math.max(floor, allotted.map(a -> a.epoch() - ahead).orElse(0L));
        }
        return floor;
    }

    /** Whether nothing would make a pod anew that is stopped. */
    public boolean bare() {
        return Lists.any(declared().workloads(), r -> bare(r.name()));
    }

    public boolean bare(String resource) {
        return state.workload(resource) instanceof Workload.Valid(String kind, var _) && kind.equals(Workload.POD);
    }

    public Declaration declared() { return state.declared(); }

    public Optional<ObservedNode> node(String name) { return Optional.ofNullable(state.nodes().get(name)); }

    public boolean online(String node) {
        return node(node).map(n -> state.standing(node) == NodeHealth.ONLINE).orElse(false);
    }

    /** Nothing can be heard of it: silent, apart, or without a Node object. */
    public boolean lost(String node) {
        return node(node).map(n -> switch (state.standing(node)) {
            case SILENT, APART, NO_NODE -> true;
            case ONLINE, SUSPECT, UNPROVEN, MASS_SILENCE, NOT_READY -> false;
        }).orElse(false);
    }

    /** Lost, and its kubelet is not heard of either. */
    public boolean silent(String node) {
        return lost(node) && state.standing(node) != NodeHealth.APART;
    }

    /** Its kubelet is heard of. */
    public boolean answers(String node) {
        return node(node).filter(n -> state.standing(node).heard()).isPresent();
    }

    /** The pod of an instance, while its object exists. */
    public Optional<ObservedPod> pod(Instance instance) {
        return state.pod(instance.podUid());
    }

    public Optional<Owner> owner(String node) { return Lists.find(owners, o -> o.node().equals(node)); }

    /** Returns the owners that could take over, starting with the {@link #successor}. */
    public List<String> successors() {
        return list.stream().filter(this::ready).sorted(Succession.preference(state, record)).toList();
    }

    /** Whether the group could become active there. */
    boolean ready(String node) {
        return owner(node).filter(o -> o.takeOver() == Owner.TakeOver.READY).isPresent();
    }

    public Situation with(GroupRecord next) {
        if (next.equals(record)) {
            return this;
        }
        var others = Succession.of(state, next, list);
        return new Situation(state, next, recorded, list, quorum, others, Succession.choice(state, next, others), floor,
                ungated, unknowns, candidates);
    }

    /** Why nothing of the group has a right to run, wherever it is. */
    public Optional<ReleaseReason> halt() {
        return switch (declared().run()) {
            case STOPPED -> Optional.of(ReleaseReason.Stopped);
            case PAUSED -> Optional.empty();
            case ALWAYS -> quorum.no() && declared().quorum().onLoss() == QuorumPolicy.OnLoss.SUSPEND
                    ? Optional.of(ReleaseReason.QuorumLost)
                    : Optional.empty();
        };
    }

    /** Not bound to a node yet: its deletion alone proves that it never runs. */
    public boolean revocable(Instance instance) {
        return pod(instance).filter(p -> p.node().isEmpty()).isPresent();
    }

    /**
     * As it would be once a node is lost, all proven stopped that the group may run there, and its pods made again by their
     * controllers.
     */
    public Situation without(String lost) {
        var nodes = new HashMap<>(state.nodes());
        nodes.computeIfPresent(lost, (name, node) -> node.silentFor(state.grace()));
        return leaving(lost, ReleaseReason.NodeSilent, nodes);
    }

    /** The same for a node that the group leaves for any reason. The node itself stays as it is. */
    public Situation leaving(String node, ReleaseReason why) {
        return leaving(node, why, state.nodes());
    }

    private Situation leaving(String lost, ReleaseReason why, Map<String, ObservedNode> nodes) {
        var left = record.withInstances(Lists.filter(record.instances(), i -> !i.node().equals(lost)))
                .release(why, state.now());
        var pods = new ArrayList<ObservedPod>();
        for (var pod : state.pods()) {
            var there = pod.node().filter(lost::equals).isPresent()
                    || record.instance(pod.uid()).filter(i -> i.node().equals(lost)).isPresent();
            if (!there) {
                pods.add(pod);
            } else if (record.instance(pod.uid()).filter(i -> !i.ungated()).isPresent()
                    && (!pod.deleted() || !Lists.any(candidates, c -> c.resource().equals(pod.resource())))) {
                pods.add(pod.madeAgain());
            }
        }
        return of(new GroupState(state.now(), state.downAfter(), declared(), state.shownEpoch(),
                recorded ? new Recorded.Present(left, true) : state.recorded(), nodes, pods, state.workloads(),
                state.surroundings()));
    }

    /** Whether the record holds an instance and says nothing about a claim that let it through. */
    public boolean unclaimed() {
        return record.claim().isEmpty() && Lists.any(record.unsettled(), i -> !i.ungated());
    }

    /** Whether it holds several, and says nothing about which of them is right, and one may be. */
    public boolean contradictory() {
        return record.instances().size() > 1 && halt().isEmpty() && (unclaimed()
                ? record.unsettled().size() > 1
                : record.unsettled().stream().anyMatch(this::doubled));
    }

    /** Whether the claim that rules now is that of another instance of the same resource as well. */
    public boolean doubled(Instance instance) {
        return wanted(instance)
                && record.unsettled(i -> i.resource().equals(instance.resource()) && wanted(i)).size() > 1;
    }

    private boolean wanted(Instance instance) {
        return record.rightful(instance) && pod(instance).filter(p -> !p.deleted()).isPresent();
    }

    /** Whether another machine stands behind the instance's node by now than the one that it was let through for. */
    public boolean replaced(Instance instance) {
        return node(instance.node()).filter(n -> n.exists() && !n.machine().sameMachine(instance.machine()))
                .isPresent();
    }

    /**
     * Returns whether the instance's machine was replaced, and the group accepts that as evidence. A Node with another UID shows that
     * the old Node object was deleted, even if the operator never saw the name missing.
     */
    public boolean replacementIsEvidence(Instance instance) {
        var uid = instance.machine().nodeUid();
        return replaced(instance)
                && (declared().accepts(Evidence.Kind.Unfenced) || declared().accepts(Evidence.Kind.NodeDeleted)
                        && !uid.isEmpty() && !uid.equals(state.node(instance.node()).machine().nodeUid()));
    }

    /**
     * Returns whether the node was recorded as down, and has not sent a heartbeat since this operator connected. Nothing is decided
     * on that, but the status must not report the node as healthy.
     */
    public boolean stillDown(String node) {
        var seen = state.node(node);
        return seen != null && state.standing(node) == NodeHealth.UNPROVEN && seen.record()
                .filter(r -> r.recovery() == NodeRecord.Recovery.DOWN && r.bootId().equals(seen.machine().bootId()))
                .isPresent();
    }

    /** Returns whether the node is lost, or was lost before this operator connected. */
    public boolean isDown(String node) {
        return lost(node) || stillDown(node);
    }

    /** Returns whether the voter is online and has a working agent. */
    public boolean canVote(Member voter) {
        return online(voter.node()) && !state.agents().availability().unavailable().containsKey(voter.node());
    }

    /** Returns whether the operator may start and move the group. */
    public boolean isManaged() {
        return declared().run() == Declaration.Run.ALWAYS && !declared().deleting() && quorum.yes();
    }

    /** Whether a fence of this node's present boot may be believed: silent, and declared off while it was. */
    public boolean declaredOff(ObservedNode node) {
        return declared().accepts(Evidence.Kind.OutOfService) && node.exists() && node.silent(state.grace())
                && node.outOfService() == OutOfService.UNCONTRADICTED;
    }

    /**
     * Whether its node halts an instance once that has lost its votes, and the group accepts this as proof. What a stopped process has
     * written may still be on its way to its volumes: where another node could write there meanwhile, or
     * nobody knows its volumes any more, the group has to say so, unless {@link LateWrites} rules that out.
     */
    public boolean guarded(Instance instance) {
        var limits = state.surroundings().freezeLimits();
        return record.guards(instance) && limits.stopsProcessesOf(instance.podUid())
                && (declared().accepts(Evidence.Kind.SelfFenced) || !declared().fencing().named()
                        && pod(instance).isPresent() && LateWrites.endWithLease(this, instance));
    }

    private boolean halted(Instance instance, Optional<VotingConfig> licence) {
        return licence.isPresent() && record.mandate().flatMap(VotingRecord::config).equals(licence)
                && guarded(instance);
    }

    /** Whether its node must have halted an instance for good, as too few others will ever vote for it again. */
    public boolean halted(Instance instance) {
        return halted(instance, state.agents().lease().sealedConfig());
    }

    /**
     * Whether a kubelet was heard since its node had votes last: then agent and guard may have died beside it. A vote was asked for up
     * to a second before the end, and is heard of a moment later. One that renews seldom may still be about to.
     */
    public boolean outlives(String node) {
        var voteless = state.surroundings().votesFreeFor();
        var since = voteless.isZero() ? state.downAfter() : voteless.minus(SLACK);
        // A kubelet that the operator could not observe gets the time for one renewal.
        return node(node).filter(n -> n.standing(state.grace()).unseen() && !n.heartbeat().missedFirstRenewal()
                || n.heartbeat().renewedWithin(since)
                || n.heartbeat().slow() && n.heartbeat().isAlive(state.downAfter())).isPresent();
    }

    /** Whether it is halted by now, and for good once its licence is sealed. */
    public boolean sealable(Instance instance) {
        return halted(instance) || halted(instance, state.agents().lease().sealableConfig());
    }

    /** Whether all that the group may have there is halted once that has lost its votes. */
    public boolean guarded(ObservedNode node) {
        var there = record.unsettled(i -> i.node().equals(node.name()) && !revocable(i));
        return !there.isEmpty() && !Lists.any(there, i -> !guarded(i));
    }
}
