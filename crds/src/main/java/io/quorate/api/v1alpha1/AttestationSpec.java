package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A person's word that a boot of a node has ended. */
public record AttestationSpec(
        @Required @JsonPropertyDescription("The user who makes this statement. It must be the user name that the API server authenticates.") String by,
        @Required @JsonPropertyDescription("How the user knows that the machine is off, for the audit trail. For example: powered off at the PDU.") String statement) {}
