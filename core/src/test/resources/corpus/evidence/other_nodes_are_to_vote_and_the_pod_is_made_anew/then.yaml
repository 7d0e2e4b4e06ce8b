steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Stopping"
conditions:
  Ready: FALSE Stopping — db-0 on n202 is being stopped
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: FALSE Stopping — db-0 on n202 is being stopped
  Exclusive: FALSE EvidenceMissing — db-0 may still run on n202 (online).
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — next: n208, once n202 has lost its votes; if only the API server does not reach it, once a person has switched it off"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
in doubt:
  - "db-0 on n202, settled by StopProof, NodeFenced, OutOfService, Attested, SelfFenced"
not done:
  - "Start of main: Waiting — the next pod waits until db-0 on n202 is proven stopped"
look again: 15s
