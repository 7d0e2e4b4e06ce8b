steps: []
verdict: "OPEN — 1 of 3 owners online, 2 needed; missing: n208 (silent together with most nodes, not believed yet), n214 (silent together with most nodes, not believed yet)"
active: "n202, epoch 1"
resources:
  - "main: db-0 Ready"
conditions:
  Ready: TRUE Active — active on n202 under epoch 1
  Quorate: "UNKNOWN OperatorBlind — 1 of 3 owners online, 2 needed; missing: n208 (silent together with most nodes, not believed yet), n214 (silent together with most nodes, not believed yet); nothing is started or stopped until that is decided"
  Active: TRUE InstancesReady — db-0 is ready on n202
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE OperatorBlind
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: "FALSE NotQuorate — 1 of 3 owners online, 2 needed; missing: n208 (silent together with most nodes, not believed yet), n214 (silent together with most nodes, not believed yet)"
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "missing, IMPOSSIBLE MostNodesSilent — silent together with most nodes, not believed yet; boot id boot-1"
  n214: "missing, IMPOSSIBLE MostNodesSilent — silent together with most nodes, not believed yet; boot id boot-1"
not done:
  - "Start: Waiting — waits for quorum: 1 of 3 owners online, 2 needed; missing: n208 (silent together with most nodes, not believed yet), n214 (silent together with most nodes, not believed yet)"
look again: 40s
