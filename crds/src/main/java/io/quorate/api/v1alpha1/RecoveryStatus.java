package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Failovers among the last 32 decisions against spec.objectives.recovery. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RecoveryStatus(
        @JsonPropertyDescription("The number of recent failovers that met the objective.") Integer met,
        @JsonPropertyDescription("The number of recent failovers that took longer than the objective.") Integer missed,
        @JsonPropertyDescription("The duration of the most recent failover.") String last) {}
