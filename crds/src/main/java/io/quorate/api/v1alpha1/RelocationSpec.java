package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** What is asked; exactly one of {@code to} and {@code awayFrom}. */
public record RelocationSpec(
        @Required @JsonPropertyDescription("The name of a ResourceGroup in the same namespace.") String group,
        @JsonPropertyDescription("The owner to which the group must move. Set exactly one of to and awayFrom.") String to,
        @JsonPropertyDescription("The owner that the group must leave. Set exactly one of to and awayFrom.") String awayFrom,
        @Required @JsonPropertyDescription("The time at which the Relocation ends, for example 2026-11-23T06:00:00Z. A group that has moved stays until this time, and then follows its own spec again. If the group has not moved by this time, the Relocation expires.") String until,
        @JsonPropertyDescription("How long the Relocation is kept after it ends, in seconds: 0 to 31536000. Defaults to one day.") Integer ttlSecondsAfterFinished) {}
