package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** How many failures are too many: containers that restart, and pods that end. */
public record ApplicationFailuresSpec(
        @Required @JsonPropertyDescription("The number of failures (container restarts and terminated pods) after which the group leaves the node: 1 to 100.") Integer limit,
        @JsonPropertyDescription("How long each failure counts toward the limit: 1m to 24h.") String window,
        @JsonPropertyDescription("How long the group avoids the node after it has reached the limit: 1m to 168h.") String avoidFor) {}
