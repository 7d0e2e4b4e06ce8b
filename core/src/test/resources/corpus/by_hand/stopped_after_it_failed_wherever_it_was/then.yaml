steps: []
verdict: "YES — 3 of 3 votes, 2 needed (the control plane votes as witness)"
active: "nowhere, epoch 3"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: TRUE Stopped — spec.run is Stopped; set Always to start it
  Quorate: "TRUE Majority — 3 of 3 votes, 2 needed (the control plane votes as witness)"
  Active: FALSE Stopped — spec.run is Stopped; set Always to start it
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
not done:
  - "Start: Stopped — spec.run is Stopped; set Always to start it"
look again: on the next event
