package io.quorate.agents;

import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.state.QuorumLease;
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
 * The operator's in-memory view of the agents. It stores each agent's latest {@link SyncRequest}, publishes each node's
 * assignments to the node's long poll, and summarizes the agents' state as {@link AgentObservations} for the planner.
 *
 * <p>A change to a group is published only to that group's nodes. A new agent, or one with a new address, causes only
 * the groups of its node to be published again. Nothing here is persisted: a new leader rebuilds the view from the
 * group records and the agents' requests.
 *
 * <p>The active node of a group is the node that its latest claim names.
 */
public final class AgentRegistry implements Agents {

    /**
     * A group as it was last reconciled.
     *
     * @param config the latest voting config that was assigned to the group
     * @param configToSeal the config whose epoch the voters are asked to seal
     * @param assignedNodes the nodes that have an assignment for the group
     */
    private record TrackedGroup(Declaration declared, GroupRecord record, Optional<VotingConfig> config,
            Optional<VotingConfig> configToSeal,
            Set<String> assignedNodes) {}

    /**
     * The content of an agent's latest sync request.
     *
     * @param groups the agent's state for each group, by UID
     * @param error why the agent cannot serve groups; empty if it can
     * @param withoutPairKeys the groups for which the agent has no pair keys; empty if it does not support them
     */
    private record AgentState(AssignmentPlanner.Agent agent, Map<String, SyncRequest.GroupState> groups, String error,
            Optional<Set<String>> withoutPairKeys) {

        /** Also true for a group that the agent does not know yet, because its first assignment will contain the keys. */
        boolean hasPairKeys(String uid) {
            return withoutPairKeys.filter(uids -> !uids.contains(uid)).isPresent();
        }

        /** An agent of 0.1.0, which also has no pair keys, renews its vote for as long as the holder asks. */
        boolean canRevokeVotes() {
            return withoutPairKeys.isPresent() && error.isEmpty();
        }

        Optional<VotingConfig> config(String uid) {
            return Optional.ofNullable(groups.get(uid)).flatMap(SyncRequest.GroupState::config);
        }

        /** Returns whether the two states agree in everything that assignments depend on. */
        boolean yieldsSameAssignments(AgentState other) {
            return agent.equals(other.agent()) && configs().equals(other.configs())
                    && withoutPairKeys.equals(other.withoutPairKeys());
        }

        /** Returns whether this earlier state had a valid lease under the config that is reported now. */
        boolean heldLease(SyncRequest.GroupState reported) {
            var previous = groups.get(reported.uid());
            return previous != null && previous.leaseHeld() && previous.config().equals(reported.config());
        }

        private Set<VotingConfig> configs() {
            return groups.keySet().stream().flatMap(g -> config(g).stream()).collect(Collectors.toSet());
        }
    }

    private final String instanceId = UUID.randomUUID().toString();
    private final UnaryOperator<String> groupKeys;
    private final PairKeys pairKeys;
    private final Optional<LeaseTiming> timing;
    private final Map<String, LongPollSlot> slots = new ConcurrentHashMap<>();
    private final Map<String, AgentState> agents = new HashMap<>();
    private final Map<String, TrackedGroup> groups = new HashMap<>();
    /** The observations that were last computed for a reconciliation, by group UID. */
    private final Map<String, AgentObservations> lastObservations = new HashMap<>();
    /** The UIDs of the groups that each node owns, claims or votes in. */
    private final Map<String, Set<String>> groupsByNode = new HashMap<>();
    private final PeerConnectivity connectivity;
    private final DuplicateNodeDetector duplicates;
    private final IsolationTracker isolations;

    /**
     * @param groupKeys maps a group's UID, or the name of a pair of members, to its HMAC key, which is the same in every replica
     * @param timing empty if all groups are to run without votes ({@code agent.leaving})
     */
    public AgentRegistry(UnaryOperator<String> groupKeys, Optional<LeaseTiming> timing) {
        this(groupKeys, timing, () -> Duration.ofNanos(System.nanoTime()));
    }

    /** @param clock a monotonic clock */
    public AgentRegistry(UnaryOperator<String> groupKeys, Optional<LeaseTiming> timing, Supplier<Duration> clock) {
        this.groupKeys = groupKeys;
        pairKeys = new PairKeys(groupKeys);
        this.timing = timing;
        isolations = new IsolationTracker(clock);
        connectivity = new PeerConnectivity(clock);
        duplicates = new DuplicateNodeDetector(clock);
    }

    /** Records a reconciled group, and publishes new assignments if its record or quorum policy has changed. */
    public synchronized void updateGroup(Declaration declared, GroupRecord record) {
        var before = Optional.ofNullable(groups.get(declared.uid()));
        if (before.filter(g -> g.record().equals(record) && g.declared().quorum().equals(declared.quorum()))
                .isEmpty()) {
            publishAssignments(new TrackedGroup(declared, record, before.flatMap(TrackedGroup::config),
                    before.flatMap(TrackedGroup::configToSeal),
                    before.map(TrackedGroup::assignedNodes).orElse(Set.of())));
        }
    }

    /** Removes a deleted group and its assignments. */
    public synchronized void removeGroup(String uid) {
        connectivity.forget(uid);
        lastObservations.remove(uid);
        isolations.forget(uid);
        var before = groups.remove(uid);
        if (before != null) {
            before.assignedNodes().forEach(n -> slot(n).remove(uid));
            involvedNodes(before.record()).forEach(n -> groupsByNode.get(n).remove(uid));
        }
    }

    @Override
    public synchronized void seal(String uid, VotingConfig config) {
        connectivity.stopTracking(uid);
        Optional.ofNullable(groups.get(uid)).ifPresent(
                g -> publishAssignments(new TrackedGroup(g.declared(), g.record(), g.config(), Optional.of(config),
                        g.assignedNodes())));
    }

    @Override
    public synchronized Presence presence(String node) {
        if (syncedRecently(node) && agents.get(node).error().isEmpty()) {
            return Presence.CONNECTED;
        }
        return connectivity.isNewLeader() ? Presence.UNKNOWN : Presence.MISSING;
    }

    @Override
    public synchronized OptionalLong latestEpoch(String uid) {
        return connectivity.isNewLeader()
                ? OptionalLong.empty()
                : OptionalLong
                        .of(agents.values().stream().map(state -> state.groups().get(uid)).filter(Objects::nonNull)
                                .mapToLong(SyncRequest.GroupState::epoch).max().orElse(0));
    }

    /** Returns a group's epoch, or empty if this operator has not reconciled the group. */
    synchronized OptionalLong epoch(String uid) {
        var group = groups.get(uid);
        return group == null ? OptionalLong.empty() : OptionalLong.of(group.record().epoch());
    }

    /**
     * Records a sync for duplicate detection, and returns the conflict if another live agent uses the same node name.
     */
    synchronized Optional<DuplicateNodeDetector.Duplicate> checkDuplicate(String node, SyncRequest request) {
        return duplicates.recordSync(AssignmentPlanner.Agent.of(node, request).member(), request.address(),
                Lists.any(request.groups(), g -> !g.guardedPods().isEmpty() || !g.unguardedPods().isEmpty()));
    }

    /**
     * Returns the groups whose pods were frozen and have resumed since the agent's previous request. The first request that this
     * operator receives only sets the baseline.
     */
    synchronized List<Declaration> thawedGroups(String node, SyncRequest request) {
        var before = agents.get(node);
        return request.groups().stream().filter(g -> g.thaws() != null && before != null && groups.containsKey(g.uid()))
                .filter(g -> g.thaws() > Optional.ofNullable(before.groups().get(g.uid()))
                        .map(SyncRequest.GroupState::thaws).orElse(0))
                .map(g -> groups.get(g.uid()).declared()).toList();
    }

    /**
     * Records an agent's state. A voting config that the agent reports is adopted, because an earlier leader may have
     * issued it.
     *
     * @return the groups whose observations have changed and that need to be reconciled
     */
    synchronized List<Declaration> recordSync(String node, SyncRequest request) {
        var agentState = new AgentState(AssignmentPlanner.Agent.of(node, request), request.groupsByUid(),
                Objects.requireNonNullElse(request.error(), ""), Optional.ofNullable(request.withoutPairKeys()));
        var before = agents.put(node, agentState);
        if (before != null) {
            trackNewVotes(node, before, request);
        }
        isolations.recordSync(node);
        if (before == null || !before.yieldsSameAssignments(agentState)) {
            Set.copyOf(groupsByNode.getOrDefault(node, Set.of())).forEach(uid -> publishAssignments(groups.get(uid)));
        }
        connectivity.recordSync(agentState.agent().member());
        // Votes that the operator has revoked are no sign of a firewall.
        request.groups().stream().filter(g -> isActiveNode(node, g) && !isBeingSealed(g))
                .forEach(g -> trackConnectivity(node, g, before != null && before.heldLease(g)));
        request.groups().stream().filter(SyncRequest.GroupState::hasFreeVote).flatMap(g -> staleFreeVoters(g.uid()))
                .forEach(v -> slot(v.node()).wake());
        // The agent's availability also concerns those groups of its node for which it has no assignment yet.
        return Stream.concat(request.groups().stream().map(SyncRequest.GroupState::uid),
                groupsByNode.getOrDefault(node, Set.of()).stream()).distinct().map(groups::get).filter(Objects::nonNull)
                .filter(this::hasNewObservations).map(TrackedGroup::declared).toList();
    }

    private void trackNewVotes(String voter, AgentState before, SyncRequest request) {
        for (var group : request.groups()) {
            var previous = Optional.ofNullable(before.groups().get(group.uid())).map(SyncRequest.GroupState::votedFor);
            if (agents.containsKey(group.votedFor()) && !previous.orElse("").equals(group.votedFor())) {
                isolations.recordNewVote(group.votedFor(), group.uid(), voter);
            }
        }
    }

    /**
     * Returns the voters that reported a free vote before the active node last reported a valid lease. Their reports
     * may be stale, so their long polls are ended to make them report again.
     */
    Stream<Member> staleFreeVoters(String uid) {
        var active = Optional.ofNullable(groups.get(uid)).flatMap(g -> g.record().claim())
                .map(c -> agents.get(c.node()))
                .filter(state -> reports(uid, state.agent().member(), SyncRequest.GroupState::leaseHeld));
        return active.stream().flatMap(state -> state.config(uid).stream().flatMap(cfg -> cfg.voters().stream())
                .filter(v -> reports(uid, v, SyncRequest.GroupState::hasFreeVote)
                        && !connectivity.syncedAfter(v, state.agent().member())));
    }

    /**
     * Passes the active node's report to {@link PeerConnectivity}, and makes the voters sync at once if a partition may
     * have begun.
     */
    private void trackConnectivity(String node, SyncRequest.GroupState reported, boolean heldBefore) {
        var config = reported.config().orElseThrow();
        if (reported.majorityReachable() != null
                && connectivity.trackPartition(reported.uid(), config, reported.leaseHeld(), heldBefore,
                        reported.majorityReachable())) {
            config.voters().forEach(v -> slot(v.node()).wake());
        }
        connectivity.trackMissingLease(reported.uid(), config, reported.leaseHeld(),
                v -> reports(reported.uid(), v, state -> state.hasFreeVote() || state.votedFor().equals(node)));
    }

    private boolean hasNewObservations(TrackedGroup group) {
        var uid = group.declared().uid();
        var before = lastObservations.getOrDefault(uid, AgentObservations.NONE);
        var current = observe(group.declared(), group.record());
        return !current.equals(before);
    }

    private boolean isBeingSealed(SyncRequest.GroupState reported) {
        return groups.get(reported.uid()).configToSeal().equals(reported.config());
    }

    /** Returns whether the report comes from the group's active node and concerns the current epoch. */
    private boolean isActiveNode(String node, SyncRequest.GroupState reported) {
        return Optional.ofNullable(groups.get(reported.uid())).map(TrackedGroup::record)
                .filter(r -> reported.config().filter(cfg -> cfg.epoch() == r.epoch()).isPresent())
                .flatMap(GroupRecord::claim).filter(c -> c.node().equals(node)).isPresent();
    }

    @Override
    public synchronized AgentObservations observations(Declaration declared, GroupRecord record) {
        var uid = declared.uid();
        connectivity.recordReconciliation();
        var current = observe(declared, record);
        lastObservations.put(uid, current);
        current.availability().isolatedNodes().forEach(node -> isolations.recordIsolation(node, uid));
        return current;
    }

    private AgentObservations observe(Declaration declared, GroupRecord record) {
        var uid = declared.uid();
        var active = record.claim().filter(c -> c.epoch() == record.epoch()).map(c -> agents.get(c.node()))
                .map(state -> state.groups().get(uid));
        var activeConfig = active.flatMap(SyncRequest.GroupState::config).filter(cfg -> cfg.epoch() == record.epoch());
        var voting = record.mandate();
        var ofThisEpoch = voting.filter(v -> v.epoch() == record.epoch() && !v.isWithdrawn());
        var config = voting.flatMap(VotingRecord::config);
        var sealable = voting
                .filter(v -> v.isSealQuorum(voter -> connectivity.syncedRecently(voter)
                        && reports(uid, voter, SyncRequest.GroupState::hasFreeVote)))
                .flatMap(VotingRecord::config);
        var fresh = timing.flatMap(t -> AssignmentPlanner.freshConfig(declared, record,
                knownAgents(record.owners().stream()), activeConfig, t));
        var unavailable = nodesOf(record).stream().filter(n -> !syncedRecently(n) || !agents.get(n).error().isEmpty())
                .collect(Collectors.toMap(n -> n, n -> syncedRecently(n) ? agents.get(n).error() : ""));
        var sealed = voting.filter(v -> v.isSealQuorum(voter -> reports(uid, voter, g -> g.sealedEpoch() >= v.epoch())))
                .flatMap(VotingRecord::config);
        var isolated = ofThisEpoch.filter(_ -> sealable.isPresent())
                .flatMap(v -> record.claim().map(Claim::node).filter(n -> isIsolated(n, uid, v)));
        var expired = sealed.isPresent() || isolated.isPresent();
        var lease = ofThisEpoch.flatMap(v -> record.claim().map(claim -> lease(uid, v, claim.node(), expired)))
                .orElse(new Lease(false, false, false, false));
        var newerEpoch = nodesOf(record).stream().map(agents::get).filter(Objects::nonNull)
                .map(state -> state.groups().get(uid))
                .filter(Objects::nonNull).mapToLong(SyncRequest.GroupState::epoch)
                .filter(e -> e > record.epoch())
                .max().orElse(0);
        var pods = new AgentObservations.Pods(activeConfig
                .map(cfg -> new VotingRecord(cfg.epoch(), Optional.of(cfg),
                        active.orElseThrow().guardedPods())),
                active.map(SyncRequest.GroupState::unguardedPods).orElse(Set.of()),
                active.map(SyncRequest.GroupState::revokedPods).orElse(Set.of()),
                active.map(SyncRequest.GroupState::unrequestedPods).orElse(Set.of()),
                active.map(SyncRequest.GroupState::exitedContainers).orElse(Set.of()));
        var since = connectivity.freeSince(uid, sealable);
        QuorumLease leaseState = sealed.isPresent()
                ? new QuorumLease.Sealed(sealed.get(), since, lease.sealedByHolder())
                : lease.held()
                        ? new QuorumLease.Held()
                        : sealable.isPresent()
                                ? new QuorumLease.Free(sealable.get(), since.orElseThrow())
                                : new QuorumLease.Unknown();
        return new AgentObservations(
                new AgentObservations.Availability(unavailable, timing.isPresent() && unavailable.isEmpty(),
                        isolatedNodes(uid, isolated)),
                pods,
                new AgentObservations.Voters(activeConfig.flatMap(_ -> withdrawal(uid, record)),
                        areVotersOutdated(declared, record, activeConfig, active, fresh), fresh, newerEpoch),
                leaseState,
                new AgentObservations.Seal(config.isPresent()
                        && Optional.ofNullable(groups.get(uid)).flatMap(TrackedGroup::configToSeal).equals(config),
                        lease.revocable(), lease.votersConnecting()));
    }

    private record Lease(boolean held, boolean revocable, boolean votersConnecting, boolean sealedByHolder) {}

    @Override
    public Duration now() { return connectivity.now(); }

    private Lease lease(String uid, VotingRecord voting, String activeNode, boolean expired) {
        Predicate<Member> connected = v -> connectivity.syncedRecently(v) && reports(uid, v, _ -> true);
        var holder = Lists.find(voting.voters(), connected.and(v -> v.node().equals(activeNode)))
                .map(v -> agents.get(v.node()).groups().get(uid));
        return new Lease(!expired && holder.filter(state -> holdsLease(state, voting)).isPresent(),
                voting.isSealQuorum(
                        connected.and(v -> !v.node().equals(activeNode) && agents.get(v.node()).canRevokeVotes())),
                Lists.any(voting.voters(), v -> !v.node().equals(activeNode) && connectivity.awaitsFirstSync(v)),
                holder.filter(state -> state.sealedEpoch() >= voting.epoch()).isPresent());
    }

    private static boolean holdsLease(SyncRequest.GroupState state, VotingRecord voting) {
        return state.leaseHeld() && state.config().filter(voting.configs()::contains).isPresent();
    }

    private Optional<AgentObservations.Withdrawal> withdrawal(String uid, GroupRecord record) {
        return timing.isEmpty()
                ? Optional.of(AgentObservations.Withdrawal.LEAVING)
                : Optional.of(AgentObservations.Withdrawal.PEERS_UNREACHABLE)
                        .filter(_ -> !connectivity.areVotesEnabled(uid, record.epoch()));
    }

    /**
     * Returns whether a new epoch would change the group's voters, turn votes on, or turn them off. Withdrawn votes can
     * resume once the active node reaches its peers, but only under a new epoch.
     */
    private boolean areVotersOutdated(Declaration declared, GroupRecord record, Optional<VotingConfig> activeConfig,
            Optional<SyncRequest.GroupState> active, Optional<VotingConfig> next) {
        var uid = declared.uid();
        var canUseVotes = record.withoutVotes()
                ? active.filter(SyncRequest.GroupState::reachesMajority).isPresent() && connectivity.isBackoffOver(uid)
                : activeConfig.isPresent();
        if (!canUseVotes || record.claim().map(Claim::node).filter(this::syncedRecently).isEmpty()) {
            return false;
        }
        if (activeConfig.isPresent() && !AssignmentPlanner.usesVotes(declared, record)) {
            // The spec no longer allows votes. Without a new epoch, losing the old voters would still freeze the
            // cgroups.
            return true;
        }
        return next.filter(cfg -> cfg.isMajority(Lists.filter(cfg.voters(), connectivity::syncedRecently))).isPresent()
                && (record.withoutVotes() || !next.equals(activeConfig));
    }

    /** Returns the agents of those nodes that have synced with this operator, by node name. */
    private Map<String, AssignmentPlanner.Agent> knownAgents(Stream<String> nodes) {
        return nodes.distinct().filter(agents::containsKey)
                .collect(Collectors.toMap(n -> n, n -> agents.get(n).agent()));
    }

    private Set<String> isolatedNodes(String uid, Optional<String> active) {
        return Stream.concat(isolations.isolatedNodes(uid).stream(), active.stream()).collect(Collectors.toSet());
    }

    /**
     * Returns whether the active node has lost its lease without reporting it. A connected agent reports the loss
     * before the voters' locks expire. Only free votes that were reported after the active node's last sync count. An
     * agent that has never synced gets the startup grace period.
     */
    private boolean isIsolated(String active, String uid, VotingRecord voting) {
        var agentState = agents.get(active);
        if (agentState == null) {
            return connectivity.isStartupOver();
        }
        // A first vote counts once it has expired. Until then, the other votes may be free because they are yet to be cast.
        var hadVotes = Lists.any(voting.voters(), v -> isolations.hasUnreportedVote(active, uid, v.node())
                && reports(uid, v, SyncRequest.GroupState::hasFreeVote))
                || Optional.ofNullable(agentState.groups().get(uid)).filter(state -> holdsLease(state, voting))
                        .isPresent();
        return hadVotes && voting.isSealQuorum(v -> reports(uid, v, SyncRequest.GroupState::hasFreeVote)
                && connectivity.syncedAfter(v, agentState.agent().member()));
    }

    private boolean syncedRecently(String node) {
        return Optional.ofNullable(agents.get(node))
                .filter(state -> connectivity.syncedRecently(state.agent().member())).isPresent();
    }

    /** Returns whether the latest report of this exact member, not only of its node, satisfies a condition. */
    private boolean reports(String uid, Member voter, Predicate<SyncRequest.GroupState> condition) {
        return Optional.ofNullable(agents.get(voter.node())).filter(state -> state.agent().member().equals(voter))
                .map(state -> state.groups().get(uid)).filter(condition).isPresent();
    }

    /** Computes the group's assignments, puts them into the nodes' long poll slots, and removes obsolete ones. */
    private void publishAssignments(TrackedGroup group) {
        var uid = group.declared().uid();
        var record = group.record();
        var nodes = involvedNodes(record);
        var config = record.currentConfig().or(() -> reportedConfig(uid, record)).or(group::config);
        var voters = config.stream().flatMap(cfg -> cfg.voters().stream()).map(Member::node);
        var knownAgents = knownAgents(Stream.concat(nodes.stream(), voters));
        var configToSeal = group.configToSeal().filter(cfg -> hasUnprovenInstances(record, cfg));
        var assignments = AssignmentPlanner.of(group.declared(), record, groupKeys.apply(uid), knownAgents, config,
                timing,
                configToSeal.map(VotingConfig::epoch).orElse(0L));
        var unassigned = new HashSet<>(group.assignedNodes());
        unassigned.removeAll(assignments.keySet());
        unassigned.forEach(n -> slot(n).remove(uid));
        assignments.forEach((node, assignment) -> slot(node).put(pairKeys.addTo(assignment,
                knownAgents.get(node).member(), peer -> agents.get(peer.node()).hasPairKeys(uid))));
        var assignedConfig = assignments.values().stream().flatMap(assignment -> assignment.config().stream())
                .findFirst();
        var before = Optional
                .ofNullable(groups.put(uid, new TrackedGroup(group.declared(), record, assignedConfig.or(() -> config),
                        configToSeal, Set.copyOf(assignments.keySet()))));
        before.map(g -> involvedNodes(g.record())).orElse(Set.of()).forEach(n -> groupsByNode.get(n).remove(uid));
        nodes.forEach(n -> groupsByNode.computeIfAbsent(n, _ -> new HashSet<>()).add(uid));
    }

    /** Returns whether a pod that ran under the config is not yet proven stopped. */
    private static boolean hasUnprovenInstances(GroupRecord record, VotingConfig config) {
        return record.mandate().filter(voting -> voting.config().equals(Optional.of(config)))
                .filter(voting -> Lists.any(record.unsettled(), i -> voting.pods().contains(i.podUid()))).isPresent();
    }

    /** Returns the config that the active node reports for the current epoch. */
    private Optional<VotingConfig> reportedConfig(String uid, GroupRecord record) {
        return record.claim().map(c -> agents.get(c.node())).flatMap(state -> state.config(uid))
                .filter(cfg -> cfg.epoch() == record.epoch());
    }

    private static Set<String> nodesOf(GroupRecord record) {
        return Stream.concat(record.owners().stream(), record.claim().map(Claim::node).stream())
                .collect(Collectors.toSet());
    }

    /** Includes the former owners whose seal may still be needed. */
    private static Set<String> involvedNodes(GroupRecord record) {
        return Stream.concat(nodesOf(record).stream(), AssignmentPlanner.recordedVoters(record).map(Member::node))
                .collect(Collectors.toSet());
    }

    /** Ends every waiting long poll. A replica that loses its leadership would otherwise keep the agents from the next leader. */
    public void endPolls() {
        slots.values().forEach(LongPollSlot::wake);
    }

    private LongPollSlot slot(String node) { return slots.computeIfAbsent(node, _ -> new LongPollSlot(instanceId)); }

    /** Returns a node's assignments as soon as they differ from the known version, or after at most {@code maxWait}. */
    LongPollSlot.Snapshot await(String node, String knownVersion, Duration maxWait) throws InterruptedException {
        Duration timeout;
        synchronized (this) {
            timeout = connectivity.pollTimeout(node, maxWait);
        }
        // The end of the startup grace period can change the observations, so the agent must sync again then.
        var startupRemaining = connectivity.startupRemaining();
        return slot(node).await(knownVersion,
                startupRemaining.isZero() || startupRemaining.compareTo(timeout) > 0 ? timeout : startupRemaining);
    }
}
