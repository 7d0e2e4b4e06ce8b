steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "n202, epoch 1"
resources: []
conditions:
  Ready: "FALSE PodRefused — the next pod of Deployment db is refused; it comes once that is mended: exceeded quota"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE PodRefused — the next pod of Deployment db is refused; it comes once that is mended: exceeded quota"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE PodRefused — the next pod of Deployment db is refused; it comes once that is mended: exceeded quota"
  ReadyToFailOver: "FALSE PodRefused — if n202 were lost, the group could not start: the next pod of Deployment db is refused; it comes once that is mended: exceeded quota"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: PodRefused — the next pod of Deployment db is refused; it comes once that is mended: exceeded quota"
look again: 15s
