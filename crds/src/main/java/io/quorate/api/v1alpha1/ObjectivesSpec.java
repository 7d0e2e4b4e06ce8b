package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What the group's owner wants to be held to; it changes no decision. */
public record ObjectivesSpec(
        @JsonPropertyDescription("The target duration of a failover, from the node's last vote or heartbeat until the group is ready on another node: 1s to 24h. status.recovery counts how often the target was met.") String recovery) {}
