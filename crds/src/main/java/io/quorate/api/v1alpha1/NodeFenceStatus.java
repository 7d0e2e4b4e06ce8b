package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** How far it is, and what came of it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeFenceStatus(
        @JsonPropertyDescription("The generation of the spec on which this status is based.") Long observedGeneration,
        @JsonPropertyDescription("The time at which the first attempt started.") String startTime,
        @JsonPropertyDescription("The time at which the fence succeeded or failed.") String completionTime,
        @JsonPropertyDescription("For an attestation: the last renewal time of the node's Lease when the operator first saw the attestation. A later renewal shows that the machine was still running.") String leaseRenewTime,
        @JsonPropertyDescription("The fencing attempts, in the order in which they were made.") List<FenceAttempt> attempts,
        @JsonPropertyDescription("The condition Succeeded is True if the fence counts as evidence, Unknown while it is in progress, and False if it failed or was contradicted. For deployment tools, Reconciling is set while the fence is in progress, and Stalled if it has failed.") List<Condition> conditions) {}
