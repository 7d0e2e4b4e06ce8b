package io.quorate.simulation;

import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoteRequest;
import io.quorate.core.voting.VoterState;
import io.quorate.core.voting.VotingConfig;
import io.quorate.core.voting.VotingParticipant;
import io.quorate.wire.Assignment;
import io.quorate.wire.Permit;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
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

/**
 * The process on a node that votes, asks for votes, and has pods start and run by them. It does what the classes {@code Agent},
 * {@code Pods} and {@code OperatorLine} of the agent do, with the product's own voters, holders and orders.
 */
final class SimulatedAgent {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Machine machine;
    private final AgentNetwork network;
    private final Disk disk;
    private final Map<String, VotingParticipant> seats = new TreeMap<>();
    private final Map<String, Assignment> duties = new TreeMap<>();
    /** Groups that have left this node, and up to when it says so. */
    private final Map<String, Duration> left = new HashMap<>();
    private String known = "";
    private SimulatedOperator operator;
    private SyncRequest said;
    private Duration saidAt = Duration.ZERO;
    /** Up to when what runs here may get votes that last; empty while its process is to go on. */
    private Optional<Duration> latest = Optional.empty();

    SimulatedAgent(Machine machine, AgentNetwork network) {
        this.machine = machine;
        this.network = network;
        disk = machine.disk;
        disk.promises.forEach((g, promises) -> seats.put(g, VotingParticipant.restore(promises, now())));
        disk.duties.values().forEach(this::told);
    }

    private Duration now() { return machine.uptime(network.millis()); }

    private VotingParticipant seat(String group) {
        return seats.getOrDefault(group, VotingParticipant.restore(VoterState.NONE, now()));
    }

    /** What it says goes on the disk first. */
    private VotingParticipant change(String group, UnaryOperator<VotingParticipant> change) {
        var next = change.apply(seat(group));
        disk.promises.put(group, next.persistentState());
        seats.put(group, next);
        return next;
    }

    /** One round, each second. */
    void round() {
        left.values().removeIf(t -> now().compareTo(t) >= 0);
        for (var duty : List.copyOf(duties.values())) {
            ask(duty);
            change(duty.groupUid(), s -> s.seal(duty.epochToSeal(), now()));
        }
        look();
    }

    /** Its process is to end, and none follows at once. */
    void end(Duration patience) {
        latest = Optional.of(now().plus(patience));
        for (var group : List.copyOf(seats.keySet())) {
            change(group, s -> s.requestPermanentVotes(network.number()));
        }
    }

    /** Whether it has ended. What has no votes that last is halted: nobody will renew its permits. */
    boolean ended() {
        var runOut = machine.permitted().filter(c -> c.permit.hasExpiry()).toList();
        if (latest.isEmpty() || now().compareTo(latest.get()) < 0
                && (!runOut.isEmpty() || seats.values().stream().anyMatch(s -> s.hasExpiringGrant(now())))) {
            return false;
        }
        runOut.forEach(c -> c.permit = c.permit.asExpired());
        return true;
    }

    private void ask(Assignment duty) {
        var group = duty.groupUid();
        // Where votes do not count it goes on to look who is there: they may count again.
        if (duty.config().isPresent() || duty.withdrawn() && !duty.pods().isEmpty()) {
            var number = network.number();
            change(group, s -> s.recordRequest(number, now())).nextRequest(disk.self, now()).map(q -> duty.withdrawn()
                    ? new VoteRequest(q.requester(), q.epoch(), q.lock(), false)
                    : q).ifPresent(q -> tell(duty, a -> a.isAsked(group, number, q)));
        } else if (left.containsKey(group)) {
            seat(group).holder().map(h -> h.config().epoch())
                    .ifPresent(epoch -> tell(duty, a -> a.hearsOfEnd(group, disk.self, epoch)));
        }
    }

    private void tell(Assignment duty, AgentNetwork.Letter letter) {
        duty.peers().entrySet().stream().sorted(Map.Entry.comparingByKey(Comparator.comparing(Member::node)))
                .forEach(owner -> network.send(machine, owner.getValue(), letter));
    }

    /** Where the sender's agent listens, if the group is also his. */
    private Optional<InetSocketAddress> address(String group, Member sender) {
        return Optional.ofNullable(duties.get(group)).map(d -> d.peers().get(sender));
    }

    private void isAsked(String group, long number, VoteRequest question) {
        address(group, question.requester()).ifPresent(back -> {
            var answer = seat(group).respond(question, now(), duties.get(group).settledEpochs());
            change(group, s -> s.withVoter(answer.next()));
            network.send(machine, back, a -> a.change(group,
                    s -> s.recordResponse(number, disk.self, answer.granted(), answer.next().highestEpoch())));
        });
    }

    private void hearsOfEnd(String group, Member by, long epoch) {
        address(group, by).ifPresent(_ -> change(group, s -> s.withVoter(s.voter().release(by, epoch))));
    }

    /** Syncs as after the timeout of the long poll, even if there is nothing new to report. */
    void syncNow(SimulatedOperator leader) {
        saidAt = now().minus(PATIENCE);
        ask(leader);
    }

    /** Asks an operator what there is to do, and says what has changed here. */
    void ask(SimulatedOperator next) {
        var report = report();
        if (next != operator || !report.equals(said) || now().minus(saidAt).compareTo(PATIENCE) >= 0) {
            operator = next;
            said = report;
            saidAt = now();
            if (AgentSyncHandler.accept(next.agents(), machine.node, report).isPresent()) {
                saidAt = saidAt.minus(PATIENCE);
                return;
            }
        }
        try {
            var answer = AgentSyncHandler.awaitResponse(next.agents(), machine.node, report, machine.address, Duration.ZERO);
            known = answer.version();
            for (var duty : answer.assignments()) {
                if (!duty.equals(disk.duties.put(duty.groupUid(), duty))) {
                    told(duty);
                }
            }
            answer.unassignedGroups().forEach(g -> forget(g, false));
            answer.deletedGroups().forEach(g -> forget(g, true));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void told(Assignment duty) {
        var group = duty.groupUid();
        var latest = Math.max(Optional.ofNullable(duties.get(group)).map(Assignment::epoch).orElse(0L),
                seat(group).holder().map(h -> h.config().epoch()).orElse(0L));
        if (duty.epoch() < latest) {
            return;
        }
        if (!duties.containsKey(group)) {
            change(group, s -> s.join(duty.epoch(), now()));
        }
        duty.config().ifPresent(l -> {
            change(group, s -> s.withConfig(l));
            left.remove(group);
        });
        duties.merge(group, duty.retainingConfig(seat(group).holder()), Assignment::updatedBy);
    }

    private void forget(String group, boolean gone) {
        machine.permitted().filter(c -> c.permit.groupUid().equals(group) && !c.permit.revoked())
                .forEach(c -> c.permit = gone && c.permit.isValid(machine.bootId(), now())
                        ? c.permit.asReleased()
                        : c.permit.asRevoked());
        disk.duties.remove(group);
        disk.promises.remove(group);
        duties.remove(group);
        left.remove(group);
        seats.remove(group);
    }

    /** By what a pod may start now; empty if it has to wait. */
    Optional<Permit> admits(String pod) {
        return duties.values().stream().filter(d -> d.pods().contains(pod)).findFirst().flatMap(this::permit)
                .filter(p -> p.isValid(machine.bootId(), now()));
    }

    private Optional<Permit> permit(Assignment duty) {
        var own = seat(duty.groupUid());
        return duty.permit(machine.bootId(), own.holder(), own.hasPermanentLease());
    }

    /** Renews permits, and tells the others which groups have left. */
    private void look() {
        machine.permitted().forEach(c -> next(c.uid, c.permit).ifPresent(p -> c.permit = p));
        for (var duty : duties.values()) {
            var away = duty.config().isEmpty() && duty.pods().isEmpty()
                    && machine.permitted().noneMatch(c -> c.permit.groupUid().equals(duty.groupUid()));
            seat(duty.groupUid()).holder().filter(h -> away && !h.released() && h.config().epoch() <= duty.epoch())
                    .ifPresent(h -> {
                        change(duty.groupUid(), s -> s.release(duty.epoch()));
                        left.put(duty.groupUid(), now().plus(h.config().timing().lock()));
                    });
        }
    }

    private Optional<Permit> next(String pod, Permit permit) {
        return Optional.ofNullable(duties.get(permit.groupUid())).flatMap(d -> d.nextPermit(pod, permit, permit(d), now()));
    }

    private SyncRequest report() {
        return new SyncRequest(disk.self.number(), machine.address.getAddress().getHostAddress(),
                machine.address.getPort(), known, duties.values().stream().map(this::report).toList(), null);
    }

    private SyncRequest.GroupState report(Assignment duty) {
        var own = seat(duty.groupUid());
        var holder = own.holder().filter(h -> !h.released());
        var lives = holder.filter(_ -> !duty.withdrawn());
        var epoch = duty.config().map(VotingConfig::epoch).orElse(0L);
        return new SyncRequest.GroupState(duty.groupUid(), duty.name(), duty.latestEpoch(own.holder(), own.voter().vote().epoch()),
                lives.map(h -> VotingConfigJson.of(h.config())).orElse(null),
                lives.filter(h -> now().compareTo(h.expiresAt()) < 0).isPresent(), uids(duty.groupUid(), epoch, true),
                uids(duty.groupUid(), epoch, false), own.currentGrantee(now()).map(Member::node).orElse(""), own.sealedEpoch(),
                holder.map(h -> h.reachesMajority(now())).orElse(null));
    }

    /** @param guarded whether they are halted once the votes for an epoch are gone */
    private Set<String> uids(String group, long epoch, boolean guarded) {
        var uids = new HashSet<String>();
        machine.permitted().filter(c -> c.permit.groupUid().equals(group) && !c.permit.revoked())
                .filter(c -> guarded == (c.permit.hasExpiry() && c.permit.epoch() == epoch))
                .forEach(c -> uids.add(c.uid));
        return uids;
    }
}
