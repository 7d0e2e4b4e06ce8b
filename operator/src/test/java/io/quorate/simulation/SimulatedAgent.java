package io.quorate.simulation;

import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.agents.VoteHealth;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoteRequest;
import io.quorate.core.voting.VoterState;
import io.quorate.core.voting.VotingConfig;
import io.quorate.core.voting.VotingParticipant;
import io.quorate.wire.Assignment;
import io.quorate.wire.Permit;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchRenewal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The agent process of one node. It mirrors {@code VotingService}, {@code PodSupervisor} and {@code OperatorClient}, and uses
 * the product's own voting logic and assignments.
 */
final class SimulatedAgent {

    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(20);
    /**
     * The iteration order of an immutable map differs between JVM runs, and each packet draws from the schedule's random
     * numbers. A replaced machine and its successor have the same node name.
     */
    private static final Comparator<Member> SEND_ORDER = Comparator.comparing(Member::node)
            .thenComparingLong(Member::number);

    private final Machine machine;
    private final AgentNetwork network;
    private final AgentDisk disk;
    private final Map<String, VotingParticipant> participants = new TreeMap<>();
    private final Map<String, Assignment> assignments = new TreeMap<>();
    /** For each group that has left this node, until when the agent sends release messages. */
    private final Map<String, Duration> releasingUntil = new HashMap<>();
    private String knownVersion = "";
    private SimulatedOperator operator;
    /** The true time since which that operator has had a recent report. */
    private long connectedSince;
    private SyncRequest lastRequest;
    private Duration lastSyncAt = Duration.ZERO;
    /** Until when the agent waits for permanent votes before it exits; empty unless it is shutting down. */
    private Optional<Duration> shutdownDeadline = Optional.empty();

    SimulatedAgent(Machine machine, AgentNetwork network) {
        this.machine = machine;
        this.network = network;
        disk = machine.disk;
        disk.voterStates.forEach((g, state) -> participants.put(g, VotingParticipant.restore(
                new VoterState(state.vote(), state.config().map(this::asRead), state.released()), now())));
        disk.assignments.values().forEach(this::applyAssignment);
    }

    /** Some agents are of 0.1.0, and never stop renewing a vote. */
    private boolean isOldVersion() {
        return disk.member.number() % 8 == 0 && machine.guard.isEmpty() && !machine.dropsWatchdogKey;
    }

    private VotingConfig asRead(VotingConfig config) {
        var json = VotingConfigJson.of(config);
        return machine.dropsWatchdogKey
                ? new VotingConfigJson(json.epoch(), json.voters(), json.hold(), json.lock(), null).toConfig()
                : config;
    }

    private Optional<NodeWatches> watches() { return machine.guard.map(guard -> guard.files); }

    private Set<String> watchedGroups() { return watches().map(NodeWatches::groups).orElse(Set.of()); }

    private Duration now() { return machine.uptime(network.millis()); }

    private VotingParticipant participant(String group) {
        return participants.getOrDefault(group, VotingParticipant.restore(VoterState.NONE, now()));
    }

    /** Changes the voting state of a group, and persists it before any message is sent. */
    private VotingParticipant update(String group, UnaryOperator<VotingParticipant> change) {
        var next = change.apply(participant(group));
        disk.voterStates.put(group, next.persistentState());
        participants.put(group, next);
        return next;
    }

    /** Runs once a second. */
    void tick() {
        releasingUntil.values().removeIf(t -> now().compareTo(t) >= 0);
        for (var assignment : List.copyOf(assignments.values())) {
            requestVotes(assignment);
            update(assignment.groupUid(), s -> s.seal(assignment.epochToSeal(), now()));
        }
        renewPermits();
    }

    /** Begins a graceful shutdown, after which no agent may run for a while. */
    void beginShutdown(Duration timeout) {
        shutdownDeadline = Optional.of(now().plus(timeout));
        for (var group : List.copyOf(participants.keySet())) {
            update(group, s -> s.requestPermanentVotes(network.nextRequestId()));
        }
    }

    boolean isShuttingDown() { return shutdownDeadline.isPresent(); }

    /** Requests permanent votes for the watched groups, as before a successor without the watchdog takes over. */
    void endWatches() {
        watchedGroups().forEach(group -> update(group, s -> s.requestPermanentVotes(network.nextRequestId())));
    }

    /** Returns whether the agent exits now. Permits that would need renewal then expire. */
    boolean finishShutdown() {
        var expiring = machine.permitted().filter(c -> c.permit.hasExpiry()).toList();
        if (shutdownDeadline.isEmpty() || now().compareTo(shutdownDeadline.get()) < 0
                && (!expiring.isEmpty() || !watchedGroups().isEmpty()
                        || participants.values().stream().anyMatch(s -> s.hasExpiringGrant(now())))) {
            return false;
        }
        expiring.forEach(c -> c.permit = c.permit.asExpired());
        return true;
    }

    private void requestVotes(Assignment assignment) {
        var group = assignment.groupUid();
        // While votes are withdrawn the agent sends pre-votes, to find out whether they could resume.
        if (assignment.config().isPresent() || assignment.withdrawn() && !assignment.pods().isEmpty()) {
            var requestId = network.nextRequestId();
            update(group, s -> s.recordRequest(requestId, now())).nextRequest(disk.member, now())
                    .map(q -> assignment.withdrawn()
                            ? new VoteRequest(q.requester(), q.epoch(), q.lock(), false)
                            : q)
                    .ifPresent(q -> broadcast(assignment, a -> a.onVoteRequest(group, requestId, q)));
        } else if (releasingUntil.containsKey(group)) {
            participant(group).holder().map(h -> h.config().epoch())
                    .ifPresent(epoch -> broadcast(assignment, a -> a.onRelease(group, disk.member, epoch)));
        }
    }

    private void broadcast(Assignment assignment, AgentNetwork.Packet packet) {
        assignment.peers().entrySet().stream().sorted(Map.Entry.comparingByKey(SEND_ORDER))
                .forEach(owner -> network.send(machine, owner.getValue(), packet));
    }

    /** The address of the sender's agent; empty unless the sender is a peer in this group. */
    private Optional<InetSocketAddress> address(String group, Member sender) {
        return Optional.ofNullable(assignments.get(group)).map(d -> d.peers().get(sender));
    }

    private void onVoteRequest(String group, long requestId, VoteRequest request) {
        address(group, request.requester()).ifPresent(replyTo -> {
            var assignment = assignments.get(group);
            var response = participant(group).respond(isOldVersion() ? request : assignment.restrict(request), now(),
                    assignment.settledEpochs());
            if (!response.granted()
                    && participant(group).respond(request, now(), assignment.settledEpochs()).granted()) {
                network.note(Fault.VOTE_REVOKED);
            }
            update(group, s -> s.withVoter(response.next()));
            network.send(machine, replyTo, a -> a.update(group,
                    s -> s.recordResponse(requestId, disk.member, response.granted(), response.next().highestEpoch())));
        });
    }

    private void onRelease(String group, Member by, long epoch) {
        address(group, by).ifPresent(_ -> update(group, s -> s.withVoter(s.voter().release(by, epoch))));
    }

    /** Whether the operator has accepted a report within the last long poll. */
    boolean isConnectedTo(SimulatedOperator leader) {
        return leader == operator && now().minus(lastSyncAt).compareTo(LONG_POLL_TIMEOUT) < 0;
    }

    /** Whether the operator has had a recent report during the whole look. */
    boolean wasConnectedDuring(Look look) {
        return operator != null && !operator.killed && operator.name.equals(look.operator()) && isConnectedTo(operator)
                && connectedSince <= look.startedAt();
    }

    /** Syncs as after the timeout of the long poll, even if there is nothing new to report. */
    void syncNow(SimulatedOperator leader) {
        lastSyncAt = now().minus(LONG_POLL_TIMEOUT);
        sync(leader);
    }

    /** Reports changes to the operator, and applies the assignments in its response. */
    void sync(SimulatedOperator next) {
        var report = report();
        if (next != operator || !report.equals(lastRequest)
                || now().minus(lastSyncAt).compareTo(LONG_POLL_TIMEOUT) >= 0) {
            // The poll ends on a tick, so a regular sync comes a little after its timeout.
            if (next != operator || now().minus(lastSyncAt).compareTo(LONG_POLL_TIMEOUT.plusSeconds(3)) > 0) {
                connectedSince = network.millis();
            }
            operator = next;
            lastRequest = report;
            lastSyncAt = now();
            if (AgentSyncHandler.accept(next.agents(), machine.node, report).isPresent()) {
                lastSyncAt = lastSyncAt.minus(LONG_POLL_TIMEOUT);
                return;
            }
        }
        try {
            var response = AgentSyncHandler.awaitResponse(next.agents(), machine.node, report, machine.address,
                    Duration.ZERO);
            knownVersion = response.version();
            for (var assignment : response.assignments()) {
                if (!assignment.equals(disk.assignments.put(assignment.groupUid(), assignment))) {
                    applyAssignment(assignment);
                }
            }
            response.unassignedGroups().forEach(g -> forget(g, false));
            response.deletedGroups().forEach(g -> forget(g, true));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void applyAssignment(Assignment assignment) {
        var group = assignment.groupUid();
        var latestEpoch = Math.max(Optional.ofNullable(assignments.get(group)).map(Assignment::epoch).orElse(0L),
                participant(group).holder().map(h -> h.config().epoch()).orElse(0L));
        if (assignment.epoch() < latestEpoch) {
            return;
        }
        if (!assignments.containsKey(group)) {
            update(group, s -> s.join(assignment.epoch(), now()));
        }
        assignment.config().ifPresent(l -> {
            update(group, s -> s.withConfig(asRead(l)));
            releasingUntil.remove(group);
        });
        assignments.merge(group, assignment.retainingConfig(participant(group).holder()), Assignment::updatedBy);
    }

    private void forget(String group, boolean deleted) {
        watches().ifPresent(files -> files.removeGroup(group, watch -> deleted && isValid(watch)));
        machine.permitted().filter(c -> c.permit.groupUid().equals(group) && !c.permit.revoked())
                .forEach(c -> c.permit = deleted && c.permit.isValid(machine.bootId(), now())
                        ? c.permit.asReleased()
                        : c.permit.asRevoked());
        disk.assignments.remove(group);
        disk.voterStates.remove(group);
        assignments.remove(group);
        releasingUntil.remove(group);
        participants.remove(group);
    }

    /** The permit under which a pod may start now; empty if the pod must wait. */
    Optional<Permit> startPermit(String pod) {
        return assignments.values().stream().filter(d -> d.pods().contains(pod)).findFirst().flatMap(this::permit)
                .filter(p -> p.isValid(machine.bootId(), now()));
    }

    private Optional<Permit> permit(Assignment assignment) {
        var own = participant(assignment.groupUid());
        return assignment.permit(machine.bootId(), own.holder(), own.hasPermanentLease());
    }

    /** Renews the permits of running pods, and releases the votes of groups that have left this node. */
    private void renewPermits() {
        machine.permitted().forEach(c -> next(c.uid, c.permit).ifPresent(p -> c.permit = p));
        watches().ifPresent(files -> files.renew(assignments, this::watchRenewal));
        for (var assignment : assignments.values()) {
            var movedAway = assignment.config().isEmpty() && assignment.pods().isEmpty()
                    && !watchedGroups().contains(assignment.groupUid())
                    && machine.permitted().noneMatch(c -> c.permit.groupUid().equals(assignment.groupUid()));
            participant(assignment.groupUid()).holder()
                    .filter(h -> movedAway && !h.released() && h.config().epoch() <= assignment.epoch())
                    .ifPresent(h -> {
                        update(assignment.groupUid(), s -> s.release(assignment.epoch()));
                        releasingUntil.put(assignment.groupUid(), now().plus(h.config().timing().lock()));
                    });
        }
    }

    private boolean isValid(Watch watch) { return watch.permit().isValid(machine.bootId(), now()); }

    private WatchRenewal watchRenewal(Assignment assignment) {
        var own = participant(assignment.groupUid());
        return new WatchRenewal(assignment, own.holder(), own.hasPermanentLease(), machine.bootId(), now());
    }

    private Optional<Permit> next(String pod, Permit permit) {
        return Assignment
                .superseded(permit, participant(permit.groupUid()).holder().filter(_ -> !isOldVersion()), now())
                .or(() -> Optional.ofNullable(assignments.get(permit.groupUid()))
                        .flatMap(d -> d.nextPermit(pod, permit, permit(d), now())));
    }

    private SyncRequest report() {
        return new SyncRequest(disk.member.number(), machine.address.getAddress().getHostAddress(),
                machine.address.getPort(), knownVersion, assignments.values().stream().map(this::report).toList(),
                null, isOldVersion() ? null : Set.of(),
                isOldVersion()
                        ? null
                        : new VoteHealth(assignments.keySet().stream()
                                .filter(group -> participant(group).hasPermanentGrant(now()))
                                .collect(Collectors.toSet()), Set.of(), Map.of(), false))
                .withStorage(watches().map(NodeWatches::report).orElse(NodeStorage.NONE));
    }

    private SyncRequest.GroupState report(Assignment assignment) {
        var own = participant(assignment.groupUid());
        var holder = own.holder().filter(h -> !h.released());
        var active = holder.filter(_ -> !assignment.withdrawn());
        var epoch = assignment.config().filter(_ -> !own.hasInheritedPermanentVotes()).map(VotingConfig::epoch)
                .orElse(0L);
        return new SyncRequest.GroupState(assignment.groupUid(), assignment.name(),
                assignment.latestEpoch(own.holder(), own.voter().vote().epoch()),
                active.map(h -> VotingConfigJson.of(h.config())).orElse(null),
                active.filter(h -> now().compareTo(h.expiresAt()) < 0).isPresent(),
                podUids(assignment.groupUid(), epoch, true),
                podUids(assignment.groupUid(), epoch, false), own.currentGrantee(now()).map(Member::node).orElse(""),
                own.sealedEpoch(),
                holder.map(h -> h.reachesMajority(now())).orElse(null),
                machine.permitted().filter(c -> c.permit.revoked()).map(c -> c.uid).filter(assignment.pods()::contains)
                        .collect(Collectors.toSet()));
    }

    /** @param guarded selects the pods that are, or are not, self-fenced when the votes of the epoch expire */
    private Set<String> podUids(String group, long epoch, boolean guarded) {
        var uids = new HashSet<String>();
        machine.permitted().filter(c -> c.permit.groupUid().equals(group) && !c.permit.revoked())
                .filter(c -> guarded == (c.permit.hasExpiry() && c.permit.epoch() == epoch))
                .forEach(c -> uids.add(c.uid));
        return uids;
    }
}
