package io.quorate.core.voting;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three nodes vote on who runs a group, in every way that is possible within the bounds. One runs it under epoch 1. All are told
 * to run it under any epoch, as by operators with records of any age; questions and answers are late or lost; an agent starts
 * anew; epoch 1 is sealed. Time goes by in ticks. It always is {@link #NOW}: the past moves away.
 *
 * @param sealed who has said that epoch 1 is over
 * @param restarts of agents so far
 * @param trace how it came about, the last first
 */
record VotingWorld(List<Node> nodes, List<Boolean> sealed, int restarts, Optional<Transition> trace) {

    private static final List<Member> MEMBERS = List.of(new Member("n1", 1), new Member("n2", 2), new Member("n3", 3));
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration NOW = Duration.ofDays(1);
    private static final int MAX_EPOCH = 2;
    private static final int MAX_RESTARTS = 1;
    private static final List<List<Integer>> PERMUTATIONS = List.of(List.of(0, 1, 2), List.of(0, 2, 1), List.of(1, 0, 2),
            List.of(1, 2, 0), List.of(2, 0, 1), List.of(2, 1, 0));

    /**
     * @param holder if it was ever told to run the group
     * @param inFlight votes that are under way to it, by voter, and when it asked
     */
    record Node(Voter voter, Optional<LeaseHolder> holder, Map<Member, Duration> inFlight) {

        private boolean isRunning() {
            return holder.filter(h -> NOW.compareTo(h.expiresAt()) < 0).isPresent();
        }

        private long assignedEpoch() {
            return holder.map(h -> h.config().epoch()).orElse(0L);
        }

        private boolean isReleased() {
            return holder.filter(LeaseHolder::released).isPresent();
        }
    }

    /** @param previous what happened before */
    record Transition(String description, int first, int second, Optional<Transition> previous) {}

    /**
     * @param states how many worlds there are
     * @param violations what must never happen, and how it came about
     */
    record Search(int states, List<String> violations) {}

    /** Visits all worlds, the shortest stories first, up to the first in which something is wrong. */
    static Search search(LeaseTiming terms, int most) {
        var first = initial(terms);
        var wrong = new ArrayList<String>();
        var seen = new HashSet<Long>();
        var next = new ArrayDeque<VotingWorld>();
        seen.add(first.key(terms));
        next.add(first);
        while (!next.isEmpty() && seen.size() < most && wrong.isEmpty()) {
            next.remove().successors(terms, w -> {
                if (seen.add(w.key(terms))) {
                    next.add(w);
                    w.violation().map(what -> what + ": " + w.describeTrace()).ifPresent(wrong::add);
                }
            });
        }
        return new Search(seen.size(), wrong);
    }

    /** All have just voted for n1, which runs the group under epoch 1. */
    private static VotingWorld initial(LeaseTiming terms) {
        var word = new PersistedVote(1, Optional.of(MEMBERS.getFirst()), terms.lock());
        var votes = MEMBERS.stream().collect(Collectors.toMap(m -> m, _ -> NOW));
        var runs = new LeaseHolder(config(1, terms), false, Map.of(), votes, Map.of());
        return new VotingWorld(MEMBERS.stream().map(m -> new Node(new Voter(word, NOW.plus(terms.lock()), 1, NOW),
                Optional.of(runs).filter(_ -> m.equals(MEMBERS.getFirst())), Map.of())).toList(),
                List.of(false, false, false), 0, Optional.empty());
    }

    private Optional<String> violation() {
        var running = nodes.stream().filter(Node::isRunning).toList();
        if (running.size() > 1) {
            return Optional.of("two nodes run the group");
        }
        var seals = IntStream.range(0, MEMBERS.size()).filter(sealed::get).mapToObj(MEMBERS::get).toList();
        return running.stream()
                .filter(n -> n.assignedEpoch() == 1 && config(1, LeaseTiming.of(Duration.ofSeconds(3))).isSealQuorum(seals))
                .findFirst().map(_ -> "a node runs the group under a sealed epoch");
    }

    private String describeTrace() {
        var said = new ArrayList<String>();
        for (var one = trace; one.isPresent(); one = one.get().previous()) {
            said.addFirst(one.get().description().formatted(one.get().first() + 1, one.get().second() + 1));
        }
        return String.join(", ", said);
    }

    private static VotingConfig config(long epoch, LeaseTiming terms) {
        return new VotingConfig(epoch, MEMBERS, terms);
    }

    private void successors(LeaseTiming terms, Consumer<VotingWorld> found) {
        for (int v = 0; v < MEMBERS.size(); v++) {
            for (int n = 0; n < MEMBERS.size(); n++) {
                grant(n, v, terms, found);
                deliverGrant(n, v, found);
            }
            seal(v, found);
            deliverRelease(v, found);
            restart(v, found);
            assign(v, terms, found);
            release(v, found);
        }
        tick(found);
    }

    /** The question may have been under way for as long as its answer still counts. */
    private void grant(int n, int v, LeaseTiming terms, Consumer<VotingWorld> found) {
        var node = nodes.get(n);
        if (node.holder().filter(h -> !h.released()).isEmpty()) {
            return;
        }
        var answer = nodes.get(v).voter().respond(new VoteRequest(MEMBERS.get(n), node.assignedEpoch(), terms.lock(), true), NOW,
                Map.of());
        if (answer.granted()) {
            for (var asked = NOW; asked.plus(terms.hold()).compareTo(NOW) > 0; asked = asked.minus(TICK)) {
                var way = new HashMap<>(node.inFlight());
                way.merge(MEMBERS.get(v), asked, (a, b) -> a.compareTo(b) > 0 ? a : b);
                found.accept(with(v, answer.next()).with(n, node.holder(), way)
                        .after("n%2$d votes for n%1$d", n, v));
            }
        }
    }

    private void deliverGrant(int n, int v, Consumer<VotingWorld> found) {
        var node = nodes.get(n);
        var asked = node.inFlight().get(MEMBERS.get(v));
        if (asked != null) {
            var way = new HashMap<>(node.inFlight());
            way.remove(MEMBERS.get(v));
            found.accept(with(n,
                    node.holder().map(h -> h.recordRequest(v, asked).recordResponse(v, MEMBERS.get(v), true, h.config().epoch())),
                    way).after("n%1$d hears so from n%2$d", n, v));
        }
    }

    private void seal(int v, Consumer<VotingWorld> found) {
        var answer = nodes.get(v).voter().seal(1, NOW);
        if (answer.granted()) {
            var next = new ArrayList<>(sealed);
            next.set(v, true);
            found.accept(new VotingWorld(with(v, answer.next()).nodes(), List.copyOf(next), restarts, trace)
                    .after("n%d seals epoch 1", v, v));
        }
    }

    /** What a node has said of itself may be heard at any time later. */
    private void deliverRelease(int v, Consumer<VotingWorld> found) {
        for (int n = 0; n < MEMBERS.size(); n++) {
            var over = nodes.get(n).assignedEpoch() - (nodes.get(n).isReleased() ? 0 : 1);
            found.accept(with(v, nodes.get(v).voter().release(MEMBERS.get(n), over))
                    .after("n%2$d hears that n%1$d is over", n, v));
        }
    }

    private void restart(int v, Consumer<VotingWorld> found) {
        if (restarts < MAX_RESTARTS) {
            found.accept(new VotingWorld(with(v, Voter.restore(nodes.get(v).voter().vote(), NOW)).nodes(),
                    sealed, restarts + 1, trace).after("the agent of n%d starts anew", v, v));
        }
    }

    private void assign(int n, LeaseTiming terms, Consumer<VotingWorld> found) {
        for (long epoch = 1; epoch <= MAX_EPOCH; epoch++) {
            var licence = config(epoch, terms);
            var holder = nodes.get(n).holder().map(h -> h.withConfig(licence)).orElse(LeaseHolder.of(licence));
            if (!nodes.get(n).holder().equals(Optional.of(holder))) {
                found.accept(with(n, Optional.of(holder), Map.of())
                        .after("n%d is told to run it under epoch " + epoch, n, n));
            }
        }
    }

    private void release(int n, Consumer<VotingWorld> found) {
        if (nodes.get(n).holder().isPresent()) {
            found.accept(
                    with(n, nodes.get(n).holder().map(LeaseHolder::release), Map.of()).after("n%d has ended it", n, n));
        }
    }

    private void tick(Consumer<VotingWorld> found) {
        found.accept(new VotingWorld(nodes.stream().map(VotingWorld::aged).toList(), sealed, restarts, trace)
                .after("a moment passes", 0, 0));
    }

    private static Node aged(Node node) {
        return new Node(withLock(node.voter(), node.voter().lockedUntil().minus(TICK)),
                node.holder().map(h -> normalized(h, aged(h.grants()))), aged(node.inFlight()));
    }

    private static Map<Member, Duration> aged(Map<Member, Duration> times) {
        var next = new HashMap<Member, Duration>();
        times.forEach((m, t) -> next.put(m, t.minus(TICK)));
        return next;
    }

    /** Without what makes no difference any more. */
    private static LeaseHolder normalized(LeaseHolder holder, Map<Member, Duration> votes) {
        var counted = new HashMap<>(votes);
        counted.values().removeIf(t -> t.plus(holder.config().timing().hold()).compareTo(NOW) <= 0);
        return new LeaseHolder(holder.config(), holder.released(), Map.of(), counted, Map.of());
    }

    private static Voter withLock(Voter voter, Duration until) {
        return new Voter(voter.vote(), until.compareTo(NOW) < 0 ? NOW : until, 0, NOW);
    }

    private VotingWorld with(int v, Voter voter) {
        return with(v, new Node(withLock(voter, voter.lockedUntil()), nodes.get(v).holder(), nodes.get(v).inFlight()));
    }

    private VotingWorld with(int n, Optional<LeaseHolder> holder, Map<Member, Duration> way) {
        return with(n, new Node(nodes.get(n).voter(), holder.map(h -> normalized(h, h.grants())), way));
    }

    private VotingWorld with(int n, Node node) {
        var next = new ArrayList<>(nodes);
        next.set(n, node);
        return new VotingWorld(List.copyOf(next), sealed, restarts, trace);
    }

    private VotingWorld after(String what, int first, int second) {
        return new VotingWorld(nodes, sealed, restarts, Optional.of(new Transition(what, first, second, trace)));
    }

    /** The same for worlds that differ only by which node is which. */
    private long key(LeaseTiming terms) {
        var ticks = (int) terms.lock().toSeconds() + 1;
        var size = MEMBERS.size();
        var own = new int[size];
        var who = new int[size];
        var votes = new int[size][size];
        for (int n = 0; n < size; n++) {
            var node = nodes.get(n);
            var word = node.voter().vote();
            who[n] = word.holder().map(MEMBERS::indexOf).orElse(size);
            own[n] = (int) (((word.epoch() * ticks + node.voter().lockedUntil().toSeconds() - NOW.toSeconds()) * (MAX_EPOCH + 1)
                    + node.assignedEpoch()) * 2 + (node.isReleased() ? 1 : 0)) * 2 + (sealed.get(n) ? 1 : 0);
            for (int v = 0; v < size; v++) {
                votes[n][v] = ticksLeft(node.holder().map(LeaseHolder::grants).orElse(Map.of()), v, terms) * ticks
                        + ticksLeft(node.inFlight(), v, terms);
            }
        }
        var least = Long.MAX_VALUE;
        for (var order : PERMUTATIONS) {
            long key = restarts;
            for (var n : order) {
                key = key * ticks * (MAX_EPOCH + 1) * (MAX_EPOCH + 1) * 4 + own[n];
                key = key * (size + 1) + (who[n] == size ? size : order.indexOf(who[n]));
                for (var v : order) {
                    key = key * ticks * ticks + votes[n][v];
                }
            }
            least = Math.min(least, key);
        }
        return least;
    }

    /** For how many ticks a grant still counts. */
    private static int ticksLeft(Map<Member, Duration> times, int voter, LeaseTiming terms) {
        var asked = times.get(MEMBERS.get(voter));
        return asked == null ? 0 : (int) Math.max(0, asked.toSeconds() + terms.hold().toSeconds() - NOW.toSeconds());
    }
}
