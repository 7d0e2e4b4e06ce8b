package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The declaration of a group. */
public record ResourceGroupSpec(
        @JsonPropertyDescription("The owners: the names of 2 to 32 nodes on which the group may run, in order of preference. The first one is the home node. Quote names that look like numbers. Set either nodes or owners.") List<String> nodes,
        @JsonPropertyDescription("Always: the group runs whenever it is allowed to. Paused: Quorate does not start, stop or move anything in the group; use this for manual maintenance. Stopped: Quorate stops the group's resources in order and keeps them stopped; the group is then Ready.") RunPolicy run,
        @JsonPropertyDescription("How many owners must be online for the group to run, and what happens otherwise.") QuorumSpec quorum,
        @JsonPropertyDescription("Where the group starts when it has not been running: at the first start, after run: Stopped, and after a suspension.") StartupSpec startup,
        @JsonPropertyDescription("When the group leaves a node, and where it moves.") FailoverSpec failover,
        @JsonPropertyDescription("Whether the group moves back to a preferred owner after a failover.") FailbackSpec failback,
        @JsonPropertyDescription("What proves that a previous instance has stopped.") FencingSpec fencing,
        @JsonPropertyDescription("The workloads and referenced objects of the group. They run on one node, move together, and start and stop in the order given by their after fields. If unset, the group has one workload.") List<ResourceSpec> resources,
        @JsonPropertyDescription("Ordering and placement constraints relative to other groups in the same namespace.") ConstraintsSpec constraints,
        @JsonPropertyDescription("The priority of the group, from -1000 to 1000. If the loss of a node moves several groups and capacity is short, the group with the higher priority goes first, and the other groups leave its capacity free for up to five minutes after their own instances are proven stopped. If two groups share a node despite differentNode, the one with the lower priority leaves; if the priorities are equal, the one whose name sorts last leaves.") Integer priority,
        @JsonPropertyDescription("Targets that the status reports on. They do not affect any decision.") ObjectivesSpec objectives,
        @JsonPropertyDescription("Lets Quorate choose the owners by label, and replace those that leave the cluster. Use this instead of nodes if node names change, as in managed node pools. status.owners lists the current owners.") OwnersSpec owners) {}
