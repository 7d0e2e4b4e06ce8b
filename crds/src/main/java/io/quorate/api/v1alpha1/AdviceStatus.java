package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A step that would help a group. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record AdviceStatus(@JsonPropertyDescription("What to do, with any precondition.") String text,
        @JsonPropertyDescription("A shell command that does it, or that shows what you need for it.") String command) {}
