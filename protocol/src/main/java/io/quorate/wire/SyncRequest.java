package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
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
 * @param knownVersion the version of what it was told last; "" at first
 * @param groups of which anything is on its disk
 * @param error why it can't write down what it is told; null if it can, or is of an earlier version
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SyncRequest(long number, String address, int port, @JsonProperty("known") String knownVersion, List<GroupState> groups,
        @JsonProperty("trouble") String error) {

    /**
     * A group that an agent knows of.
     *
     * @param name its namespace and name, as in {@code shop/orders-db}
     * @param epoch the last one that it was told of, or gave its vote for
     * @param configJson by which it is to run the group, or null: a new operator learns it here
     * @param leaseHeld whether it has the votes for that
     * @param guardedPods uids of the pods that it halts once it has not
     * @param unguardedPods uids of those that it does not halt any more
     * @param votedFor the node that has its own vote now, or ""
     * @param sealedEpoch up to which epoch its node has promised that nobody runs the group
     * @param majorityReachable whether most others answer it; null if it was not to run the group, or is of an earlier version
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record GroupState(String uid, String name, long epoch, @JsonProperty("licence") VotingConfigJson configJson, @JsonProperty("held") boolean leaseHeld, @JsonProperty("guards") Set<String> guardedPods,
            @JsonProperty("loose") Set<String> unguardedPods, @JsonProperty("vote") String votedFor, @JsonProperty("sealed") long sealedEpoch, @JsonProperty("reaches") Boolean majorityReachable) {

        /** Whether nobody has its vote now. */
        public boolean hasFreeVote() { return votedFor.isEmpty(); }

        public boolean reachesMajority() { return Boolean.TRUE.equals(majorityReachable); }

        public Optional<VotingConfig> config() { return Optional.ofNullable(configJson).map(VotingConfigJson::toConfig); }
    }

    /** @throws IllegalArgumentException if it is no report, or its address is no address */
    public static SyncRequest read(String text) {
        try {
            var report = Json.read(text, new TypeReference<SyncRequest>() {
            });
            if (report.knownVersion() == null || report.address() == null || report.groups() == null || report.groups()
                    .stream().anyMatch(g -> g == null || g.uid() == null || g.name() == null || g.guardedPods() == null
                            || g.unguardedPods() == null || g.votedFor() == null)) {
                throw new IllegalArgumentException("a field is missing");
            }
            return report;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(Json.words(e), e);
        }
    }

    public SyncRequest withError(String other) {
        return new SyncRequest(number, address, port, knownVersion, groups, other);
    }

    /** By uid. */
    public Map<String, GroupState> groupsByUid() {
        return groups.stream().collect(Collectors.toMap(GroupState::uid, g -> g, (_, last) -> last));
    }
}
