package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an agent says each time it asks what there is to do. Its node's name is none of it: that the API server knows.
 *
 * @param number by which the node's disk is known
 * @param address where other agents reach it, as numbers
 * @param known the version of what it was told last; "" at first
 * @param groups of which anything is on its disk
 * @param trouble why it can't write down what it is told; null if it can, or is of an earlier version
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SyncRequest(long number, String address, int port, String known, List<Group> groups,
        String trouble) {

    /**
     * A group that an agent knows of.
     *
     * @param name its namespace and name, as in {@code shop/orders-db}
     * @param epoch the last one that it was told of, or gave its vote for
     * @param licence by which it is to run the group, or null: a new operator learns it here
     * @param held whether it has the votes for that
     * @param guards uids of the pods that it halts once it has not
     * @param loose uids of those that it does not halt any more
     * @param vote the node that has its own vote now, or ""
     * @param sealed up to which epoch its node has promised that nobody runs the group
     * @param reaches whether most others answer it; null if it was not to run the group, or is of an earlier version
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Group(String uid, String name, long epoch, VotingConfigJson licence, boolean held, Set<String> guards,
            Set<String> loose, String vote, long sealed, Boolean reaches) {

        /** Whether nobody has its vote now. */
        public boolean free() { return vote.isEmpty(); }

        public boolean reachesOthers() { return Boolean.TRUE.equals(reaches); }

        public Optional<VotingConfig> lives() { return Optional.ofNullable(licence).map(VotingConfigJson::licence); }
    }

    /** @throws IllegalArgumentException if it is no report, or its address is no address */
    public static SyncRequest read(String text) {
        try {
            var report = Json.read(text, new TypeReference<SyncRequest>() {
            });
            if (report.known() == null || report.address() == null || report.groups() == null || report.groups()
                    .stream().anyMatch(g -> g == null || g.uid() == null || g.name() == null || g.guards() == null
                            || g.loose() == null || g.vote() == null)) {
                throw new IllegalArgumentException("a field is missing");
            }
            return report;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(Json.words(e), e);
        }
    }

    public SyncRequest withTrouble(String other) {
        return new SyncRequest(number, address, port, known, groups, other);
    }

    /** By uid. */
    public Map<String, Group> byUid() {
        return groups.stream().collect(Collectors.toMap(Group::uid, g -> g, (_, last) -> last));
    }
}
