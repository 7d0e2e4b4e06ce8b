package io.quorate.core.reason;

import static io.quorate.core.reason.Reason.Severity.INFO;
import static io.quorate.core.reason.Reason.Severity.NEEDS_PERSON;
import static io.quorate.core.reason.Reason.Severity.WARNING;

import java.util.Arrays;
import java.util.Optional;

/**
 * Why a condition has its status, an owner can or cannot take over, or a step is taken or refused. The names are part of the API.
 * {@code docs/reasons.md} is generated from this list.
 */
public enum Reason {
    // @formatter:off
    Active(INFO, "The group is ready on its node."),
    AllOwnersAvoided(NEEDS_PERSON, "The application has failed on every online owner."),
    AtLeastOne(INFO, "The group has quorum because one owner is online."),
    Attested(INFO, "The NodeFence holds an administrator's confirmation that the machine is off."),
    Avoided(INFO, "The group failed on this owner, and stays away from it for a while."),
    ByHand(INFO, "An administrator created the NodeFence."),
    Claimed(INFO, "The group holds its claim on this owner."),
    Complete(INFO, "The group has all the owners that it should have."),
    Contradiction(WARNING, "Several instances may be running, one runs where it must not, or constraints conflict."),
    ControlPlaneAtRisk(WARNING, "The API server would fail together with the active node."),
    Cordoned(INFO, "The node is cordoned."),
    Deleting(INFO, "The group is being deleted."),
    DependencyMissing(WARNING, "The next pod needs an object that is missing or being deleted, such as a claim or a ConfigMap."),
    DrainWebhookDisabled(INFO, "Drains are not protected, because the drain webhook is disabled."),
    DrainWebhookReachable(INFO, "The API server reaches the drain webhook."),
    DrainWebhookUnreachable(WARNING, "Drains are not protected, because the API server does not reach the drain webhook."),
    DrainWebhookUnverified(INFO, "It is not known whether the API server reaches the drain webhook."),
    Eligible(INFO, "This owner could take over."),
    EvidenceMissing(INFO, "An instance is not proven stopped yet."),
    FailbackNever(INFO, "The failback policy is Never."),
    FailedThere(INFO, "The group failed on this owner recently, so others are preferred."),
    FailoverNever(INFO, "The failover policy is Never, so the group waits for its last node."),
    FenceNeeded(NEEDS_PERSON, "Nothing can prove automatically that an instance has stopped."),
    FenceUnderWay(INFO, "A NodeFence may still power off this owner."),
    Fenced(INFO, "The node has a fence for its current boot, and must reboot."),
    FirstEligibleOwner(INFO, "The group started for the first time, on its first eligible owner."),
    Flapping(INFO, "The node has failed repeatedly, so other owners are preferred."),
    Forbidden(WARNING, "The operator may not create the objects of this FencingMethod."),
    Frozen(INFO, "Quorum is lost, and spec.quorum.onLoss lets running pods continue."),
    GroupIsThere(INFO, "A differentNode constraint excludes this owner."),
    InstanceNotReady(INFO, "A pod that was ready is no longer ready."),
    InstancesReady(INFO, "The group's pods are ready."),
    InvalidExpression(NEEDS_PERSON, "A CEL expression in the spec cannot be evaluated."),
    InvalidWindow(NEEDS_PERSON, "The failback window is invalid."),
    InvalidWorkload(NEEDS_PERSON, "The workload has settings that Quorate cannot support, such as two replicas."),
    LessPreferred(INFO, "A preferred constraint, a PreferNoSchedule taint or the pod's preferences favor another node."),
    MachineReplaced(INFO, "A different machine has taken the name of the claimed node."),
    Majority(INFO, "The group has quorum because it has more than half of the votes."),
    MethodsRefused(WARNING, "No method of this NodeFence can start. Quorate keeps trying."),
    MinimumOnline(INFO, "The group has quorum because the required number of owners is online."),
    MoreLoaded(INFO, "Another owner has less load."),
    MostNodesSilent(INFO, "The node's heartbeats stopped together with those of most nodes."),
    NoAgent(INFO, "The agent on this owner does not report, or cannot accept assignments."),
    NoController(INFO, "No controller would recreate the pod, so it is not moved."),
    NoEligibleOwner(INFO, "No owner can take over."),
    NoFencing(WARNING, "If the active node failed, an administrator would have to confirm that it is off."),
    NoLimit(INFO, "The application keeps failing, but the group sets no limit on failures."),
    NoMargin(WARNING, "The loss of one more owner could cost the group its quorum."),
    NoNextPod(NEEDS_PERSON, "The workload's controller has not created the next pod."),
    NoOtherInstance(INFO, "No other instance can be running."),
    NoPersonNeeded(INFO, "The group is not stalled."),
    NoRoom(INFO, "This owner has too little free capacity."),
    NoSuccessor(WARNING, "If the active node failed, no other owner could take over."),
    NoWorkload(INFO, "No pod with the group's label waits at the scheduling gate."),
    NodeMissing(INFO, "The Node object does not exist."),
    NodeNotReady(INFO, "The active node is not Ready, so the status of its pods may be out of date."),
    NodeSilent(INFO, "The node sends no heartbeats, or the group's other nodes cannot reach it."),
    NodeUnhealthy(INFO, "The node has a condition that spec.failover.unhealthyConditions lists."),
    NotActive(INFO, "The group holds no claim, so there is nothing to fail over."),
    NotGated(INFO, "A pod that never passed the scheduling gate may be running."),
    NotHome(INFO, "The startup policy lets the group start only on its first owner."),
    NotQuorate(WARNING, "The group cannot fail over without quorum."),
    NotReady(INFO, "The node sends heartbeats, but is not Ready."),
    NotSchedulable(INFO, "Labels, taints or volumes keep the group's pods off this owner."),
    NotUp(INFO, "The target of a failback is not recorded as up yet."),
    NotVerified(INFO, "The next pod depends on something that Quorate does not evaluate."),
    NotWithGroup(INFO, "A sameNode constraint excludes this owner."),
    NothingToRun(INFO, "The workload is scaled to zero, or its Job has ended."),
    NowhereToRun(WARNING, "The Job of this FencingMethod has no suitable node."),
    Online(INFO, "The node sends heartbeats and is Ready."),
    OperatorBlind(INFO, "The operator cannot tell yet whether enough owners send heartbeats."),
    OtherGates(INFO, "The pod waits for the scheduling gates of other controllers."),
    OutOfService(INFO, "The node has the out-of-service taint."),
    OwnerRemoved(INFO, "The claimed node is no longer an owner."),
    OwnersGone(NEEDS_PERSON, "Too few of the owners exist for the group to regain quorum."),
    OwnersPending(WARNING, "A changed owner list is not applied, because the group might lose quorum."),
    Paused(INFO, "The group is paused by spec.run."),
    PlaceTaken(INFO, "The target of the last failback was no longer available, so the next one waits."),
    PodKept(NEEDS_PERSON, "Another controller's finalizer keeps the stopped pod."),
    PodRefused(WARNING, "The API server rejects the next pod, or a dry run of it."),
    Quorate(INFO, "The group has quorum, so it is not suspended."),
    QuorumRestored(INFO, "The group resumed because it has quorum again."),
    ReconcileFailed(NEEDS_PERSON, "The operator keeps failing to read or reconcile the group."),
    RecordLost(INFO, "A pod may be running that the group's record does not list. The record is being rebuilt."),
    RecordUnreadable(NEEDS_PERSON, "The group's record cannot be read, or is inconsistent."),
    Refused(WARNING, "The API server rejects the template of this FencingMethod."),
    Relocation(INFO, "A Relocation determines where the group runs."),
    Remediation(INFO, "Another controller is about to reboot or power off the node."),
    ReplacementPending(INFO, "An owner is about to be added, replaced or removed."),
    RunAlways(INFO, "The group started because spec.run is Always again."),
    Settling(INFO, "The group waits briefly for more owners, heartbeats or agents."),
    SeveralPods(NEEDS_PERSON, "More than one pod of a workload waits at the scheduling gate."),
    Soaking(INFO, "The target of a failback has not been up for long enough."),
    SomeOnlyVote(INFO, "Some selected owners cannot run the group, and only vote."),
    SpecUnreadable(NEEDS_PERSON, "This version of the operator cannot read the group's spec."),
    StartFailed(NEEDS_PERSON, "The scheduler or a kubelet keeps rejecting the pod, or cannot set it up."),
    StartLoop(WARNING, "Pods keep ending before they are ready, so the next start is delayed."),
    Starting(INFO, "A pod is starting."),
    StopNotProven(INFO, "Quorum is lost, but an instance is not proven stopped yet."),
    StopOverdue(WARNING, "The node is fenced because a pod did not stop in time."),
    Stopped(INFO, "The group is stopped by spec.run."),
    Stopping(INFO, "A kubelet is stopping a pod."),
    SuccessorReady(INFO, "The group would fail over without an administrator."),
    SufficientResources(INFO, "The group has quorum because its quorum expression is true."),
    Suspended(INFO, "The group does not run because quorum is lost."),
    TemplateMissing(WARNING, "The template of this FencingMethod does not exist."),
    TooFewCandidates(INFO, "Too few nodes match the selector and can become owners."),
    Trial(INFO, "The fence is only a dry run that checks a FencingMethod."),
    UnderWay(INFO, "A move waits for a stop that is in progress."),
    UnknownResource(INFO, "A pod belongs to a resource that spec.resources does not list."),
    Unproven(INFO, "The operator has not seen a heartbeat of the node since it connected."),
    VolumeInUse(WARNING, "A pod outside the group keeps a volume attached to the active node."),
    VotersChanged(INFO, "The running pods got a new epoch because other nodes vote for them."),
    VotesMissing(WARNING, "Too few owners are online for quorum."),
    VotesOnly(INFO, "This owner is in spec.quorum.voters, so it never runs the group."),
    VotesUndecided(INFO, "It is not clear yet whether the group has quorum."),
    Waiting(INFO, "The group waits for something that needs no action, such as its next pod."),
    WaitsForGroup(INFO, "A startAfter constraint waits for another group."),
    WaitsForObject(INFO, "An object that spec.resources refers to is not ready."),
    WaitsForResource(INFO, "A resource waits for the resources that it depends on."),
    WindowClosed(INFO, "A failback waits for its window."),
    WindowUnknown(INFO, "The failback window could not be evaluated."),
    WriteRefused(NEEDS_PERSON, "The API server rejects a write of the operator.");
    // @formatter:on

    /** The least attention that a reason needs. A group can be stalled for a milder reason, if nothing would end it. */
    public enum Severity {
        INFO,
        /** If the condition {@code Ready} takes this reason, the event is a Warning. */
        WARNING,
        /** In addition, the group is {@code Stalled}. */
        NEEDS_PERSON
    }

    private final Severity severity;
    private final String description;

    Reason(Severity severity, String description) {
        this.severity = severity;
        this.description = description;
    }

    /** Decodes a reason from an API object or a record. Returns empty for null, and for a reason of another version. */
    public static Optional<Reason> parse(String stored) {
        return Arrays.stream(values()).filter(reason -> reason.matches(stored)).findFirst();
    }

    /** Returns whether a field of an API object or a record, which may be null, holds this reason. */
    public boolean matches(String stored) {
        return name().equals(stored);
    }

    public Severity severity() { return severity; }

    public String description() { return description; }
}
