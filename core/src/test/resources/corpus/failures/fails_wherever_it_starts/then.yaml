steps: []
verdict: "YES — 3 of 3 votes, 2 needed (the control plane votes as witness)"
active: "n202, epoch 3"
resources:
  - "main: db-0 Starting — ErrImagePull"
conditions:
  Ready: "FALSE AllOwnersAvoided — n202: has not come up there; n208: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  Quorate: "TRUE Majority — 3 of 3 votes, 2 needed (the control plane votes as witness)"
  Active: "FALSE Starting — db-0 starts on n202: ErrImagePull"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — n202: has not come up there; n208: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
look again: 15s
