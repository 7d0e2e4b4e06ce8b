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
    private static final long TROUBLE = 60 * SECOND;
    private static final long CALM = 70 * SECOND;
    /** What it may take until the processes stand still. */
    private static final Duration TO_STOP = Duration.ofSeconds(1);

    private record Event(long time, long number, Runnable what) {}

    /** One machine, and what its agent knows. */
    private static final class Node {
        private Member member;
        private VotingParticipant seat;
        private double rate;
        private long booted;
        private boolean cut;
        /** Up to then something may run that was started under an earlier licence, or by votes that never run out. */
        private Duration left = Duration.ZERO;

        private Node(Member member) {
            this.member = member;
        }
    }

    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private final List<Node> nodes = new ArrayList<>();
    private final List<Member> voters;
    private final Set<Member> sealed = new HashSet<>();
    private final List<String> wrong = new ArrayList<>();
    private long now;
    /** Whether agents may end, and ask for votes that never run out. */
    private final boolean ending;
    private long number;
    private long questions;
    private long highest = 1;
    private long sealing;
    private boolean calm;
    private int lost;
    private LeaseTiming terms;

    VotingSimulation(long seed) {
        random = new Random(seed);
        ending = random.nextInt(3) == 0;
        terms = terms();
        voters = VotingConfigTest.voters(random.nextBoolean() ? NODES : NODES - 2);
        var members = new ArrayList<>(VotingConfigTest.voters(NODES));
        if (random.nextBoolean()) {
            members.add(new Member(members.getFirst().node(), random.nextLong()));
        }
        for (var member : members) {
            var node = new Node(member);
            node.rate = random.nextDouble(0.99, 1.01);
            node.booted = -random.nextLong(1_000_000_000);
            node.seat = VotingParticipant.restore(VoterState.NONE, clock(node));
            nodes.add(node);
            later(random.nextLong(SECOND), () -> beat(node));
        }
        later(0, this::trouble);
    }

    /** What went wrong; nothing if all is well. */
    List<String> play() {
        while (now < TROUBLE && wrong.isEmpty()) {
            next();
        }
        calm = true;
        nodes.forEach(n -> n.cut = false);
        // Who runs the group so far goes on.
        tell(nodes.get(random.nextInt(nodes.size())), highest + 1);
        while (now < TROUBLE + CALM && wrong.isEmpty()) {
            next();
        }
        // What was promised for good may keep the others from it.
        if (wrong.isEmpty() && !ending && nodes.stream().noneMatch(this::runs)) {
            wrong.add("nobody runs the group though all is well");
        }
        return wrong;
    }

    private void next() {
        var event = events.remove();
        now = event.time();
        event.what().run();
        judge();
    }

    private void judge() {
        var running = nodes.stream().filter(this::runs).toList();
        if (running.size() > 1) {
            wrong.add(now + ": "
                    + running.stream().map(n -> n.member + " up to " + n.left + " or under " + n.seat.holder())
                            .toList());
        }
        running.stream().filter(n -> epoch(n) <= sealing && licence(sealing).isSealQuorum(sealed)).findFirst()
                .ifPresent(n -> wrong.add(now + ": " + n.member + " up to " + n.left + " at " + clock(n)
                        + " runs under " + epoch(n) + ", which is sealed"));
    }

    private boolean runs(Node node) {
        return clock(node).compareTo(until(node)) < 0;
    }

    /** Whatever it is told: what runs keeps its last permit up to its end. */
    private static Duration until(Node node) {
        return node.seat.holder().map(LeaseHolder::expiresAt).filter(Duration::isPositive).map(t -> t.plus(TO_STOP))
                .filter(t -> t.compareTo(node.left) > 0).orElse(node.left);
    }

    private static long epoch(Node node) {
        return node.seat.holder().map(h -> h.config().epoch()).orElse(0L);
    }

    private VotingConfig licence(long epoch) { return new VotingConfig(epoch, voters, terms); }

    private LeaseTiming terms() {
        return LeaseTiming
                .of(Duration.ofMillis(random.nextLong(3 * SECOND, (random.nextInt(5) == 0 ? 30 : 8) * SECOND)));
    }

    private Duration clock(Node node) {
        return Duration.ofMillis((long) ((now - node.booted) * node.rate));
    }

    private void later(long millis, Runnable what) {
        events.add(new Event(now + millis, number++, what));
    }

    /** A holder asks each second. Who has started since does not know the question any more. */
    private void beat(Node node) {
        var asked = questions++;
        node.seat = node.seat.recordRequest(asked, clock(node));
        node.seat.nextRequest(node.member, clock(node)).ifPresent(q -> nodes.forEach(v -> send(node, v, () -> {
            var answer = v.seat.respond(q, clock(v), Map.of());
            v.seat = v.seat.withVoter(answer.next());
            var speaks = v.member;
            send(v, node, () -> node.seat = node.seat.recordResponse(asked, speaks, answer.granted(), answer.next().highestEpoch()));
        })));
        if (node.seat.hasPermanentLease()) {
            node.left = PersistedVote.NO_EXPIRY;
        }
        later(SECOND, () -> beat(node));
    }

    private void send(Node from, Node to, Runnable message) {
        if (from == to) {
            message.run();
            return;
        }
        for (int copies = calm ? 1 : random.nextInt(10) / 3; copies > 0; copies--) {
            later(calm || random.nextInt(10) > 0 ? random.nextLong(50) : random.nextLong(20 * SECOND), () -> {
                if (!from.cut && !to.cut) {
                    message.run();
                }
            });
        }
    }

    private void trouble() {
        if (calm) {
            return;
        }
        var node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> tell(node, random.nextLong(Math.max(1, highest - 1), highest + 2));
            case 3, 4 -> node.cut = !node.cut;
            case 5 -> startAnew(node);
            case 6 -> boot(node);
            case 7 -> end(node);
            case 8 -> loseDisk(node);
            case 9 -> terms = terms();
            case 10 -> {
                if (ending) {
                    node.seat = node.seat.requestPermanentVotes(questions++);
                }
            }
            default -> seal();
        }
        later(random.nextLong(4 * SECOND), this::trouble);
    }

    private void tell(Node node, long epoch) {
        highest = Math.max(highest, epoch);
        if (epoch > epoch(node)) {
            var most = clock(node).plus(LeaseTiming.PERMANENT_LEASE_GRACE).plus(TO_STOP);
            node.left = until(node).compareTo(most) < 0 ? until(node) : most;
        }
        node.seat = node.seat.withConfig(licence(epoch));
    }

    private void startAnew(Node node) {
        node.seat = new VotingParticipant(Voter.restore(node.seat.voter().vote(), clock(node)), node.seat.holder(), 0,
                OptionalLong.empty(), Set.of());
    }

    /** Its processes are gone, and so is what it had been granted. */
    private void boot(Node node) {
        node.booted = now;
        node.left = Duration.ZERO;
        node.seat = VotingParticipant.restore(node.seat.persistentState(), clock(node));
    }

    private void end(Node node) {
        node.left = Duration.ZERO;
        node.seat = node.seat.release(epoch(node));
        var member = node.member;
        var ended = epoch(node);
        nodes.forEach(v -> send(node, v, () -> v.seat = v.seat.withVoter(v.seat.voter().release(member, ended))));
    }

    /** Or another machine takes its name. One vote less is what the others can do without. */
    private void loseDisk(Node node) {
        if (lost == 0) {
            lost++;
            node.member = new Member(node.member.node(), random.nextLong());
            node.seat = VotingParticipant.restore(VoterState.NONE, clock(node));
            node.left = Duration.ZERO;
        }
    }

    /** Somebody asks all voters whether an epoch is over. */
    private void seal() {
        if (sealing != highest) {
            sealing = highest;
            sealed.clear();
        }
        var epoch = sealing;
        nodes.forEach(v -> later(random.nextLong(SECOND), () -> {
            v.seat = v.seat.seal(epoch, clock(v));
            if (v.seat.sealedEpoch() >= epoch && sealing == epoch) {
                sealed.add(v.member);
            }
        }));
    }
}
