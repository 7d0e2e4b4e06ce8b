package io.quorate.agents;

import io.quorate.core.agents.AgentReport;
import io.quorate.core.agents.VoterSelection;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.spec.Declaration;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the {@link Assignment} of each of a group's nodes: which nodes vote, and which node runs the group. */
public final class AssignmentPlanner {

    private AssignmentPlanner() {}

    /**
     * Returns the assignments by node name. A node without a known agent gets none.
     *
     * @param key the group's HMAC key
     * @param agents the known agents, by node name
     * @param previous the group's latest voting config. It is kept for as long as the epoch is the same
     * @param timing empty if all groups are to run without votes
     * @param epochToSeal the epoch up to which the voters are asked to seal, or 0
     */
    public static Map<String, Assignment> of(Declaration declared, GroupRecord record, String key,
            Map<String, AgentReport> agents, Optional<VotingConfig> previous, Optional<LeaseTiming> timing,
            long epochToSeal) {
        var runningClaim = record.claim().filter(c -> isRunning(record, c));
        var withdrawn = record.withoutVotes();
        // A seal of the recorded config counts as proof, so that config is assigned until the record withdraws it.
        var recorded = record.currentConfig();
        var config = runningClaim.filter(_ -> !withdrawn).flatMap(_ -> recorded.or(() -> timing
                .flatMap(t -> previous.filter(cfg -> cfg.epoch() == record.epoch())
                        .or(() -> VoterSelection.freshConfig(declared, record, agents, previous, t)))));
        // A voter that is no longer an owner keeps voting until the active node holds a lease from the new voters.
        var nodes = new TreeSet<>(record.owners());
        config.stream()
                .flatMap(cfg -> Stream.concat(cfg.voters().stream(), recordedVoters(record))).map(Member::node)
                .forEach(nodes::add);
        runningClaim.map(Claim::node).ifPresent(nodes::add);
        // A node that is no longer an owner must still learn that its claim has ended, or it would keep its watchdog armed.
        record.claim().filter(_ -> recorded.filter(VotingConfig::hasWatchdog).isPresent()).map(Claim::node)
                .ifPresent(nodes::add);
        nodes.retainAll(agents.keySet());
        var settledEpochs = settledEpochs(record);
        var addresses = nodes.stream().map(agents::get)
                .collect(Collectors.toMap(AgentReport::member, AgentReport::address));
        return nodes.stream().collect(Collectors.toMap(n -> n, n -> {
            var localClaim = runningClaim.filter(c -> c.node().equals(n));
            return new Assignment(declared.uid(), declared.namespace() + "/" + declared.name(), key, addresses,
                    record.epoch(), localClaim.flatMap(_ -> config), withdrawn, epochToSeal, settledEpochs,
                    localClaim.map(c -> admittedPods(record, c)).orElse(Set.of()));
        }));
    }

    /**
     * Returns whether the claim still needs a lease. A released claim does until its pods have finished terminating.
     */
    private static boolean isRunning(GroupRecord record, Claim claim) {
        return claim.epoch() == record.epoch()
                && (claim.state() == Claim.State.HELD || !admittedPods(record, claim).isEmpty());
    }

    /**
     * Returns the earlier epochs whose node has no instance left that may be running. Voters need them to end a
     * permanent vote, whose holder may never return to release it.
     */
    private static Map<Long, String> settledEpochs(GroupRecord record) {
        return record.history().stream().filter(d -> d.epoch() < record.epoch())
                .filter(d -> record.unsettled(i -> i.node().equals(d.to())).isEmpty())
                .collect(Collectors.toMap(Decision::epoch, Decision::to, (latest, _) -> latest));
    }

    static Stream<Member> recordedVoters(GroupRecord record) {
        return record.mandate().stream().flatMap(voting -> voting.voters().stream());
    }

    private static Set<String> admittedPods(GroupRecord record, Claim claim) {
        return record.unsettled(i -> i.epoch() == claim.epoch() && i.node().equals(claim.node())).stream()
                .map(Instance::podUid).collect(Collectors.toSet());
    }
}
