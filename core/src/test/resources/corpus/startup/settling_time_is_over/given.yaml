story: One owner has not come in time. The quorum suffices now, and the group starts without it.
proves: [P8]
group: {nodes: [n202, n208, n214], startup: AllOwners 2m}
nodes:
  n202: silent 5m
  n208: online, up for 10m
  n214: online, up for 10m
record: {epoch: 0, since: 3m}
pods:
  db-0: gated, held
