package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** An object in the group's namespace. */
public record ObjectRefSpec(
        @Required @JsonPropertyDescription("The API version of the object, for example v1 or example.com/v1.") String apiVersion,
        @Required @JsonPropertyDescription("The kind of the object. A Service is ready when it has a ready endpoint, and a PersistentVolumeClaim when it is bound. Any other object is ready when its conditions Ready and Available are True if present, and its conditions Stalled and Reconciling are not True.") String kind,
        @Required @JsonPropertyDescription("The name of the object, in the group's namespace.") String name) {}
