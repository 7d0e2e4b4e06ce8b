package io.quorate.agents;

import io.quorate.core.agents.AgentReport;
import io.quorate.core.agents.GroupReports;
import io.quorate.core.agents.GroupVotes;
import io.quorate.core.agents.LatestReports;
import io.quorate.core.agents.PeerConnectivity;
import io.quorate.core.agents.WatchRequest;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.SyncRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Stores the latest report of each node and the {@link GroupVotes} of each group. {@link io.quorate.core.agents} interprets them, and
 * {@link AssignmentDelivery} answers the agents. Nothing is persisted: a new leader starts from the group records and the next reports.
 */
public final class AgentRegistry implements Agents {

    /** The input of a group's latest plan. */
    private record Planned(Declaration declared, GroupRecord record, WatchRequest watch,
            AgentObservations observations) {}

    private final Optional<LeaseTiming> timing;
    private final Supplier<Duration> clock;
    private final Duration startedAt;
    private final AssignmentDelivery delivery;
    private final DuplicateNodeDetector duplicates;
    private final Map<String, AgentReport> reportsByNode = new HashMap<>();
    private final Map<String, GroupVotes> votesByGroup = new HashMap<>();
    private final Map<String, Planned> planned = new HashMap<>();
    /** The UIDs of the groups that each node owns, claims or votes in. */
    private final Map<String, Set<String>> groupsByNode = new HashMap<>();
    /** The nodes whose agents have not timed out, in the order of their latest syncs. */
    private final SequencedSet<String> connected = new LinkedHashSet<>();
    private Optional<Duration> leadingSince = Optional.empty();
    private volatile Consumer<Declaration> outdatedPlans = _ -> {};

    /**
     * @param groupKeys maps a group's UID, or the name of a pair of members, to its HMAC key, which is the same in every replica
     * @param timing empty if all groups are to run without votes ({@code agent.leaving})
     */
    public AgentRegistry(UnaryOperator<String> groupKeys, Optional<LeaseTiming> timing) {
        this(groupKeys, timing, () -> Duration.ofNanos(System.nanoTime()));
    }

    public AgentRegistry(UnaryOperator<String> groupKeys, Optional<LeaseTiming> timing, Supplier<Duration> clock) {
        this.timing = timing;
        this.clock = clock;
        startedAt = clock.get();
        delivery = new AssignmentDelivery(groupKeys, timing);
        duplicates = new DuplicateNodeDetector(clock);
    }

    @Override
    public Duration now() { return clock.get(); }

    @Override
    public synchronized AgentObservations observations(Declaration declared, GroupRecord record) {
        return observe(declared, record, watch(declared.uid()));
    }

    private AgentObservations observe(Declaration declared, GroupRecord record, WatchRequest watch) {
        return votes(declared.uid()).observe(declared, new GroupReports(declared.uid(), record, watch, latest()),
                timing);
    }

    @Override
    public boolean offersWatchdog() { return timing.flatMap(LeaseTiming::watchdog).isPresent(); }

    @Override
    public synchronized Presence presence(String node) {
        var absence = latest().isNewLeader() ? Presence.UNKNOWN : Presence.MISSING;
        return latest().unavailability(node).isEmpty() ? Presence.CONNECTED : absence;
    }

    @Override
    public synchronized OptionalLong latestEpoch(String uid) {
        return latest().isNewLeader()
                ? OptionalLong.empty()
                : OptionalLong.of(latest().highestEpoch(uid, reportsByNode.keySet()));
    }

    /** Returns a group's epoch, or empty if this operator has not planned the group. */
    synchronized Optional<Long> epoch(String uid) {
        return Optional.ofNullable(planned.get(uid)).map(group -> group.record().epoch());
    }

    /** Sets what enqueues a group whose observations changed while it was planned. The sync compared them with the plan before. */
    public void onOutdatedPlan(Consumer<Declaration> enqueue) {
        outdatedPlans = enqueue;
    }

    /** Records the state from which a group was planned, and publishes new assignments if what they depend on has changed. */
    public void recordPlan(GroupState state) {
        var outdated = false;
        synchronized (this) {
            leadingSince = Optional.of(leadingSince.orElseGet(clock));
            if (state.recorded() instanceof Recorded.Present(var record, var _)) {
                var next = new Planned(state.declared(), record,
                        WatchRequest.of(state, record).after(watch(state.declared().uid())), state.agents());
                outdated = isOutdated(next);
                track(state.declared().uid(), next);
            }
        }
        if (outdated) {
            outdatedPlans.accept(state.declared());
        }
    }

    private void track(String uid, Planned next) {
        involvedNodes(uid).forEach(node -> groupsByNode.get(node).remove(uid));
        var before = planned.put(uid, next);
        involvedNodes(uid).forEach(node -> groupsByNode.computeIfAbsent(node, _ -> new HashSet<>()).add(uid));
        votesByGroup.put(uid, votes(uid).afterPlan(reports(uid, latest())));
        if (before == null || !before.record().equals(next.record()) || !before.watch().equals(next.watch())
                || !before.declared().quorum().equals(next.declared().quorum())) {
            publish(uid);
        }
    }

    /** Removes a deleted group and its assignments. */
    public synchronized void removeGroup(String uid) {
        involvedNodes(uid).forEach(node -> groupsByNode.get(node).remove(uid));
        planned.remove(uid);
        votesByGroup.remove(uid);
        delivery.remove(uid);
    }

    @Override
    public synchronized void seal(String uid, VotingConfig config) {
        if (planned.containsKey(uid)) {
            votesByGroup.put(uid, votes(uid).afterSealRequest(config));
            publish(uid);
        }
    }

    /** Records a sync for duplicate detection, and returns the conflict if another live agent uses the same node name. */
    synchronized Optional<DuplicateNodeDetector.Duplicate> checkDuplicate(String node, SyncRequest request) {
        return duplicates.recordSync(new Member(node, request.number()), request.address(),
                Lists.any(request.groups(), g -> !g.guardedPods().isEmpty() || !g.unguardedPods().isEmpty()));
    }

    /** Returns the groups whose frozen pods have resumed since the agent's previous report to this operator. */
    synchronized List<Declaration> thawedGroups(String node, SyncRequest request) {
        var before = reportsByNode.get(node);
        return request.groups().stream()
                .filter(g -> g.thaws() != null && before != null && planned.containsKey(g.uid()))
                .filter(g -> g.thaws() > before.group(g.uid()).map(AgentReport.Group::thaws).orElse(0))
                .map(g -> planned.get(g.uid()).declared()).toList();
    }

    /** Stores an agent's report, and returns the groups whose observations differ from those of their latest plan. */
    synchronized List<Declaration> recordSync(String node, SyncRequest request) {
        var latest = latest();
        var report = request.toReport(node, latest.now());
        var previous = Optional.ofNullable(reportsByNode.put(node, report));
        connected.addLast(node);
        if (previous.filter(before -> AssignmentDelivery.yieldSameAssignments(before, report)).isEmpty()) {
            groupsByNode.getOrDefault(node, Set.of()).forEach(this::publish);
        }
        var uids = groupsOf(node);
        for (var uid : uids) {
            var group = reports(uid, latest);
            var next = votes(uid).afterReport(group, node, previous);
            if (!next.peers().suspectedVoters(latest).equals(votes(uid).peers().suspectedVoters(latest))) {
                delivery.wake(next.peers().suspectedVoters(latest));
            }
            if (report.group(uid).filter(AgentReport.Group::hasFreeVote).isPresent()) {
                delivery.wake(group.staleFreeVoters());
            }
            votesByGroup.compute(uid, (_, _) -> next.equals(GroupVotes.NONE) ? null : next);
        }
        return outdated(uids);
    }

    /** Returns the groups that are affected because an agent has timed out since the last call. No event announces that. */
    public synchronized List<Declaration> pollTimeouts() {
        var uids = new HashSet<String>();
        while (!connected.isEmpty() && !latest().isRecent(reportsByNode.get(connected.getFirst()))) {
            uids.addAll(groupsOf(connected.removeFirst()));
        }
        return outdated(uids);
    }

    private List<Declaration> outdated(Set<String> uids) {
        return uids.stream().map(planned::get).filter(p -> p != null && isOutdated(p)).map(Planned::declared).toList();
    }

    /** Returns the groups that the node runs although it loses packets to some of their other owners. */
    synchronized List<LossyGroup> lossyGroups(String node) {
        var peers = Optional.ofNullable(reportsByNode.get(node)).map(report -> report.health().lossyPeers())
                .orElse(Set.of());
        return peers.isEmpty()
                ? List.of()
                : groupsOf(node).stream().map(planned::get)
                        .filter(p -> p != null
                                && p.record().held().filter(claim -> claim.node().equals(node)).isPresent())
                        .map(p -> new LossyGroup(p.declared(), node,
                                Lists.filter(p.record().owners(), peers::contains)))
                        .filter(group -> !group.peers().isEmpty()).toList();
    }

    public synchronized List<LossyGroup> lossyGroups() {
        return connected.stream().flatMap(node -> lossyGroups(node).stream()).toList();
    }

    /** Ends every waiting long poll. A replica that loses its leadership would otherwise keep the agents from the next leader. */
    public void endPolls() {
        delivery.wakeAll();
    }

    /** Returns a node's assignments as soon as they differ from the known version, or after at most {@code maxWait}. */
    LongPollSlot.Snapshot await(String node, String knownVersion, Duration maxWait) throws InterruptedException {
        return delivery.slot(node).await(knownVersion, pollTimeout(node, maxWait));
    }

    /** The end of the startup grace period can change the observations, so the agent must sync again then. */
    synchronized Duration pollTimeout(String node, Duration maxWait) {
        var latest = latest();
        var suspected = groupsOf(node).stream()
                .anyMatch(uid -> Lists.any(votes(uid).peers().suspectedVoters(latest), v -> v.node().equals(node)));
        return Collections.min(List.of(maxWait, suspected ? PeerConnectivity.VOTE_ROUND : maxWait,
                latest.remainingStartupGrace().orElse(maxWait)));
    }

    private boolean isOutdated(Planned group) {
        return !observe(group.declared(), group.record(), group.watch()).equals(group.observations());
    }

    private void publish(String uid) {
        delivery.publish(planned.get(uid).declared(), reports(uid, latest()), votes(uid).configToSeal());
    }

    /** Includes the former owners whose seal may still be needed. */
    private Stream<String> involvedNodes(String uid) {
        var group = reports(uid, latest());
        return Stream.concat(group.ownersAndActiveNode().stream(),
                AssignmentPlanner.recordedVoters(group.record()).map(Member::node));
    }

    /** An agent may not know a group of its node yet, or still vote in one whose record no longer names the node. */
    private Set<String> groupsOf(String node) {
        var uids = new HashSet<>(groupsByNode.getOrDefault(node, Set.of()));
        Optional.ofNullable(reportsByNode.get(node)).ifPresent(report -> uids.addAll(report.groups().keySet()));
        return uids;
    }

    private GroupVotes votes(String uid) { return votesByGroup.getOrDefault(uid, GroupVotes.NONE); }

    private WatchRequest watch(String uid) {
        return planned.containsKey(uid) ? planned.get(uid).watch() : WatchRequest.UNKNOWN;
    }

    private LatestReports latest() { return new LatestReports(reportsByNode, now(), startedAt, leadingSince); }

    private GroupReports reports(String uid, LatestReports latest) {
        return new GroupReports(uid, planned.containsKey(uid) ? planned.get(uid).record() : GroupRecord.EMPTY,
                watch(uid), latest);
    }
}
