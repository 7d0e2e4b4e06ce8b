package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Whether the method could be used now; found out without using it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record FencingMethodStatus(
        @JsonPropertyDescription("The generation of the spec on which this status is based.") Long observedGeneration,
        @JsonPropertyDescription("The number of nodes that the method selects.") Integer nodes,
        @JsonPropertyDescription("The condition Ready reports whether the method can be used. If it is False, its message gives the cause and the remedy.") List<Condition> conditions) {}
