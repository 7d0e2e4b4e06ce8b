steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources: []
conditions:
  Ready: FALSE PodRefused — The API server rejects the next pod of Deployment db (exceeded quota). Fix the cause; the pod is then created automatically.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE PodRefused — The API server rejects the next pod of Deployment db (exceeded quota). Fix the cause; the pod is then created automatically.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: TRUE PodRefused — The API server rejects the next pod of Deployment db (exceeded quota). Fix the cause; the pod is then created automatically.
  ReadyToFailOver: "FALSE PodRefused — If n202 failed, the group could not start elsewhere. The API server rejects the next pod of Deployment db (exceeded quota). Fix the cause; the pod is then created automatically."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: PodRefused — The API server rejects the next pod of Deployment db (exceeded quota). Fix the cause; the pod is then created automatically."
advice:
  - "Correct the pod template, or the rule or quota that rejects it — kubectl -n shop events --types=Warning"
look again: 15s
