package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A group that is wanted, or not wanted, on the same node. */
public record NeighbourSpec(
        @Required @JsonPropertyDescription("The name of a ResourceGroup in the same namespace.") String group,
        @JsonPropertyDescription("Required: the group does not start on a node that violates the constraint. Preferred: nodes that satisfy the constraint are tried first.") Strength strength) {}
