package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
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
 * A {@link Assignment} as it is written down.
 *
 * @param schema changes only with what older versions must not touch
 * @param config null if the group is not to run here, or runs without one
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AssignmentJson(int schema, String group, String name, String key, List<Owner> owners, long epoch,
        @JsonProperty("licence") VotingConfigJson config, boolean withdrawn, long sealed, Map<Long, String> settled, Set<String> pods) {

    private static final int SCHEMA = 1;

    /** @param address of the node, as numbers: nobody is asked for a name */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Owner(String node, long number, String address, int port) {}

    /** The same duty gives the same text. */
    public static String write(Assignment duty) {
        return Json.write(of(duty));
    }

    static AssignmentJson of(Assignment duty) {
        return new AssignmentJson(SCHEMA, duty.groupUid(), duty.name(), duty.key(), duty.peers().entrySet().stream()
                .map(o -> new Owner(o.getKey().node(), o.getKey().number(), o.getValue().getAddress().getHostAddress(),
                        o.getValue().getPort()))
                .sorted(Comparator.comparing(Owner::node).thenComparingLong(Owner::number)).toList(), duty.epoch(),
                duty.config().map(VotingConfigJson::of).orElse(null), duty.withdrawn(), duty.epochToSeal(),
                new TreeMap<>(duty.settledEpochs()),
                new TreeSet<>(duty.pods()));
    }

    /** @throws IllegalArgumentException if it is not whole, or of a later version */
    public static Assignment read(String text) {
        try {
            return Json.read(text, new TypeReference<AssignmentJson>() {
            }).toAssignment();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(Json.words(e), e);
        }
    }

    /** @throws IllegalArgumentException if it is not whole, or of a later version */
    Assignment toAssignment() {
        if (schema != SCHEMA) {
            throw new IllegalArgumentException("schema " + schema + "; this version knows " + SCHEMA);
        }
        if (group == null || name == null || key == null || owners == null || pods == null
                || owners.stream().anyMatch(o -> o == null || o.node() == null || o.address() == null)) {
            throw new IllegalArgumentException("a field is missing");
        }
        return new Assignment(group, name, key, owners.stream().collect(Collectors.toMap(
                o -> new Member(o.node(), o.number()),
                o -> new InetSocketAddress(InetAddress.ofLiteral(o.address()), o.port()))), epoch,
                Optional.ofNullable(config).map(VotingConfigJson::toConfig), withdrawn, sealed,
                Objects.requireNonNullElse(settled, Map.of()), pods);
    }
}
