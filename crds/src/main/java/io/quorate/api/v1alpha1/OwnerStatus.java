package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** One owner's vote, and whether it could take over. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record OwnerStatus(@Required @JsonPropertyDescription("The name of the node.") String node,
        @JsonPropertyDescription("Whether the node counts toward quorum.") Vote vote,
        @JsonPropertyDescription("Active: the group is active on this node. Ready: the node could take over the group now. Impossible: it could not.") TakeOver takeOver,
        @JsonPropertyDescription("The machine-readable reason why the node could or could not take over.") String reason,
        @JsonPropertyDescription("A human-readable explanation of the reason. Empty if there is nothing to add.") String message,
        @JsonPropertyDescription("The time until which the group avoids this node after failures there. Unset if the node is not avoided.") String avoidedUntil) {

    /** Counts or not. */
    public enum Vote {
        Counted, Missing
    }

    /** Whether the group could become active there. */
    public enum TakeOver {
        Active, Ready, Impossible
    }
}
