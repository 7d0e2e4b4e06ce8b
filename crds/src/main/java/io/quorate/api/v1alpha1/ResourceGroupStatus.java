package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What is, for people and tools; the group's record is the source of truth. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ResourceGroupStatus(
        @JsonPropertyDescription("The generation of the spec on which this status is based.") Long observedGeneration,
        @JsonPropertyDescription("The node on which the group holds its claim. Unset if it holds none.") String activeNode,
        @JsonPropertyDescription("The first node in spec.nodes. Unset with spec.owners.") String homeNode,
        @JsonPropertyDescription("The node that would take over if the active node failed now. During a failover, the node on which the group is about to start. Unset if there is none.") String nextNode,
        @JsonPropertyDescription("A number that increases with each decision about where the group is active.") Long epoch,
        @JsonPropertyDescription("The current votes, and the number required for quorum.") QuorumStatus quorum,
        @JsonPropertyDescription("For each owner, in order of preference: whether it counts toward quorum, and whether it could take over.") List<OwnerStatus> owners,
        @JsonPropertyDescription("The state of each resource of the group.") List<ResourceStatus> resources,
        @JsonPropertyDescription("Pods that might still be running where they must not, and the evidence that would prove them stopped.") List<InDoubt> inDoubt,
        @JsonPropertyDescription("Up to 16 pods with the group's label that stay at the scheduling gate until you change something. Unset if there are none.") List<HeldPod> heldPods,
        @JsonPropertyDescription("The most recent decisions, newest first.") List<HistoryEntry> history,
        @JsonPropertyDescription("How often the failovers among the last 32 decisions met spec.objectives.recovery. Unset if there is no objective.") RecoveryStatus recovery,
        @JsonPropertyDescription("What you can do for the group, the most urgent first. If the group is stalled, the first entry is for that.") List<AdviceStatus> advice,
        List<Condition> conditions) {

    public static final ResourceGroupStatus EMPTY = new ResourceGroupStatus(null, null, null, null, null, null, null,
            null, null,
            null, null, null, null, null);

    public ResourceGroupStatus withObservedGeneration(Long next) {
        return new ResourceGroupStatus(next, activeNode, homeNode, nextNode, epoch, quorum, owners, resources, inDoubt,
                heldPods, history,
                recovery, advice, conditions);
    }

    public ResourceGroupStatus withEpoch(long next) {
        return new ResourceGroupStatus(observedGeneration, activeNode, homeNode, nextNode, next, quorum, owners,
                resources, inDoubt, heldPods, history, recovery, advice, conditions);
    }

    public ResourceGroupStatus withConditions(List<Condition> next) {
        return new ResourceGroupStatus(observedGeneration, activeNode, homeNode, nextNode, epoch, quorum, owners,
                resources, inDoubt, heldPods, history, recovery, advice, next);
    }

    public ResourceGroupStatus withAdvice(List<AdviceStatus> next) {
        return new ResourceGroupStatus(observedGeneration, activeNode, homeNode, nextNode, epoch, quorum, owners,
                resources, inDoubt, heldPods, history, recovery, next, conditions);
    }
}
