package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.QuorumLease;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses the voting record and the agents' observations in a corpus case. */
final class GivenVotes {

    private GivenVotes() {}

    static Member member(String node) { return new Member(node, Long.parseLong(node.replaceAll("\\D", ""))); }

    /** Returns a config in which all owners vote. */
    static VotingConfig config(long epoch, List<String> owners) {
        return config(epoch, owners, 0);
    }

    /** @param watchdogSeconds 0 without a watchdog */
    private static VotingConfig config(long epoch, List<String> owners, int watchdogSeconds) {
        var timing = LeaseTiming.of(Duration.ofSeconds(8));
        return new VotingConfig(epoch, owners.stream().map(GivenVotes::member).toList(),
                watchdogSeconds == 0 ? timing : timing.withWatchdog(Duration.ofSeconds(watchdogSeconds)));
    }

    /**
     * Parses {@code record.votes}: a list of guarded pods, such as {@code [db-0]}, or {@code withdrawn}, or a map with the {@code pods}
     * and the {@code previous} epoch's voters, the seconds of the {@code watchdog} and the {@code previousWatchdog}, and the volumes.
     */
    static VotingRecord votingRecord(JsonNode votes, long epoch, List<String> owners) {
        if (votes.isTextual()) {
            return VotingRecord.withdrawn(epoch);
        }
        return new VotingRecord(epoch, Optional.of(config(epoch, owners, votes.path("watchdog").asInt())),
                Set.copyOf(Given.texts(votes.isObject() ? votes.get("pods") : votes)),
                votes.has("previous")
                        ? List.of(config(epoch - 1, Given.texts(votes.get("previous")),
                                votes.path("previousWatchdog").asInt()))
                        : List.of(),
                GivenStorage.volumeRecord(votes));
    }

    /**
     * Parses the list {@code agents}. Each entry sets one component of {@link AgentObservations}:
     * <ul>
     * <li>availability: {@code absent n208}, {@code troubled n208} (an error), {@code there} (complete), {@code apart n202} (isolated)
     * <li>pods: {@code halts db-0} (guarded) or {@code confirmed} without pods, {@code loose db-0} (unguarded), {@code revoked db-0},
     * {@code unrequested db-0}, {@code exited db}; in the corpus, a container's ID is its name
     * <li>voters: {@code withdrawn PEERS_UNREACHABLE}, {@code outdated}, {@code voters n202 and n208 and n214}, {@code epoch 7}
     * <li>lease: {@code lease held}, {@code free}, {@code voteless 45s}, {@code sealed} or {@code sealed 3}, {@code holder has sealed}
     * <li>seal: {@code asked}, {@code revocable}, {@code connecting}, {@code obstructs n208}, {@code permanent votes}
     * </ul>
     * With {@code watchdog 5}, the agents' configs have a watchdog of that many seconds. With {@code awaited}, db-0 mounts the agent's volume. The monotonic clock shows zero.
     */
    static AgentObservations observations(List<String> facts, JsonNode storage, long epoch, List<String> owners) {
        int watchdog = argument(facts, "watchdog ").map(Integer::parseInt).orElse(0);
        var config = Optional.of(owners).filter(o -> o.size() >= VotingConfig.MIN_VOTERS)
                .map(o -> config(epoch, o, watchdog));
        var guarded = Optional.of(new VotingRecord(epoch, config, names(facts, "halts ")))
                .filter(voting -> !voting.pods().isEmpty() || facts.contains("confirmed"));
        return new AgentObservations(
                new AgentObservations.Availability(unavailableAgents(facts), facts.contains("there"),
                        names(facts, "apart ")),
                new AgentObservations.Pods(guarded, names(facts, "loose "), names(facts, "revoked "),
                        names(facts, "unrequested "), names(facts, "exited ")),
                new AgentObservations.Voters(argument(facts, "withdrawn ").map(AgentObservations.Withdrawal::valueOf),
                        facts.contains("outdated"),
                        argument(facts, "voters ").map(n -> config(epoch, Given.names(n), watchdog)),
                        argument(facts, "epoch ").map(Long::parseLong).orElse(0L)),
                config.map(recorded -> lease(facts, recorded, owners)).orElseGet(QuorumLease.Unknown::new),
                new AgentObservations.Seal(facts.contains("asked"), facts.contains("revocable"),
                        facts.contains("connecting"),
                        names(facts, "obstructs ").stream()
                                .collect(Collectors.toMap(node -> node, _ -> "it cannot seal")),
                        facts.contains("permanent votes"), Optional.empty()),
                GivenStorage.report(storage));
    }

    private static QuorumLease lease(List<String> facts, VotingConfig config, List<String> owners) {
        var since = argument(facts, "voteless ").map(Given::span).map(config.timing().lock()::minus)
                .or(() -> Optional.of(Duration.ZERO).filter(_ -> facts.contains("free")));
        var sealed = argument(facts, "sealed ").map(epoch -> config(Long.parseLong(epoch), owners));
        if (sealed.isPresent() || facts.contains("sealed")) {
            return new QuorumLease.Sealed(sealed.orElse(config), since, facts.contains("holder has sealed"));
        }
        if (since.isPresent()) {
            return new QuorumLease.Free(config, since.get());
        }
        return facts.contains("lease held") ? new QuorumLease.Held() : new QuorumLease.Unknown();
    }

    private static Set<String> names(List<String> facts, String prefix) {
        return argument(facts, prefix).map(list -> Set.copyOf(Given.names(list))).orElse(Set.of());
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
