steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "db: db-0 Ready"
  - "exporter: exporter-0 Waiting"
conditions:
  Ready: FALSE Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "TRUE SuccessorReady — If n202 fails, the group starts on n208 once n202 is fenced."
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of exporter: Fenced — The group has claimed n202 but cannot start a pod there. Node n202 has a fence for its current boot (fence-n202). It becomes eligible again after a reboot."
look again: 15s
