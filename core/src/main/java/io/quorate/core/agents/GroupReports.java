package io.quorate.core.agents;

import io.quorate.core.agents.AgentReport.Group;
import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.AgentObservations.Pods;
import io.quorate.core.state.AgentObservations.Seal;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.state.QuorumLease;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the latest reports show about one group, given its record. The active node is the one that the latest claim names. */
public record GroupReports(String uid, GroupRecord record, WatchRequest watch, LatestReports latest) {

    public Set<String> ownersAndActiveNode() {
        return Stream.concat(record.owners().stream(), activeNode().stream()).collect(Collectors.toSet());
    }

    Optional<String> activeNode() { return record.claim().map(Claim::node); }

    boolean isActive(String node) { return activeNode().filter(node::equals).isPresent(); }

    Optional<AgentReport> activeAgent() { return activeNode().flatMap(latest::of); }

    Optional<Group> activeReport() { return activeAgent().flatMap(agent -> agent.group(uid)); }

    /** Returns the config that the active node reports for the current epoch. */
    public Optional<VotingConfig> reportedConfig() {
        return activeReport().flatMap(Group::config).filter(config -> config.epoch() == record.epoch());
    }

    /**
     * Returns the timing for a new epoch. It has the watchdog only if the group needs one and the active node's agent has one. What is
     * unknown stays as in the previous config, because each change takes a new epoch.
     */
    public LeaseTiming timing(LeaseTiming configured, Optional<VotingConfig> previous) {
        var had = previous.filter(VotingConfig::hasWatchdog).isPresent();
        return watch.needed().orElse(had)
                && activeAgent().map(agent -> agent.storage().watchdog().isPresent()).orElse(had)
                        ? configured
                        : configured.withoutWatchdog();
    }

    NodeStorage storage() {
        return activeAgent().map(agent -> agent.storage().of(pod -> record.instance(pod).isPresent()))
                .orElse(NodeStorage.UNREPORTED);
    }

    boolean isClaimCurrent() { return record.claim().filter(claim -> claim.epoch() == record.epoch()).isPresent(); }

    boolean reports(Member voter, Predicate<Group> condition) {
        return latest.of(voter).flatMap(agent -> agent.group(uid)).filter(condition).isPresent();
    }

    boolean recentlyReports(Member voter, Predicate<Group> condition) {
        return latest.isConnected(voter) && reports(voter, condition);
    }

    private boolean isSealQuorum(Predicate<Member> condition) {
        return record.mandate().filter(voting -> voting.isSealQuorum(condition)).isPresent();
    }

    private Optional<VotingRecord> currentVoting() {
        return record.mandate().filter(voting -> voting.epoch() == record.epoch() && record.claim().isPresent());
    }

    private boolean anyVoter(Predicate<Member> condition) {
        return currentVoting().filter(voting -> Lists.any(voting.voters(), condition)).isPresent();
    }

    private boolean holderReports(Predicate<Group> condition) {
        return anyVoter(voter -> isActive(voter.node()) && recentlyReports(voter, condition));
    }

    private boolean holdsLease(Group report) {
        return report.leaseHeld()
                && currentVoting().flatMap(v -> report.config().filter(v.configs()::contains)).isPresent();
    }

    private boolean syncedAfterActiveNode(Member voter) {
        return latest.of(voter).orElseThrow().receivedAt().compareTo(activeAgent().orElseThrow().receivedAt()) > 0;
    }

    /** A voter that is not connected may have voted again since its report. */
    boolean areVotesFree() {
        return isSealQuorum(voter -> recentlyReports(voter, Group::hasFreeVote));
    }

    /** A seal is final, so its report counts at any age. If the holder and the free voters disagree, the newer reports decide. */
    QuorumLease lease(Optional<Duration> freeSince, boolean isolated) {
        return record.mandate().flatMap(VotingRecord::config).<QuorumLease>map(config -> {
            Predicate<Group> hasSealed = report -> report.sealedEpoch() >= config.epoch();
            if (isSealQuorum(voter -> reports(voter, hasSealed))) {
                return new QuorumLease.Sealed(config, freeSince, holderReports(hasSealed));
            }
            if (!isolated && holderReports(this::holdsLease)) {
                return new QuorumLease.Held();
            }
            return freeSince.isPresent() ? new QuorumLease.Free(config, freeSince.get()) : new QuorumLease.Unknown();
        }).orElseGet(QuorumLease.Unknown::new);
    }

    /** Returns the active node if it has lost its lease without reporting it, as a connected agent does before the votes become free. */
    Optional<String> isolatedNode(Set<GroupVotes.Vote> unreported) {
        return activeNode().filter(_ -> currentVoting().isPresent() && areVotesFree()).filter(node -> {
            if (activeAgent().isEmpty()) {
                return latest.remainingStartupGrace().isEmpty();
            }
            // A first vote counts once it has expired. Until then, the other votes may be free because they are yet to be cast.
            var hadVotes = activeReport().filter(this::holdsLease).isPresent()
                    || anyVoter(v -> unreported.contains(new GroupVotes.Vote(v.node(), node))
                            && reports(v, Group::hasFreeVote));
            return hadVotes && isSealQuorum(v -> reports(v, Group::hasFreeVote) && syncedAfterActiveNode(v));
        });
    }

    /** Returns the voters that reported a free vote before the active node last reported a valid lease. */
    public List<Member> staleFreeVoters() {
        var voters = activeReport().filter(Group::leaseHeld).flatMap(Group::config).map(VotingConfig::voters);
        return Lists.filter(voters.orElse(List.of()), v -> reports(v, Group::hasFreeVote) && !syncedAfterActiveNode(v));
    }

    Seal seal(Optional<VotingConfig> requested, Optional<Duration> lastVoteAt) {
        return new Seal(requested.isPresent() && requested.equals(record.mandate().flatMap(VotingRecord::config)),
                currentVoting().isPresent() && isSealQuorum(v -> !isActive(v.node())
                        && recentlyReports(v, _ -> latest.of(v).orElseThrow().canRevokeVotes())
                        && obstacle(v).isEmpty()),
                latest.isNewLeader() && anyVoter(v -> !isActive(v.node()) && latest.of(v.node()).isEmpty()),
                obstacles(), otherVoters().anyMatch(this::hasPermanentVote), lastVoteAt);
    }

    private boolean hasPermanentVote(Member voter) {
        return latest.of(voter).filter(agent -> agent.health().permanent().contains(uid)).isPresent();
    }

    /** The active node helps with a seal only once it has lost its lease. */
    private Map<String, String> obstacles() {
        var obstacles = new TreeMap<String, String>();
        if (!isSealQuorum(
                v -> obstacle(v).isEmpty() && (!isActive(v.node()) || recentlyReports(v, Group::hasFreeVote)))) {
            otherVoters().forEach(v -> obstacle(v).ifPresent(why -> obstacles.put(v.node(), why)));
        }
        return obstacles;
    }

    private Stream<Member> otherVoters() {
        return record.mandate().stream().flatMap(voting -> voting.voters().stream()).filter(v -> !isActive(v.node()));
    }

    /** Returns why the voter cannot seal the recorded epoch, as far as that is known. */
    private Optional<String> obstacle(Member voter) {
        var epoch = record.mandate().orElseThrow().epoch();
        if (reports(voter, report -> report.sealedEpoch() >= epoch)
                || latest.isNewLeader() && latest.of(voter.node()).isEmpty()) {
            return Optional.empty();
        }
        return latest.unavailability(voter.node())
                .filter(error -> error.isEmpty() || !latest.of(voter.node()).orElseThrow().health().sealsDespiteError())
                .map(error -> error.isEmpty() ? "it is not connected to the operator" : error)
                .or(() -> latest.of(voter).isEmpty()
                        ? Optional.of("it has lost its stored votes")
                        : Optional.of("it gave a vote without expiry to an agent that shut down")
                                .filter(_ -> hasPermanentVote(voter)));
    }

    Optional<Duration> lastVoteAt() {
        return otherVoters().flatMap(voter -> latest.of(voter).stream())
                .flatMap(agent -> Stream.ofNullable(agent.health().lastGrantAgeMillis().get(uid))
                        .map(agent.receivedAt()::minusMillis))
                .max(Duration::compareTo);
    }

    Pods pods() {
        var pods = activeReport().filter(_ -> isClaimCurrent()).map(Group::pods).orElse(AgentObservations.NONE.pods());
        return new Pods(pods.guarded().filter(guarded -> guarded.epoch() == record.epoch()), pods.unguarded(),
                pods.revoked(), pods.unrequested(), pods.exitedContainers());
    }
}
