package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** What the group asks of other groups of its namespace. */
public record ConstraintsSpec(
        @JsonPropertyDescription("Groups that must be active and ready before this group starts. This group keeps running if they stop later.") List<AfterGroupSpec> startAfter,
        @JsonPropertyDescription("Groups on whose node this group runs. This group follows them when they move.") List<NeighbourSpec> sameNode,
        @JsonPropertyDescription("Groups with which this group must not share a node. If two such groups share a node anyway, the one with the lower priority leaves.") List<NeighbourSpec> differentNode) {}
