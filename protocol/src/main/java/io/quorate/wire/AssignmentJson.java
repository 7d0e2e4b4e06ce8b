package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.core.voting.Member;
import io.quorate.json.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The JSON form of an {@link Assignment}, which the operator sends and the agent stores. The keys must not change.
 *
 * @param schema the format version. It changes only if older versions must reject the document
 * @param group {@link Assignment#groupUid}
 * @param owners {@link Assignment#peers}
 * @param config null if the group does not run on this node, or runs without votes
 * @param sealed {@link Assignment#epochToSeal}
 * @param settled {@link Assignment#settledEpochs}
 * @param stopped {@link Assignment#stoppedPods}. The key is omitted if there are none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AssignmentJson(int schema, String group, String name, String key, List<Owner> owners, long epoch,
        @JsonProperty("licence") VotingConfigJson config, boolean withdrawn, long sealed, Map<Long, String> settled,
        Set<String> pods, @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> stopped) {

    private static final int SCHEMA = 1;

    public AssignmentJson {
        stopped = Objects.requireNonNullElse(stopped, Set.of());
    }

    /**
     * A peer's identity and UDP endpoint.
     *
     * @param address an IP address literal, so that voting does not depend on DNS
     * @param pairKey null for the receiving node itself, and from the operator of 0.1.0
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Owner(String node, long number, String address, int port,
            @JsonInclude(JsonInclude.Include.NON_NULL) PairKey pairKey) {

        Member member() { return new Member(node, number); }
    }

    /** Serializes an assignment. Equal assignments yield identical text. */
    public static String write(Assignment assignment) {
        return Json.write(of(assignment));
    }

    static AssignmentJson of(Assignment assignment) {
        return new AssignmentJson(SCHEMA, assignment.groupUid(), assignment.name(), assignment.key(), assignment.peers()
                .entrySet().stream()
                .map(o -> new Owner(o.getKey().node(), o.getKey().number(), o.getValue().getAddress().getHostAddress(),
                        o.getValue().getPort(), assignment.pairKeys().get(o.getKey())))
                .sorted(Comparator.comparing(Owner::node).thenComparingLong(Owner::number)).toList(),
                assignment.epoch(),
                assignment.config().map(VotingConfigJson::of).orElse(null), assignment.withdrawn(),
                assignment.epochToSeal(),
                new TreeMap<>(assignment.settledEpochs()),
                new TreeSet<>(assignment.pods()), new TreeSet<>(assignment.stoppedPods()));
    }

    /** @throws IllegalArgumentException if the text is malformed or incomplete, or has an unsupported schema */
    public static Assignment read(String text) {
        return Json.readObject(text, AssignmentJson.class).toAssignment();
    }

    /** @throws IllegalArgumentException if a required field is missing or the schema is unsupported */
    Assignment toAssignment() {
        if (schema != SCHEMA) {
            throw new IllegalArgumentException("The assignment is rejected because it has schema " + schema
                    + " and this version of Quorate supports only schema " + SCHEMA);
        }
        if (group == null || name == null || key == null || owners == null || pods == null
                || owners.stream().anyMatch(o -> o.node() == null || o.address() == null)) {
            throw new IllegalArgumentException("The assignment is rejected because a required field is missing");
        }
        return new Assignment(group, name, key, owners.stream().collect(Collectors.toMap(
                Owner::member,
                o -> new InetSocketAddress(InetAddress.ofLiteral(o.address()), o.port()), (_, _) -> {
                    throw new IllegalArgumentException("The assignment is rejected because it lists an owner twice");
                })), epoch,
                Optional.ofNullable(config).map(VotingConfigJson::toConfig), withdrawn, sealed,
                Objects.requireNonNullElse(settled, Map.of()), pods,
                owners.stream().filter(o -> o.pairKey() != null)
                        .collect(Collectors.toMap(Owner::member, Owner::pairKey)),
                stopped);
    }
}
