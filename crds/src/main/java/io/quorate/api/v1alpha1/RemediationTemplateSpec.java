package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A template of another operator's remediation objects, whose kind ends in Template. */
public record RemediationTemplateSpec(
        @Required @JsonPropertyDescription("The API version of the template, for example fence-agents-remediation.medik8s.io/v1alpha1.") String apiVersion,
        @Required @JsonPropertyDescription("The kind of the template, for example FenceAgentsRemediationTemplate.") String kind,
        @Required @JsonPropertyDescription("The name of the template.") String name,
        @Required @JsonPropertyDescription("The namespace of the template. Remediation objects are created in the same namespace.") String namespace) {

    private static final String TEMPLATE = "Template";

    /** The kind of what is made of it. */
    public String remediationKind() {
        return kind.substring(0, kind.length() - TEMPLATE.length());
    }
}
