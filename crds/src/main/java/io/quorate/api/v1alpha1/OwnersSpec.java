package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.LabelSelector;

/** Selects a group's owners by label. */
public record OwnersSpec(
        @Required @JsonPropertyDescription("Selects the nodes that may become owners. It must not be empty.") LabelSelector selector,
        @JsonPropertyDescription("How many owners the group has: 3 to 9.") Integer count,
        @JsonPropertyDescription("A node label. New owners are preferably chosen so that their values of this label differ.") String spreadBy,
        @JsonPropertyDescription("How long an owner may be down before it is replaced: 1m to 24h. An owner that is cordoned, about to be removed or deleted is replaced at once.") String replaceAfter) {}
