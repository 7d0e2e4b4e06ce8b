package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** When and how the group leaves a node. */
public record FailoverSpec(
        @JsonPropertyDescription("NextInOrder: the group moves to the first eligible owner in spec.nodes. LeastLoaded: it moves to the owner on which other pods request the smallest share of CPU or memory, whichever is scarcer there. Never: it waits for its node to return.") FailoverKind policy,
        @JsonPropertyDescription("How long a node must miss its heartbeats, or be not Ready, before the group treats it as lost: 12s to 1h, for example 20s or 1m30s. The chart value operator.nodeDownAfter is the lower limit. If this is 20s or less, a group with agents leaves a node earlier, as soon as the node has lost its votes.") String gracePeriod,
        @JsonPropertyDescription("How long an instance that has been ready may be not ready before the group moves to the next eligible owner: 10s to 24h. If unset, the group does not move for this reason.") String notReadyFor,
        @JsonPropertyDescription("Moves the group to another owner after repeated application failures. If unset, application failures alone never move the group.") ApplicationFailuresSpec applicationFailures,
        @JsonPropertyDescription("What a group with agents does when its node has missed its heartbeats, or has been not Ready, for the grace period but still has its votes. RevokeVotes (the default): the other owners stop voting for the node, its agent freezes the pod's cgroup, and the group fails over. WaitForFence: the instance keeps running until a fence or a person has stopped the node.") OnKubeletFailure onKubeletFailure,
        @JsonPropertyDescription("Whether a drain of the active node waits while no other owner can take over. Defaults to true with spec.owners, and to false with spec.nodes. It has no effect with the policy Never, or unless spec.run is Always.") Boolean blockDrain,
        @JsonPropertyDescription("Node conditions, as node-problem-detector sets them, that make an owner ineligible. The group moves off such a node if a healthy owner can take over, and starts on one only if no healthy owner can. At most 16.") List<UnhealthyConditionSpec> unhealthyConditions) {}
