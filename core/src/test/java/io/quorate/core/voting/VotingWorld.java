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
 * One state in an exhaustive, bounded search of the Java implementation of the quorum lease on three nodes. Initially
 * n1 runs the group under epoch 1. Any node may be assigned any epoch, as by operators with stale records. Requests and
 * responses may be delayed or lost, an agent may restart, and epoch 1 may be sealed.
 *
 * <p>The current time is always {@link #NOW}. A tick moves all stored times into the past, which keeps the number of
 * states finite.
 *
 * @param sealed for each node, whether it has sealed epoch 1
 * @param restarts the number of agent restarts so far
 * @param trace the last transition, which links to the earlier ones
 */
record VotingWorld(List<Node> nodes, List<Boolean> sealed, int restarts, Optional<Transition> trace) {

    private static final List<Member> MEMBERS = List.of(new Member("n1", 1), new Member("n2", 2), new Member("n3", 3));
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration NOW = Duration.ofDays(1);
    private static final int MAX_EPOCH = 2;
    private static final int MAX_RESTARTS = 1;
    private static final List<List<Integer>> PERMUTATIONS = List.of(List.of(0, 1, 2), List.of(0, 2, 1),
            List.of(1, 0, 2),
            List.of(1, 2, 0), List.of(2, 0, 1), List.of(2, 1, 0));

    /**
     * @param holder empty if the node was never assigned to run the group
     * @param inFlight the request time of each grant that is on its way to this node, by voter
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

    /** @param description a format string whose arguments are the nodes {@code first} and {@code second} */
    record Transition(String description, int first, int second, Optional<Transition> previous) {}

    /**
     * @param states the number of distinct states visited
     * @param violations the violated invariants, each with its trace
     */
    record Search(int states, List<String> violations) {}

    /** Searches breadth first, until the first violation or until {@code maxStates} states have been visited. */
    static Search search(LeaseTiming timing, int maxStates) {
        var initial = initial(timing);
        var violations = new ArrayList<String>();
        var seen = new HashSet<Long>();
        var queue = new ArrayDeque<VotingWorld>();
        seen.add(initial.key(timing));
        queue.add(initial);
        while (!queue.isEmpty() && seen.size() < maxStates && violations.isEmpty()) {
            queue.remove().successors(timing, w -> {
                if (seen.add(w.key(timing))) {
                    queue.add(w);
                    w.violation().map(description -> description + ": " + w.describeTrace()).ifPresent(violations::add);
                }
            });
        }
        return new Search(seen.size(), violations);
    }

    /** Returns the state in which all nodes have just voted for n1 under epoch 1. */
    private static VotingWorld initial(LeaseTiming timing) {
        var vote = new PersistedVote(1, Optional.of(MEMBERS.getFirst()), timing.lock());
        var votes = MEMBERS.stream().collect(Collectors.toMap(m -> m, _ -> NOW));
        var holder = new LeaseHolder(config(1, timing), false, Map.of(), votes, Map.of());
        return new VotingWorld(MEMBERS.stream().map(m -> new Node(new Voter(vote, NOW.plus(timing.lock()), 1, NOW),
                Optional.of(holder).filter(_ -> m.equals(MEMBERS.getFirst())), Map.of())).toList(),
                List.of(false, false, false), 0, Optional.empty());
    }

    private Optional<String> violation() {
        var running = nodes.stream().filter(Node::isRunning).toList();
        if (running.size() > 1) {
            return Optional.of("two nodes run the group");
        }
        var sealedBy = IntStream.range(0, MEMBERS.size()).filter(sealed::get).mapToObj(MEMBERS::get).toList();
        return running.stream()
                .filter(n -> n.assignedEpoch() == 1
                        && config(1, LeaseTiming.of(Duration.ofSeconds(3))).isSealQuorum(sealedBy))
                .findFirst().map(_ -> "a node runs the group under a sealed epoch");
    }

    private String describeTrace() {
        var steps = new ArrayList<String>();
        for (var transition = trace; transition.isPresent(); transition = transition.get().previous()) {
            steps.addFirst(transition.get().description().formatted(transition.get().first() + 1,
                    transition.get().second() + 1));
        }
        return String.join(", ", steps);
    }

    private static VotingConfig config(long epoch, LeaseTiming timing) {
        return new VotingConfig(epoch, MEMBERS, timing);
    }

    private void successors(LeaseTiming timing, Consumer<VotingWorld> consumer) {
        for (int v = 0; v < MEMBERS.size(); v++) {
            for (int n = 0; n < MEMBERS.size(); n++) {
                grant(n, v, timing, consumer);
                deliverGrant(n, v, consumer);
            }
            seal(v, consumer);
            deliverRelease(v, consumer);
            restart(v, consumer);
            assign(v, timing, consumer);
            release(v, consumer);
        }
        tick(consumer);
    }

    /**
     * Voter {@code v} grants a request of node {@code n}. The request may have any age at which its vote still counts.
     */
    private void grant(int n, int v, LeaseTiming timing, Consumer<VotingWorld> consumer) {
        var node = nodes.get(n);
        if (node.holder().filter(h -> !h.released()).isEmpty()) {
            return;
        }
        var response = nodes.get(v).voter().respond(
                new VoteRequest(MEMBERS.get(n), node.assignedEpoch(), timing.lock(), true), NOW,
                Map.of());
        if (response.granted()) {
            for (var requestedAt = NOW; requestedAt.plus(timing.hold()).compareTo(NOW) > 0; requestedAt = requestedAt
                    .minus(TICK)) {
                var inFlight = new HashMap<>(node.inFlight());
                inFlight.merge(MEMBERS.get(v), requestedAt, (a, b) -> a.compareTo(b) > 0 ? a : b);
                consumer.accept(with(v, response.next()).with(n, node.holder(), inFlight)
                        .after("n%2$d votes for n%1$d", n, v));
            }
        }
    }

    private void deliverGrant(int n, int v, Consumer<VotingWorld> consumer) {
        var node = nodes.get(n);
        var requestedAt = node.inFlight().get(MEMBERS.get(v));
        if (requestedAt != null) {
            var inFlight = new HashMap<>(node.inFlight());
            inFlight.remove(MEMBERS.get(v));
            consumer.accept(with(n,
                    node.holder()
                            .map(h -> h.recordRequest(v, requestedAt).recordResponse(v, MEMBERS.get(v), true,
                                    h.config().epoch())),
                    inFlight).after("n%1$d receives the vote of n%2$d", n, v));
        }
    }

    private void seal(int v, Consumer<VotingWorld> consumer) {
        var response = nodes.get(v).voter().seal(1, NOW);
        if (response.granted()) {
            var next = new ArrayList<>(sealed);
            next.set(v, true);
            consumer.accept(new VotingWorld(with(v, response.next()).nodes(), List.copyOf(next), restarts, trace)
                    .after("n%d seals epoch 1", v, v));
        }
    }

    /** A release may be delivered at any later time. */
    private void deliverRelease(int v, Consumer<VotingWorld> consumer) {
        for (int n = 0; n < MEMBERS.size(); n++) {
            var releasedEpoch = nodes.get(n).assignedEpoch() - (nodes.get(n).isReleased() ? 0 : 1);
            consumer.accept(with(v, nodes.get(v).voter().release(MEMBERS.get(n), releasedEpoch))
                    .after("n%2$d receives the release of n%1$d", n, v));
        }
    }

    private void restart(int v, Consumer<VotingWorld> consumer) {
        if (restarts < MAX_RESTARTS) {
            consumer.accept(new VotingWorld(with(v, Voter.restore(nodes.get(v).voter().vote(), NOW)).nodes(),
                    sealed, restarts + 1, trace).after("the agent of n%d restarts", v, v));
        }
    }

    private void assign(int n, LeaseTiming timing, Consumer<VotingWorld> consumer) {
        for (long epoch = 1; epoch <= MAX_EPOCH; epoch++) {
            var config = config(epoch, timing);
            var holder = nodes.get(n).holder().map(h -> h.withConfig(config)).orElse(LeaseHolder.of(config));
            if (!nodes.get(n).holder().equals(Optional.of(holder))) {
                consumer.accept(with(n, Optional.of(holder), Map.of())
                        .after("n%d is assigned epoch " + epoch, n, n));
            }
        }
    }

    private void release(int n, Consumer<VotingWorld> consumer) {
        if (nodes.get(n).holder().isPresent()) {
            consumer.accept(
                    with(n, nodes.get(n).holder().map(LeaseHolder::release), Map.of()).after("n%d releases its lease",
                            n, n));
        }
    }

    private void tick(Consumer<VotingWorld> consumer) {
        consumer.accept(new VotingWorld(nodes.stream().map(VotingWorld::aged).toList(), sealed, restarts, trace)
                .after("one tick passes", 0, 0));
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

    /** Drops the state that can no longer affect the outcome, so that equivalent states are equal. */
    private static LeaseHolder normalized(LeaseHolder holder, Map<Member, Duration> votes) {
        var valid = new HashMap<>(votes);
        valid.values().removeIf(t -> t.plus(holder.config().timing().hold()).compareTo(NOW) <= 0);
        return new LeaseHolder(holder.config(), holder.released(), Map.of(), valid, Map.of());
    }

    private static Voter withLock(Voter voter, Duration until) {
        return new Voter(voter.vote(), until.compareTo(NOW) < 0 ? NOW : until, 0, NOW);
    }

    private VotingWorld with(int v, Voter voter) {
        return with(v, new Node(withLock(voter, voter.lockedUntil()), nodes.get(v).holder(), nodes.get(v).inFlight()));
    }

    private VotingWorld with(int n, Optional<LeaseHolder> holder, Map<Member, Duration> inFlight) {
        return with(n, new Node(nodes.get(n).voter(), holder.map(h -> normalized(h, h.grants())), inFlight));
    }

    private VotingWorld with(int n, Node node) {
        var next = new ArrayList<>(nodes);
        next.set(n, node);
        return new VotingWorld(List.copyOf(next), sealed, restarts, trace);
    }

    private VotingWorld after(String description, int first, int second) {
        return new VotingWorld(nodes, sealed, restarts, Optional.of(new Transition(description, first, second, trace)));
    }

    /** Encodes the state as a number that is equal for states that differ only by a permutation of the nodes. */
    private long key(LeaseTiming timing) {
        var ticks = (int) timing.lock().toSeconds() + 1;
        var size = MEMBERS.size();
        var own = new int[size];
        var votedFor = new int[size];
        var votes = new int[size][size];
        for (int n = 0; n < size; n++) {
            var node = nodes.get(n);
            var vote = node.voter().vote();
            votedFor[n] = vote.holder().map(MEMBERS::indexOf).orElse(size);
            own[n] = (int) (((vote.epoch() * ticks + node.voter().lockedUntil().toSeconds() - NOW.toSeconds())
                    * (MAX_EPOCH + 1)
                    + node.assignedEpoch()) * 2 + (node.isReleased() ? 1 : 0)) * 2 + (sealed.get(n) ? 1 : 0);
            for (int v = 0; v < size; v++) {
                votes[n][v] = ticksLeft(node.holder().map(LeaseHolder::grants).orElse(Map.of()), v, timing) * ticks
                        + ticksLeft(node.inFlight(), v, timing);
            }
        }
        var smallest = Long.MAX_VALUE;
        for (var order : PERMUTATIONS) {
            long key = restarts;
            for (var n : order) {
                key = key * ticks * (MAX_EPOCH + 1) * (MAX_EPOCH + 1) * 4 + own[n];
                key = key * (size + 1) + (votedFor[n] == size ? size : order.indexOf(votedFor[n]));
                for (var v : order) {
                    key = key * ticks * ticks + votes[n][v];
                }
            }
            smallest = Math.min(smallest, key);
        }
        return smallest;
    }

    /** Returns the number of ticks for which a grant still counts. */
    private static int ticksLeft(Map<Member, Duration> times, int voter, LeaseTiming timing) {
        var requestedAt = times.get(MEMBERS.get(voter));
        return requestedAt == null
                ? 0
                : (int) Math.max(0, requestedAt.toSeconds() + timing.hold().toSeconds() - NOW.toSeconds());
    }
}
