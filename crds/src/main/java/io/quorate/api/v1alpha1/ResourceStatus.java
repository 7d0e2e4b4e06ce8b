package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** One resource of the group and its instance. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ResourceStatus(
        @Required @JsonPropertyDescription("The name of the entry in spec.resources, or main if spec.resources is unset.") String name,
        @JsonPropertyDescription("Stopped, Waiting, Starting, Ready, Failed, Stopping or InDoubt. Waiting: the pod has not been admitted, or the referenced object is not ready. InDoubt: the pod might still be running where it must not.") State state,
        @JsonPropertyDescription("The name of the resource's pod.") String pod,
        @JsonPropertyDescription("The UID of the resource's pod.") String podUID,
        @JsonPropertyDescription("The machine-readable reason for the state.") String reason,
        @JsonPropertyDescription("A human-readable description of the problem, or of what the resource is waiting for.") String message) {

    /** What the instance does. */
    public enum State {
        Stopped, Waiting, Starting, Ready, Failed, Stopping, InDoubt
    }
}
