package io.quorate.core.voting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

/**
 * A randomized discrete-event simulation of the quorum lease. During the fault phase, clocks may drift by a twelfth,
 * messages are lost, delayed and duplicated, nodes are partitioned, agents restart, machines reboot, a disk is lost,
 * and two machines may share a name. Any node may be assigned any epoch, as by operators with stale records. In the
 * recovery phase the faults stop, and one node is assigned the highest epoch.
 */
final class VotingSimulation {

    private static final int NODES = 5;
    private static final long SECOND = 1000;
    private static final long FAULT_PHASE = 60 * SECOND;
    private static final long RECOVERY_PHASE = 70 * SECOND;
    /** The second that a node may need to freeze the cgroups after its lease has expired, as the slowest clock measures it. */
    private static final Duration FREEZE_DELAY = Duration.ofMillis(916);

    private record Event(long time, long number, Runnable action) {}

    /** One machine and the state of its agent. */
    private static final class Node {
        private Member member;
        private VotingParticipant participant;
        private double clockRate;
        private long bootedAt;
        private boolean partitioned;
        /** The time until which a pod may still run under an earlier config or a permanent lease. */
        private Duration earlierPermitUntil = Duration.ZERO;

        private Node(Member member) {
            this.member = member;
        }
    }

    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private final List<Node> nodes = new ArrayList<>();
    private final List<Member> voters;
    private final Set<Member> sealedBy = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private long now;
    /** Whether agents may shut down and request permanent votes in this run. */
    private final boolean permanentVotesAllowed;
    private long nextEventNumber;
    private long nextRequestNumber;
    private long highestEpoch = 1;
    private long epochToSeal;
    private boolean recovering;
    private int disksLost;
    private LeaseTiming timing;

    VotingSimulation(long seed) {
        random = new Random(seed);
        permanentVotesAllowed = random.nextInt(3) == 0;
        timing = randomTiming();
        voters = VotingConfigTest.voters(random.nextBoolean() ? NODES : NODES - 2);
        var members = new ArrayList<>(VotingConfigTest.voters(NODES));
        if (random.nextBoolean()) {
            members.add(new Member(members.getFirst().node(), random.nextLong()));
        }
        for (var member : members) {
            var node = new Node(member);
            node.clockRate = 1 + random.nextInt(-1, 2) / 12.0;
            node.bootedAt = -random.nextLong(1_000_000_000);
            node.participant = VotingParticipant.restore(VoterState.NONE, clock(node));
            nodes.add(node);
            schedule(random.nextLong(SECOND), () -> voteRound(node));
        }
        schedule(0, this::injectFault);
    }

    /** Runs both phases, and returns the violated invariants. */
    List<String> run() {
        while (now < FAULT_PHASE && violations.isEmpty()) {
            step();
        }
        recovering = true;
        nodes.forEach(n -> n.partitioned = false);
        // The current holder is not stopped; it has to yield to the higher epoch by itself.
        assign(nodes.get(random.nextInt(nodes.size())), highestEpoch + 1);
        while (now < FAULT_PHASE + RECOVERY_PHASE && violations.isEmpty()) {
            step();
        }
        // A permanent vote may legitimately block every other node.
        if (violations.isEmpty() && !permanentVotesAllowed && nodes.stream().noneMatch(this::isRunning)) {
            violations.add("no node runs the group after the recovery phase");
        }
        return violations;
    }

    private void step() {
        var event = events.remove();
        now = event.time();
        event.action().run();
        checkInvariants();
    }

    private void checkInvariants() {
        var running = nodes.stream().filter(this::isRunning).toList();
        if (running.size() > 1) {
            violations.add(now + ": "
                    + running.stream().map(
                            n -> n.member + " up to " + n.earlierPermitUntil + " or under " + n.participant.holder())
                            .toList());
        }
        running.stream().filter(n -> epoch(n) <= epochToSeal && config(epochToSeal).isSealQuorum(sealedBy)).findFirst()
                .ifPresent(
                        n -> violations.add(now + ": " + n.member + " up to " + n.earlierPermitUntil + " at " + clock(n)
                                + " runs under " + epoch(n) + ", which is sealed"));
    }

    private boolean isRunning(Node node) {
        return clock(node).compareTo(runsUntil(node)) < 0;
    }

    /** Returns until when the node's pods may run. They keep their last permit even if the assignment changes. */
    private static Duration runsUntil(Node node) {
        return node.participant.holder().map(LeaseHolder::runsUntil).filter(Duration::isPositive)
                .map(t -> t.plus(FREEZE_DELAY))
                .filter(t -> t.compareTo(node.earlierPermitUntil) > 0).orElse(node.earlierPermitUntil);
    }

    private static long epoch(Node node) {
        return node.participant.holder().map(h -> h.config().epoch()).orElse(0L);
    }

    private VotingConfig config(long epoch) { return new VotingConfig(epoch, voters, timing); }

    private LeaseTiming randomTiming() {
        return LeaseTiming
                .of(Duration.ofMillis(random.nextLong(3 * SECOND, (random.nextInt(5) == 0 ? 30 : 8) * SECOND)));
    }

    private Duration clock(Node node) {
        return Duration.ofMillis((long) ((now - node.bootedAt) * node.clockRate));
    }

    private void schedule(long millis, Runnable action) {
        events.add(new Event(now + millis, nextEventNumber++, action));
    }

    /**
     * Sends a holder's request to all voters, once a second. A holder that reboots in between ignores the responses.
     */
    private void voteRound(Node node) {
        var requestNumber = nextRequestNumber++;
        node.participant = node.participant.recordRequest(requestNumber, clock(node));
        node.participant.nextRequest(node.member, clock(node))
                .ifPresent(request -> nodes.forEach(v -> send(node, v, () -> {
                    var response = v.participant.respond(request, clock(v), Map.of());
                    v.participant = v.participant.withVoter(response.next());
                    var responder = v.member;
                    send(v, node, () -> node.participant = node.participant.recordResponse(requestNumber, responder,
                            response.granted(), response.next().highestEpoch()));
                })));
        if (node.participant.hasPermanentLease()) {
            node.earlierPermitUntil = PersistedVote.NO_EXPIRY;
        }
        schedule(SECOND, () -> voteRound(node));
    }

    private void send(Node from, Node to, Runnable message) {
        if (from == to) {
            message.run();
            return;
        }
        for (int copies = recovering ? 1 : random.nextInt(10) / 3; copies > 0; copies--) {
            schedule(recovering || random.nextInt(10) > 0 ? random.nextLong(50) : random.nextLong(20 * SECOND), () -> {
                if (!from.partitioned && !to.partitioned) {
                    message.run();
                }
            });
        }
    }

    private void injectFault() {
        if (recovering) {
            return;
        }
        var node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> assign(node, random.nextLong(Math.max(1, highestEpoch - 1), highestEpoch + 2));
            case 3, 4 -> node.partitioned = !node.partitioned;
            case 5 -> restartAgent(node);
            case 6 -> reboot(node);
            case 7 -> release(node);
            case 8 -> loseDisk(node);
            case 9 -> timing = randomTiming();
            case 10 -> {
                if (permanentVotesAllowed) {
                    node.participant = node.participant.requestPermanentVotes(nextRequestNumber++);
                }
            }
            default -> seal();
        }
        schedule(random.nextLong(4 * SECOND), this::injectFault);
    }

    private void assign(Node node, long epoch) {
        highestEpoch = Math.max(highestEpoch, epoch);
        if (epoch > epoch(node)) {
            var graceEnd = clock(node).plus(LeaseTiming.PERMANENT_LEASE_GRACE).plus(FREEZE_DELAY);
            node.earlierPermitUntil = runsUntil(node).compareTo(graceEnd) < 0 ? runsUntil(node) : graceEnd;
        }
        node.participant = node.participant.withConfig(config(epoch));
    }

    private void restartAgent(Node node) {
        node.participant = new VotingParticipant(Voter.restore(node.participant.voter().vote(), clock(node)),
                node.participant.holder(), 0,
                OptionalLong.empty(), Set.of());
    }

    /** A reboot ends the node's pods, resets its clock, and discards the votes that it had received. */
    private void reboot(Node node) {
        node.bootedAt = now;
        node.earlierPermitUntil = Duration.ZERO;
        node.participant = VotingParticipant.restore(node.participant.persistentState(), clock(node));
    }

    private void release(Node node) {
        node.earlierPermitUntil = Duration.ZERO;
        node.participant = node.participant.release(epoch(node));
        var member = node.member;
        var releasedEpoch = epoch(node);
        nodes.forEach(v -> send(node, v,
                () -> v.participant = v.participant.withVoter(v.participant.voter().release(member, releasedEpoch))));
    }

    /** Also models another machine that takes over the name. It happens once, because a majority must remain. */
    private void loseDisk(Node node) {
        if (disksLost == 0) {
            disksLost++;
            node.member = new Member(node.member.node(), random.nextLong());
            node.participant = VotingParticipant.restore(VoterState.NONE, clock(node));
            node.earlierPermitUntil = Duration.ZERO;
        }
    }

    /** Asks all voters to seal the highest epoch, as the operator does before a failover. */
    private void seal() {
        if (epochToSeal != highestEpoch) {
            epochToSeal = highestEpoch;
            sealedBy.clear();
        }
        var epoch = epochToSeal;
        nodes.forEach(v -> schedule(random.nextLong(SECOND), () -> {
            v.participant = v.participant.seal(epoch, clock(v));
            if (v.participant.sealedEpoch() >= epoch && epochToSeal == epoch) {
                sealedBy.add(v.member);
            }
        }));
    }
}
