steps:
  - write group record: "Adopt: n202 under epoch 2 (VotersChanged)"
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because VotersChanged
    instances:
      - "db db-0 on n202, epoch 2, admitted"
    votes: "halt [db-0]"
    history:
      - 2 Adopt from n202 to n202 because VotersChanged
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
conditions:
  Ready: "FALSE PodRefused — the next pod of Deployment exporter is refused; it comes once that is mended: exceeded quota"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE PodRefused — the next pod of Deployment exporter is refused; it comes once that is mended: exceeded quota"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE PodRefused — the next pod of Deployment exporter is refused; it comes once that is mended: exceeded quota"
  ReadyToFailOver: "TRUE SuccessorReady — next: n208, once n202 has lost its votes; if only the API server does not reach it, once a person has switched it off"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: PodRefused — the next pod of Deployment exporter is refused; it comes once that is mended: exceeded quota"
look again: 15s
