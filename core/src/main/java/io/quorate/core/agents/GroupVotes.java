package io.quorate.core.agents;

import io.quorate.core.agents.AgentReport.Group;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the operator remembers about a group's votes beyond the latest reports. A report, a plan and a seal request each yield a new value.
 *
 * @param configToSeal the config whose epoch the voters are asked to seal
 * @param freeSince since when enough votes for a seal have been free
 * @param lastVoteAt when those votes were last granted. It is kept, because each report yields a slightly different time
 * @param unreportedVotes the votes that began after their holder's last sync. A node can be lost before it reports its first lease
 * @param isolatedSince when a plan first found a node isolated. The node stays so after the group has left it, until its agent syncs
 */
public record GroupVotes(Optional<VotingConfig> configToSeal, Optional<Duration> freeSince,
        Optional<Duration> lastVoteAt, Set<Vote> unreportedVotes,
        Map<String, Duration> isolatedSince, PeerConnectivity peers) {

    public static final GroupVotes NONE = new GroupVotes(Optional.empty(), Optional.empty(), Optional.empty(), Set.of(),
            Map.of(),
            PeerConnectivity.NONE);
    /** By then, the Node's Lease shows whether an isolated node is lost or only its agent is down. */
    private static final Duration ISOLATION_TIMEOUT = Duration.ofMinutes(2);

    record Vote(String voter, String holder) {}

    /** @param previous the node's report before the one that {@code group} contains */
    public GroupVotes afterReport(GroupReports group, String node, Optional<AgentReport> previous) {
        var before = previous.flatMap(agent -> agent.group(group.uid()));
        var votes = new HashSet<>(unreportedVotes);
        group.latest().of(node).flatMap(agent -> agent.group(group.uid())).map(Group::votedFor)
                .filter(holder -> previous.isPresent() && !holder.equals(before.map(Group::votedFor).orElse("")))
                .flatMap(group.latest()::of).ifPresent(holder -> votes.add(new Vote(node, holder.member().node())));
        votes.removeIf(vote -> vote.holder().equals(node));
        var config = group.reportedConfig();
        // Votes that the operator has revoked are no sign of a firewall.
        var nextPeers = group.isActive(node) && config.isPresent() && !config.equals(configToSeal)
                ? peers.next(group, config.get(), before.filter(Group::leaseHeld).flatMap(Group::config).equals(config))
                : peers;
        var free = freeSince(group);
        return new GroupVotes(configToSeal, free, lastVoteAt(group, free), Set.copyOf(votes), isolatedSince, nextPeers);
    }

    /** The request for a seal ends once all pods that ran under its config are proven stopped. */
    public GroupVotes afterPlan(GroupReports group) {
        var unproven = group.record().mandate().filter(voting -> voting.config().equals(configToSeal)
                && Lists.any(group.record().unsettled(), instance -> voting.pods().contains(instance.podUid())));
        var free = freeSince(group);
        return new GroupVotes(unproven.flatMap(VotingRecord::config), free, lastVoteAt(group, free), unreportedVotes,
                isolations(group, group.isolatedNode(unreportedVotes)), peers);
    }

    public GroupVotes afterSealRequest(VotingConfig config) {
        return new GroupVotes(Optional.of(config), freeSince, lastVoteAt, unreportedVotes, isolatedSince,
                peers.withoutSuspicion());
    }

    /** @param timing empty if all groups are to run without votes */
    public AgentObservations observe(Declaration declared, GroupReports group, Optional<LeaseTiming> timing) {
        var unavailable = new HashMap<String, String>();
        group.ownersAndActiveNode()
                .forEach(n -> group.latest().unavailability(n).ifPresent(why -> unavailable.put(n, why)));
        var free = freeSince(group);
        var isolated = free.flatMap(_ -> group.isolatedNode(unreportedVotes));
        var availability = new AgentObservations.Availability(Map.copyOf(unavailable),
                timing.isPresent() && unavailable.isEmpty(), isolations(group, isolated).keySet());
        return new AgentObservations(availability, group.pods(), VoterSelection.observe(declared, group, peers, timing),
                group.lease(free, isolated.isPresent()), group.seal(configToSeal, lastVoteAt(group, free)),
                group.storage());
    }

    private Optional<Duration> freeSince(GroupReports group) {
        return Optional.of(freeSince.orElse(group.latest().now())).filter(_ -> group.areVotesFree());
    }

    private Optional<Duration> lastVoteAt(GroupReports group, Optional<Duration> free) {
        return free.flatMap(_ -> lastVoteAt.or(group::lastVoteAt));
    }

    private Map<String, Duration> isolations(GroupReports group, Optional<String> isolatedNow) {
        var latest = group.latest();
        var nodes = new HashMap<>(isolatedSince);
        nodes.keySet().removeIf(n -> latest.of(n).filter(r -> r.receivedAt().compareTo(nodes.get(n)) >= 0).isPresent());
        isolatedNow.ifPresent(node -> nodes.putIfAbsent(node, latest.now()));
        nodes.keySet().removeIf(
                n -> latest.hasElapsed(ISOLATION_TIMEOUT, nodes.get(n)) && !isolatedNow.equals(Optional.of(n)));
        return Map.copyOf(nodes);
    }
}
