package io.quorate.agents;

import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the agents of a group's nodes are told of it: whose votes there are, and where it is to run. It runs by votes only where the
 * nodes themselves can tell which of them is cut off; else as it would without agents.
 */
public final class AssignmentPlanner {

    private AssignmentPlanner() {}

    /** A node's agent, as it was heard last. */
    public record Agent(Member member, InetSocketAddress address) {

        static Agent of(String node, SyncRequest report) {
            return new Agent(new Member(node, report.number()),
                    new InetSocketAddress(InetAddress.ofLiteral(report.address()), report.port()));
        }
    }

    /**
     * By node; nothing for nodes without an agent.
     *
     * @param key that only the group's owners have
     * @param agents by node
     * @param before by which licence the group was to run last: as long as the epoch is the same, nobody else gets a vote
     * @param terms empty if groups are to run without votes
     * @param sealed up to which epoch nobody is to run the group any more, or 0
     */
    public static Map<String, Assignment> of(Declaration declared, GroupRecord record, String key,
            Map<String, Agent> agents,
            Optional<VotingConfig> before, Optional<LeaseTiming> terms, long sealed) {
        var runs = record.claim().filter(c -> isRunning(record, c));
        var withdrawn = record.withoutVotes();
        var licence = runs.filter(_ -> !withdrawn).flatMap(_ -> terms)
                .flatMap(t -> before.filter(l -> l.epoch() == record.epoch())
                        .or(() -> freshConfig(declared, record, agents, before, t)));
        // Who votes goes on to do so though it is an owner no more, until the active node has others' votes.
        var nodes = new TreeSet<>(record.owners());
        licence.stream()
                .flatMap(l -> Stream.concat(Stream.of(l), record.mandate().flatMap(VotingRecord::config).stream()))
                .flatMap(l -> l.voters().stream()).map(Member::node).forEach(nodes::add);
        runs.map(Claim::node).ifPresent(nodes::add);
        nodes.retainAll(agents.keySet());
        var settled = settledEpochs(record);
        var addresses = nodes.stream().map(agents::get).collect(Collectors.toMap(Agent::member, Agent::address));
        return nodes.stream().collect(Collectors.toMap(n -> n, n -> {
            var here = runs.filter(c -> c.node().equals(n));
            return new Assignment(declared.uid(), declared.namespace() + "/" + declared.name(), key, addresses,
                    record.epoch(), here.flatMap(_ -> licence), withdrawn, sealed, settled,
                    here.map(c -> admittedPods(record, c)).orElse(Set.of()));
        }));
    }

    /** What was let through runs until it has stopped, also where the claim is released: it may take its time for that. */
    private static boolean isRunning(GroupRecord record, Claim claim) {
        return claim.epoch() == record.epoch()
                && (claim.state() == Claim.State.HELD || !admittedPods(record, claim).isEmpty());
    }

    /** Who had votes for good may never come back to return them. */
    private static Map<Long, String> settledEpochs(GroupRecord record) {
        return record.history().stream().filter(d -> d.epoch() < record.epoch())
                .filter(d -> record.unsettled(i -> i.node().equals(d.to())).isEmpty())
                .collect(Collectors.toMap(Decision::epoch, Decision::to, (latest, _) -> latest));
    }

    private static Set<String> admittedPods(GroupRecord record, Claim claim) {
        return record.unsettled(i -> i.epoch() == claim.epoch() && i.node().equals(claim.node())).stream()
                .map(Instance::podUid).collect(Collectors.toSet());
    }

    /** By whose votes the group would run now if its epoch had just begun. */
    static Optional<VotingConfig> freshConfig(Declaration declared, GroupRecord record, Map<String, Agent> agents,
            Optional<VotingConfig> before, LeaseTiming terms) {
        return voters(declared, record, agents, before).map(v -> new VotingConfig(record.epoch(), v, terms));
    }

    /** Empty where not all owners have agents, or where the group is to run without votes. */
    private static Optional<List<Member>> voters(Declaration declared, GroupRecord record, Map<String, Agent> agents,
            Optional<VotingConfig> before) {
        // A lost node's agent may never have been heard by this operator: then it is who it was when it voted last.
        var members = new HashMap<String, Member>();
        Stream.concat(record.mandate().flatMap(VotingRecord::config).stream(), before.stream())
                .flatMap(l -> l.voters().stream()).forEach(v -> members.put(v.node(), v));
        agents.forEach((node, agent) -> members.put(node, agent.member()));
        return usesVotes(declared, record) && members.keySet().containsAll(record.owners())
                ? Optional.of(record.owners().stream().map(members::get).toList())
                : Optional.empty();
    }

    /** Whether a group is to run by votes at all: not if it may run on without most of its nodes. */
    static boolean usesVotes(Declaration declared, GroupRecord record) {
        var quorum = declared.quorum();
        // With the control plane as witness half of them are enough, and it votes with no node.
        var half = quorum.witness() && record.owners().size() % 2 == 0;
        return record.owners().size() >= VotingConfig.MIN_VOTERS && !half
                && quorum.rule() == QuorumPolicy.Rule.MAJORITY && quorum.onLoss() == QuorumPolicy.OnLoss.SUSPEND;
    }
}
