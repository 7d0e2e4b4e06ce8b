package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** Quorum of the group's own nodes. */
public record QuorumSpec(
        @JsonPropertyDescription("Majority: more than half of the owners must be online. AtLeastOne: one online owner is enough. MinimumOnline: at least minimumOnline owners must be online. SufficientResources: expression must be true.") QuorumRule rule,
        @JsonPropertyDescription("The number of owners that must be online. Required with the rule MinimumOnline.") Integer minimumOnline,
        @JsonPropertyDescription("A CEL expression that decides whether the group has quorum. Required with the rule SufficientResources. The variable online lists the online owners, each with name, labels and allocatable (in bytes and cores). For example: online.map(o, o.allocatable.memory).sum() >= quantity('64Gi'). If the expression is true for a set of owners, it must remain true when more owners come online.") String expression,
        @JsonPropertyDescription("None: only owners count toward quorum. ControlPlane: if the number of owners is even, the control plane has one vote; this requires the rule Majority.") Witness witness,
        @JsonPropertyDescription("What happens when the group loses quorum. Suspend: Quorate stops the group, and resumes it when quorum returns. Freeze: running pods keep running, and nothing is started or moved.") OnLoss onLoss,
        @JsonPropertyDescription("Further owners that count toward quorum but never run the group, such as a tie-breaker for two nodes. Requires the rule Majority and the witness None. A node must not also be in spec.nodes.") List<String> voters) {}
