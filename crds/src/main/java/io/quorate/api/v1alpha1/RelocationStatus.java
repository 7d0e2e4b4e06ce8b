package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What has become of the request. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RelocationStatus(
        @JsonPropertyDescription("The generation of the spec on which this status is based.") Long observedGeneration,
        @JsonPropertyDescription("The time at which the operator started to process the Relocation.") String startTime,
        @JsonPropertyDescription("The time at which the Relocation ended. It is deleted ttlSecondsAfterFinished later.") String completionTime,
        @JsonPropertyDescription("Accepted: the operator has accepted the request. Moved: the group is placed as requested. Complete: the Relocation has ended, with reason StayEnded, Expired or Refused. For deployment tools, Reconciling is set while the Relocation waits, and Stalled if it has failed.") List<Condition> conditions) {}
