steps:
  - write group record: "Adopt: n202 under epoch 2 (VotersChanged)"
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because VotersChanged
    instances:
      - "db-0 on n202, epoch 2, admitted"
    votes: "halt [db-0]"
    history:
      - 2 Adopt from n202 to n202 because VotersChanged
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — next: n208, once n202 has lost its votes; if only the API server does not reach it, once a person has switched it off"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
look again: on the next event
