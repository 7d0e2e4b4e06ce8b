steps: []
verdict: "YES — 3 of 3 votes, 2 needed (the control plane votes as witness)"
active: "n202, epoch 2"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Starting — ErrImagePull"
conditions:
  Ready: "FALSE AllOwnersAvoided — n202: has not come up there; n208: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  Quorate: "TRUE Majority — 3 of 3 votes, 2 needed (the control plane votes as witness)"
  Active: "FALSE Starting — exporter-0 starts on n202: ErrImagePull; not moved: the group failed on n208 and left it at 2026-11-23T11:49:00Z; not tried again before 2026-11-23T12:49:00Z while another owner can serve"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE AllOwnersAvoided — n202: has not come up there; n208: has not come up there; see the pod's log and events, and fix what fails there; then create a Relocation with spec.to to start on a node at once"
  ReadyToFailOver: "FALSE NoFencing — if n202 were lost, only a person could say that it is off: declare a FencingMethod that selects it"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
not done:
  - "Move (StartTimeout): FailedThere — the group failed on n208 and left it at 2026-11-23T11:49:00Z; not tried again before 2026-11-23T12:49:00Z while another owner can serve"
look again: 15s
