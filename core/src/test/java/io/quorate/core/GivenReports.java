package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.agents.AgentReport;
import io.quorate.core.agents.GroupReports;
import io.quorate.core.agents.GroupVotes;
import io.quorate.core.agents.LatestReports;
import io.quorate.core.agents.VoteHealth;
import io.quorate.core.agents.WatchRequest;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replays the list {@code reports} of a corpus case. The corpus's README describes its entries. The group is planned with the same record
 * after each of them, and the monotonic clock ends at zero.
 */
public final class GivenReports {

    private static final Set<String> KEYS = Set.of("ago", "from", "operator", "lease", "reaches", "vote", "sealed",
            "epoch", "newDisk", "oldAgent", "error", "permanent", "granted", "seals");

    private final GroupState state;
    private final GroupRecord record;
    private final Map<String, AgentReport> byNode = new HashMap<>();
    private Duration startedAt = Duration.ofDays(-1);
    private GroupVotes votes = GroupVotes.NONE;

    GivenReports(GroupState state, JsonNode entries) {
        this.state = state;
        record = ((Recorded.Present) state.recorded()).record();
        entries.forEach(this::replay);
    }

    /** Replays the entries for a group that runs on n1 in epoch 2, with the votes of n1, n2 and n3. */
    public static GivenReports ofRunningGroup(String entries) {
        return new GivenReports(Given.of("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
                """), Given.tree(entries));
    }

    public GroupVotes votes() { return votes; }

    public GroupReports at(Duration now) {
        return new GroupReports(state.declared().uid(), record, WatchRequest.UNKNOWN,
                new LatestReports(Map.copyOf(byNode), now, startedAt, Optional.of(startedAt)));
    }

    public AgentObservations observations() {
        return votes.observe(state.declared(), at(Duration.ZERO), Optional.of(config().timing()));
    }

    private VotingConfig config() { return GivenVotes.config(record.epoch(), record.owners()); }

    private void replay(JsonNode entry) {
        Given.only(entry, KEYS);
        var now = Given.span(entry.required("ago").asText()).negated();
        switch (entry.path("operator").asText()) {
            case "starts" -> startedAt = now;
            case "asks to seal" -> votes = votes.afterSealRequest(config());
            default -> Given.names(entry.required("from").asText()).forEach(node -> {
                var previous = Optional.ofNullable(byNode.put(node, report(node, entry, now)));
                votes = votes.afterReport(at(now), node, previous);
            });
        }
        votes = votes.afterPlan(at(now));
    }

    private AgentReport report(String node, JsonNode entry, Duration now) {
        var lease = Optional.ofNullable(entry.get("lease"));
        var guarded = lease.filter(_ -> !record.withoutVotes())
                .map(_ -> new VotingRecord(record.epoch(), Optional.of(config()), Set.of("db-0")));
        var group = new AgentReport.Group(entry.path("epoch").asLong(record.epoch()), entry.path("lease").asBoolean(),
                lease.map(_ -> entry.path("reaches").asBoolean(true)),
                entry.path("vote").asText(node).replace("free", ""), entry.path("sealed").asLong(), 0,
                new AgentObservations.Pods(guarded, Set.of(), Set.of(), Set.of(), Set.of()));
        return new AgentReport(entry.path("newDisk").asBoolean() ? new Member(node, 0) : GivenVotes.member(node),
                InetSocketAddress.createUnresolved(node, 7412), now, entry.path("error").asText(),
                entry.path("oldAgent").asBoolean() ? Optional.empty() : Optional.of(Set.of()),
                Map.of(state.declared().uid(), group), health(entry, state.declared().uid()), NodeStorage.NONE);
    }

    private static VoteHealth health(JsonNode entry, String uid) {
        return new VoteHealth(entry.path("permanent").asBoolean() ? Set.of(uid) : Set.of(), Set.of(),
                entry.has("granted") ? Map.of(uid, Given.span(entry.get("granted").asText()).toMillis()) : Map.of(),
                entry.path("seals").asBoolean());
    }
}
