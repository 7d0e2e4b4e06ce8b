package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Whether the group goes back to an earlier owner in order. */
public record FailbackSpec(
        @JsonPropertyDescription("Never: the group stays on its new node after a failover. Automatic: the group moves back to the first eligible owner in spec.nodes; with the failover policy LeastLoaded, only to the home node.") FailbackKind policy,
        @JsonPropertyDescription("How long the preferred owner must have been up before the group moves back: 0s to 168h. Requires the policy Automatic.") String soakTime,
        @JsonPropertyDescription("The recurring time window in which the group may move back. If unset, it may move back at any time. Requires the policy Automatic.") WindowSpec window) {}
