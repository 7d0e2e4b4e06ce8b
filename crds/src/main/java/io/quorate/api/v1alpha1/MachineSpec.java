package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** By what a machine is told from another of the same node name. */
public record MachineSpec(
        @JsonProperty("nodeUID") @JsonPropertyDescription("The UID of the Node object.") String nodeUid,
        @JsonProperty("systemUUID") @JsonPropertyDescription("The Node's status.nodeInfo.systemUUID.") String systemUuid,
        @JsonProperty("machineID") @JsonPropertyDescription("The Node's status.nodeInfo.machineID.") String machineId,
        @JsonProperty("providerID") @JsonPropertyDescription("The Node's spec.providerID.") String providerId) {}
