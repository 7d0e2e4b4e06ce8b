package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The count of votes. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record QuorumStatus(
        @JsonPropertyDescription("The quorum rule in effect, from spec.quorum.rule.") QuorumRule rule,
        @JsonPropertyDescription("The number of votes that currently count, including that of the witness.") Integer online,
        @JsonPropertyDescription("The total number of votes.") Integer of,
        @JsonPropertyDescription("The number of votes required for quorum.") Integer needed,
        @JsonPropertyDescription("The number of additional votes that the group can lose and still have quorum. Unset with the rule SufficientResources.") Integer margin,
        @JsonPropertyDescription("The current and total number of votes, as shown in the QUORUM column, for example 2/3.") String summary) {}
