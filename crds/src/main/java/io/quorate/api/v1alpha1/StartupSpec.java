package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Where a group starts that was not running. */
public record StartupSpec(
        @JsonPropertyDescription("FirstAvailable: the group starts on the first eligible owner. HomeNode: it starts only on the first node in spec.nodes. AllOwners: like FirstAvailable, but the group waits until every owner is online or settlingTime has elapsed.") StartupKind policy,
        @JsonPropertyDescription("With the policy AllOwners: how long the group waits for missing owners, measured from when it has quorum: 0s to 1h.") String settlingTime) {}
