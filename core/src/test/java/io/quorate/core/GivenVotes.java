package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** By whose votes the group of a situation runs, and what the agents of its nodes say of that. */
final class GivenVotes {

    private GivenVotes() {}

    /** By the votes of all owners, each with the number in its name. */
    static VotingConfig config(long epoch, List<String> owners) {
        return new VotingConfig(epoch,
                owners.stream().map(n -> new Member(n, Long.parseLong(n.replaceAll("\\D", "")))).toList(),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    /** {@code [db-0]}: these are halted without votes. {@code withdrawn}: votes do not count. */
    static VotingRecord votingRecord(JsonNode votes, long epoch, List<String> owners) {
        return votes.isTextual()
                ? VotingRecord.withdrawn(epoch)
                : new VotingRecord(epoch, Optional.of(config(epoch, owners)), Set.copyOf(Given.texts(votes)));
    }

    /**
     * {@code halts db-0}, {@code loose db-0}, {@code withdrawn PEERS_UNREACHABLE}, {@code outdated}, {@code apart n202}, {@code absent n208}, {@code troubled n208}, {@code there}, {@code awaited}, {@code epoch 7}, {@code voteless 45s}; {@code free}, {@code asked}, {@code sealed}: the licence of the
     * record's epoch.
     */
    static AgentObservations observations(List<String> said, long epoch, List<String> owners) {
        var licence = Optional.of(owners).filter(o -> o.size() >= VotingConfig.MIN_VOTERS).map(o -> config(epoch, o));
        return new AgentObservations(argument(said, "epoch ").map(Long::parseLong).orElse(0L),
                argument(said, "halts ").map(p -> new VotingRecord(epoch, licence, Set.copyOf(Given.names(p)))),
                argument(said, "loose ").map(p -> Set.copyOf(Given.names(p))).orElse(Set.of()),
                argument(said, "withdrawn ").map(AgentObservations.Withdrawal::valueOf),
                said.contains("outdated"),
                argument(said, "apart ").map(n -> Set.copyOf(Given.names(n))).orElse(Set.of()),
                unavailableAgents(said), said.contains("there"), said.contains("awaited"),
                licence.filter(_ -> said.contains("free")),
                argument(said, "voteless ").map(Given::span)
                        .orElse(said.contains("free") ? Duration.ofSeconds(10) : Duration.ZERO),
                said.contains("asked"),
                argument(said, "sealed ").map(e -> config(Long.parseLong(e), owners))
                        .or(() -> licence.filter(_ -> said.contains("sealed"))));
    }

    private static Map<String, String> unavailableAgents(List<String> said) {
        var absent = new HashMap<String, String>();
        argument(said, "absent ").ifPresent(nodes -> Given.names(nodes).forEach(n -> absent.put(n, "")));
        argument(said, "troubled ").ifPresent(node -> absent.put(node, "/var/lib/quorate is full"));
        return absent;
    }

    private static Optional<String> argument(List<String> said, String what) {
        return said.stream().filter(t -> t.startsWith(what)).map(t -> t.substring(what.length())).findFirst();
    }
}
