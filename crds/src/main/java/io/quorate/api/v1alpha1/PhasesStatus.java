package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** How long a decision took to carry out, as far as it is known; in whole seconds, as 21s. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record PhasesStatus(
        @JsonPropertyDescription("The time from the last vote or heartbeat of the previous node to the decision to leave it.") String detect,
        @JsonPropertyDescription("The time from the decision to leave until all pods were proven stopped or, if that proof did not come, until a fence was requested.") String stop,
        @JsonPropertyDescription("The time from the fence request to the new claim. Unset if no fence was needed.") String fence,
        @JsonPropertyDescription("The time from the new claim until the group was ready.") String start,
        @JsonPropertyDescription("The sum of all phases.") String total) {}
