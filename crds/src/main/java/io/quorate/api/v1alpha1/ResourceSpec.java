package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** A part of the group: a workload, or an object that is only watched. */
public record ResourceSpec(
        @Required @JsonPropertyDescription("The name of the resource. Its pods carry this name in the label quorate.io/resource. A pod without that label belongs to the resource named main.") String name,
        @JsonPropertyDescription("The names of earlier entries that must be ready before this resource starts. They stop after this resource.") List<String> after,
        @JsonPropertyDescription("How long the resource may take to become ready before the group moves to the next eligible owner: 1s to 24h. If unset, there is no limit once a container has started, and a limit of 10 minutes while none has, for example because of an image or a volume.") String startTimeout,
        @JsonPropertyDescription("An object in the group's namespace that the group waits for, instead of a workload. Quorate never modifies the object.") ObjectRefSpec ref,
        @JsonPropertyDescription("When the referenced object counts as ready. If unset, readiness depends on the object's kind and conditions.") ReadinessSpec readiness) {}
