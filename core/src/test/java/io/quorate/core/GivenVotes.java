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

/** Parses the voting record and the agents' observations in a corpus case. */
final class GivenVotes {

    private GivenVotes() {}

    /** Returns a config in which all owners vote. Each member's number is taken from its node name. */
    static VotingConfig config(long epoch, List<String> owners) {
        return new VotingConfig(epoch,
                owners.stream().map(n -> new Member(n, Long.parseLong(n.replaceAll("\\D", "")))).toList(),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    /**
     * Parses {@code record.votes}: a list of guarded pods, such as {@code [db-0]}, or {@code withdrawn}, or a map with the {@code pods}
     * and the {@code previous} epoch's voters.
     */
    static VotingRecord votingRecord(JsonNode votes, long epoch, List<String> owners) {
        if (votes.isTextual()) {
            return VotingRecord.withdrawn(epoch);
        }
        return new VotingRecord(epoch, Optional.of(config(epoch, owners)),
                Set.copyOf(Given.texts(votes.isObject() ? votes.get("pods") : votes)),
                votes.isObject() ? List.of(config(epoch - 1, Given.texts(votes.get("previous")))) : List.of());
    }

    /**
     * Parses the list {@code agents}. Each entry sets one component of {@link AgentObservations}:
     * <ul>
     * <li>{@code epoch 7}: {@code newerEpoch}
     * <li>{@code halts db-0}, or {@code confirmed} without pods: {@code guarded}
     * <li>{@code loose db-0}: {@code unguardedPods}
     * <li>{@code revoked db-0}: {@code revokedPods}
     * <li>{@code unrequested db-0}: {@code unrequestedPods}
     * <li>{@code exited db}: {@code exitedContainers}; in the corpus, a container's ID is its name
     * <li>{@code withdrawn PEERS_UNREACHABLE}: {@code withdrawal}
     * <li>{@code outdated}: {@code votersOutdated}
     * <li>{@code voters n202 and n208 and n214}: {@code freshConfig}
     * <li>{@code apart n202}: {@code isolatedNodes}
     * <li>{@code absent n208}, or {@code troubled n208} for an agent that reports an error: {@code unavailableAgents}
     * <li>{@code there}: {@code allAgentsAvailable}
     * <li>{@code awaited}: {@code podsWithAgentVolume} contains db-0
     * <li>{@code free}: {@code sealableConfig}, for the record's epoch
     * <li>{@code voteless 45s}: {@code votesFreeFor}
     * <li>{@code asked}: {@code sealRequested}
     * <li>{@code sealed} for the record's epoch, or {@code sealed 3}: {@code sealedConfig}
     * <li>{@code lease held}, {@code revocable}, {@code connecting}, {@code holder has sealed}: {@code lease}
     * </ul>
     */
    static AgentObservations observations(List<String> facts, long epoch, List<String> owners) {
        var config = Optional.of(owners).filter(o -> o.size() >= VotingConfig.MIN_VOTERS).map(o -> config(epoch, o));
        return new AgentObservations(argument(facts, "epoch ").map(Long::parseLong).orElse(0L),
                argument(facts, "halts ").map(p -> new VotingRecord(epoch, config, Set.copyOf(Given.names(p))))
                        .or(() -> Optional.of(new VotingRecord(epoch, config, Set.of()))
                                .filter(_ -> facts.contains("confirmed"))),
                argument(facts, "loose ").map(p -> Set.copyOf(Given.names(p))).orElse(Set.of()),
                argument(facts, "revoked ").map(p -> Set.copyOf(Given.names(p))).orElse(Set.of()),
                argument(facts, "unrequested ").map(p -> Set.copyOf(Given.names(p))).orElse(Set.of()),
                argument(facts, "exited ").map(c -> Set.copyOf(Given.names(c))).orElse(Set.of()),
                argument(facts, "withdrawn ").map(AgentObservations.Withdrawal::valueOf),
                facts.contains("outdated"), argument(facts, "voters ").map(n -> config(epoch, Given.names(n))),
                argument(facts, "apart ").map(n -> Set.copyOf(Given.names(n))).orElse(Set.of()),
                unavailableAgents(facts), facts.contains("there"),
                facts.contains("awaited") ? Set.of("db-0") : Set.of(),
                config.filter(_ -> facts.contains("free")),
                argument(facts, "voteless ").map(Given::span)
                        .orElse(facts.contains("free") ? Duration.ofSeconds(10) : Duration.ZERO),
                facts.contains("asked"),
                argument(facts, "sealed ").map(e -> config(Long.parseLong(e), owners))
                        .or(() -> config.filter(_ -> facts.contains("sealed"))),
                new AgentObservations.Lease(facts.contains("lease held"), facts.contains("revocable"),
                        facts.contains("connecting"), facts.contains("holder has sealed")));
    }

    private static Map<String, String> unavailableAgents(List<String> facts) {
        var unavailable = new HashMap<String, String>();
        argument(facts, "absent ").ifPresent(nodes -> Given.names(nodes).forEach(n -> unavailable.put(n, "")));
        argument(facts, "troubled ").ifPresent(node -> unavailable.put(node, "/var/lib/quorate is full"));
        return unavailable;
    }

    private static Optional<String> argument(List<String> facts, String prefix) {
        return facts.stream().filter(t -> t.startsWith(prefix)).map(t -> t.substring(prefix.length())).findFirst();
    }
}
