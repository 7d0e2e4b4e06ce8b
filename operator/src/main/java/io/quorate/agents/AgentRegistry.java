package io.quorate.agents;

import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.SyncRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps what each node's agent is to know, and what they say. A group that has changed is told to its own nodes, and to no others; of
 * an agent that is new, or has moved, the groups of its node are told.
 */
public final class AgentRegistry implements Agents {

    /**
     * @param config by which it was to run last
     * @param configToSeal by which nobody is to run it any more
     * @param assignedNodes nodes that know of it
     */
    private record TrackedGroup(Declaration declared, GroupRecord record, Optional<VotingConfig> config,
            Optional<VotingConfig> configToSeal,
            Set<String> assignedNodes) {}

    /**
     * @param groups what its node says of each, by uid
     * @param error why it can't write down what it is told; "" if it can
     */
    private record AgentState(AssignmentPlanner.Agent agent, Map<String, SyncRequest.GroupState> groups, String error) {

        Optional<VotingConfig> config(String group) {
            return Optional.ofNullable(groups.get(group)).flatMap(SyncRequest.GroupState::config);
        }

        /** Whether its groups are told the same of both. */
        boolean yieldsSameAssignments(AgentState other) {
            return agent.equals(other.agent()) && configs().equals(other.configs());
        }

        /** Whether it had the votes that a group runs by now. */
        boolean heldLease(SyncRequest.GroupState known) {
            var before = groups.get(known.uid());
            return before != null && before.leaseHeld() && before.config().equals(known.config());
        }

        private Set<VotingConfig> configs() {
            return groups.keySet().stream().flatMap(g -> config(g).stream()).collect(Collectors.toSet());
        }
    }

    /** If the node is lost, its Lease tells by then. If it is not, its agent alone is away. */
    private static final Duration ISOLATION_TIMEOUT = Duration.ofMinutes(2);

    private final String instanceId = UUID.randomUUID().toString();
    private final UnaryOperator<String> groupKeys;
    private final Optional<LeaseTiming> timing;
    private final Map<String, LongPollSlot> slots = new ConcurrentHashMap<>();
    private final Map<String, AgentState> agents = new HashMap<>();
    private final Map<String, TrackedGroup> groups = new HashMap<>();
    /** By uid, what was heard of a group when it was looked at last. */
    private final Map<String, AgentObservations> lastObservations = new HashMap<>();
    /** By node, whose other nodes have lost it, until it is heard again. */
    private final Map<String, Isolation> isolations = new HashMap<>();
    /** By node, the uids of groups that it has to do with. */
    private final Map<String, Set<String>> groupsByNode = new HashMap<>();
    private final PeerConnectivity connectivity;
    private final DuplicateNodeDetector duplicates;
    private final Supplier<Duration> clock;

    /** @param groups uids */
    private record Isolation(Duration since, Set<String> groups) {}

    /**
     * @param keys a key for each group's uid, the same in every operator
     * @param terms empty if groups are to run without votes
     */
    public AgentRegistry(UnaryOperator<String> keys, Optional<LeaseTiming> terms) {
        this(keys, terms, () -> Duration.ofNanos(System.nanoTime()));
    }

    /** @param clock that only goes forward */
    public AgentRegistry(UnaryOperator<String> keys, Optional<LeaseTiming> terms, Supplier<Duration> clock) {
        this.groupKeys = keys;
        this.timing = terms;
        this.clock = clock;
        connectivity = new PeerConnectivity(clock);
        duplicates = new DuplicateNodeDetector(clock);
    }

    /** A group was looked at. */
    public synchronized void updateGroup(Declaration declared, GroupRecord record) {
        var before = Optional.ofNullable(groups.get(declared.uid()));
        if (before.filter(g -> g.record().equals(record) && g.declared().quorum().equals(declared.quorum()))
                .isEmpty()) {
            publishAssignments(new TrackedGroup(declared, record, before.flatMap(TrackedGroup::config), before.flatMap(TrackedGroup::configToSeal),
                    before.map(TrackedGroup::assignedNodes).orElse(Set.of())));
        }
    }

    /** A group is gone. */
    public synchronized void removeGroup(String uid) {
        connectivity.forget(uid);
        lastObservations.remove(uid);
        isolations.values().forEach(a -> a.groups().remove(uid));
        var before = groups.remove(uid);
        if (before != null) {
            before.assignedNodes().forEach(n -> slot(n).remove(uid));
            nodesOf(before.record()).forEach(n -> groupsByNode.get(n).remove(uid));
        }
    }

    @Override
    public synchronized void seal(String uid, VotingConfig licence) {
        Optional.ofNullable(groups.get(uid)).ifPresent(
                g -> publishAssignments(new TrackedGroup(g.declared(), g.record(), g.config(), Optional.of(licence), g.assignedNodes())));
    }

    /** Of a group that was looked at. */
    synchronized OptionalLong epoch(String uid) {
        var group = groups.get(uid);
        return group == null ? OptionalLong.empty() : OptionalLong.of(group.record().epoch());
    }

    /** A node's agent asks: whether another does so under the same name. */
    synchronized Optional<DuplicateNodeDetector.Duplicate> checkDuplicate(String node, SyncRequest report) {
        return duplicates.recordSync(AssignmentPlanner.Agent.of(node, report).member(), report.address(),
                Lists.any(report.groups(), g -> !g.guardedPods().isEmpty() || !g.unguardedPods().isEmpty()));
    }

    /**
     * A node's agent asks. By what its node runs groups an operator has told it, maybe an earlier one: that goes on. Returns the
     * groups of which something else is known now.
     */
    synchronized List<Declaration> recordSync(String node, SyncRequest report) {
        var heard = new AgentState(AssignmentPlanner.Agent.of(node, report), report.groupsByUid(),
                Objects.requireNonNullElse(report.error(), ""));
        var before = agents.put(node, heard);
        isolations.remove(node);
        if (before == null || !before.yieldsSameAssignments(heard)) {
            Set.copyOf(groupsByNode.getOrDefault(node, Set.of())).forEach(uid -> publishAssignments(groups.get(uid)));
        }
        connectivity.recordSync(heard.agent().member());
        report.groups().stream().filter(g -> isActiveNode(node, g))
                .forEach(g -> trackConnectivity(node, g, before != null && before.heldLease(g)));
        report.groups().stream().filter(SyncRequest.GroupState::hasFreeVote).flatMap(g -> staleFreeVoters(g.uid()))
                .forEach(v -> slot(v.node()).wake());
        return report.groups().stream().map(g -> groups.get(g.uid())).filter(Objects::nonNull)
                .filter(this::hasNewObservations).map(TrackedGroup::declared).toList();
    }

    /** Who said that its vote is free before the active node was heard last, and said there that it has votes: is it still so? */
    Stream<Member> staleFreeVoters(String uid) {
        var active = Optional.ofNullable(groups.get(uid)).flatMap(g -> g.record().claim())
                .map(c -> agents.get(c.node()))
                .filter(h -> reports(uid, h.agent().member(), SyncRequest.GroupState::leaseHeld));
        return active.stream().flatMap(h -> h.config(uid).stream().flatMap(l -> l.voters().stream())
                .filter(v -> reports(uid, v, SyncRequest.GroupState::hasFreeVote) && !connectivity.syncedAfter(v, h.agent().member())));
    }

    private void trackConnectivity(String node, SyncRequest.GroupState known, boolean heldBefore) {
        var licence = known.config().orElseThrow();
        if (known.majorityReachable() != null && connectivity.trackPartition(known.uid(), licence, known.leaseHeld(), heldBefore,
                known.majorityReachable())) {
            licence.voters().forEach(v -> slot(v.node()).wake());
        }
        connectivity.trackMissingLease(known.uid(), licence, known.leaseHeld(),
                v -> reports(known.uid(), v, w -> w.hasFreeVote() || w.votedFor().equals(node)));
    }

    private boolean hasNewObservations(TrackedGroup group) {
        var uid = group.declared().uid();
        var before = lastObservations.getOrDefault(uid, AgentObservations.NONE);
        var now = observe(uid, group.record());
        var runs = group.record().held().isPresent();
        return !now.reconcileTriggers(runs).equals(before.reconcileTriggers(runs));
    }

    /** Only the node that is to run a group now can say whether it has the votes. */
    private boolean isActiveNode(String node, SyncRequest.GroupState known) {
        return Optional.ofNullable(groups.get(known.uid())).map(TrackedGroup::record)
                .filter(r -> known.config().filter(l -> l.epoch() == r.epoch()).isPresent())
                .flatMap(GroupRecord::claim).filter(c -> c.node().equals(node)).isPresent();
    }

    @Override
    public synchronized AgentObservations observations(String uid, GroupRecord record) {
        var now = observe(uid, record);
        lastObservations.put(uid, now);
        now.isolatedNodes()
                .forEach(n -> isolations.computeIfAbsent(n, _ -> new Isolation(clock.get(), new HashSet<>())).groups().add(uid));
        return now;
    }

    private AgentObservations observe(String uid, GroupRecord record) {
        var active = record.claim().filter(c -> c.epoch() == record.epoch()).map(c -> agents.get(c.node()))
                .map(h -> h.groups().get(uid));
        var lives = active.flatMap(SyncRequest.GroupState::config).filter(l -> l.epoch() == record.epoch());
        var licence = record.mandate().flatMap(VotingRecord::config);
        var free = licence.filter(l -> l.isSealQuorum(Lists.filter(l.voters(), connectivity::syncedRecently).stream()
                .filter(v -> reports(uid, v, SyncRequest.GroupState::hasFreeVote)).toList()));
        var absent = nodesOf(record).stream().filter(n -> !syncedRecently(n) || !agents.get(n).error().isEmpty())
                .collect(Collectors.toMap(n -> n, n -> syncedRecently(n) ? agents.get(n).error() : ""));
        return new AgentObservations(
                nodesOf(record).stream().map(agents::get).filter(Objects::nonNull).map(h -> h.groups().get(uid))
                        .filter(Objects::nonNull).mapToLong(SyncRequest.GroupState::epoch).filter(e -> e > record.epoch())
                        .max().orElse(0),
                lives.map(l -> new VotingRecord(l.epoch(), Optional.of(l), active.orElseThrow().guardedPods()))
                        .filter(m -> !m.pods().isEmpty()),
                active.map(SyncRequest.GroupState::unguardedPods).orElse(Set.of()),
                lives.flatMap(_ -> withdrawal(uid, record)),
                areVotersOutdated(uid, record, lives, active),
                isolatedNodes(uid, free.filter(l -> l.epoch() == record.epoch()).flatMap(l -> record.claim().map(Claim::node)
                        .filter(n -> isIsolated(n, uid, l)))),
                absent, timing.isPresent() && absent.isEmpty(), false, free, connectivity.votesFreeFor(uid, free),
                licence.isPresent() && Optional.ofNullable(groups.get(uid)).flatMap(TrackedGroup::configToSeal).equals(licence),
                licence.filter(l -> l.isSealQuorum(l.voters().stream()
                        .filter(v -> reports(uid, v, g -> g.sealedEpoch() >= l.epoch())).toList())));
    }

    private Optional<AgentObservations.Withdrawal> withdrawal(String uid, GroupRecord record) {
        return timing.isEmpty()
                ? Optional.of(AgentObservations.Withdrawal.LEAVING)
                : Optional.of(AgentObservations.Withdrawal.PEERS_UNREACHABLE).filter(_ -> !connectivity.areVotesEnabled(uid, record.epoch()));
    }

    /** Votes that were withdrawn may count again once the active node reaches the others, but only under a new epoch. */
    private boolean areVotersOutdated(String uid, GroupRecord record, Optional<VotingConfig> lives,
            Optional<SyncRequest.GroupState> active) {
        var possible = record.withoutVotes()
                ? active.filter(SyncRequest.GroupState::reachesMajority).isPresent() && connectivity.isBackoffOver(uid)
                : lives.isPresent();
        if (!possible || record.claim().map(Claim::node).filter(this::syncedRecently).isEmpty()) {
            return false;
        }
        var group = Optional.ofNullable(groups.get(uid));
        if (lives.isPresent() && group.filter(g -> !AssignmentPlanner.usesVotes(g.declared(), record)).isPresent()) {
            // It has been declared anew, and would be halted with those that voted before.
            return true;
        }
        var next = group.flatMap(g -> timing.flatMap(
                t -> AssignmentPlanner.freshConfig(g.declared(), record, knownAgents(record.owners().stream()), lives, t)));
        return next.filter(l -> l.isMajority(Lists.filter(l.voters(), connectivity::syncedRecently))).isPresent()
                && (record.withoutVotes() || !next.equals(lives));
    }

    /** Agents of nodes, as they were heard last. */
    private Map<String, AssignmentPlanner.Agent> knownAgents(Stream<String> nodes) {
        return nodes.distinct().filter(agents::containsKey)
                .collect(Collectors.toMap(n -> n, n -> agents.get(n).agent()));
    }

    private Set<String> isolatedNodes(String uid, Optional<String> active) {
        return Stream.concat(
                isolations.entrySet().stream().filter(e -> e.getValue().groups().contains(uid))
                        .filter(e -> clock.get().minus(e.getValue().since()).compareTo(ISOLATION_TIMEOUT) < 0)
                        .map(Map.Entry::getKey),
                active.stream()).collect(Collectors.toSet());
    }

    /** An agent that lives and loses its votes says so before its voters are free. What they said before it had them counts no more. */
    private boolean isIsolated(String active, String uid, VotingConfig licence) {
        var heard = agents.get(active);
        return heard == null
                ? connectivity.isStartupOver()
                : Optional.ofNullable(heard.groups().get(uid)).filter(SyncRequest.GroupState::leaseHeld)
                        .flatMap(SyncRequest.GroupState::config).filter(licence::equals).isPresent()
                        && licence.isSealQuorum(Lists.filter(licence.voters(), v -> reports(uid, v, SyncRequest.GroupState::hasFreeVote)
                                && connectivity.syncedAfter(v, heard.agent().member())));
    }

    private boolean syncedRecently(String node) {
        return Optional.ofNullable(agents.get(node)).filter(h -> connectivity.syncedRecently(h.agent().member())).isPresent();
    }

    private boolean reports(String uid, Member voter, Predicate<SyncRequest.GroupState> what) {
        return Optional.ofNullable(agents.get(voter.node())).filter(h -> h.agent().member().equals(voter))
                .map(h -> h.groups().get(uid)).filter(what).isPresent();
    }

    private void publishAssignments(TrackedGroup group) {
        var uid = group.declared().uid();
        var record = group.record();
        var nodes = nodesOf(record);
        var licence = record.mandate().flatMap(VotingRecord::config).filter(l -> l.epoch() == record.epoch())
                .or(() -> reportedConfig(uid, record)).or(group::config);
        var voters = Stream.concat(licence.stream(), record.mandate().flatMap(VotingRecord::config).stream())
                .flatMap(l -> l.voters().stream()).map(Member::node);
        var known = knownAgents(Stream.concat(nodes.stream(), voters));
        var sealing = group.configToSeal().filter(l -> hasUnprovenInstances(record, l));
        var orders = AssignmentPlanner.of(group.declared(), record, groupKeys.apply(uid), known, licence, timing,
                sealing.map(VotingConfig::epoch).orElse(0L));
        var left = new HashSet<>(group.assignedNodes());
        left.removeAll(orders.keySet());
        left.forEach(n -> slot(n).remove(uid));
        orders.forEach((node, duty) -> slot(node).put(duty));
        var given = orders.values().stream().flatMap(d -> d.config().stream()).findFirst();
        var before = Optional.ofNullable(groups.put(uid, new TrackedGroup(group.declared(), record, given.or(() -> licence),
                sealing, Set.copyOf(orders.keySet()))));
        before.map(g -> nodesOf(g.record())).orElse(Set.of()).forEach(n -> groupsByNode.get(n).remove(uid));
        nodes.forEach(n -> groupsByNode.computeIfAbsent(n, _ -> new HashSet<>()).add(uid));
    }

    /** Whether anything that ran by a licence is not proven to have stopped. */
    private static boolean hasUnprovenInstances(GroupRecord record, VotingConfig licence) {
        return record.mandate().filter(m -> m.config().equals(Optional.of(licence)))
                .filter(m -> Lists.any(record.unsettled(), i -> m.pods().contains(i.podUid()))).isPresent();
    }

    private Optional<VotingConfig> reportedConfig(String uid, GroupRecord record) {
        return record.claim().map(c -> agents.get(c.node())).flatMap(a -> a.config(uid))
                .filter(l -> l.epoch() == record.epoch());
    }

    private static Set<String> nodesOf(GroupRecord record) {
        return Stream.concat(record.owners().stream(), record.claim().map(Claim::node).stream())
                .collect(Collectors.toSet());
    }

    private LongPollSlot slot(String node) { return slots.computeIfAbsent(node, _ -> new LongPollSlot(instanceId)); }

    /** What a node's agent is to know, once that is something else than what it knows, or after a while. */
    LongPollSlot.Snapshot await(String node, String known, Duration patience) throws InterruptedException {
        Duration latest;
        synchronized (this) {
            latest = connectivity.pollTimeout(node, patience);
        }
        // What was no news yet when it asked may be some then.
        var settles = connectivity.startupRemaining();
        return slot(node).await(known, settles.isZero() || settles.compareTo(latest) > 0 ? latest : settles);
    }
}
