package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** One past decision about who is active. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HistoryEntry(@JsonPropertyDescription("The epoch that started with this decision.") Long epoch,
        @JsonPropertyDescription("The time at which the decision was recorded.") String time,
        @JsonPropertyDescription("Start, Failover, Failback, Move, Resume, Adopt or Rebuild. Move: the group moved because of a Relocation or another group, or because its node was cordoned, was about to be rebooted by another operator, or was removed from spec.nodes. Resume: quorum was restored. Adopt: the pod was already running. Rebuild: the group's record was lost.") String action,
        @JsonPropertyDescription("The node that the group left. Empty if it had none.") String from,
        @JsonPropertyDescription("The node of the new claim.") String to,
        @JsonPropertyDescription("The machine-readable reason for the decision, as it appears in conditions.") String reason,
        @JsonPropertyDescription("The evidence that proved that the previous instance had stopped. Empty if there was none.") String evidence,
        @JsonPropertyDescription("How long each phase took, as far as it is known.") PhasesStatus duration) {}
