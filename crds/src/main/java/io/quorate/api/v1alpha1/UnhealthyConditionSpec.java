package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A condition of a Node that makes it unfit for a group although it is Ready. */
public record UnhealthyConditionSpec(
        @Required @JsonPropertyDescription("The type of the condition, such as KernelDeadlock or ReadonlyFilesystem.") String type,
        @JsonPropertyDescription("The status that means that the node is unhealthy: True, False or Unknown.") String status,
        @JsonPropertyDescription("How long the condition must have had that status, by its lastTransitionTime, before the group leaves the node: 0s to 24h.") String duration) {}
