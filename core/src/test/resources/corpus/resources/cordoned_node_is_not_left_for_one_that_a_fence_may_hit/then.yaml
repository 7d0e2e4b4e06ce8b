steps: []
verdict: "YES — 2 of 2 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Quorate: "TRUE Majority — 2 of 2 owners online, 2 needed"
  Active: "FALSE Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NoMargin — the loss of n202 or n208 would cost the quorum
votes:
  n202: "counted, ACTIVE Cordoned — cordoned: what runs there stays; once drained or deleted, it starts on another owner"
  n208: "counted, READY Eligible"
not done:
  - "Start of exporter: Cordoned — n202 is claimed, and nothing is started there: cordoned: votes, but is not made active"
  - "Move (Cordoned): FenceUnderWay — NodeFence fence-n208 is not decided, and may yet switch n208 off"
look again: 15s
