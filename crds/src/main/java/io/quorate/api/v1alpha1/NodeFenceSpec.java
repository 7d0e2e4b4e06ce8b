package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** What is asked: whether this boot of this machine has ended. */
public record NodeFenceSpec(@Required @JsonPropertyDescription("The name of the node.") String node,
        @Required @JsonProperty("bootID") @JsonPropertyDescription("The ID of the boot that must end: the Node's status.nodeInfo.bootID, or the bootID in a group's status.inDoubt.") String bootId,
        @JsonPropertyDescription("Identifies the machine, because another machine can take over the node's name.") MachineSpec machine,
        @Required @JsonPropertyDescription("The UIDs of pods that were deleted before this NodeFence was created. The fence is evidence only for these pods, because after a reboot the kubelet restarts any pod that was not deleted.") List<String> covers,
        @JsonPropertyDescription("The machine-readable reason why the fence was requested.") String reason,
        @JsonPropertyDescription("The priority of the requesting group. If many nodes are lost at once, the highest priorities are fenced first. Defaults to 0.") Integer priority,
        @JsonPropertyDescription("An administrator's confirmation that the boot has ended. If set, no FencingMethod is used.") AttestationSpec attestation) {}
