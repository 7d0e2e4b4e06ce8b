package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** When an object counts as ready. */
public record ReadinessSpec(
        @Required @JsonPropertyDescription("A CEL expression over the variable object, which holds the referenced object. For example: has(object.spec.clusterIP). If the expression reads a field that is absent, the object is not ready.") String expression) {}
