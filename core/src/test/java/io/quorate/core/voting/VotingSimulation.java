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
 * Machines that vote, in time as it passes: clocks go wrong by up to 1 %, messages are lost, late and doubled, nodes are cut off,
 * agents and machines start anew, disks are lost, two machines have one name. Somebody tells any node to run the group under any epoch, as operators do
 * whose records are old. In the end all is well again, and one is told so last.
 */
final class VotingSimulation {

    private static final int NODES = 5;
    private static final long SECOND = 1000;
    private static final long FAULT_PHASE = 60 * SECOND;
    private static final long RECOVERY_PHASE = 70 * SECOND;
    /** What it may take until the processes stand still. */
    private static final Duration FREEZE_DELAY = Duration.ofSeconds(1);

    private record Event(long time, long number, Runnable action) {}

    /** One machine, and what its agent knows. */
    private static final class Node {
        private Member member;
        private VotingParticipant participant;
        private double clockRate;
        private long bootedAt;
        private boolean partitioned;
        /** Up to then something may run that was started under an earlier licence, or by votes that never run out. */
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
    /** Whether agents may end, and ask for votes that never run out. */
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
            node.clockRate = random.nextDouble(0.99, 1.01);
            node.bootedAt = -random.nextLong(1_000_000_000);
            node.participant = VotingParticipant.restore(VoterState.NONE, clock(node));
            nodes.add(node);
            schedule(random.nextLong(SECOND), () -> voteRound(node));
        }
        schedule(0, this::injectFault);
    }

    /** What went wrong; nothing if all is well. */
    List<String> run() {
        while (now < FAULT_PHASE && violations.isEmpty()) {
            step();
        }
        recovering = true;
        nodes.forEach(n -> n.partitioned = false);
        // Who runs the group so far goes on.
        assign(nodes.get(random.nextInt(nodes.size())), highestEpoch + 1);
        while (now < FAULT_PHASE + RECOVERY_PHASE && violations.isEmpty()) {
            step();
        }
        // What was promised for good may keep the others from it.
        if (violations.isEmpty() && !permanentVotesAllowed && nodes.stream().noneMatch(this::isRunning)) {
            violations.add("nobody runs the group though all is well");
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
                    + running.stream().map(n -> n.member + " up to " + n.earlierPermitUntil + " or under " + n.participant.holder())
                            .toList());
        }
        running.stream().filter(n -> epoch(n) <= epochToSeal && config(epochToSeal).isSealQuorum(sealedBy)).findFirst()
                .ifPresent(n -> violations.add(now + ": " + n.member + " up to " + n.earlierPermitUntil + " at " + clock(n)
                        + " runs under " + epoch(n) + ", which is sealed"));
    }

    private boolean isRunning(Node node) {
        return clock(node).compareTo(runsUntil(node)) < 0;
    }

    /** Whatever it is told: what runs keeps its last permit up to its end. */
    private static Duration runsUntil(Node node) {
        return node.participant.holder().map(LeaseHolder::expiresAt).filter(Duration::isPositive).map(t -> t.plus(FREEZE_DELAY))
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

    private void schedule(long millis, Runnable what) {
        events.add(new Event(now + millis, nextEventNumber++, what));
    }

    /** A holder asks each second. Who has started since does not know the question any more. */
    private void voteRound(Node node) {
        var asked = nextRequestNumber++;
        node.participant = node.participant.recordRequest(asked, clock(node));
        node.participant.nextRequest(node.member, clock(node)).ifPresent(q -> nodes.forEach(v -> send(node, v, () -> {
            var answer = v.participant.respond(q, clock(v), Map.of());
            v.participant = v.participant.withVoter(answer.next());
            var speaks = v.member;
            send(v, node, () -> node.participant = node.participant.recordResponse(asked, speaks, answer.granted(), answer.next().highestEpoch()));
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
            var most = clock(node).plus(LeaseTiming.PERMANENT_LEASE_GRACE).plus(FREEZE_DELAY);
            node.earlierPermitUntil = runsUntil(node).compareTo(most) < 0 ? runsUntil(node) : most;
        }
        node.participant = node.participant.withConfig(config(epoch));
    }

    private void restartAgent(Node node) {
        node.participant = new VotingParticipant(Voter.restore(node.participant.voter().vote(), clock(node)), node.participant.holder(), 0,
                OptionalLong.empty(), Set.of());
    }

    /** Its processes are gone, and so is what it had been granted. */
    private void reboot(Node node) {
        node.bootedAt = now;
        node.earlierPermitUntil = Duration.ZERO;
        node.participant = VotingParticipant.restore(node.participant.persistentState(), clock(node));
    }

    private void release(Node node) {
        node.earlierPermitUntil = Duration.ZERO;
        node.participant = node.participant.release(epoch(node));
        var member = node.member;
        var ended = epoch(node);
        nodes.forEach(v -> send(node, v, () -> v.participant = v.participant.withVoter(v.participant.voter().release(member, ended))));
    }

    /** Or another machine takes its name. One vote less is what the others can do without. */
    private void loseDisk(Node node) {
        if (disksLost == 0) {
            disksLost++;
            node.member = new Member(node.member.node(), random.nextLong());
            node.participant = VotingParticipant.restore(VoterState.NONE, clock(node));
            node.earlierPermitUntil = Duration.ZERO;
        }
    }

    /** Somebody asks all voters whether an epoch is over. */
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
