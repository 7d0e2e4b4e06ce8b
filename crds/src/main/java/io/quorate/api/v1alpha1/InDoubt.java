package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** An instance that may still run, and what would settle it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record InDoubt(@JsonPropertyDescription("The name of the pod.") String pod,
        @JsonPropertyDescription("The UID of the pod.") String podUID,
        @JsonPropertyDescription("The entry of spec.resources to which the pod belongs, or main if spec.resources is unset.") String resource,
        @JsonPropertyDescription("The node on which the pod might still be running.") String node,
        @JsonPropertyDescription("The ID of the boot that must be proven to have ended.") String bootID,
        @JsonPropertyDescription("The machine for which the pod was admitted.") MachineSpec machine,
        @JsonPropertyDescription("The kinds of evidence that the group accepts for this pod.") List<String> accepts,
        @JsonPropertyDescription("The name of the NodeFence that was created to prove that the pod has stopped. Unset if there is none.") String nodeFence) {}
