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
     * @param licence by which it was to run last
     * @param sealing by which nobody is to run it any more
     * @param told nodes that know of it
     */
    private record Group(Declaration declared, GroupRecord record, Optional<VotingConfig> licence,
            Optional<VotingConfig> sealing,
            Set<String> told) {}

    /**
     * @param groups what its node says of each, by uid
     * @param trouble why it can't write down what it is told; "" if it can
     */
    private record Heard(AssignmentPlanner.Agent agent, Map<String, SyncRequest.GroupState> groups, String trouble) {

        Optional<VotingConfig> lives(String group) {
            return Optional.ofNullable(groups.get(group)).flatMap(SyncRequest.GroupState::config);
        }

        /** Whether its groups are told the same of both. */
        boolean equivalent(Heard other) {
            return agent.equals(other.agent()) && lives().equals(other.lives());
        }

        /** Whether it had the votes that a group runs by now. */
        boolean holds(SyncRequest.GroupState known) {
            var before = groups.get(known.uid());
            return before != null && before.leaseHeld() && before.config().equals(known.config());
        }

        private Set<VotingConfig> lives() {
            return groups.keySet().stream().flatMap(g -> lives(g).stream()).collect(Collectors.toSet());
        }
    }

    /** If the node is lost, its Lease tells by then. If it is not, its agent alone is away. */
    private static final Duration UNTIL_SILENT = Duration.ofMinutes(2);

    private final String operator = UUID.randomUUID().toString();
    private final UnaryOperator<String> keys;
    private final Optional<LeaseTiming> terms;
    private final Map<String, LongPollSlot> boxes = new ConcurrentHashMap<>();
    private final Map<String, Heard> agents = new HashMap<>();
    private final Map<String, Group> groups = new HashMap<>();
    /** By uid, what was heard of a group when it was looked at last. */
    private final Map<String, AgentObservations> said = new HashMap<>();
    /** By node, whose other nodes have lost it, until it is heard again. */
    private final Map<String, Apart> apart = new HashMap<>();
    /** By node, the uids of groups that it has to do with. */
    private final Map<String, Set<String>> byNode = new HashMap<>();
    private final PeerConnectivity reach;
    private final DuplicateNodeDetector namesakes;
    private final Supplier<Duration> clock;

    /** @param groups uids */
    private record Apart(Duration since, Set<String> groups) {}

    /**
     * @param keys a key for each group's uid, the same in every operator
     * @param terms empty if groups are to run without votes
     */
    public AgentRegistry(UnaryOperator<String> keys, Optional<LeaseTiming> terms) {
        this(keys, terms, () -> Duration.ofNanos(System.nanoTime()));
    }

    /** @param clock that only goes forward */
    public AgentRegistry(UnaryOperator<String> keys, Optional<LeaseTiming> terms, Supplier<Duration> clock) {
        this.keys = keys;
        this.terms = terms;
        this.clock = clock;
        reach = new PeerConnectivity(clock);
        namesakes = new DuplicateNodeDetector(clock);
    }

    /** A group was looked at. */
    public synchronized void updateGroup(Declaration declared, GroupRecord record) {
        var before = Optional.ofNullable(groups.get(declared.uid()));
        if (before.filter(g -> g.record().equals(record) && g.declared().quorum().equals(declared.quorum()))
                .isEmpty()) {
            tell(new Group(declared, record, before.flatMap(Group::licence), before.flatMap(Group::sealing),
                    before.map(Group::told).orElse(Set.of())));
        }
    }

    /** A group is gone. */
    public synchronized void removeGroup(String uid) {
        reach.forget(uid);
        said.remove(uid);
        apart.values().forEach(a -> a.groups().remove(uid));
        var before = groups.remove(uid);
        if (before != null) {
            before.told().forEach(n -> box(n).remove(uid));
            nodes(before.record()).forEach(n -> byNode.get(n).remove(uid));
        }
    }

    @Override
    public synchronized void seal(String uid, VotingConfig licence) {
        Optional.ofNullable(groups.get(uid)).ifPresent(
                g -> tell(new Group(g.declared(), g.record(), g.licence(), Optional.of(licence), g.told())));
    }

    /** Of a group that was looked at. */
    synchronized OptionalLong epoch(String uid) {
        var group = groups.get(uid);
        return group == null ? OptionalLong.empty() : OptionalLong.of(group.record().epoch());
    }

    /** A node's agent asks: whether another does so under the same name. */
    synchronized Optional<DuplicateNodeDetector.Clash> clash(String node, SyncRequest report) {
        return namesakes.asks(AssignmentPlanner.Agent.of(node, report).member(), report.address(),
                Lists.any(report.groups(), g -> !g.guardedPods().isEmpty() || !g.unguardedPods().isEmpty()));
    }

    /**
     * A node's agent asks. By what its node runs groups an operator has told it, maybe an earlier one: that goes on. Returns the
     * groups of which something else is known now.
     */
    synchronized List<Declaration> heard(String node, SyncRequest report) {
        var heard = new Heard(AssignmentPlanner.Agent.of(node, report), report.groupsByUid(),
                Objects.requireNonNullElse(report.error(), ""));
        var before = agents.put(node, heard);
        apart.remove(node);
        if (before == null || !before.equivalent(heard)) {
            Set.copyOf(byNode.getOrDefault(node, Set.of())).forEach(uid -> tell(groups.get(uid)));
        }
        reach.asks(heard.agent().member());
        report.groups().stream().filter(g -> active(node, g))
                .forEach(g -> reaches(node, g, before != null && before.holds(g)));
        report.groups().stream().filter(SyncRequest.GroupState::hasFreeVote).flatMap(g -> early(g.uid()))
                .forEach(v -> box(v.node()).wake());
        return report.groups().stream().map(g -> groups.get(g.uid())).filter(Objects::nonNull)
                .filter(this::news).map(Group::declared).toList();
    }

    /** Who said that its vote is free before the active node was heard last, and said there that it has votes: is it still so? */
    Stream<Member> early(String uid) {
        var active = Optional.ofNullable(groups.get(uid)).flatMap(g -> g.record().claim())
                .map(c -> agents.get(c.node()))
                .filter(h -> says(uid, h.agent().member(), SyncRequest.GroupState::leaseHeld));
        return active.stream().flatMap(h -> h.lives(uid).stream().flatMap(l -> l.voters().stream())
                .filter(v -> says(uid, v, SyncRequest.GroupState::hasFreeVote) && !reach.later(v, h.agent().member())));
    }

    private void reaches(String node, SyncRequest.GroupState known, boolean heldBefore) {
        var licence = known.config().orElseThrow();
        if (known.majorityReachable() != null && reach.loses(known.uid(), licence, known.leaseHeld(), heldBefore,
                known.majorityReachable())) {
            licence.voters().forEach(v -> box(v.node()).wake());
        }
        reach.hears(known.uid(), licence, known.leaseHeld(),
                v -> says(known.uid(), v, w -> w.hasFreeVote() || w.votedFor().equals(node)));
    }

    private boolean news(Group group) {
        var uid = group.declared().uid();
        var before = said.getOrDefault(uid, AgentObservations.NONE);
        var now = say(uid, group.record());
        var runs = group.record().held().isPresent();
        return !now.reconcileTriggers(runs).equals(before.reconcileTriggers(runs));
    }

    /** Only the node that is to run a group now can say whether it has the votes. */
    private boolean active(String node, SyncRequest.GroupState known) {
        return Optional.ofNullable(groups.get(known.uid())).map(Group::record)
                .filter(r -> known.config().filter(l -> l.epoch() == r.epoch()).isPresent())
                .flatMap(GroupRecord::claim).filter(c -> c.node().equals(node)).isPresent();
    }

    @Override
    public synchronized AgentObservations observations(String uid, GroupRecord record) {
        var now = say(uid, record);
        said.put(uid, now);
        now.isolatedNodes()
                .forEach(n -> apart.computeIfAbsent(n, _ -> new Apart(clock.get(), new HashSet<>())).groups().add(uid));
        return now;
    }

    private AgentObservations say(String uid, GroupRecord record) {
        var active = record.claim().filter(c -> c.epoch() == record.epoch()).map(c -> agents.get(c.node()))
                .map(h -> h.groups().get(uid));
        var lives = active.flatMap(SyncRequest.GroupState::config).filter(l -> l.epoch() == record.epoch());
        var licence = record.mandate().flatMap(VotingRecord::config);
        var free = licence.filter(l -> l.isSealQuorum(Lists.filter(l.voters(), reach::lately).stream()
                .filter(v -> says(uid, v, SyncRequest.GroupState::hasFreeVote)).toList()));
        var absent = nodes(record).stream().filter(n -> !lately(n) || !agents.get(n).trouble().isEmpty())
                .collect(Collectors.toMap(n -> n, n -> lately(n) ? agents.get(n).trouble() : ""));
        return new AgentObservations(
                nodes(record).stream().map(agents::get).filter(Objects::nonNull).map(h -> h.groups().get(uid))
                        .filter(Objects::nonNull).mapToLong(SyncRequest.GroupState::epoch).filter(e -> e > record.epoch())
                        .max().orElse(0),
                lives.map(l -> new VotingRecord(l.epoch(), Optional.of(l), active.orElseThrow().guardedPods()))
                        .filter(m -> !m.pods().isEmpty()),
                active.map(SyncRequest.GroupState::unguardedPods).orElse(Set.of()),
                lives.flatMap(_ -> withdrawal(uid, record)),
                outdated(uid, record, lives, active),
                apart(uid, free.filter(l -> l.epoch() == record.epoch()).flatMap(l -> record.claim().map(Claim::node)
                        .filter(n -> unheard(n, uid, l)))),
                absent, terms.isPresent() && absent.isEmpty(), false, free, reach.voteless(uid, free),
                licence.isPresent() && Optional.ofNullable(groups.get(uid)).flatMap(Group::sealing).equals(licence),
                licence.filter(l -> l.isSealQuorum(l.voters().stream()
                        .filter(v -> says(uid, v, g -> g.sealedEpoch() >= l.epoch())).toList())));
    }

    private Optional<AgentObservations.Withdrawal> withdrawal(String uid, GroupRecord record) {
        return terms.isEmpty()
                ? Optional.of(AgentObservations.Withdrawal.LEAVING)
                : Optional.of(AgentObservations.Withdrawal.PEERS_UNREACHABLE).filter(_ -> !reach.counts(uid, record.epoch()));
    }

    /** Votes that were withdrawn may count again once the active node reaches the others, but only under a new epoch. */
    private boolean outdated(String uid, GroupRecord record, Optional<VotingConfig> lives,
            Optional<SyncRequest.GroupState> active) {
        var possible = record.withoutVotes()
                ? active.filter(SyncRequest.GroupState::reachesMajority).isPresent() && reach.rested(uid)
                : lives.isPresent();
        if (!possible || record.claim().map(Claim::node).filter(this::lately).isEmpty()) {
            return false;
        }
        var group = Optional.ofNullable(groups.get(uid));
        if (lives.isPresent() && group.filter(g -> !AssignmentPlanner.byVotes(g.declared(), record)).isPresent()) {
            // It has been declared anew, and would be halted with those that voted before.
            return true;
        }
        var next = group.flatMap(g -> terms.flatMap(
                t -> AssignmentPlanner.licence(g.declared(), record, known(record.owners().stream()), lives, t)));
        return next.filter(l -> l.isMajority(Lists.filter(l.voters(), reach::lately))).isPresent()
                && (record.withoutVotes() || !next.equals(lives));
    }

    /** Agents of nodes, as they were heard last. */
    private Map<String, AssignmentPlanner.Agent> known(Stream<String> nodes) {
        return nodes.distinct().filter(agents::containsKey)
                .collect(Collectors.toMap(n -> n, n -> agents.get(n).agent()));
    }

    private Set<String> apart(String uid, Optional<String> active) {
        return Stream.concat(
                apart.entrySet().stream().filter(e -> e.getValue().groups().contains(uid))
                        .filter(e -> clock.get().minus(e.getValue().since()).compareTo(UNTIL_SILENT) < 0)
                        .map(Map.Entry::getKey),
                active.stream()).collect(Collectors.toSet());
    }

    /** An agent that lives and loses its votes says so before its voters are free. What they said before it had them counts no more. */
    private boolean unheard(String active, String uid, VotingConfig licence) {
        var heard = agents.get(active);
        return heard == null
                ? reach.settled()
                : Optional.ofNullable(heard.groups().get(uid)).filter(SyncRequest.GroupState::leaseHeld)
                        .flatMap(SyncRequest.GroupState::config).filter(licence::equals).isPresent()
                        && licence.isSealQuorum(Lists.filter(licence.voters(), v -> says(uid, v, SyncRequest.GroupState::hasFreeVote)
                                && reach.later(v, heard.agent().member())));
    }

    private boolean lately(String node) {
        return Optional.ofNullable(agents.get(node)).filter(h -> reach.lately(h.agent().member())).isPresent();
    }

    private boolean says(String uid, Member voter, Predicate<SyncRequest.GroupState> what) {
        return Optional.ofNullable(agents.get(voter.node())).filter(h -> h.agent().member().equals(voter))
                .map(h -> h.groups().get(uid)).filter(what).isPresent();
    }

    private void tell(Group group) {
        var uid = group.declared().uid();
        var record = group.record();
        var nodes = nodes(record);
        var licence = record.mandate().flatMap(VotingRecord::config).filter(l -> l.epoch() == record.epoch())
                .or(() -> learnt(uid, record)).or(group::licence);
        var voters = Stream.concat(licence.stream(), record.mandate().flatMap(VotingRecord::config).stream())
                .flatMap(l -> l.voters().stream()).map(Member::node);
        var known = known(Stream.concat(nodes.stream(), voters));
        var sealing = group.sealing().filter(l -> doubtful(record, l));
        var orders = AssignmentPlanner.of(group.declared(), record, keys.apply(uid), known, licence, terms,
                sealing.map(VotingConfig::epoch).orElse(0L));
        var left = new HashSet<>(group.told());
        left.removeAll(orders.keySet());
        left.forEach(n -> box(n).remove(uid));
        orders.forEach((node, duty) -> box(node).put(duty));
        var given = orders.values().stream().flatMap(d -> d.config().stream()).findFirst();
        var before = Optional.ofNullable(groups.put(uid, new Group(group.declared(), record, given.or(() -> licence),
                sealing, Set.copyOf(orders.keySet()))));
        before.map(g -> nodes(g.record())).orElse(Set.of()).forEach(n -> byNode.get(n).remove(uid));
        nodes.forEach(n -> byNode.computeIfAbsent(n, _ -> new HashSet<>()).add(uid));
    }

    /** Whether anything that ran by a licence is not proven to have stopped. */
    private static boolean doubtful(GroupRecord record, VotingConfig licence) {
        return record.mandate().filter(m -> m.config().equals(Optional.of(licence)))
                .filter(m -> Lists.any(record.unsettled(), i -> m.pods().contains(i.podUid()))).isPresent();
    }

    private Optional<VotingConfig> learnt(String uid, GroupRecord record) {
        return record.claim().map(c -> agents.get(c.node())).flatMap(a -> a.lives(uid))
                .filter(l -> l.epoch() == record.epoch());
    }

    private static Set<String> nodes(GroupRecord record) {
        return Stream.concat(record.owners().stream(), record.claim().map(Claim::node).stream())
                .collect(Collectors.toSet());
    }

    private LongPollSlot box(String node) { return boxes.computeIfAbsent(node, _ -> new LongPollSlot(operator)); }

    /** What a node's agent is to know, once that is something else than what it knows, or after a while. */
    LongPollSlot.Content await(String node, String known, Duration patience) throws InterruptedException {
        Duration latest;
        synchronized (this) {
            latest = reach.patience(node, patience);
        }
        // What was no news yet when it asked may be some then.
        var settles = reach.unsettled();
        return box(node).await(known, settles.isZero() || settles.compareTo(latest) > 0 ? latest : settles);
    }
}
