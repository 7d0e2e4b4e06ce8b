package io.quorate.core.step;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.voting.VotingConfig;
import java.util.Optional;
import java.util.Set;

/** One thing to do next. A step is carried out exactly as it stands, or not at all; then everything is looked at anew. */
public sealed interface Step {

    /** Why, for log, event and condition. */
    String reason();

    /** Compare-and-set of the group's record. */
    record WriteRecord(GroupRecord next, Change change, String message) implements Step {

        @Override
        public String reason() { return change + ": " + message; }
    }

    /** Compare-and-set of a node's record. */
    record WriteNodeRecord(NodeRecord next, String reason) implements Step {}

    /** Show an epoch in the group's status: should the record be lost, it is not used again. */
    record ShowEpoch(long epoch, String reason) implements Step {}

    /** Put the finalizer on a pod, so that its object stays until the record knows that it is stopped. */
    record HoldPod(ObservedPod pod, String reason) implements Step {}

    /** Open the gate of an admitted pod for the claimed node. */
    record OpenGate(ObservedPod pod, String node, long epoch, String reason) implements Step {}

    /** Mark a pod that runs already with the epoch under which it was adopted. */
    record StampPod(ObservedPod pod, long epoch, String reason) implements Step {}

    /** Delete a pod, with its own grace period. */
    record DeletePod(ObservedPod pod, String reason) implements Step {}

    /** Delete a proven stopped pod with grace 0: no kubelet will finish its deletion. */
    record ForceDeletePod(ObservedPod pod, Evidence.Kind evidence) implements Step {
        @Override
        public String reason() { return evidence.name(); }
    }

    /** Say that a proven stopped pod has failed: others keep its object until they hear so, and no kubelet will say it. */
    record FailPod(ObservedPod pod, String reason) implements Step {}

    /** Have the controller of a workload try again to make its next pod. */
    record WakeWorkload(Workload.Valid workload, String reason) implements Step {}

    /** Take the finalizer off a pod that the record knows to be stopped, or that is released with its group. */
    record LetPodGo(ObservedPod pod, Optional<Evidence.Kind> evidence) implements Step {
        @Override
        public String reason() {
            return evidence.map(Enum::name).orElse("GroupDeleted: the group no longer manages the pod");
        }
    }

    /** Ask for a fence of this boot of a node, as evidence for the pods with these uids; higher priorities first. */
    record AskFence(String node, Machine machine, Set<String> covers, int priority, Reason cause) implements Step {
        @Override
        public String reason() { return cause.name(); }
    }

    /** Have the nodes that vote by a licence promise that nobody will run the group by it again. */
    record AskSeal(VotingConfig licence, String reason) implements Step {}

    /** Take the finalizer off the group's record: the group is gone. */
    record LetRecordGo(String reason) implements Step {}
}
