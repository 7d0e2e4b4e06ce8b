package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A gated pod that its group does not start. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HeldPod(@JsonPropertyDescription("The name of the pod.") String pod,
        @JsonPropertyDescription("The UID of the pod.") String podUID,
        @JsonPropertyDescription("Why the group does not start the pod, and what you can do.") String message) {}
