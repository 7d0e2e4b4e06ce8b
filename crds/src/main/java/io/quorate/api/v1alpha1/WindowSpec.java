package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A calendar window. */
public record WindowSpec(
        @Required @JsonPropertyDescription("When the window opens, in the syntax of a CronJob schedule, for example 0 2 * * 6 or @weekly.") String schedule,
        @JsonPropertyDescription("The IANA name of the schedule's time zone, for example Europe/Berlin.") String timeZone,
        @Required @JsonPropertyDescription("How long the window stays open: 1m to 168h.") String duration) {}
