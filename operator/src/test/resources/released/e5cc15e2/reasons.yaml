# The condition types of this release, each with its statuses and their reasons.
ResourceGroup:
  Active:
    "False": [Contradiction, Cordoned, Deleting, EvidenceMissing, Fenced, InstanceNotReady, InvalidWorkload,
      MachineReplaced, NoEligibleOwner, NoWorkload, NodeSilent, NotGated, NothingToRun, OtherGates, OutOfService,
      OwnerRemoved, OwnersPending, Paused, PodRefused, Settling, SeveralPods, StartLoop, Starting, Stopped, Stopping,
      Suspended, TooFewCandidates, UnknownResource, Waiting, WaitsForGroup, WaitsForObject, WaitsForResource]
    "True": [InstancesReady]
    "Unknown": [NodeNotReady, NodeSilent, RecordLost, RecordUnreadable]
  Exclusive:
    "False": [EvidenceMissing, NotGated]
    "True": [NoOtherInstance]
    "Unknown": [Deleting, RecordUnreadable]
  OwnersSelected:
    "False": [ReplacementPending, TooFewCandidates]
    "True": [Complete, SomeOnlyVote]
  Quorate:
    "False": [TooFewCandidates, VotesMissing]
    "True": [AtLeastOne, Majority, MinimumOnline, SufficientResources]
    "Unknown": [InvalidExpression, OperatorBlind, VotesUndecided]
  Ready:
    "False": [AllOwnersAvoided, Contradiction, Cordoned, Deleting, EvidenceMissing, FenceNeeded, Fenced,
      InstanceNotReady, InvalidExpression, InvalidWindow, InvalidWorkload, MachineReplaced, NoController,
      NoEligibleOwner, NoNextPod, NoWorkload, NodeNotReady, NodeSilent, NotGated, NothingToRun, OtherGates,
      OutOfService, OwnerRemoved, OwnersGone, OwnersPending, Paused, PodKept, PodRefused, RecordLost, RecordUnreadable,
      Settling, SeveralPods, StartLoop, Starting, Stopped, Stopping, TooFewCandidates, UnknownResource, VotesMissing,
      Waiting, WaitsForGroup, WaitsForObject, WaitsForResource]
    "True": [Active, NothingToRun, Stopped]
  ReadyToFailOver:
    "False": [Contradiction, ControlPlaneAtRisk, Deleting, EvidenceMissing, InvalidWorkload, NoController, NoFencing,
      NoMargin, NoSuccessor, NoWorkload, NotActive, NotGated, NotQuorate, NothingToRun, OwnersPending, Paused,
      PodRefused, SeveralPods, Stopped, Waiting, WaitsForGroup, WaitsForResource]
    "True": [SuccessorReady]
    "Unknown": [NotVerified, Starting]
  Stalled:
    "False": [NoPersonNeeded]
    "True": [AllOwnersAvoided, Contradiction, Cordoned, FenceNeeded, InvalidExpression, InvalidWindow, InvalidWorkload,
      NoController, NoEligibleOwner, NoNextPod, NothingToRun, OwnersGone, OwnersPending, PodKept, PodRefused,
      RecordUnreadable, StartLoop, TooFewCandidates, UnknownResource]
  Suspended:
    "False": [Deleting, Frozen, InvalidExpression, OperatorBlind, Paused, Quorate, StopNotProven, TooFewCandidates,
      VotesUndecided]
    "True": [VotesMissing]
    "Unknown": [RecordUnreadable]
Relocation:
  Accepted:
    "True": [Allowed]
    "False": [Refused]
  Moved:
    "True": [GroupActive]
    "False": [Expired, Refused, Waiting]
  Complete:
    "True": [Expired, Refused, StayEnded]
    "False": [Staying, Waiting]
  Reconciling:
    "True": [Waiting]
  Stalled:
    "True": [Expired, Refused]
NodeFence:
  Succeeded:
    "Unknown": [MethodsRefused, Running]
    "True": [Attested, MethodSucceeded]
    "False": [Contradicted, MethodsExhausted, NodeReturned]
  Reconciling:
    "True": [MethodsRefused, Running]
  Stalled:
    "True": [Contradicted, MethodsExhausted, NodeReturned]
FencingMethod:
  Ready:
    "True": [PersonAsked, TemplateFound]
    "False": [Forbidden, NowhereToRun, Refused, TemplateMissing]
# The values of status.owners[].reason.
owners: [Avoided, Claimed, Cordoned, Eligible, FailoverNever, Fenced, Flapping, GroupIsThere, MostNodesSilent, NoAgent,
  NoRoom, NodeMissing, NodeSilent, NotHome, NotReady, NotSchedulable, NotWithGroup, OutOfService, Relocation,
  Remediation, Unproven, VotesOnly]
