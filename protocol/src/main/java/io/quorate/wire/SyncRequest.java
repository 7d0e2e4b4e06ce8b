package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.core.agents.AgentReport;
import io.quorate.core.agents.VoteHealth;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The body of an agent's long poll, in which it reports its state and asks for its assignments. It has no node name,
 * because the operator takes that from the agent's ServiceAccount token. The JSON keys must not change.
 *
 * @param number the agent's {@link io.quorate.core.voting.Member#number}
 * @param address the IP address at which other agents reach this one
 * @param port the UDP port for vote messages
 * @param knownVersion the {@link SyncResponse#version} that the agent last applied; empty after a start
 * @param groups the groups for which the agent has an assignment
 * @param error why the agent cannot serve groups, such as a full disk; null if it can, or if its version does not
 *     report errors
 * @param withoutPairKeys the UIDs of the groups whose stored assignment has no pair keys; null if the agent's version does not
 *     support pair keys
 * @param health null for an agent of 0.2.0 or earlier
 * @param storage null if there is nothing to report
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SyncRequest(long number, String address, int port, @JsonProperty("known") String knownVersion,
        List<GroupState> groups,
        @JsonProperty("trouble") String error, @JsonInclude(JsonInclude.Include.NON_NULL) Set<String> withoutPairKeys,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonIgnoreProperties(ignoreUnknown = true) VoteHealth health,
        NodeStorageJson storage) {

    /** Creates a request that says nothing about the node's storage. */
    public SyncRequest(long number, String address, int port, String knownVersion, List<GroupState> groups,
            String error, Set<String> withoutPairKeys, VoteHealth health) {
        this(number, address, port, knownVersion, groups, error, withoutPairKeys, health, null);
    }

    /** Creates a request that says nothing about the health of the votes. */
    public SyncRequest(long number, String address, int port, String knownVersion, List<GroupState> groups,
            String error, Set<String> withoutPairKeys) {
        this(number, address, port, knownVersion, groups, error, withoutPairKeys, null);
    }

    /** Creates the request of an agent that does not support pair keys. */
    public SyncRequest(long number, String address, int port, String knownVersion, List<GroupState> groups,
            String error) {
        this(number, address, port, knownVersion, groups, error, null);
    }

    /**
     * An agent's state for one group.
     *
     * @param name the group's namespace and name, as in {@code shop/orders-db}
     * @param epoch the highest epoch that the agent was assigned or has voted for
     * @param configJson the config under which the node runs the group, or null. A new operator learns the config from
     *     it
     * @param leaseHeld whether the node has a valid lease under that config
     * @param guardedPods the UIDs of the pods whose cgroups are frozen when that lease expires
     * @param unguardedPods the UIDs of the group's other started pods
     * @param votedFor the node to which this node's vote is locked; empty if the vote is free
     * @param sealedEpoch the highest epoch that this node has sealed
     * @param majorityReachable whether a majority of the voters responds; null if the node is not a lease holder, or if
     *     the agent's version does not report it
     * @param revokedPods the UIDs of the assigned pods that the agent never lets run again. The key is omitted if there
     *     are none
     * @param thaws how often a frozen pod of the group has resumed since the agent started; null if none has
     * @param unrequestedPods the UIDs of the pods that were assigned before the agent started, have no permit, and whose volume the
     *     kubelet has not requested since. The key is omitted if there are none
     * @param exitedContainers the IDs of the assigned pods' containers that have recently lost all their processes. The key is omitted if
     *     there are none
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record GroupState(String uid, String name, long epoch, @JsonProperty("licence") VotingConfigJson configJson,
            @JsonProperty("held") boolean leaseHeld, @JsonProperty("guards") Set<String> guardedPods,
            @JsonProperty("loose") Set<String> unguardedPods, @JsonProperty("vote") String votedFor,
            @JsonProperty("sealed") long sealedEpoch, @JsonProperty("reaches") Boolean majorityReachable,
            @JsonProperty("revoked") @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> revokedPods,
            @JsonInclude(JsonInclude.Include.NON_NULL) Integer thaws,
            @JsonProperty("unrequested") @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> unrequestedPods,
            @JsonProperty("exited") @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> exitedContainers) {

        /** Creates the state of a group whose pods were never frozen. */
        public GroupState(String uid, String name, long epoch, VotingConfigJson configJson, boolean leaseHeld,
                Set<String> guardedPods,
                Set<String> unguardedPods, String votedFor, long sealedEpoch, Boolean majorityReachable,
                Set<String> revokedPods) {
            this(uid, name, epoch, configJson, leaseHeld, guardedPods, unguardedPods, votedFor, sealedEpoch,
                    majorityReachable, revokedPods, null, Set.of(), Set.of());
        }

        public GroupState {
            revokedPods = Objects.requireNonNullElse(revokedPods, Set.of());
            unrequestedPods = Objects.requireNonNullElse(unrequestedPods, Set.of());
            exitedContainers = Objects.requireNonNullElse(exitedContainers, Set.of());
        }

        private AgentReport.Group toReport() {
            var guarded = config().map(config -> new VotingRecord(config.epoch(), Optional.of(config), guardedPods));
            return new AgentReport.Group(epoch, leaseHeld, Optional.ofNullable(majorityReachable), votedFor,
                    sealedEpoch, thaws == null ? 0 : thaws,
                    new AgentObservations.Pods(guarded, Set.copyOf(unguardedPods), Set.copyOf(revokedPods),
                            Set.copyOf(unrequestedPods), Set.copyOf(exitedContainers)));
        }

        public Optional<VotingConfig> config() {
            return Optional.ofNullable(configJson).map(VotingConfigJson::toConfig);
        }
    }

    /** @throws IllegalArgumentException if the text is malformed or a required field is missing */
    public static SyncRequest read(String text) {
        var request = Json.readObject(text, SyncRequest.class);
        if (request.knownVersion() == null || request.address() == null || request.groups() == null
                || request.groups().stream()
                        .anyMatch(g -> g.uid() == null || g.name() == null || g.guardedPods() == null
                                || g.unguardedPods() == null || g.votedFor() == null)) {
            throw new IllegalArgumentException("A required field is missing");
        }
        // Reject an invalid config now, before the operator stores the request.
        request.groups().forEach(GroupState::config);
        return request;
    }

    public SyncRequest withError(String newError) {
        return new SyncRequest(number, address, port, knownVersion, groups, newError, withoutPairKeys, health, storage);
    }

    public SyncRequest withStorage(NodeStorage next) {
        return new SyncRequest(number, address, port, knownVersion, groups, error, withoutPairKeys, health,
                next.equals(NodeStorage.NONE) ? null : NodeStorageJson.of(next));
    }

    /** @throws IllegalArgumentException if the address or port is invalid */
    public AgentReport toReport(String node, Duration receivedAt) {
        return new AgentReport(new Member(node, number), new InetSocketAddress(InetAddress.ofLiteral(address), port),
                receivedAt, Objects.requireNonNullElse(error, ""), Optional.ofNullable(withoutPairKeys),
                groups.stream().collect(Collectors.toMap(GroupState::uid, GroupState::toReport, (_, last) -> last)),
                Objects.requireNonNullElse(health, VoteHealth.NONE),
                storage == null ? NodeStorage.NONE : storage.toStorage());
    }
}
