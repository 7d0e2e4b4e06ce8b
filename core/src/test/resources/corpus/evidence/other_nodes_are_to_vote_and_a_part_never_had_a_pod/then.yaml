steps:
  - write group record: "Adopt: Claiming n202 without a restart under epoch 2 because the set of voting nodes has changed (VotersChanged)."
    epoch: 2
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because VotersChanged
    instances:
      - "db db-0 on n202, epoch 2, admitted"
    votes: "halt [db-0]"
    history:
      - 2 Adopt from n202 to n202 because VotersChanged
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
conditions:
  Ready: FALSE PodRefused — The API server rejects the next pod of Deployment exporter (exceeded quota). Fix the cause; the pod is then created automatically.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE PodRefused — The API server rejects the next pod of Deployment exporter (exceeded quota). Fix the cause; the pod is then created automatically.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: TRUE PodRefused — The API server rejects the next pod of Deployment exporter (exceeded quota). Fix the cause; the pod is then created automatically.
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202 has lost its votes. If the node only loses its connection to the API server, the group fails over once an administrator has powered it off."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: PodRefused — The API server rejects the next pod of Deployment exporter (exceeded quota). Fix the cause; the pod is then created automatically."
advice:
  - "Correct the pod template, or the rule or quota that rejects it — kubectl -n shop events --types=Warning"
look again: 15s
